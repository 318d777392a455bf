package tui

import (
	"context"
	"errors"
	"sync"

	tea "charm.land/bubbletea/v2"

	"lockstep/scenarios"
	"lockstep/tui/internal/boardview"
	"lockstep/tui/internal/finale"
)

// openFinale opens the finale on top of the course's ending.
func (a *App) openFinale() tea.Cmd {
	lock, err := finale.ChooseLock(a.files, a.opts.Locks)
	if err != nil {
		return a.fail(err)
	}
	return a.push(finale.New(a.ctx, a.look, lock, a.startFinale))
}

// refreshFinale starts the finale again if it is the active screen and the user's answer has changed, because its table and
// its grade would be about other code.
func (a *App) refreshFinale() tea.Cmd {
	f, ok := a.top().(*finale.Model)
	if !ok {
		return nil
	}
	if lock, err := finale.ChooseLock(a.files, a.opts.Locks); err == nil && f.Plays(lock) {
		return nil
	}
	a.pop()
	return a.openFinale()
}

// openFinaleBoard opens the board of the answer's grade on top of the finale, where the user can edit the answer.
func (a *App) openFinaleBoard(board finale.OpenBoard) tea.Cmd {
	a.lesson = board.Exercise.Key()
	p := a.newPlayer(board.Run)
	p.Update(boardview.Open{Outcome: board.Outcome, File: board.File}) // before Init, which would open the editor
	return a.push(p)
}

// startFinale is the [finale.Starter] of the app.
func (a *App) startFinale(ctx context.Context, p *scenarios.Plan, report func(string)) (finale.Run, error) {
	if a.opts.Real == nil {
		return nil, errors.New(messages.T("real.unavailable"))
	}
	report(messages.T("starting"))
	run, err := a.realRun.start(func() (*scenarios.BackgroundRun, func(), error) {
		run, stop, err := a.opts.Real(ctx, p, report)
		if err != nil {
			return nil, nil, err
		}
		stop = sync.OnceFunc(stop)
		context.AfterFunc(ctx, stop)
		return run, stop, nil
	})
	if err != nil {
		return nil, err
	}
	return run, nil
}

// closeFinale stops the finale if that is the active screen.
func (a *App) closeFinale() {
	if f, ok := a.top().(*finale.Model); ok {
		f.Close()
	}
}
