package tui

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/text/cells"
)

func (d *driver) cursor() *tea.Cursor { return d.App.View().Cursor }

// A text field draws no cursor of its own, and places the terminal's.
func TestCaretFollowsTypedText(t *testing.T) {
	for _, c := range []struct{ item, keys string }{
		{"fix.crash-persistent", ""}, {"type.tree", ""}, {"watch.herd", "/"}, {"watch.herd", "q l /"}, {"watch.herd", "q l e"},
		{"watch.herd", "q l o"},
	} {
		d := openItem(t, c.item)
		d.pressEach(c.keys + " 锁a锁 left")
		before, _, isWhole := strings.Cut(d.screen(), "锁a锁")
		if !isWhole {
			t.Errorf("a drawn cursor splits the word:\n%s", d.screen())
		}
		lines := strings.Split(before+"锁a", "\n")
		want := tea.Position{X: cells.Width(lines[len(lines)-1]), Y: len(lines) - 1}
		if got := d.cursor(); got == nil || got.Position != want {
			t.Errorf("the caret is at %v, want %v:\n%s", got, want, d.screen())
		}
		if d.press("f1"); d.cursor() != nil {
			t.Errorf("the help has a caret at %v:\n%s", d.cursor(), d.screen())
		}
	}
}
