package terminal

import (
	"time"

	tea "charm.land/bubbletea/v2"
)

// QueuedEnter is the message for an Enter that was waiting behind other input. It has been typed ahead, or pasted in a
// terminal that does not mark pastes. An editor must not indent after it, because a pasted line brings its own indentation.
type QueuedEnter struct{}

// lineBreaks recognizes a [QueuedEnter].
type lineBreaks struct {
	idleSince  time.Time     // when the latest message had been handled
	idle       time.Duration // time spent waiting for messages since the latest key
	afterEnter bool          // the latest key was Enter
}

// typingGap is shorter than the time between two keys that a person types.
const typingGap = 3 * time.Millisecond

// interpret returns the message for the model, or nil if there is none.
func (b *lineBreaks) interpret(msg tea.Msg, now time.Time) tea.Msg {
	b.idle += min(now.Sub(b.idleSince), typingGap)
	key, ok := msg.(tea.KeyPressMsg)
	if !ok {
		return msg
	}
	wasQueued, afterEnter := b.idle < typingGap, b.afterEnter
	isEnter := key.String() == "enter"
	isLineFeed := key.String() == "ctrl+j" // also an Enter that was typed before the terminal was in raw mode
	b.idle = 0
	b.afterEnter = isEnter
	switch {
	case isLineFeed && afterEnter: // the second half of CR LF
		return nil
	case isLineFeed, isEnter && wasQueued:
		return QueuedEnter{}
	}
	return key
}
