package check

import (
	"context"
	"slices"
	"time"

	"lockstep/scenarios"
)

// tolerance records questionable behavior that a check saw but does not count as a violation. The verdict lists it
// among its assumptions.
type tolerance struct {
	sawFaultError bool          // a job failed with an error that a fault explains
	slowLivelock  bool          // clients can retry forever, but only on a slow network; see searcher.canSleepOnTime
	slowHandover  time.Duration // see Outcome.measureHandover
}

func (t *tolerance) add(other tolerance) {
	t.sawFaultError = t.sawFaultError || other.sawFaultError
	t.slowLivelock = t.slowLivelock || other.slowLivelock
	t.slowHandover = max(t.slowHandover, other.slowHandover)
}

// measureHandover runs clients that contend for the lock and release it at once. If that takes several seconds, it
// records how long. The search has no clock, so it cannot tell a release that frees the lock from one that leaves it to
// expire.
func (out *Outcome) measureHandover(ctx context.Context, p *scenarios.Plan, clients int) {
	const hold, slow, timeout = 100 * time.Millisecond, 2 * time.Second, 30 * time.Second
	acquire, release := firstRound(p)
	acquire.For = timeout
	job := []scenarios.Task{acquire, {Does: "hold", For: hold}, release}
	p = randomRunPlan(p, &Options{}) // adds the replicas that the recipe may wait for
	r, err := scenarios.Count(ctx, unscripted(p, slices.Repeat([][]scenarios.Task{job}, clients)...), 0)
	if err != nil {
		return // a lock that needs its scenario's own jobs cannot be measured
	}
	if delay := time.Duration(r.DurationMS)*time.Millisecond - 2*hold; delay >= slow {
		out.slowHandover = delay.Truncate(time.Second)
	}
}
