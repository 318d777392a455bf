package terminal

import (
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	uv "github.com/charmbracelet/ultraviolet"

	"lockstep/internal/repotest/teatest"
)

// Each key has one name, whichever protocol the terminal uses for it.
func TestPlainKeys(t *testing.T) {
	for _, c := range []struct{ what, sequence, want string }{
		{"Home in application mode", "\x1bOH", "home"},
		{"the keypad's 0", "\x1bOp", "0"},
		{"the keypad's 9", "\x1bOy", "9"},
		{"the keypad's +", "\x1bOk", "+"},
		{"the keypad's comma", "\x1bOl", ","},
		{"the keypad's =", "\x1bOX", "="},
		{"the keypad's Enter", "\x1bOM", "enter"},
		{"the keypad's Enter in kitty", "\x1b[57414u", "enter"},
		{"the keypad's left arrow in kitty", "\x1b[57417u", "left"},
		{"a capital", "G", "G"},
		{"a capital in xterm", "\x1b[27;2;71~", "G"},
		{"Shift-Space in xterm", "\x1b[27;2;32~", "space"},
		{"Shift-Tab in kitty", "\x1b[9;2u", "shift+tab"},
		{"Shift-Enter in xterm", "\x1b[27;2;13~", "enter"},
		{"Shift-Enter in kitty", "\x1b[13;2u", "enter"},
		{"Shift-Backspace in kitty", "\x1b[127;2u", "backspace"},
		{"Alt-Backspace", "\x1b\x7f", "alt+backspace"},
		{"Ctrl-[ in kitty", "\x1b[91;5u", "esc"},
		{"Ctrl-M in xterm", "\x1b[27;5;109~", "enter"},
		{"Ctrl-I in xterm", "\x1b[27;5;105~", "tab"},
		{"Ctrl-C with Caps Lock in xterm", "\x1b[27;5;67~", "ctrl+c"},
		{"Ctrl-C with Caps Lock in kitty", "\x1b[99;69u", "ctrl+c"},
		{"Ctrl-C on a Russian layout in kitty", "\x1b[1089::99;5u", "ctrl+c"},
		{"Ctrl-Shift-Z in kitty", "\x1b[122:90;6u", "ctrl+z"},
		{"Command-Q in kitty", "\x1b[113;9u", "super+q"},
		{"Esc and Ctrl-C at once", "\x1b\x03", "ctrl+c"},
		{"two Escs at once", "\x1b\x1b", "esc"},
		{"Esc and a capital at once", "\x1bU", "alt+U"},
		{"Alt-< in xterm", "\x1b[27;4;60~", "alt+<"},
		{"Alt-< in kitty", "\x1b[44:60;4u", "alt+<"},
		{"Ctrl-Left", "\x1b[1;5D", "ctrl+left"},
	} {
		events := make(chan uv.Event, len(c.sequence))
		if err := uv.NewTerminalReader(strings.NewReader(c.sequence), "").StreamEvents(t.Context(), events); err != nil || len(events) != 1 {
			t.Errorf("%s: got %d events and the error %v, want one key", c.what, len(events), err)
			continue
		}
		key, _ := (<-events).(uv.KeyPressEvent)
		if got := plainKey(tea.KeyPressMsg(key)); got.String() != c.want || len(c.want) == 1 && got.Text != c.want {
			t.Errorf("%s: got %q, which types %q, want %q", c.what, got, got.Text, c.want)
		}
	}
}

func TestLineBreaks(t *testing.T) {
	enter, lineFeed := teatest.Key("enter"), teatest.Key("ctrl+j")
	const typing, drawing = 80 * time.Millisecond, time.Second
	var breaks lineBreaks
	now := time.Unix(0, 0)
	for _, c := range []struct {
		what      string
		after     time.Duration
		msg, want tea.Msg
	}{
		{"a typed Enter", typing, enter, enter},
		{"the start of a paste", typing, teatest.Key(":"), teatest.Key(":")},
		{"a pasted Enter", 0, enter, QueuedEnter{}},
		{"a pasted empty line", 0, enter, QueuedEnter{}},
		{"the rest of a CR LF", 0, lineFeed, nil},
		{"a line feed alone", typing, lineFeed, QueuedEnter{}},
		{"another message", typing, tea.FocusMsg{}, tea.FocusMsg{}},
		{"an Enter typed just after it", 0, enter, enter},
	} {
		now = now.Add(c.after)
		if got := breaks.interpret(c.msg, now); got != c.want {
			t.Errorf("%s: got %#v, want %#v", c.what, got, c.want)
		}
		now = now.Add(drawing)
		breaks.idleSince = now
	}
}
