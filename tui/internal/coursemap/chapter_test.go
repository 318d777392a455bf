package coursemap

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"
)

// Every text of the course fits the smallest window, so the test draws one in a box that is too short for it.
func TestLongTextScrolls(t *testing.T) {
	m := open(t, "fix.last-check", "fix.last-check")
	m.OpenChapter(5)
	expect := func(wanted ...string) {
		t.Helper()
		box := ansi.Strip(strings.Join((&sheet{Model: m}).textBox(60, 5), "\n"))
		for _, want := range wanted {
			if !strings.Contains(box, want) {
				t.Errorf("no %q in:\n%s", want, box)
			}
		}
	}
	for _, keys := range [][2]rune{{tea.KeyTab, tea.KeyTab}, {tea.KeyPgDown, tea.KeyPgUp}} {
		m.Update(tea.KeyPressMsg{Code: keys[0]})
		expect("czxid:", "tab scroll")
		m.Update(tea.KeyPressMsg{Code: keys[1]})
		expect("Now give this lock", "tab scroll")
	}
}
