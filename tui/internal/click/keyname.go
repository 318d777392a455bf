package click

import (
	"strings"

	tea "github.com/charmbracelet/bubbletea"
)

// This file converts the name of a key, as a screen shows it, to the message for a press of that key.

var named = map[string]tea.KeyType{
	"→": tea.KeyRight, "->": tea.KeyRight, "←": tea.KeyLeft, "<-": tea.KeyLeft,
	"↑": tea.KeyUp, "up": tea.KeyUp, "↓": tea.KeyDown, "down": tea.KeyDown, "pgup": tea.KeyPgUp, "pgdn": tea.KeyPgDown,
	"enter": tea.KeyEnter, "esc": tea.KeyEsc, "tab": tea.KeyTab, "f1": tea.KeyF1, "f2": tea.KeyF2,
}

// ParseKey returns the key with a name such as "q", "→", "space", "ctrl+s" or "alt+z", and reports whether there is one.
func ParseKey(name string) (tea.KeyMsg, bool) {
	if plain, hasAlt := strings.CutPrefix(name, "alt+"); hasAlt {
		key, ok := ParseKey(plain)
		key.Alt = ok
		return key, ok
	}
	if t, ok := named[name]; ok {
		return tea.KeyMsg{Type: t}, true
	}
	if name == "space" {
		return tea.KeyMsg{Type: tea.KeySpace, Runes: []rune{' '}}, true
	}
	if len(name) == 1 {
		return tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune(name)}, true
	}
	for t := tea.KeyCtrlA; t <= tea.KeyCtrlZ; t++ {
		if t.String() == name {
			return tea.KeyMsg{Type: t}, true
		}
	}
	return tea.KeyMsg{}, false
}
