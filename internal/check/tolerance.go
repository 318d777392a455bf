package check

import (
	"context"
	"slices"
	"time"

	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/scenarios"
	"lockstep/trace"
)

// tolerance records questionable behavior that a check saw but does not count as a violation. The verdict lists it
// among its assumptions or warnings.
type tolerance struct {
	sawFaultError bool          // a job failed with an error that a fault explains
	slowLivelock  bool          // clients can retry forever, but only on a slow network; see searcher.findTimedCycle
	slowHandover  time.Duration // see LockVerdict.measureHandover

	outOfTries    []trace.SourcePos // positions of the errors that followed only pauses, and so counted as giving up
	missingZnodes missingZnodeCalls // calls that returned None or False for a missing znode
}

func (t *tolerance) add(other tolerance) {
	t.sawFaultError = t.sawFaultError || other.sawFaultError
	t.slowLivelock = t.slowLivelock || other.slowLivelock
	t.slowHandover = max(t.slowHandover, other.slowHandover)
	t.missingZnodes = t.missingZnodes.with(other.missingZnodes...)
	for _, at := range other.outOfTries {
		t.noteOutOfTries(at)
	}
}

func (t *tolerance) noteOutOfTries(at trace.SourcePos) {
	if !slices.Contains(t.outOfTries, at) {
		t.outOfTries = append(slices.Clip(t.outOfTries), at)
	}
}

// outOfTriesAssumption names the errors in t.outOfTries, because Lockstep cannot tell whether they are meant as timeouts.
func (t *tolerance) outOfTriesAssumption(r *recipe.Recipe) string {
	var positions []string
	for _, at := range t.outOfTries {
		positions = append(positions, position(r, at))
	}
	slices.Sort(positions)
	return envMsg.T("assume.out-of-tries", "at", i18n.List(positions))
}

// warnings describes the tolerated behavior that is probably a bug.
func (t *tolerance) warnings() []string {
	if t.slowHandover == 0 {
		return nil
	}
	return []string{envMsg.T("warning.slow-handover", "delay", t.slowHandover)}
}

// measureHandover runs clients that contend for the lock and release it at once. If that takes several seconds, it
// records how long. Unlike checkRelease, it cannot tell whether the cause is a bug, such as a lost wakeup.
func (out *LockVerdict) measureHandover(ctx context.Context, p *scenarios.Plan, clients int) {
	const slow, timeout = 2 * time.Second, 30 * time.Second
	acquire, release := firstRound(p)
	acquire.For = timeout
	job := []scenarios.JobTask{acquire, {Does: "hold", For: briefHold}, release}
	p = randomRunPlan(p, &Options{}) // adds the replicas that the recipe may wait for
	r, err := scenarios.RunInSimulator(ctx, unscripted(p, slices.Repeat([][]scenarios.JobTask{job}, clients)...), 0)
	if err != nil {
		return // a lock that needs its scenario's own jobs cannot be measured
	}
	if delay := time.Duration(r.DurationMS)*time.Millisecond - 2*briefHold; delay >= slow {
		out.slowHandover = delay.Truncate(time.Second)
	}
}
