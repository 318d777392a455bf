package tui

import (
	"context"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/repotest/teatest"
	"lockstep/scenarios"
	"lockstep/trace"
)

// pressBeforeLoading presses keys before a command, which may be nil, and those of the keys have run.
func (d *driver) pressBeforeLoading(load tea.Cmd, keys string) {
	d.Helper()
	d.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	cmds := []tea.Cmd{load}
	for key := range strings.FieldsSeq(keys) {
		_, cmd := d.App.Update(teatest.Key(key))
		cmds = append(cmds, cmd)
	}
	d.runCmd(tea.Batch(cmds...))
}

// Keys that are typed during a wait have the same effect as after it.
func TestKeysAreKeptWhileLoading(t *testing.T) {
	opts := Options{Seed: 1, NoQuiz: true}
	open := func(a *App) *driver { return &driver{T: t, App: a} }
	for _, c := range []struct {
		name, keys string
		start      func() *driver
	}{
		{"play", "right right right left", func() *driver { return open(Play(t.Context(), lessonPlan(t, "queue"), "queue", opts)) }},
		{"overview", "right right", func() *driver { return open(Play(t.Context(), lessonPlan(t, "failover"), "failover", opts)) }},
		{"compare", "right", func() *driver {
			return open(Compare(t.Context(), lessonPlan(t, "crash-ephemeral"), lessonPlan(t, "crash-persistent"), nil, nil, opts))
		}},
		{"course", "s right right", func() *driver { return startCourse(t, opts) }},
		{"library", "enter right right", func() *driver { return startBrowser(t, opts) }},
	} {
		early, late := c.start(), c.start()
		early.pressBeforeLoading(early.Init(), c.keys)
		late.pressBeforeLoading(late.Init(), "")
		if late.pressEach(c.keys); early.screen() != late.screen() {
			t.Errorf("%s: got\n%s\nwant\n%s", c.name, early.screen(), late.screen())
		}
	}
}

func TestKeptKeysAnswerNoQuestion(t *testing.T) {
	opts := Options{Seed: 1}
	for _, a := range []*App{
		Play(t.Context(), lessonPlan(t, "queue"), "queue", opts),
		Play(t.Context(), lessonPlan(t, "failover"), "failover", opts),
		Compare(t.Context(), lessonPlan(t, "herd"), lessonPlan(t, "queue"), nil, nil, opts),
	} {
		d := &driver{T: t, App: a}
		d.pressBeforeLoading(d.Init(), strings.Repeat("enter ", 30))
		d.expectText("what do you think?")
	}
}

func TestCancelingDiscardsKeptKeys(t *testing.T) {
	for _, key := range []string{"esc", "q", "ctrl+c"} {
		d := startCourse(t, Options{})
		d.pressBeforeLoading(nil, "s right "+key)
		if len(d.screens) != 1 {
			t.Fatalf("%s does not cancel:\n%s", key, d.screen())
		}
		d.press("s", "step 1/")
	}
}

// simulatedServers stands in for real ones.
type simulatedServers struct{ *scenarios.Simulation }

func (s simulatedServers) Snapshot() *trace.Trace { return s.Trace().Snapshot() }

func (s simulatedServers) RunUntil(ctx context.Context, condition func() bool) (bool, error) {
	const maxMilliseconds = 1000
	for range maxMilliseconds {
		if condition != nil && condition() {
			return true, nil
		}
		if err := s.RunFor(ctx, time.Millisecond); err != nil {
			return false, err
		}
	}
	return false, nil
}

func TestKeysAreKeptWhileServersStart(t *testing.T) {
	opts := Options{NoQuiz: true}
	opts.Real = func(ctx context.Context, p *scenarios.Plan, _ func(string)) (*scenarios.BackgroundRun, func(), error) {
		world, err := scenarios.Simulate(p.Setup(1, true))
		if err != nil {
			return nil, nil, err
		}
		run := scenarios.RunInBackground(ctx, p, simulatedServers{world}, 1)
		<-run.Done()
		return run, func() { world.Close() }, nil
	}
	d := startCourse(t, opts)
	defer d.realRun.close()
	d.pressBeforeLoading(nil, "r right right")
	d.expectText("step 3/")
}
