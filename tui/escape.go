package tui

import (
	tea "charm.land/bubbletea/v2"

	"lockstep/tui/internal/player"
)

// refusesEscape reports whether the latest key is an Esc that must not close the active screen. Esc never closes the last
// one, so that one press too many does not end a demonstration.
func (a *App) refusesEscape() bool { return a.escaped && len(a.screens) == 1 }

// back closes the active screen at the user's request, or says which key does.
func (a *App) back() tea.Cmd {
	if !a.refusesEscape() {
		if quit := a.pop(); quit != nil {
			return quit
		}
		return a.refreshFinale()
	}
	key := "escape.last"
	if isActive[*shellScreen](a) { // q would be typed
		key = "escape.last.shell"
	}
	a.notice = func() string { return messages.T(key) }
	return nil
}

// notifyLastScreen tells the screen at the bottom of the stack, once, that it is the last. That screen then does not ask the
// user to confirm an Esc that the app would refuse.
func (a *App) notifyLastScreen() tea.Cmd {
	if a.lastScreen == a.screens[0] {
		return nil
	}
	a.lastScreen = a.screens[0]
	return a.lastScreen.Update(player.LastScreen{})
}
