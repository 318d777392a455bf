package scene_test

import (
	"slices"
	"strconv"
	"testing"

	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// The herd's release is one delete, a create by each waiter, and an exists by each loser. The queue's is a delete and a
// getChildren.
func counts(c *scene.Cost) [2]int { return [2]int{c.Notifications, c.Requests} }

func TestReleaseCost(t *testing.T) {
	for _, n := range []int{2, 5, 100} {
		for lesson, want := range map[string]scene.Cost{"herd": {Notifications: n - 1, Requests: 2*n - 2}, "queue": {Notifications: 1, Requests: 2}} {
			rec := uitest.Record(t, lesson, "n", strconv.Itoa(n))
			question, c := rec.Questions[0], rec.Trace.Cursor()
			c.Seek(question.Event)
			if got := scene.ReleaseCost(c); got != nil {
				t.Errorf("%s with %d clients costs %v before any release", lesson, n, got)
			}
			c.Seek(rec.Steps()[rec.StepOf(question.RevealedAt)].End)
			if got := scene.ReleaseCost(c); got == nil || counts(got) != counts(&want) {
				t.Errorf("%s with %d clients: got %v, want %v", lesson, n, got, want)
			}
		}
	}
}

// Once the lock has changed hands, the figure stays as it is until the next release, whatever else is sent.
func TestReleaseCostEndsWithHandover(t *testing.T) {
	tier.Slow(t)
	laterRequests := 0
	for _, lesson := range scenarios.Names() {
		var settled *scene.Scene
		rec := uitest.Record(t, lesson)
		layout, c := scene.NewLayout(rec.Trace).WithCost(), rec.Trace.Cursor()
		for n := range rec.Trace.Len() {
			c.Seek(n)
			s := layout.At(c, n)
			has := func(state scene.State) bool {
				return slices.ContainsFunc(s.Clients, func(c scene.Client) bool { return c.State == state })
			}
			switch {
			case s.Release == nil || counts(s.Release) == [2]int{}:
				settled = nil
			case settled != nil && counts(s.Release) != counts(settled.Release):
				t.Errorf("%s, event %d: %v has grown to %v", lesson, n, settled.Release, s.Release)
				settled = nil
			case settled != nil:
				laterRequests += s.Requests - settled.Requests
			case has(scene.Holding) && !has(scene.Active) && len(s.Messages) == 0:
				settled = s
			}
		}
	}
	if laterRequests == 0 {
		t.Error("no lesson sends a request after a handover")
	}
}
