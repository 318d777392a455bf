package fromtrace

import (
	"slices"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
)

// A ticket lock keeps the turn in znodes that stay. Until a client sets its data or adds a child, such a znode looks like a claim
// of its creator, who has only come first. The rules about claims would blame correct lines of such a lock.

// showsOwnership reports whether a claim is evidence that its lock means a holder to own a znode. A znode that stays is evidence
// only if its creator has entered without the help of any znode's data.
func (z *znode) showsOwnership() bool {
	if !z.stays() {
		return true
	}
	usesData := func(s *step) bool { return s.testsData() || s.updatesData() }
	return z.request.call.acquired && !slices.ContainsFunc(z.request.call.steps, usesData)
}

func (z *znode) stays() bool { return !z.isTransient() && z.end == never }

func (s *step) testsData() bool {
	return s.Op == trace.Get && s.Outcome != cause.Missing && s.Then.Test() != 0
}

// updatesData reports whether a step sets a znode that its call has read, as to draw a ticket.
func (s *step) updatesData() bool {
	readsIt := func(read *step) bool { return read.Op == trace.Get && read.Path == s.Path && read.start < s.start }
	return s.Op == trace.Set && slices.ContainsFunc(s.call.steps, readsIt)
}

// isReadBack reports whether the creator of a claim that stays has gone on to test its data.
func (z *znode) isReadBack() bool {
	if !z.stays() || z.request.Outcome != cause.Succeeded {
		return false
	}
	return slices.ContainsFunc(z.request.call.steps, func(s *step) bool {
		return s.start > z.request.start && s.Path == z.Path && s.testsData()
	})
}

// unlessAboutTurnCounter returns the cause of a wait, unless it takes the turn counter of a ticket lock for a claim. The counter
// of tickets tells that lock from one whose holder reads back its own name, and may really leave its znode behind.
func (r *run) unlessAboutTurnCounter(found cause.Cause) cause.Cause {
	isTurnCounter := func(z *znode) bool { return z.Path == found.Znode && z.isReadBack() }
	isTicketCounter := func(z *znode) bool { return traceindex.IsSharedData(z.Path, z.State) }
	if slices.ContainsFunc(r.claims, isTurnCounter) && slices.ContainsFunc(r.znodes, isTicketCounter) {
		return cause.Cause{}
	}
	return found
}
