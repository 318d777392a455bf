package terminal

import (
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"
)

// An ss3Decoder recognizes the keys that a terminal sends as ESC O, optional parameters and a final character. Bubble Tea
// knows only the arrows and F1 to F4 in that form. It reports any other as Alt-O followed by text, which would be typed.
type ss3Decoder struct {
	deadline time.Time // for the rest of the sequence that has started; zero if none has
}

// ss3Timeout keeps an Alt-O that a person has pressed from taking their next key.
const ss3Timeout = time.Second

// ss3Keys maps final characters to the keys that type no text.
var ss3Keys = map[rune]tea.KeyType{
	'A': tea.KeyUp, 'B': tea.KeyDown, 'C': tea.KeyRight, 'D': tea.KeyLeft,
	'a': tea.KeyCtrlUp, 'b': tea.KeyCtrlDown, 'c': tea.KeyCtrlRight, 'd': tea.KeyCtrlLeft, // rxvt
	'H': tea.KeyHome, 'F': tea.KeyEnd, 'I': tea.KeyTab, 'M': tea.KeyEnter,
	'P': tea.KeyF1, 'Q': tea.KeyF2, 'R': tea.KeyF3, 'S': tea.KeyF4,
}

// The final characters of the keypad in application mode, and what each of those keys types.
const (
	keypadFinals     = "jklmnopqrstuvwxyX"
	keypadCharacters = "*+,-./0123456789="
)

// decode returns the messages that msg stands for. A part of a sequence, or the sequence of an unknown key, stands for none.
func (d *ss3Decoder) decode(msg tea.Msg, now time.Time) []tea.Msg {
	key, ok := msg.(tea.KeyMsg)
	if !ok {
		return []tea.Msg{msg}
	}
	if key.String() == "alt+O" {
		d.deadline = now.Add(ss3Timeout)
		return nil
	}
	isText := key.Type == tea.KeyRunes && !key.Alt && !key.Paste
	if !isText || !now.Before(d.deadline) {
		d.deadline = time.Time{}
		return []tea.Msg{msg}
	}
	rest := []rune(strings.TrimLeft(string(key.Runes), "0123456789;")) // the parameters only name modifiers
	if len(rest) == 0 {
		return nil
	}
	d.deadline = time.Time{}
	msgs := ss3Key(rest[0])
	if len(rest) > 1 {
		msgs = append(msgs, tea.KeyMsg{Type: tea.KeyRunes, Runes: rest[1:]})
	}
	return msgs
}

// ss3Key returns the key with a final character, if there is one.
func ss3Key(final rune) []tea.Msg {
	if keyType, ok := ss3Keys[final]; ok {
		return []tea.Msg{tea.KeyMsg{Type: keyType}}
	}
	if i := strings.IndexRune(keypadFinals, final); i >= 0 {
		return []tea.Msg{tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune{rune(keypadCharacters[i])}}}
	}
	return nil
}
