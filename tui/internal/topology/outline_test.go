package topology

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

func TestSomeStepShowsWhatDecides(t *testing.T) {
	for lesson, want := range map[string]string{
		"multi-lock":    "c1 holds right ○ c2 holds left, waits for right",
		"downgrade":     "write-0 deleted ◁┄ notifies w2",
		"redlock-clock": "r3 clock +1m",
		"minority":      "had lock-0,1",
		"article":       "by name: c1-1 < c2-0",
	} {
		run := scenes(t, lesson)
		shows := func(s *scene.Scene) bool {
			_, text := draw(t, s, uitest.PlainLook(false), 80, 12, run...)
			return strings.Contains(strings.Join(strings.Fields(text), " "), want)
		}
		if !slices.ContainsFunc(run, shows) {
			t.Errorf("no step of %s shows %q", lesson, want)
		}
	}
}

func TestLargeTreeCountsWhatItOmits(t *testing.T) {
	source, err := scenarios.Parse("large.yaml", []byte(`
title: Many teams
lock: |
  def join(my):
      create("team-" + my.name + "/member", EPHEMERAL, parents = True)
processes: 40
job: [run: join, wait]
script: [start: all, until: settled, cut: c1]
`))
	if err != nil {
		t.Fatal(err)
	}
	run := uitest.RecordScenario(t, source).Trace
	layout, c := scene.NewLayout(run), run.Cursor()
	for len(c.State().Links) == 0 && c.N() < run.Len() {
		c.Next()
	}
	s := layout.At(c, c.N())
	for h := range 14 {
		for _, w := range []int{16, 40, 64, 120} {
			draw(t, s, uitest.TruncationLook(), w, h)
		}
	}
	_, text := draw(t, s, uitest.TruncationLook(), 64, 10)
	t.Log("\n" + text)
	if strings.Count(text, "more") != 2 || !strings.Contains(text, "c1 ─╱─ zk") {
		t.Error("want the numbers of omitted znodes and clients, and the partition")
	}
}
