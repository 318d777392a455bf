package tui

import (
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/presentation/scene/overview"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/tui/internal/click"
	"lockstep/tui/internal/overviewscreen"
	"lockstep/tui/loading"
	"lockstep/tui/quiz"
)

// overviewPlans returns the other plans of the overview that includes rec, or nil if there is none. A run on real servers has
// none, because its trace lacks each server's copy of the lock.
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

// openFromOverview plays one run of the overview.
func (a *App) openFromOverview(request overviewscreen.Open) tea.Cmd {
	p := a.newPlayer(request.Rec)
	if sheet := p.Quiz(request.Rec); request.Answer != "" {
		sheet.Replies[0] = quiz.Reply{Asked: true, Given: request.Answer}
	}
	p.GoToStep(request.Step)
	cmd := a.push(p)
	if request.Action == keys.None {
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
