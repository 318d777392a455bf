package tui

import (
	"strings"
	"testing"

	"lockstep/internal/text/cells"
	"lockstep/tui/internal/terminal"
)

func TestCaretFollowsTypedText(t *testing.T) {
	for _, c := range []struct{ item, keys string }{
		{"fix.crash-persistent", ""}, {"type.tree", ""}, {"watch.herd", "/"}, {"watch.herd", "q l /"}, {"watch.herd", "q l e"},
		{"watch.herd", "q l o"},
	} {
		d := openItem(t, c.item)
		d.pressEach(c.keys + " 锁a锁 left")
		before, _, _ := strings.Cut(d.screen(), "锁a")
		lines := strings.Split(before+"锁a", "\n")
		want := terminal.Caret{Column: cells.Width(lines[len(lines)-1]) + 1, Row: len(lines)}
		if d.caret != want {
			t.Errorf("the caret is at %v, want %v:\n%s", d.caret, want, d.screen())
		}
		if d.press("f1"); d.caret != (terminal.Caret{}) {
			t.Errorf("the help has a caret at %v:\n%s", d.caret, d.screen())
		}
	}
}
