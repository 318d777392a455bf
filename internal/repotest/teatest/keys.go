package teatest

import (
	"sync"

	tea "github.com/charmbracelet/bubbletea"
)

// This file makes the messages of key presses for tests.

// AllKeys returns each key that Bubble Tea names, each printable ASCII character and a few others, with and without Alt.
var AllKeys = sync.OnceValue(func() (all []tea.KeyMsg) {
	const lowestType, highestType = -200, 127
	for _, alt := range []bool{false, true} {
		all = append(all, tea.KeyMsg{Type: tea.KeySpace, Runes: []rune{' '}, Alt: alt})
		for t := tea.KeyType(lowestType); t <= highestType; t++ {
			if t != tea.KeyRunes && t != tea.KeySpace && t.String() != "" {
				all = append(all, tea.KeyMsg{Type: t, Alt: alt})
			}
		}
		characters := []rune("锁é😀")
		for r := '!'; r <= '~'; r++ {
			characters = append(characters, r)
		}
		for _, r := range characters {
			all = append(all, tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune{r}, Alt: alt})
		}
	}
	return all
})

var byName = sync.OnceValue(func() map[string]tea.KeyMsg {
	keys := map[string]tea.KeyMsg{}
	for _, key := range AllKeys() {
		keys[key.String()] = key
	}
	return keys
})

// Key returns the key with the given Bubble Tea name. Any other string is treated as typed text.
func Key(name string) tea.KeyMsg {
	if key, ok := byName()[name]; ok {
		return key
	}
	return tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune(name)}
}

// Paste returns the message for a bracketed paste.
func Paste(text string) tea.KeyMsg {
	return tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune(text), Paste: true}
}
