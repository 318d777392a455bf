package fromtrace

import (
	"slices"

	"lockstep/internal/analysis/cause"
	"lockstep/trace"
)

// explainOvertaking explains the last acquisition during which the given client was still waiting.
func (r *run) explainOvertaking(waiter trace.Node) cause.Cause {
	for _, a := range slices.Backward(r.Acquisitions) {
		overtaken, winner := r.acquireOf(waiter, a.End), r.acquireOf(a.Client, a.End)
		if overtaken == nil || winner == nil || overtaken.end <= a.End || r.isExcused(overtaken, a.End) {
			continue
		}
		return cause.OfOvertaking(r.entryOf(winner, r.claimsOf(waiter)), r.waiterAt(overtaken, a.End))
	}
	return cause.Cause{}
}

// lastTimer returns the latest wait or pause in a client's acquires that has ended by itself, or nil.
func (r *run) lastTimer(client trace.Node) *step {
	for _, c := range slices.Backward(r.calls) {
		timer := latest(c.steps, func(s *step) bool { return s.Outcome == cause.TimedOut })
		if timer != nil && c.client == client && c.Call == cause.InAcquire {
			return timer
		}
	}
	return nil
}

// explainMissedWakeup explains why only a timer has woken a client.
func (r *run) explainMissedWakeup(client trace.Node) cause.Cause {
	timer := r.lastTimer(client)
	if timer == nil || r.isExcused(timer.call, timer.end) {
		return cause.Cause{}
	}
	a := r.waiterAt(timer.call, timer.end)
	if found := cause.OfWait(a); r.isConclusive(found, a, timer.end) {
		return found
	}
	return cause.Cause{}
}

func (r *run) explainPolling(client trace.Node) cause.Cause {
	timer := r.lastTimer(client)
	if timer == nil {
		return cause.Cause{}
	}
	return cause.OfPolling(r.waiterAt(timer.call, timer.end))
}

// explainHerd finds the first release before which a client watches the same znode as another waiter.
func (r *run) explainHerd(client trace.Node) cause.Cause {
	for _, release := range only(r.calls, func(c *call) bool { return c.Call == cause.InRelease }) {
		event := min(release.end, r.last)
		for _, z := range only(r.znodes, func(z *znode) bool { return z.deletion != nil && z.deletion.call == release }) {
			event = min(event, z.end)
		}
		waiters := only(r.calls, func(c *call) bool { return c.Call == cause.InAcquire && c.start <= event && event < c.end })
		i := slices.IndexFunc(waiters, func(c *call) bool { return c.client == client })
		for j, other := range waiters {
			if i < 0 || i == j {
				continue
			}
			if found := cause.OfHerd(r.waiterAt(waiters[i], event), r.waiterAt(other, event)); found.IsKnown() {
				return found
			}
		}
	}
	return cause.Cause{}
}
