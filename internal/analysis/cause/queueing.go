package cause

import (
	"cmp"
	"slices"
)

// OfQueueing explains why a client acts as if it had a place in the queue, although it has created no znode. That can end in
// an acquisition out of turn, an endless wait or an error.
func OfQueueing(a Acquire) Cause {
	hasCreated := slices.ContainsFunc(a.Steps, func(s Step) bool { return s.Sequential && s.Created != "" })
	if hasCreated || slices.ContainsFunc(a.Own, isCurrent) {
		return Cause{}
	}
	return firstKnown(a.adoptsFormerZnode, a.adoptsRivalZnode, a.assumesLostCreate, a.reusesName)
}

// adoptsFormerZnode detects a client that restarted and stored the name of its former session's znode.
func (a *Acquire) adoptsFormerZnode() Cause {
	for _, z := range a.Former {
		if line := a.assignmentLine(z); line != 0 {
			return a.blame(FormerSession, line).about(z)
		}
	}
	return Cause{}
}

// adoptsRivalZnode detects a client that stored the name of a rival's znode instead of creating its own.
func (a *Acquire) adoptsRivalZnode() Cause {
	for _, z := range a.Rivals {
		if line := a.assignmentLine(z); line != 0 && z.IsSequential() {
			return a.blame(MistakenOwner, line).about(z)
		}
	}
	return Cause{}
}

// assignmentLine returns the line that assigned the name of z, taken from a listing, to the field for the client's own
// znode. It returns 0 if there is no such line.
func (a *Acquire) assignmentLine(z Znode) int {
	isOwnField := func(v Stored) bool { return len(a.OwnFields) == 0 || slices.Contains(a.OwnFields, v.Field) }
	hasListed := false
	for _, s := range a.Steps {
		hasListed = hasListed || s.Lists(z.Path)
		if v, ok := s.stored(z.Path); ok && hasListed && isOwnField(v) {
			return v.Line
		}
	}
	return 0
}

// assumesLostCreate detects a client that has listed the queue after a create that the server has never executed.
func (a *Acquire) assumesLostCreate() Cause {
	create, i := a.last(isCreate)
	if _, listed := a.last(isListing); !create.Sequential || create.Outcome != Unanswered || listed < i {
		return Cause{}
	}
	return a.blame(AssumedCreate, create.Line)
}

// reusesName detects a client that has skipped the create with which its earlier acquire began.
func (a *Acquire) reusesName() Cause {
	_, created := a.last(func(s Step) bool { return s.Sequential })
	if _, listed := a.last(isListing); a.DeletedPlace == "" || created >= 0 || listed < 0 {
		return Cause{}
	}
	kept, _ := Step{Then: a.Start}.stored(a.DeletedPlace)
	c := a.blame(StaleName, cmp.Or(kept.Line, a.Start.Test()))
	c.Znode = a.DeletedPlace
	return c
}
