package scenarios

import (
	"testing"

	"lockstep/internal/analysis/servicetraits"
)

// The lock service can be identified from the trace alone, which is all that a view has.
func TestTraceIdentifiesService(t *testing.T) {
	for name, plan := range lessonPlans(t) {
		world, _ := mustSimulate(t, plan, 1)
		if got, want := servicetraits.Of(world.Trace()), plan.service().Traits; got != want {
			t.Errorf("%s: got %s, want %s", name, got.Messages, want.Messages)
		}
	}
}
