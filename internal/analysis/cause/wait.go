package cause

import (
	"cmp"
	"slices"

	"lockstep/internal/record/label"
	"lockstep/zk"
)

// OfWait explains why an acquire does not return although the lock is free. It is for a client that no leftover znode
// blocks; see [OfLeftover]. a.Rivals holds the znodes of all other clients, and those that are not part of the lock.
func OfWait(a Acquire) Cause {
	return firstKnown(a.withoutQueueing, a.withMisplacedPrefix, a.behindItself, a.missesTurn, a.waitsForMissing, a.waitsForItself,
		a.waitsForSuccessor, a.waitsForForeign, a.watchesParent, a.usesStaleListing, a.keepsRejoining, a.ignoresNotification)
}

// watches returns the requests of the last round that have set a watch.
func (a *Acquire) watches() []Step {
	return slices.DeleteFunc(slices.Clone(a.LastRound()), func(s Step) bool { return !s.Watch })
}

// blockingRequest returns the request that shows what the client waits for: its only watch or, if it polls, its last request.
func (a *Acquire) blockingRequest() (Step, bool) {
	if watches := a.watches(); len(watches) > 0 {
		return watches[0], len(watches) == 1
	}
	last, i := a.last(isFinishedRequest)
	return last, i >= 0
}

// lastWait returns the wait that follows the client's last request, and reports whether there is one.
func (a *Acquire) lastWait() (Step, bool) {
	_, i := a.last(IsRequest)
	wait, w := lastStep(a.Steps[i+1:], func(s Step) bool { return s.Action == Wait })
	return wait, w >= 0
}

// behindItself detects a client that has queued twice, or that asks for a znode which it already has.
func (a *Acquire) behindItself() Cause {
	blocking, _ := a.blockingRequest()
	for i, first := range a.Own {
		second := slices.IndexFunc(a.Own[i+1:], first.Precedes)
		isObstacle := blocking.Path == first.Path
		switch {
		case second < 0 && !isObstacle, first.Former:
		case first.Held && second >= 0:
			return a.blame(NotReentrant, a.Own[i+1+second].Line).about(first)
		case first.Held:
			return a.blame(NotReentrant, first.Line).about(first)
		case first.ReplyLost && (second >= 0 || !first.IsSequential()):
			return ofLostCreate(first, a.Steps)
		case second >= 0:
			return a.blame(SecondZnode, rejoiningLine(a.Steps, first, a.Own[i+1+second])).about(first).with(a.Own[i+1+second])
		}
	}
	return Cause{}
}

// missesTurn detects a client that goes on waiting although its last listing has shown that its znode is first.
func (a *Acquire) missesTurn() Cause {
	listing, i := a.last(isListing)
	if i < 0 || i == len(a.Steps)-1 && !a.repeatsListing(i) {
		return Cause{} // it may have yet to act on the reply
	}
	own, isFirst := a.firstIn(listing)
	isElsewhere := func(s Step) bool {
		return IsRequest(s) && s.Path != listing.Path && zk.Parent(s.Path) != listing.Path
	}
	if !isFirst || slices.ContainsFunc(a.Steps[i+1:], isElsewhere) {
		return Cause{} // a lock may have a second stage
	}
	for _, rival := range a.Rivals {
		if c := a.misordering(rival, own); c.IsKnown() && own.Precedes(rival) {
			return c.withOwnFirst(own, rival)
		}
	}
	if a.followsUnwatchedListing(i) {
		return a.blame(LateChildWatch, listing.Line).with(own)
	}
	if c := a.waitsForForeign(); c.IsKnown() {
		return c
	}
	test := cmp.Or(listing.Then.Test(), listing.Line)
	if c := a.waitsForSuccessor(); c.IsKnown() {
		c.Line = test
		return c
	}
	return a.blame(MissedTurn, test).with(own)
}

// withOwnFirst completes a misordering in which the client's own znode is the earlier one. Its message calls the later one Own.
func (c Cause) withOwnFirst(own, rival Znode) Cause {
	c.Znode = own.Path
	c.Own = rival.Path
	return c
}

// repeatsListing reports whether an earlier listing had the same reply as the one with index i.
func (a *Acquire) repeatsListing(i int) bool {
	earlier, j := lastStep(a.Steps[:i], isListing)
	return j >= 0 && slices.Equal(earlier.Children, a.Steps[i].Children)
}

// firstIn returns the client's znode that has the lowest number in a listing, and reports whether there is one.
func (a *Acquire) firstIn(listing Step) (Znode, bool) {
	for _, own := range a.Own {
		isAhead := func(path string) bool { return Znode{Path: path}.Precedes(own) }
		if own.IsSequential() && !own.ReplyLost && listing.Lists(own.Path) && !slices.ContainsFunc(listing.Children, isAhead) {
			return own, true
		}
	}
	return Znode{}, false
}

// followsUnwatchedListing reports whether the listing with index i only sets a watch, after another has been examined.
func (a *Acquire) followsUnwatchedListing(i int) bool {
	listing := a.Steps[i]
	if i == 0 || !listing.Watch || listing.Then.Comparison != 0 {
		return false
	}
	earlier := a.Steps[i-1]
	return isListing(earlier) && !earlier.Watch && !slices.Equal(earlier.Children, listing.Children)
}

// waitsForMissing detects a client that waits for a znode although a reply showed that it does not exist.
func (a *Acquire) waitsForMissing() Cause {
	request, ok := a.blockingRequest()
	if !ok || !isRead(request) || request.Outcome != Missing {
		return Cause{}
	}
	wait, waits := a.lastWait()
	switch {
	case a.hasWrongPath(request):
		return a.blame(WrongPath, request.Line).at(request)
	case !request.Existed, !request.Watch, !waits, wait.Outcome == Notified:
		return Cause{}
	}
	return a.blame(WaitsForDeleted, cmp.Or(wait.Line, request.Line)).at(request)
}

// hasWrongPath reports whether a request has missed a znode from the last listing, because it has named another parent.
func (a *Acquire) hasWrongPath(request Step) bool {
	if !isRead(request) || request.Outcome != Missing || request.Existed {
		return false
	}
	listing, _ := a.LastListing()
	return slices.ContainsFunc(listing.Children, func(path string) bool {
		return path != request.Path && label.ZnodeName(path) == label.ZnodeName(request.Path)
	})
}

func (a *Acquire) waitsForItself() Cause {
	request, ok := a.blockingRequest()
	own, isOwn := find(a.Own, request.Path)
	if !ok || !isOwn || own.Former {
		return Cause{}
	}
	return a.blame(WaitsForItself, request.Line).about(own)
}

// waitsForSuccessor detects a client that waits for a znode behind its own, whose creator must wait for it in turn.
func (a *Acquire) waitsForSuccessor() Cause {
	request, ok := a.blockingRequest()
	rival, isRivals := find(a.Rivals, request.Path)
	if !ok || !isRivals || len(a.Own) != 1 || !a.Own[0].Precedes(rival) {
		return Cause{}
	}
	if c := a.misordering(rival, a.Own[0]); c.IsKnown() {
		return c.withOwnFirst(a.Own[0], rival)
	}
	return a.blame(WaitsForSuccessor, request.Line).about(rival).with(a.Own[0])
}

// waitsForForeign detects a client that treats a child znode as a contender although it is not part of the lock.
func (a *Acquire) waitsForForeign() Cause {
	request, ok := a.blockingRequest()
	foreign, exists := find(a.Rivals, request.Path)
	listing, _ := a.LastListing()
	if !ok || !exists || foreign.Creator != "" || !listing.Lists(foreign.Path) {
		return Cause{}
	}
	order, _ := a.lastOrder()
	return a.blame(ForeignChild, cmp.Or(order.Line, listing.Line)).about(foreign)
}

// watchesParent detects a client that expects a watch on the data of a znode to fire when a child is deleted.
func (a *Acquire) watchesParent() Cause {
	request, ok := a.blockingRequest()
	if _, waits := a.lastWait(); !ok || !waits || !isRead(request) || !request.Watch || !request.IsParent {
		return Cause{}
	}
	return a.blame(WatchesParent, request.Line).at(request)
}

// usesStaleListing detects a client that keeps asking for a deleted znode, and does not list the queue again.
func (a *Acquire) usesStaleListing() Cause {
	listing, i := a.last(isListing)
	isMiss := func(s Step) bool { return isRead(s) && s.Outcome == Missing && listing.Lists(s.Path) }
	miss := slices.IndexFunc(a.Steps[i+1:], isMiss)
	if miss < 0 {
		return Cause{}
	}
	request := a.Steps[i+1+miss]
	if !slices.ContainsFunc(a.Steps[i+2+miss:], request.isRepeatedBy) {
		return Cause{}
	}
	return a.blame(StaleListing, listing.Line).at(request)
}

// keepsRejoining detects a client that moves to the back of the queue although it has not run out of time.
func (a *Acquire) keepsRejoining() Cause {
	deletion, i := a.last(func(s Step) bool { return IsDelete(s) && s.Creator == a.Client && s.Outcome == Succeeded })
	place := Znode{Path: deletion.Path}
	_, created := a.last(func(s Step) bool {
		return s.Sequential && place.IsSequential() && zk.Parent(s.Path+"0") == zk.Parent(place.Path)
	})
	if i < 0 || created < i || slices.ContainsFunc(a.Steps, func(s Step) bool { return s.Outcome == TimedOut }) {
		return Cause{}
	}
	return a.blame(Rejoined, deletion.Line).at(deletion)
}

// ignoresNotification detects a client that has sent no request since its watch fired.
func (a *Acquire) ignoresNotification() Cause {
	if wait, waits := a.lastWait(); !waits || wait.Outcome != Notified || !a.HadTime {
		return Cause{}
	}
	return a.blame(IgnoredNotification, 0)
}

// OfDeadlock detects two clients each of which is first in one queue, and waits behind the other in a second one.
func OfDeadlock(a, b Acquire) Cause {
	awaited, ok := a.behind(b)
	kept, isMutual := b.behind(a)
	if !ok || !isMutual || zk.Parent(awaited.Path) == zk.Parent(kept.Path) && awaited.IsSequential() {
		return Cause{}
	}
	second, _ := a.last(isCreate)
	line := second.OuterLine // the order of two calls decides, and not the helper that both use
	if kept.Held {
		line = 0 // the job has chosen the order of two acquires
	}
	return a.blame(LockOrder, line).about(awaited).with(kept)
}

// behind returns the znode of another client that the client has queued behind or failed to create, and now waits for.
func (a *Acquire) behind(other Acquire) (Znode, bool) {
	request, _ := a.blockingRequest()
	awaited, ok := find(other.Own, request.Path)
	if !ok {
		return Znode{}, false
	}
	wasRefused := func(s Step) bool { return isCreate(s) && s.Outcome == Taken && s.Path == awaited.Path }
	return awaited, slices.ContainsFunc(a.Own, awaited.Precedes) || slices.ContainsFunc(a.Steps, wasRefused)
}
