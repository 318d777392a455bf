package scene_test

import (
	"strconv"
	"testing"

	"lockstep/internal/scene"
	"lockstep/tui/uitest"
)

// The herd's release is one delete, a create by each waiter, and an exists by each loser. The queue's is a delete and a
// getChildren.
func TestReleaseCost(t *testing.T) {
	for _, n := range []int{2, 5, 100} {
		for lesson, want := range map[string]scene.Cost{"herd": {Notifications: n - 1, Requests: 2*n - 2}, "queue": {Notifications: 1, Requests: 2}} {
			rec := uitest.Record(t, lesson, "n", strconv.Itoa(n))
			question, c := rec.Questions[0], rec.Trace.Cursor()
			c.Seek(question.Event)
			if got := scene.ReleaseCost(c); got != nil {
				t.Errorf("%s with %d clients costs %v before any release", lesson, n, got)
			}
			c.Seek(rec.Stops()[rec.StopOf(question.Told)].N)
			if got := scene.ReleaseCost(c); got == nil || *got != want {
				t.Errorf("%s with %d clients: got %v, want %v", lesson, n, got, want)
			}
		}
	}
}
