package cause

import (
	"slices"

	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
)

// OfOvertaking explains why one client has acquired the lock ahead of a waiter that had asked for it earlier.
func OfOvertaking(winner, waiter Acquire) Cause {
	if c := winner.jumpsQueue(); c.IsKnown() {
		return c
	}
	if _, _, isBehind := winner.rivalAhead(); isBehind {
		return OfEntry(winner)
	}
	var places []Step
	for _, s := range waiter.Steps {
		if lockname.IsSequential(s.Created) {
			places = append(places, s)
		}
	}
	refused, i := waiter.last(func(s Step) bool { return isCreate(s) && s.Outcome == Taken })
	_, winnerHasIt := find(winner.Own, refused.Path)
	deletion, d := waiter.last(func(s Step) bool { return IsDelete(s) && s.Creator == waiter.Client })
	switch {
	case len(places) == 0 && i >= 0 && winnerHasIt:
		return waiter.blame(NoQueue, refused.Line).about(Znode{Path: refused.Path, Creator: winner.Client})
	case len(places) > 0 && d >= 0 && deletion.Path == places[0].Created:
		return waiter.blame(Rejoined, deletion.Line).at(deletion)
	}
	return Cause{}
}

// jumpsQueue detects a client that has taken the lock's one znode without a listing, although a rival has a place in a queue.
func (a *Acquire) jumpsQueue() Cause {
	create, _ := a.last(isCreate)
	own, hasTaken := find(a.Own, create.Path)
	_, hasListed := a.LastListing()
	place := slices.IndexFunc(a.Rivals, Znode.IsSequential)
	if !hasTaken || hasListed || place < 0 {
		return Cause{}
	}
	return a.blame(JumpedQueue, create.Line).about(a.Rivals[place]).with(own)
}

// OfHerd detects two waiters that watch the same znode, so that one release wakes both.
func OfHerd(a, b Acquire) Cause {
	for _, watch := range a.watches() {
		if !slices.ContainsFunc(b.watches(), watch.isRepeatedBy) {
			continue
		}
		c := a.blame(SharedWatch, watch.Line).at(watch)
		c.Other = b.Client
		return c
	}
	return Cause{}
}

// OfPolling finds the timer with which a waiter wakes itself.
func OfPolling(a Acquire) Cause {
	timer, i := a.last(func(s Step) bool { return s.Outcome == TimedOut })
	if i < 0 {
		return Cause{}
	}
	return a.blame(Polls, timer.Line)
}

// watchesChildren reports whether a cause concerns a listing, which changes its wording.
func (c Cause) watchesChildren() bool { return c.Operation == trace.GetChildren.String() }
