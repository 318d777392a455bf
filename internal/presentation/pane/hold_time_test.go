package pane_test

import (
	"strings"
	"testing"

	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

func TestNestedCallsDoNotRestartHoldTime(t *testing.T) {
	s, err := scenarios.Parse("nested.yaml", []byte(`
title: t
chapter: c
goal: g
lock: reentrant
processes: 1
job: [acquire, {hold: 1s}, acquire, {hold: 1s}, release, hold]
script: [{start: c1}, {wait: 3s}, {say: c1 has held the lock since it started.}]
`))
	if err != nil {
		t.Fatal(err)
	}
	r := uitest.RecordScenario(t, s)
	m := uitest.At(r, len(r.Beats))
	want := "holder for " + story.Duration(m.Now().Sub(r.Trace.Summary().Proc(0).Acquired))
	if got := uitest.Text(pane.NewQueue().View(m, 70, 6)); !strings.Contains(got, want) {
		t.Errorf("want %q in:\n%s", want, got)
	}
}
