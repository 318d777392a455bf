package check

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/scenarios"
)

func TestTryLockGetsAHint(t *testing.T) {
	const queues = "n = create('n-', EPHEMERAL_SEQUENTIAL)\nif min(children()) != n:\n    delete(n)\n    return False"
	for acquire, wantHint := range map[string]bool{
		"return take() != None":       true,
		"if not take(): fail('busy')": true,
		queues:                        true,
		"return False":                false,
		"take()\nreturn False":        false,
		"transaction().create('owner', EPHEMERAL).commit()": false,
	} {
		out := checkText(t, ownerLock(acquire, deletesOwner), Workload{}, Options{})
		if out.Mistake == nil {
			t.Fatalf("%q: %s", acquire, out.Verdict(out.Plan))
		}
		if got := out.Mistake.Explanation(); strings.Contains(got, msg.T("hint.try-lock")) != wantHint {
			t.Errorf("%q: the hint is wanted: %v, but the explanation is:\n%s", acquire, wantHint, got)
		}
	}
}

// A fault can give any lock two holders, so only a run without one points to missing settings. That holds whether or not the
// trace keeps its events.
func TestModesHintNeedsARunWithoutFaults(t *testing.T) {
	const scenario = `
title: Modes
lock: |
  modes = ["read", "write"]
  def acquire(my):
      pass
  def release(my):
      pass
processes: 2
script: [start: c1, until: c1 holds, %s start: c2, until: c2 holds]
`
	for fault, wantHint := range map[string]bool{"": true, "pause: c1,": false} {
		s, err := scenarios.Parse("modes.yaml", fmt.Appendf(nil, scenario, fault))
		if err != nil {
			t.Fatal(err)
		}
		plan, err := s.Bind(nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, keep := range []bool{true, false} {
			world, err := scenarios.Simulate(plan.Setup(1, keep))
			if err != nil {
				t.Fatal(err)
			}
			defer world.Close()
			if _, err := scenarios.Run(t.Context(), plan, world, 1); err != nil {
				t.Fatal(err)
			}
			if len(world.Trace().Summary().Violations) == 0 {
				t.Fatalf("fault %q: want two holders", fault)
			}
			if got := Hint(plan, world.Trace()); (got == msg.T("hint.modes")) != wantHint {
				t.Errorf("fault %q, events kept: %v: the hint is wanted: %v, got %q", fault, keep, wantHint, got)
			}
		}
	}
}
