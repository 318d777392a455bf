package click

import (
	"strings"

	tea "charm.land/bubbletea/v2"
)

// This file converts the name of a key, as a screen shows it, to the message for a press of that key.

var named = map[string]rune{
	"→": tea.KeyRight, "->": tea.KeyRight, "←": tea.KeyLeft, "<-": tea.KeyLeft,
	"↑": tea.KeyUp, "up": tea.KeyUp, "↓": tea.KeyDown, "down": tea.KeyDown, "pgup": tea.KeyPgUp, "pgdn": tea.KeyPgDown,
	"enter": tea.KeyEnter, "esc": tea.KeyEsc, "tab": tea.KeyTab, "f1": tea.KeyF1, "f2": tea.KeyF2,
}

var modifiers = map[string]tea.KeyMod{"ctrl+": tea.ModCtrl, "alt+": tea.ModAlt}

// ParseKey returns the key with a name such as "q", "→", "space", "ctrl+s" or "alt+z", and reports whether there is one.
func ParseKey(name string) (tea.KeyPressMsg, bool) {
	for prefix, mod := range modifiers {
		if plain, found := strings.CutPrefix(name, prefix); found {
			key, ok := ParseKey(plain)
			return tea.KeyPressMsg{Code: key.Code, Mod: key.Mod | mod}, ok
		}
	}
	if code, ok := named[name]; ok {
		return tea.KeyPressMsg{Code: code}, true
	}
	if name == "space" {
		name = " "
	}
	if len(name) == 1 {
		return tea.KeyPressMsg{Code: rune(name[0]), Text: name}, true
	}
	return tea.KeyPressMsg{}, false
}
