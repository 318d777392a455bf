package tui

import (
	"cmp"
	"context"
	"errors"
	"testing"

	"lockstep/internal/presentation/chart"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
	"lockstep/tui/internal/compare"
)

func (d *driver) escapeRepeatedly() {
	d.Helper()
	for range 20 {
		if d.press("esc"); d.quit {
			d.Fatal("Esc has ended the program")
		}
	}
}

func TestEscapeNeverQuitsTheCourse(t *testing.T) {
	tier.Slow(t)
	onEveryScreen(t, (*driver).escapeRepeatedly)
}

// A screen that a command opens directly has none below it.
func TestEscapeNeverClosesTheLastScreen(t *testing.T) {
	for name, open := range map[string]func(*testing.T) *App{
		"lesson": func(t *testing.T) *App { return Play(t.Context(), lessonPlan(t, "queue"), "queue", Options{Seed: 1}) },
		"failover": func(t *testing.T) *App {
			return Play(t.Context(), lessonPlan(t, "failover"), "failover", Options{Seed: 1})
		},
		"challenge": func(t *testing.T) *App {
			a := newApp(t.Context(), Options{})
			a.openChallenge("no-lock")
			return a
		},
		"shell": func(t *testing.T) *App {
			a := newApp(t.Context(), Options{})
			a.openShell("tree", ShellSaver(t.Context(), false))
			return a
		},
	} {
		t.Run(name, func(t *testing.T) {
			d := &driver{t, open(t), false}
			d.send(size(80, 24))
			d.runCmd(d.Init())
			d.escapeRepeatedly()
			d.press("esc", "There is no screen to go back to.")
		})
	}
}

func TestEscapeClosesAPaneBeforeTheLesson(t *testing.T) {
	d := openItem(t, "watch.herd")
	before := d.screen()
	d.press("s", "def acquire", "esc close")
	if d.press("esc"); d.screen() != before {
		t.Errorf("got\n%s\nwant\n%s", d.screen(), before)
	}
}

func TestEscapeDoesNotCancelTheOnlyRun(t *testing.T) {
	d := &driver{t, Play(t.Context(), lessonPlan(t, "queue"), "queue", Options{Seed: 1}), false}
	d.send(size(80, 24))
	d.escapeRepeatedly()
	d.expectText("There is no screen to go back to.")
	d.runCmd(d.Init())
	d.expectText("The queue lock")
	if d.quit || !isPlayer(d.top()) {
		t.Errorf("the run has not opened:\n%s", d.screen())
	}
}

func TestComparisonWorksAfterARefusedEscape(t *testing.T) {
	opts := Options{Seed: 1, NoQuiz: true}
	herd, queue := lessonPlan(t, "herd"), lessonPlan(t, "queue")
	entrants := []chart.Entrant{compare.Simulated("herd", herd.Scenario, nil, 1), compare.Simulated("queue", queue.Scenario, nil, 1)}
	d := &driver{t, Compare(t.Context(), herd, queue, entrants, []int{2}, opts), false}
	d.send(size(80, 24))
	d.runCmd(d.Init())
	d.press("esc", "There is no screen to go back to.")
	d.pressEach("G r")
	d.expectText("try 100 clients") // the next size on offer, once the run with 20 has finished
}

func TestEscapeCancelsTheWaitForRealServers(t *testing.T) {
	plan, errStarted := lessonPlan(t, "queue"), errors.New("the run was not canceled")
	record := func(ctx context.Context, _ *scenarios.Plan, _ func(string)) (*scenarios.Recording, error) {
		return nil, cmp.Or(ctx.Err(), errStarted)
	}
	start := func(ctx context.Context) (*scenarios.BackgroundRun, func(), error) {
		return nil, nil, cmp.Or(ctx.Err(), errStarted)
	}
	for name, app := range map[string]*App{
		"comparison": CompareReal(t.Context(), record, plan, plan, nil, nil, Options{}),
		"overview":   PlayOverview(t.Context(), []OverviewSource{{Plan: plan, Start: start}}, Options{}),
	} {
		d := &driver{t, app, false}
		d.send(size(80, 24))
		d.press("esc")
		d.runCmd(d.Init())
		if !d.quit || app.Err() != nil {
			t.Errorf("%s: quit = %t, with the error %v", name, d.quit, app.Err())
		}
	}
}

// After each of these, the user has something unsaved, which Esc must neither discard nor ask about.
func TestEscapeAsksNothingOnTheLastScreen(t *testing.T) {
	for _, keys := range []string{"right right right right f 3 c", "right m 2"} {
		d := &driver{t, Play(t.Context(), lessonPlan(t, "queue"), "queue", Options{Seed: 1}), false}
		d.send(size(80, 24))
		d.runCmd(d.Init())
		d.pressEach(keys)
		d.expectText("esc to lesson")
		d.press("esc", "You are back where you left this run.")
		d.press("esc", "There is no screen to go back to.")
		d.press("q")
		if len(d.leftBranches) != 1 {
			t.Errorf("after %s, the branches to reopen are %v", keys, d.leftBranches)
		}
	}

	d := &driver{t, newApp(t.Context(), Options{}), false}
	d.openShell("tree", ShellSaver(t.Context(), false))
	d.send(size(80, 24))
	d.expectAfter("quit leave", "cre")
	d.press("esc", "Type quit to leave.", "> cre")
}
