package fromtrace

import (
	"slices"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/history"
	"lockstep/trace"
)

// This file covers the clients that continue in a new session after an expiry.

// hasReopened reports whether a client learns of its expiry between two events.
func (r *run) hasReopened(client trace.Node, from, to int) bool {
	return slices.ContainsFunc(r.Reopenings, func(x history.Reopening) bool {
		return x.Client == client && from <= x.Event && x.Event <= to
	})
}

// expiredClaims returns the znodes that an acquire has lost with a session, if its client has learned of that by an event.
func (r *run) expiredClaims(acquire *call, event int) []*znode {
	return only(r.claims, func(z *znode) bool {
		endedWithSession := z.end <= event && z.deleter == trace.NoNode && !r.isRemovedFromOutside(z)
		return z.request.call == acquire && endedWithSession && r.hasReopened(acquire.client, z.Created, event)
	})
}

// explainExpiredClaim blames a line if an acquire has lost its znode with a session, and has not replaced it by an event.
func (r *run) explainExpiredClaim(acquire *call, event, line int) cause.Cause {
	lost := r.expiredClaims(acquire, event)
	if len(lost) == 0 || len(r.describeAll(r.claimsOf(acquire.client), event)) > 0 {
		return cause.Cause{}
	}
	return cause.OfExpiredZnode(r.describe(lost[len(lost)-1], event), line)
}

// explainPartialExpiry finds a holder that has lost one of several znodes during its acquire. clients are those of the holders.
func (r *run) explainPartialExpiry(holders []*call, clients []trace.Node, event int) cause.Cause {
	for _, c := range holders {
		for _, lost := range r.expiredClaims(c, c.end) {
			rivals := only(r.claimsOf(clients...), func(z *znode) bool { return z.creator() != c.client })
			if found := cause.OfPartialExpiry(r.acquireAt(c, event, rivals), r.describe(lost, event)); found.IsKnown() {
				return found
			}
		}
	}
	return cause.Cause{}
}

// explainHaltAfterExpiry explains the runtime error that has ended the run, if its client has lost its znode with a session.
func (r *run) explainHaltAfterExpiry() cause.Cause {
	halted := latest(r.calls, func(c *call) bool { return c.end >= r.last && c.errorText != "" })
	if halted == nil {
		return cause.Cause{}
	}
	return r.explainExpiredClaim(r.acquireOf(halted.client, halted.start), r.last, halted.errorLine)
}

// explainWaitAfterExpiry finds a client that waits for a free lock after it has lost its znode with a session.
func (r *run) explainWaitAfterExpiry(waiters []*call, event int) cause.Cause {
	if len(r.describeAll(r.claims, event)) > 0 {
		return cause.Cause{} // it may be waiting for one of those
	}
	for _, c := range waiters {
		decision := latest(c.steps, func(s *step) bool { return s.end <= event && s.Then.Test() != 0 })
		line := 0
		if decision != nil {
			line = decision.Then.Test()
		}
		if found := r.explainExpiredClaim(c, event, line); found.IsKnown() {
			return found
		}
	}
	return cause.Cause{}
}

// restoreLine gives a request that the library repeats in a new session the lines of the original. Another task may have
// run since.
func (r *reader) restoreLine(s *step) {
	original := latest(s.call.steps, func(other *step) bool { return other != s && other.Op == s.Op && other.Path == s.Path })
	if original != nil && original.Outcome == cause.Unanswered && r.hasReopened(s.call.client, original.start, s.start) {
		s.Line = original.Line
		s.OuterLine = original.OuterLine
	}
}
