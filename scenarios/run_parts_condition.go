package scenarios

import (
	"cmp"
	"time"
)

// partCondition is like [scriptRunner.condition] for a part, which is written for any lock. It also holds once the lock has shown that
// it will never reach the state, although nothing is wrong with it. The later parts can then run.
func (r *scriptRunner) partCondition(c Condition) func() bool {
	holds := r.condition(c)
	var instead func() bool
	switch intent := r.plan.intentOf(r.partCode()); {
	case c.State == Settled, c.State == Waits:
		instead = r.spins(cmp.Or(c.Who, Somebody))
	case c.State == Disconnected:
		instead = func() bool { return r.hasEvadedDrop(c.Who) }
	case c.Who == intent.Quitter && (c.State == Idle || c.State == Done):
		instead = r.spinsPastTimeout(c.Who, intent.Patience)
	default:
		return holds
	}
	return func() bool { return holds() || instead() }
}

// spins returns a function that reports whether a client is acquiring the lock after many further requests. A lock that retries
// without pausing never waits or settles.
func (r *scriptRunner) spins(who string) func() bool {
	requests := func() int { return r.backend.Trace().Head().Counts.Total() }
	limit := requests() + maxSpins*len(r.plan.Processes)
	isAcquiring := r.condition(Condition{Who: who, State: Acquiring})
	return func() bool { return requests() > limit && isAcquiring() }
}

// spinsPastTimeout is like [scriptRunner.spins], and counts from the client's timeout. A lock that never waits cannot time out.
func (r *scriptRunner) spinsPastTimeout(client string, timeout time.Duration) func() bool {
	var spins func() bool
	return func() bool {
		proc := r.proc(client)
		if proc.Waiting || r.backend.Trace().End() < proc.Since.Add(timeout) {
			spins = nil
			return false
		}
		if spins == nil {
			spins = r.spins(client)
		}
		return spins()
	}
}
