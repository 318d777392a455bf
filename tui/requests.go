package tui

import (
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/tui/browser"
	"lockstep/tui/compare"
	"lockstep/tui/internal/appmsg"
	"lockstep/tui/internal/click"
	"lockstep/tui/internal/confirm"
	"lockstep/tui/internal/coursemap"
	"lockstep/tui/internal/finale"
	"lockstep/tui/internal/overviewscreen"
	"lockstep/tui/player"
)

// isCurrent reports whether the screen that sent a request is still the active one. Requests arrive after a delay, so a
// repeated key can send one twice, and the second must not open or close another screen.
func (a *App) isCurrent(msg tea.Msg) bool {
	switch msg.(type) {
	case coursemap.Start, coursemap.Shortcut, coursemap.Finale, coursemap.Library, coursemap.Quit:
		return isActive[*coursemap.Model](a)
	case browser.Play, browser.PlayReal, browser.OpenChallenge, browser.OpenShell, browser.Quit:
		return isActive[*browser.Model](a)
	case player.Continue, player.Compare, player.Done, player.Quit:
		return isPlayer(a.top())
	case confirm.Request:
		return a.mayConfirm()
	case confirm.Quit, confirm.Step:
		return isConfirmation(a.top()) && !isPlayer(a.top())
	case appmsg.WhatIf:
		return isConfirmation(a.top())
	case finale.Quit, finale.OpenBoard:
		return isActive[*finale.Model](a)
	case compare.Quit:
		return isActive[*compare.Model](a)
	case overviewscreen.Open, overviewscreen.Continue, overviewscreen.Quit:
		return isActive[*overviewscreen.Model](a)
	}
	return true
}

// updateCoveredScreens passes the results of background work to the screens below the active one that await them.
func (a *App) updateCoveredScreens(msg tea.Msg) tea.Cmd {
	switch msg.(type) {
	case tea.KeyMsg, tea.MouseMsg, click.Hit:
		return nil
	}
	var cmds []tea.Cmd
	for i := range len(a.screens) - 1 {
		if a.awaitsResults(i) {
			cmds = append(cmds, a.screens[i].Update(msg))
		}
	}
	return tea.Batch(cmds...)
}

// awaitsResults reports whether the covered screen with index i keeps working: a comparison draws its chart, a live run
// grows, and a player below a confirmation finishes its check.
func (a *App) awaitsResults(i int) bool {
	switch a.screens[i].(type) {
	case *compare.Model, *livePlayer:
		return true
	}
	return isPlayer(a.screens[i]) && isConfirmation(a.screens[i+1])
}
