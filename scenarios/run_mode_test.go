package scenarios

import (
	"errors"
	"testing"
)

// An opaqueBackend hides the simulation that it wraps, as real servers have none.
type opaqueBackend struct{ LiveBackend }

func TestModesNeedTheSimulator(t *testing.T) {
	r := &scriptRunner{plan: &Plan{Scenario: &Scenario{}}, simulation: simulationOf(opaqueBackend{})}
	stepped := &steppedRun{runner: r}
	for _, m := range []Move{{Pick: &Pick{Node: NextStep}}, {Complete: true}, {Complete: true, Lasting: true}} {
		if err := stepped.Move(m); !errors.Is(err, errNeedsSimulator) || r.mode != 0 {
			t.Errorf("Move(%+v) = %v, and entered mode %b; want %v", m, err, r.mode, errNeedsSimulator)
		}
	}
	for _, kind := range []ScriptStepKind{Take, Fire, Skip} {
		if more, err := r.perform(&ScriptStep{Kind: kind}); more || err == nil {
			t.Errorf("%v: got %v and %v, want an error", kind, more, err)
		}
	}
}
