package findings

import (
	"slices"

	"lockstep/internal/analysis/history"
	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
)

// An expiry excuses only a hold that began before the client learned of it. What a client does afterwards, in a new
// session, is the lock's responsibility.

// lostToExpiry reports whether an expiry up to an event excuses the hold that an acquisition begins or reenters.
func (j *judge) lostToExpiry(a *traceindex.Attempt, event int) bool {
	h := j.history()
	beganKnowingly := h.StateAfter(a.End).Procs[a.Client].Reopening
	if h.HasExpired(a, event) && !beganKnowingly {
		return true
	}
	if !j.hasLearnedOfExpiry(a.Client, a.End) {
		return false
	}
	isNested := h.StateAfter(a.Start).Procs[a.Client].IsHolder()
	outer := h.AcquisitionOf(a.Client, a.Start-1)
	return isNested && outer != nil && j.lostToExpiry(outer, event)
}

// hasLearnedOfExpiry reports whether a client has learned of an expiry before an event, and has carried on.
func (j *judge) hasLearnedOfExpiry(client trace.Node, event int) bool {
	return slices.ContainsFunc(j.history().Reopenings, func(r history.Reopening) bool {
		return r.Client == client && r.Event < event
	})
}

// lostToLateDelete reports whether a holder's job fails after a client in a new session has deleted its znode, although
// nothing has happened to its own connection.
func (j *judge) lostToLateDelete(e history.JobError) bool {
	a := j.history().AcquisitionOf(e.Client, e.Event)
	if a == nil || e.During == trace.Acquiring || j.lostConnection(e.Client, e.Event) {
		return false
	}
	return slices.ContainsFunc(j.history().Deletions, func(d history.Deletion) bool {
		isOfThisHold := d.Owner == e.Client && a.Start < d.Event && d.Event <= e.Event
		return isOfThisHold && !j.isByOperator(d) && j.hasLearnedOfExpiry(d.By, d.Event)
	})
}
