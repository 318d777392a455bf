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
	for _, m := range []Move{PickAt(0, Pick{Node: NextStep}), CompleteAt(0), AdaptAt(0)} {
		if err := stepped.apply(m); !errors.Is(err, errNeedsSimulator) || r.mode != 0 {
			t.Errorf("apply(%+v) = %v, and entered mode %b; want %v", m, err, r.mode, errNeedsSimulator)
		}
	}
	for _, kind := range []ScriptStepKind{Take, Fire, Skip} {
		if more, err := r.perform(&ScriptStep{Kind: kind}); more || err == nil {
			t.Errorf("%v: got %v and %v, want an error", kind, more, err)
		}
	}
}
