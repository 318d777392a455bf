package loading

import (
	tea "charm.land/bubbletea/v2"

	"lockstep/internal/text/keys"
)

// Cancels reports whether a message is a key that ends a wait: Esc, "q" or Ctrl-C.
func Cancels(msg tea.Msg) bool {
	k, ok := msg.(tea.KeyPressMsg)
	if !ok {
		return false
	}
	switch keys.Waiting.ActionOf(k.String()) {
	case keys.Back, keys.Leave, keys.Interrupt:
		return true
	}
	return false
}

// A TypeAhead keeps what the user types during a wait, for the screen that follows. The zero value is empty.
type TypeAhead struct{ input []tea.Msg }

// Keep stores a key or a paste, and reports whether it has. A key that cancels the wait discards the earlier ones.
func (t *TypeAhead) Keep(msg tea.Msg) bool {
	if Cancels(msg) {
		t.input = nil
		return false
	}
	switch msg.(type) {
	case tea.KeyPressMsg, tea.PasteMsg:
		t.input = append(t.input, msg)
		return true
	}
	return false
}

// IsEmpty reports whether nothing is kept.
func (t *TypeAhead) IsEmpty() bool { return len(t.input) == 0 }

// Take removes the input, and returns it in the order in which it was typed.
func (t *TypeAhead) Take() []tea.Msg {
	input := t.input
	t.input = nil
	return input
}
