package tui

import (
	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/tui/internal/click"
	"lockstep/tui/internal/compare"
	"lockstep/tui/internal/confirm"
	"lockstep/tui/internal/coursemap"
	"lockstep/tui/internal/finale"
	"lockstep/tui/internal/library"
	"lockstep/tui/internal/loading"
	"lockstep/tui/internal/overviewscreen"
	"lockstep/tui/internal/player"
)

// handleRequest opens or closes a screen, if msg asks for that. It reports whether it has handled the message.
func (a *App) handleRequest(msg tea.Msg) (cmd tea.Cmd, handled bool) {
	switch msg := msg.(type) {
	case player.Link:
		return a.copyText(string(msg)), true
	case coursemap.Start:
		return a.startItem(msg.Item), true
	case coursemap.Shortcut:
		return a.takeShortcut(msg), true
	case coursemap.Finale:
		return a.openFinale(), true
	case finale.OpenBoard:
		return a.openFinaleBoard(msg), true
	case coursemap.Library:
		return a.openLibrary(), true
	case library.Play:
		a.lesson = msg.Lesson
		a.typed = a.top().(*library.Model).EndLoading()
		return a.play(msg.Rec), true
	case loading.Done:
		if l, ok := a.top().(*loading.Model); ok {
			return a.handleLoaded(l, msg), true
		}
	case library.PlayReal:
		return a.startReal(msg.Plan), true
	case startedMsg:
		if a.top() == screen(msg.screen) {
			return a.handleStarted(msg), true
		}
	case player.Continue:
		if a.isNewerEditionOfItem(msg.Plan) {
			return a.restartItem(), true
		}
		if a.continuesLive(msg.Plan) {
			return a.continueLive(msg.Plan), true
		}
		return a.loadNext(msg.Plan), true
	case player.Compare:
		return a.openComparison(msg.Rec), true
	case confirm.Request:
		return a.confirm(msg.Run), true
	case player.WhatIf:
		return a.openRepeated(msg), true
	case compare.Quit:
		comparison := a.top().(*compare.Model)
		cmd := a.back()
		if p, _ := a.top().(*player.Model); p != nil && comparison.AtEnd() && p.Fresh() {
			return p.Finish(), true
		}
		return cmd, true
	case overviewscreen.Recorded:
		return a.showRecorded(msg), true
	case overviewscreen.Open:
		return a.openFromOverview(msg), true
	case overviewscreen.Continue:
		return a.continuePath(), true
	case course.Continue:
		return a.continueCourse(), true
	case player.Done:
		a.browser.ShowPaths()
		return a.pop(), true
	case library.OpenChallenge:
		return a.openChallenge(string(msg)), true
	case library.OpenShell:
		return a.openShell(msg.Task, ShellSaver(a.ctx, false)), true
	case player.Quit, library.Quit, coursemap.Quit, finale.Quit, overviewscreen.Quit:
		return a.back(), true
	}
	return nil, false
}

// isCurrent reports whether the screen that sent a request is still the active one. Requests arrive after a delay, so a
// repeated key can send one twice, and the second must not open or close another screen.
func (a *App) isCurrent(msg tea.Msg) bool {
	switch msg.(type) {
	case coursemap.Start, coursemap.Shortcut, coursemap.Finale, coursemap.Library, coursemap.Quit:
		return isActive[*coursemap.Model](a)
	case library.Play, library.PlayReal, library.OpenChallenge, library.OpenShell, library.Quit:
		return isActive[*library.Model](a)
	case player.Continue, player.Compare, player.Done, player.Quit:
		return isPlayer(a.top())
	case confirm.Request:
		return a.mayConfirm()
	case confirm.Quit, confirm.Step:
		return isConfirmation(a.top()) && !isPlayer(a.top())
	case player.WhatIf:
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
	case tea.KeyPressMsg, tea.PasteMsg, tea.MouseMsg, click.Hit:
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
