package teatest

import (
	"sync"

	tea "charm.land/bubbletea/v2"
)

// This file makes the messages of key presses for tests.

// AllKeys returns the keys of an ordinary terminal, with and without Alt: the named ones, each printable ASCII character
// and a few others, and each letter with Ctrl. Esc and Ctrl-C never reach a screen with Alt.
var AllKeys = sync.OnceValue(func() (all []tea.KeyPressMsg) {
	for _, code := range []rune{tea.KeyEnter, tea.KeyTab, tea.KeyBackspace, tea.KeyInsert, tea.KeyDelete} {
		all = append(all, tea.KeyPressMsg{Code: code})
	}
	all = append(all, tea.KeyPressMsg{Code: tea.KeyTab, Mod: tea.ModShift})
	for _, code := range []rune{tea.KeyUp, tea.KeyDown, tea.KeyLeft, tea.KeyRight, tea.KeyHome, tea.KeyEnd, tea.KeyPgUp, tea.KeyPgDown} {
		for _, mod := range []tea.KeyMod{0, tea.ModShift, tea.ModCtrl, tea.ModCtrl | tea.ModShift} {
			all = append(all, tea.KeyPressMsg{Code: code, Mod: mod})
		}
	}
	for code := tea.KeyF1; code <= tea.KeyF20; code++ {
		all = append(all, tea.KeyPressMsg{Code: code})
	}
	for _, r := range `abcdefghjklnopqrstuvwxyz \]^_` { // the others are Tab, Enter and Esc
		all = append(all, tea.KeyPressMsg{Code: r, Mod: tea.ModCtrl})
	}
	characters := []rune("锁é😀")
	for r := ' '; r <= '~'; r++ {
		characters = append(characters, r)
	}
	for _, r := range characters {
		all = append(all, character(r))
	}
	for _, key := range all {
		if key.String() != "ctrl+c" {
			all = append(all, tea.KeyPressMsg{Code: key.Code, Mod: key.Mod | tea.ModAlt})
		}
	}
	return append(all, tea.KeyPressMsg{Code: tea.KeyEscape})
})

func character(r rune) tea.KeyPressMsg { return tea.KeyPressMsg{Code: r, Text: string(r)} }

var byName = sync.OnceValue(func() map[string]tea.KeyPressMsg {
	keys := map[string]tea.KeyPressMsg{" ": character(' ')}
	for _, key := range AllKeys() {
		keys[key.String()] = key
	}
	return keys
})

// Key returns the key with the given Bubble Tea name. Any other string is treated as one key that types that text.
func Key(name string) tea.KeyPressMsg {
	if key, ok := byName()[name]; ok {
		return key
	}
	return tea.KeyPressMsg{Code: tea.KeyExtended, Text: name}
}
