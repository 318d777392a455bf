package tui

import (
	"time"
	"unicode"

	tea "github.com/charmbracelet/bubbletea"
)

// consoleKeys converts the key events of a Windows console to the keys that a Unix terminal would send.
type consoleKeys struct {
	idleSince time.Time     // end of the latest drawing
	idle      time.Duration // time spent waiting for messages since the latest key
}

// pasteGap is shorter than the time between two keys that a person types.
const pasteGap = 3 * time.Millisecond

// drawn records that the program has started to wait for the next message.
func (c *consoleKeys) drawn(now time.Time) { c.idleSince = now }

// convert returns the message for the app, or nil if there is none.
//
// The console does not mark pasted text, whose lines the editor would indent a second time. So if markPastes is true, an
// Enter counts as pasted if it was already waiting when the previous key had been handled.
func (c *consoleKeys) convert(msg tea.Msg, now time.Time, markPastes bool) tea.Msg {
	c.idle += min(now.Sub(c.idleSince), pasteGap)
	key, ok := msg.(tea.KeyMsg)
	if !ok {
		return msg
	}
	wasWaiting := c.idle < pasteGap
	c.idle = 0
	isCharacter := key.Type == tea.KeyRunes && len(key.Runes) == 1
	switch {
	case key.Type == tea.KeyEnter:
		key.Paste = markPastes && wasWaiting
	case isCharacter && key.Runes[0] == 0: // Ctrl or Alt by itself, which must not count as "any key"
		return nil
	case isCharacter && !isASCIILetter(key.Runes[0]): // many layouts type brackets with AltGr, which is reported as Alt
		key.Alt = false
	}
	return key
}

func isASCIILetter(r rune) bool { return r <= unicode.MaxASCII && unicode.IsLetter(r) }
