package tui

import (
	"strings"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"

	"lockstep/tui/look"
)

// namedKeys maps the labels of special keys in the key bar to their key types.
var namedKeys = map[string]tea.KeyType{
	"→": tea.KeyRight, "->": tea.KeyRight, "←": tea.KeyLeft, "<-": tea.KeyLeft,
	"enter": tea.KeyEnter, "esc": tea.KeyEsc, "tab": tea.KeyTab, "space": tea.KeySpace, "f1": tea.KeyF1, "f2": tea.KeyF2,
}

// keyAt returns the key whose hint covers column x of a key bar such as "→ next ← back". Each hint is a key label
// followed by a description, and hints are separated by at least two spaces.
func keyAt(line string, x int) (tea.KeyMsg, bool) {
	for from := 0; line != ""; {
		hint, rest, _ := strings.Cut(line, "  ")
		to := from + look.Width(hint)
		if key, _, ok := strings.Cut(strings.TrimSpace(hint), " "); ok && x >= from && x < to {
			if t, ok := namedKeys[key]; ok {
				return tea.KeyMsg{Type: t}, true
			}
			runes := []rune(key)
			return tea.KeyMsg{Type: tea.KeyRunes, Runes: runes}, len(runes) == 1
		}
		line, from = rest, to+2
	}
	return tea.KeyMsg{}, false
}

// translateClick converts a left click on the key bar, which is the last line of the screen, into the corresponding key
// press. It returns other messages unchanged.
func (a *App) translateClick(msg tea.Msg) tea.Msg {
	if m, ok := msg.(tea.MouseMsg); ok && m.Y == a.h-1 && m.Button == tea.MouseButtonLeft && m.Action == tea.MouseActionPress {
		if key, ok := keyAt(ansi.Strip(a.keyBar), m.X); ok {
			return key
		}
	}
	return msg
}
