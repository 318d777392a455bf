package program

import (
	"lockstep/trace"
	"lockstep/trace/story"
	"lockstep/zk"
)

// This file explains why two clients hold the lock.

// reportOverlap reports that c has acquired the lock although it has a holder.
func (r *run) reportOverlap(c, holder *client) {
	s, reason := r.diagnoseOverlap(c, holder)
	order := orderUnknown
	if s == twoHolders {
		order = r.compareOrders(c, holder)
	}
	if order == ordersDiffer && r.steps.faults() == 0 { // sorting by name needs no fault to show
		s, reason = misordered, ""
	}
	v := r.report(exclusion, s, reason, english.T("because.both", "who", c.name, "holder", holder.name))
	v.order = order
}

// compareOrders tells whether c may have entered because it sorts the queue by name.
func (r *run) compareOrders(c, holder *client) order {
	mine, theirs := r.claimsOf(c), r.claimsOf(holder)
	if len(mine) == 0 || len(theirs) == 0 {
		return orderUnknown
	}
	a, b := mine[0], theirs[0]
	if zk.SequenceNumber(a) == "" || zk.SequenceNumber(b) == "" {
		return orderUnknown
	}
	differ := (a < b) != (zk.SequenceNumber(a) < zk.SequenceNumber(b))
	if !differ && r.steps.faults() == 0 {
		r.ignoresOrder.Store(true)
	}
	switch {
	case r.ignoresOrder.Load() && r.steps.faults() == 0:
		return orderIrrelevant
	case differ && c.lastRequest.Op == trace.GetChildren && !c.polled:
		return ordersDiffer
	}
	return orderUnknown
}

// diagnoseOverlap tells why c has acquired the lock although it has a holder. The reason is "" if it is unknown.
func (r *run) diagnoseOverlap(c, holder *client) (s symptom, reason string) {
	if r.robbedHolder || c.robbed || holder.robbed {
		return theft, r.theft
	}
	for _, o := range []*client{c, holder} {
		if o.unanswered {
			return ignoredLoss, english.T("because.unanswered", "who", o.name)
		}
		if o.fault == expire && o.excused && len(r.claimsOf(o)) == 0 {
			return expiredWaiter, english.T("because.expired", "who", o.name)
		}
	}
	departed := r.injected&(afterCrash|afterExpiry) != 0 || r.steps.has(awaitTimeout)
	for _, o := range []*client{c, holder} { // the waiter that skips the queue may have returned first
		if departed && (o.notified || r.missedDeletion(o)) {
			return noRecheck, english.T("because.unchecked", "who", o.name)
		}
	}
	return twoHolders, r.describeEntry(c)
}

// describeEntry says what is wrong with the last thing that c did before its acquire succeeded, or returns "".
func (r *run) describeEntry(c *client) string {
	last := c.lastRequest
	owner, name := r.claims()[last.Path], story.ShortName(last.Path)
	switch {
	case c.fault != 0: // a library may have sent requests or events of its own
	case len(c.requests) > 0: // the last request is asynchronous, and has not been served
	case !r.acquireSent:
		return english.T("because.no-requests")
	case last.Op == trace.NoOp:
		return english.T("because.no-request", "who", c.name)
	case owner == nil || owner == c:
	case last.Op == trace.Create:
		return english.T("because.create-failed", "who", c.name, "name", name)
	case last.Watch && !c.notified:
		return english.T("because.unnotified", "who", c.name, "name", name)
	}
	return ""
}
