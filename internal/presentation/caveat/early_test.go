package caveat

import (
	"strings"
	"testing"

	"lockstep/scenarios"
	"lockstep/trace/fault"
)

func parse(t *testing.T, lock string, steps ...string) *scenarios.Scenario {
	t.Helper()
	s, err := scenarios.Parse("t.yaml", []byte("lock: "+lock+"\nprocesses: 2\nscript:\n  - "+strings.Join(steps, "\n  - ")))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func bind(t *testing.T, s *scenarios.Scenario) *scenarios.Plan {
	t.Helper()
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestEarlyStepAndItsRemedy(t *testing.T) {
	for _, lock := range []string{"queue", "herd", "redis", "redlock", "table"} {
		for _, step := range []string{"crash: c2", "pause: c2", "cut: c2", "disconnect: c2", "crash: holder", "release: holder", "crash: every server"} {
			got := caveatsOf(t, parse(t, lock, "start: all", "say: Now.", step))
			if !strings.Contains(got, "step at line 6 of t.yaml comes directly after") || !strings.Contains(got, "“- until: settled”") {
				t.Errorf("%s, %s: got %q", lock, step, got)
			}
			fixed := parse(t, lock, "start: all", "until: settled", "expect: (c1.holds or c1.waits) and (c2.holds or c2.waits)", step)
			r, err := scenarios.RunInSimulator(t.Context(), bind(t, fixed), 0)
			if err != nil || !r.OK() || r.EarlySteps() != nil {
				t.Errorf("%s, %s, with the remedy: error %v, result %+v", lock, step, err, r)
			}
		}
	}
}

func TestImpossibleEarlyStepNamesTheRemedy(t *testing.T) {
	_, err := scenarios.RunInSimulator(t.Context(), bind(t, parse(t, "queue", "start: c1", "expire: c1")), 0)
	if err == nil || !strings.Contains(err.Error(), `t.yaml:5:5: expire c1: it has no session; c1 has only just started, so add "- until: settled"`) {
		t.Errorf("got %v", err)
	}
}

func TestStepsThatAreNotEarly(t *testing.T) {
	for _, steps := range [][]string{
		{"start: c1", "drop reply: c1"},
		{"start: c1", "wait: 1ms", "crash: c1"},
		{"cut: c1", "start: c1"},
		{"start: c1", "until: settled", "start: c2", "crash: c1"},
		{"start: c1", "until: settled", "start: c2", "crash: holder"},
		{"start: c1", "until: settled", "start: c2", "crash: zk"},
	} {
		if got := caveatsOf(t, parse(t, "queue", steps...)); got != "" {
			t.Errorf("%q: %s", steps, got)
		}
	}
}

func TestSavedDrivenRunHasNoEarlyStep(t *testing.T) {
	p := bind(t, parse(t, "queue", "start: all", "until: settled"))
	original, err := scenarios.Record(t.Context(), p, 0, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	for at := range original.Trace.Len() {
		move := scenarios.FaultAt(original.Boundary(at), scenarios.DrivingFaultMove, fault.Fault{Kind: fault.Crash, Node: "c2"})
		rec, err := original.Branch(t.Context(), move, nil)
		if err != nil {
			continue // c2 has not started yet
		}
		var saved strings.Builder
		if err := rec.Save(&saved); err != nil {
			t.Fatal(err)
		}
		s, err := scenarios.Parse("saved.yaml", []byte(saved.String()))
		if err != nil {
			t.Fatal(err)
		}
		if got := caveatsOf(t, s) + strings.Join(Of(t.Context(), rec.Plan, rec.Result), ""); got != "" {
			t.Errorf("%s\n%s", got, &saved)
		}
		if strings.Contains(saved.String(), "c2\n  - crash: c2") {
			return
		}
	}
	t.Error("no saved run has a crash directly after the start")
}
