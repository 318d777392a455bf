package terminal

import (
	"time"
	"unicode"

	tea "github.com/charmbracelet/bubbletea"
)

// A pasteDetector marks an Enter that is part of a paste, in a terminal that does not mark pastes itself. Otherwise the
// editor would indent each pasted line a second time.
type pasteDetector struct {
	idleSince time.Time     // end of the latest drawing
	idle      time.Duration // time spent waiting for messages since the latest key
}

// pasteGap is shorter than the time between two keys that a person types.
const pasteGap = 3 * time.Millisecond

// drawn records that the program has started to wait for the next message.
func (p *pasteDetector) drawn(now time.Time) { p.idleSince = now }

// mark returns the message for the model. An Enter counts as pasted if it was already waiting when the previous key had
// been handled.
func (p *pasteDetector) mark(msg tea.Msg, now time.Time) tea.Msg {
	p.idle += min(now.Sub(p.idleSince), pasteGap)
	key, ok := msg.(tea.KeyMsg)
	if !ok {
		return msg
	}
	if key.Type == tea.KeyEnter {
		key.Paste = p.idle < pasteGap
	}
	p.idle = 0
	return key
}

// fromWindowsConsole converts a key event of a Windows console to the key that a Unix terminal would send, or to nil if
// that would send none. It returns other messages unchanged.
func fromWindowsConsole(msg tea.Msg) tea.Msg {
	key, ok := msg.(tea.KeyMsg)
	if !ok || key.Type != tea.KeyRunes || len(key.Runes) != 1 {
		return msg
	}
	switch r := key.Runes[0]; {
	case r == 0: // Ctrl or Alt by itself, which must not count as "any key"
		return nil
	case !isASCIILetter(r): // many layouts type brackets with AltGr, which is reported as Alt
		key.Alt = false
	}
	return key
}

func isASCIILetter(r rune) bool { return r <= unicode.MaxASCII && unicode.IsLetter(r) }
