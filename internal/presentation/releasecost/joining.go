package releasecost

import (
	"slices"

	"lockstep/internal/analysis/fact"
	"lockstep/trace"
)

// joiningCost returns the cost of queueing all clients of a run, given the event of its first release. It returns zero unless
// they have all joined before anything else happens, because no request says what it is for.
func joiningCost(t *trace.Trace, release int) Cost {
	if s := t.Summary(); s.Polled || s.Unqueued {
		return Cost{}
	}
	end := endOfJoining(t, release)
	c := t.Cursor()
	c.Seek(end)
	cost := costAt(c.State())
	if slices.ContainsFunc(c.State().Procs, isJoining) {
		return Cost{}
	}
	for n := end; n < release; n++ {
		if startsAcquire(c.At(n)) {
			return Cost{}
		}
	}
	return cost
}

func isJoining(p trace.Proc) bool { return p.WantsLock() && !p.Waiting }

func startsAcquire(e trace.Event) bool {
	for p := range trace.ChangesOf[*trace.ProcChange](e.Changes) {
		if p.Old.Phase != trace.Acquiring && p.New.Phase == trace.Acquiring {
			return true
		}
	}
	return false
}

// endOfJoining returns the first fault, expiry or request that is no part of joining, or else the event of the first release.
func endOfJoining(t *trace.Trace, release int) int {
	c := t.Cursor()
	for c.N() < release {
		e, _ := c.Next()
		isRequest := e.Kind == trace.Send && e.Msg.Class == trace.Request
		isIncident := e.Kind == trace.Fault || e.Kind == trace.Expired
		if isIncident || isRequest && !seeksLock(c, e.Node) {
			return c.N() - 1
		}
	}
	return release
}

// seeksLock reports whether the request that a client has just sent serves to get it the lock.
func seeksLock(c *trace.Cursor, client trace.Node) bool {
	s := c.Trace().Summary()
	p := c.State().Procs[client]
	if p.Phase != trace.Acquiring {
		isPreparing := p.LatestHold.Lock == "" && s.Proc(client).Acquired >= 0
		return isPreparing
	}
	isGivingUp := s.FailedAcquires > 0 && fact.IsGivingUp(c, client, c.N()-1)
	return !isGivingUp
}
