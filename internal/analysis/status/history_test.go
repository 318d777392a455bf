package status_test

import (
	"testing"

	"lockstep/internal/analysis/status"
	"lockstep/internal/recipe"
	"lockstep/trace"
)

// Stored traces have this reason, so rewording the error would change their format.
func TestIsTimeout(t *testing.T) {
	for kind, want := range map[trace.EventKind]bool{trace.Phase: true, trace.Say: false} {
		if got := status.IsTimeout(&trace.Event{Kind: kind, Text: recipe.ErrGaveUp.Error()}); got != want {
			t.Errorf("IsTimeout of a %v event = %v, want %v", kind, got, want)
		}
	}
}
