package tui

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/repotest/tier"
	"lockstep/tui/internal/terminal"
)

// A paste goes into the text field that has the cursor. Elsewhere it does nothing, even if its text is the name of a key.
func TestPasteOnEveryScreen(t *testing.T) {
	tier.Slow(t)
	onEveryScreen(t, func(d *driver) {
		d.expectAfter("", "f1", "f1") // clears any notice
		before, hasField := d.screen(), d.cursor() != nil
		d.send(tea.PasteMsg{Content: "esc"})
		switch isMenu := strings.Contains(d.Name(), "menu"); {
		case hasField || isMenu: // a menu gives way to the field beneath it
			if !d.caretFollows("esc") {
				d.Errorf("the paste has not reached the field:\n%s", d.screen())
			}
		case d.screen() != before:
			d.Errorf("the paste changes\n%s\nto\n%s", before, d.screen())
		}
	})
}

func TestPasteClosesTheHelp(t *testing.T) {
	d := openItem(t, "fix.crash-persistent")
	d.press("f1", "╭ help")
	d.send(tea.PasteMsg{Content: "# pasted"})
	if !d.caretFollows("# pasted") {
		t.Errorf("the paste has not reached the code:\n%s", d.screen())
	}
}

func TestQueuedEnter(t *testing.T) {
	d := openItem(t, "fix.crash-persistent")
	d.expectAfter("", "ctrl+home")
	margin := d.cursor().X
	d.typeAhead("if x:")
	d.send(terminal.QueuedEnter{})
	if at := d.cursor(); at.X != margin {
		t.Errorf("a pasted line is indented to column %d, want %d:\n%s", at.X, margin, d.screen())
	}
	d.expectAfter("keep editing", "esc", "down")
	d.send(terminal.QueuedEnter{})
	if screen := d.screen(); strings.Contains(screen, "keep editing") {
		t.Errorf("Enter does not choose from the menu:\n%s", screen)
	}
}
