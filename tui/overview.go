package tui

import (
	"context"
	"errors"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/quiz"
	"lockstep/internal/presentation/scene/overview"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/tui/internal/click"
	"lockstep/tui/internal/loading"
	"lockstep/tui/internal/overviewscreen"
)

// overviewPlans returns the other plans of the overview that includes rec, or nil if there is none. A run on real servers has
// none, because the others would be simulated; see [PlayOverview].
func overviewPlans(rec *scenarios.Recording) []*scenarios.Plan {
	const others = overview.MinRuns - 1 // a terminal has no room for more
	plans, err := rec.Plan.Alternatives()
	if err != nil || len(plans) < others || rec.Real() || len(rec.Moves) > 0 {
		return nil
	}
	return plans[:others]
}

// loadOverview records the plans, and then shows them together with the runs. If one fails, it calls onFailure, which may be nil.
func (a *App) loadOverview(runs []*scenarios.Recording, plans []*scenarios.Plan, onFailure func() tea.Cmd) tea.Cmd {
	if len(plans) == 0 {
		isOnPath := a.browser != nil && a.browser.LearningPath() != nil && a.top() == screen(a.browser)
		return a.push(overviewscreen.New(runs, overviewscreen.Options{Look: a.look, NoQuiz: a.opts.NoQuiz, Continues: isOnPath}))
	}
	a.onLoad = func(rec *scenarios.Recording) tea.Cmd { return a.loadOverview(append(runs, rec), plans[1:], onFailure) }
	a.onLoadFailure = onFailure
	return a.push(loading.New(a.ctx, plans[0], runs[0].Seed, a.look))
}

// An OverviewSource says whether one run of an overview is simulated, or how it starts on real servers.
type OverviewSource = overviewscreen.Source

// PlayOverview returns an app that records runs behind a progress screen, and then shows their overview.
func PlayOverview(ctx context.Context, sources []OverviewSource, opts Options) *App {
	a := newApp(ctx, opts)
	recorder := overviewscreen.NewRecorder(a.ctx, sources, opts.Seed, a.look)
	a.realRun.stop = recorder.Close
	a.screens = []screen{recorder}
	return a
}

// showRecorded replaces the progress screen of [PlayOverview] with the overview.
func (a *App) showRecorded(done overviewscreen.Recorded) tea.Cmd {
	switch {
	case errors.Is(done.Err, context.Canceled):
		return a.fail(a.ctx.Err()) // nil if the user canceled
	case done.Err != nil:
		return a.fail(done.Err)
	}
	if recorder, ok := a.top().(*overviewscreen.Recorder); ok {
		a.typed = recorder.Typed.Take()
	}
	a.screens = nil
	return a.push(overviewscreen.New(done.Runs, overviewscreen.Options{Look: a.look, NoQuiz: a.opts.NoQuiz, Missing: done.Missing}))
}

// openFromOverview plays one run of the overview.
func (a *App) openFromOverview(request overviewscreen.Open) tea.Cmd {
	p := a.newPlayer(request.Rec)
	if sheet := p.Quiz(request.Rec); request.Answer != "" {
		sheet.Replies[0] = quiz.Reply{Asked: true, Given: request.Answer}
	}
	p.GoToStep(request.Step)
	cmd := a.push(p)
	switch request.Action {
	case keys.None:
		return cmd
	case keys.Code:
		p.AskForCode()
		return cmd
	}
	key, _ := click.ParseKey(keys.Player.Key(request.Action))
	return tea.Batch(cmd, p.Update(key))
}

// continuePath leaves the overview for the next lesson of the learning path or, after the last, for the list of paths.
func (a *App) continuePath() tea.Cmd {
	next := a.browser.LearningPath().After(a.lesson)
	if next == "" {
		a.browser.ShowPaths()
		return a.pop()
	}
	lesson, err := scenarios.Lesson(next)
	if err != nil {
		return a.fail(err)
	}
	plan, err := lesson.Bind(nil)
	if err != nil {
		return a.fail(err)
	}
	return a.loadNext(plan)
}
