package check

import (
	"context"
	"time"

	"lockstep/scenarios"
)

// A lock that looks at the queue only so many times, or at only so many predecessors, works with the few clients of a
// trial. One timed run with as many clients as possible wakes the last of them too early, again and again.
const (
	longQueueSteps = 4000 // limits the run of a lock that polls
	// departureInterval exceeds a heartbeat interval plus a tick, so that the sessions of crashed waiters expire one by one.
	departureInterval = 3 * time.Second
)

// runLongQueue returns the outcome of the shortest such queue in which two clients hold the lock, or nil if there is none.
func runLongQueue(ctx context.Context, p *scenarios.Plan, allowed faultMix, o Options) (*LockVerdict, error) {
	longest, err := runQueueOf(ctx, p, allowed, o, MaxClients)
	if err != nil || longest == nil {
		return nil, err
	}
	for n := exerciseClients; n < MaxClients; n++ {
		if out, err := runQueueOf(ctx, p, allowed, o, n); err != nil || out != nil {
			return out, err
		}
	}
	return longest, nil
}

// runQueueOf lines up n clients. Those between the holder and the last one then leave from back to front, by an allowed
// fault. A lock without sequential znodes keeps no queue, and every release wakes all waiters, so there they stay.
func runQueueOf(ctx context.Context, p *scenarios.Plan, allowed faultMix, o Options, n int) (*LockVerdict, error) {
	acquire, release := firstRound(p)
	use := []scenarios.JobTask{acquire, {Does: "hold"}, release}
	hasQueue := usesSequenceNumbers(p)
	s := schedule{seed: 1, maxSteps: longQueueSteps}
	var suffered faultMix
	var jobs [][]scenarios.JobTask
	for i := range n {
		job, c := use, clientSchedule{start: time.Duration(i) * arrivalInterval, hold: shortHold}
		departure := time.Duration(n-i) * departureInterval
		switch {
		case !hasQueue, i == n-1:
		case i == 0:
			c.hold = departure + 2*p.World.Timeout // until every session has expired
		case allowed.Budget[Crash] > 0:
			s.faults = append(s.faults, scheduledFault{kind: Crash, target: i, delay: departure})
			suffered.Budget[Crash]++
		case allowed.timeout:
			impatient := acquire
			impatient.For = departure
			job = []scenarios.JobTask{{Does: "try", Do: append([]scenarios.JobTask{impatient}, use[1:]...)}}
			suffered.timeout = true
		}
		jobs = append(jobs, job)
		s.clients = append(s.clients, c)
	}

	o.Budget = suffered.Budget
	plan := unscripted(p, jobs...)
	timed := randomRunPlan(plan, &o)
	run, err := runSchedule(ctx, timed, newRules(timed, &o), newTimeBounds(plan, &o), s, true)
	if err != nil || run.violation.kind != TooManyHolders { // a lock may refuse so long a wait, which is safe
		return nil, err
	}
	f := (&Counterexample{steps: len(run.script)}).record(ctx, run.monitor, run.plan, s.seed)
	if f == nil {
		return nil, ctx.Err()
	}
	f.suffered = suffered
	return &LockVerdict{Result: &Result{Mistake: f}, Plan: plan, Budget: o.Budget, faults: o.faultBudget(), Property: scenarios.Exclusion}, nil
}
