package tui

import (
	"context"
	"errors"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/course/progress"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/scene/overview"
	"lockstep/scenarios"
	"lockstep/tui/internal/loading"
	"lockstep/tui/internal/player"
)

// open plays a recording and marks the current lesson, if any, as opened.
func (a *App) open(rec *scenarios.Recording) tea.Cmd {
	if a.lesson != "" {
		a.progress.Reach(a.lesson, progress.Opened) // a failure becomes a notice
	}
	return a.play(rec)
}

// play opens the player, or the overview if the scenario has one. If the scenario compares two runs and its parameters have
// their default values, play opens the comparison on top of the player.
func (a *App) play(rec *scenarios.Recording) tea.Cmd {
	if plans := overviewPlans(rec); plans != nil && !overview.SelectsOneRun(rec.Plan) {
		playAlone := func() tea.Cmd { return a.push(a.newPlayer(rec)) }
		return a.loadOverview([]*scenarios.Recording{rec}, plans, playAlone)
	}
	p := a.newPlayer(rec)
	cmd := a.push(p)
	if rec.Plan.Scenario.Beside != "" && len(rec.Plan.Overrides()) == 0 {
		return tea.Batch(cmd, a.openComparison(rec))
	}
	return cmd
}

func (a *App) newPlayer(rec *scenarios.Recording) *player.Model {
	opts := player.Options{Context: a.ctx, Look: a.look, NoQuiz: a.opts.NoQuiz, Editor: a.opts.Editor, Locks: a.opts.Locks, Base: a.opts.Base}
	opts.Item = a.item
	opts.NoQuiz = opts.NoQuiz || a.item != nil && a.item.Kind == course.Break // the challenge has answered its lesson's questions
	if a.browser != nil && a.browser.LearningPath() != nil {
		opts.After = a.browser.LearningPath().After
	}
	return a.newPlayerWith(rec, opts)
}

// newPlayerWith returns a player that shares the app's files and real servers.
func (a *App) newPlayerWith(rec *scenarios.Recording, opts player.Options) *player.Model {
	p := player.New(rec, opts)
	p.Update(a.files)
	if a.opts.Confirmer != nil {
		p.Update(a.opts.Confirmer)
	}
	return p
}

// loadNext records plan and then replaces the current screen with a player for the recording.
func (a *App) loadNext(plan *scenarios.Plan) tea.Cmd {
	a.onLoad = func(rec *scenarios.Recording) tea.Cmd {
		a.pop()
		a.lesson = plan.Scenario.Lesson()
		return a.open(rec)
	}
	return a.push(loading.New(a.ctx, plan, a.opts.Seed, a.look))
}

// handleLoaded removes a finished loading screen and passes its recording to onLoad, or plays it if onLoad is nil. If
// loading failed, the app returns to the previous screen and says why. It quits instead if there is no such screen or
// the app's context is canceled.
func (a *App) handleLoaded(l *loading.Model, done loading.Done) tea.Cmd {
	if done.Of != l {
		return nil
	}
	a.screens = a.screens[:len(a.screens)-1]
	onLoad, onFailure := a.onLoad, a.onLoadFailure
	a.onLoad = nil
	a.onLoadFailure = nil
	if done.Err != nil {
		if onFailure != nil && !errors.Is(done.Err, context.Canceled) {
			a.reportRunFailure(done.Err)
			return onFailure()
		}
		if a.top() != nil && a.ctx.Err() == nil {
			a.reportRunFailure(done.Err)
			return nil
		}
		a.screens = nil
		if !errors.Is(done.Err, context.Canceled) || a.ctx.Err() != nil {
			a.err = done.Err
		}
		return tea.Quit
	}
	a.typed = l.Typed.Take()
	if onLoad != nil {
		return onLoad(done.Rec)
	}
	return a.open(done.Rec)
}

// reportRunFailure says why a run that the user asked for cannot be shown, unless they canceled it.
func (a *App) reportRunFailure(err error) {
	if !errors.Is(err, context.Canceled) {
		a.notice = func() string { return messages.T("run.failed", "why", i18n.ErrorText(err)) }
	}
}
