package terminal

import (
	"reflect"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"
)

func TestConsoleKeys(t *testing.T) {
	character := func(r rune, alt bool) tea.KeyMsg { return tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune{r}, Alt: alt} }
	enter, pastedEnter := tea.KeyMsg{Type: tea.KeyEnter}, tea.KeyMsg{Type: tea.KeyEnter, Paste: true}
	const typing, drawing = 80 * time.Millisecond, time.Second
	var pastes pasteDetector
	now := time.Unix(0, 0)
	for _, c := range []struct {
		what      string
		after     time.Duration
		msg, want tea.Msg
	}{
		{"Ctrl alone", typing, character(0, false), nil},
		{"Alt alone", typing, character(0, true), nil},
		{"AltGr", typing, character('[', true), character('[', false)},
		{"Alt and a letter", typing, character('b', true), character('b', true)},
		{"a typed Enter", typing, enter, enter},
		{"the start of a paste", typing, character(':', false), character(':', false)},
		{"a pasted Enter", 0, enter, pastedEnter},
		{"a pasted empty line", 0, enter, pastedEnter},
		{"another message", typing, tea.FocusMsg{}, tea.FocusMsg{}},
		{"an Enter typed just after it", 0, enter, enter},
	} {
		now = now.Add(c.after)
		if got := fromWindowsConsole(pastes.mark(c.msg, now)); !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: got %#v, want %#v", c.what, got, c.want)
		}
		now = now.Add(drawing)
		pastes.drawn(now)
	}
}
