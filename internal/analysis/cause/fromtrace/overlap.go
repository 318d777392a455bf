package fromtrace

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
)

// explainOverlap explains the first acquisition, from an event on, that gives the lock too many holders with no excuse.
func (r *run) explainOverlap(from int) cause.Cause {
	for _, a := range r.Acquisitions {
		if holders := r.conflictAt(a.End); a.End >= from && len(holders) > 1 {
			return cmp.Or(r.explainTheft(holders, a.End), r.explainEntries(holders, a.End))
		}
	}
	return cause.Cause{}
}

// DeletesReusedName reports whether a client has lost its znode to an operator or a TTL, and has then deleted the znode that
// another client created under that name.
func DeletesReusedName(t *trace.Trace) bool {
	if !t.Kept() || t.Len() == 0 {
		return false
	}
	r := read(t, nil)
	return slices.ContainsFunc(r.claims, func(z *znode) bool {
		if z.isSequential() || !r.isStolen(z) {
			return false
		}
		thief := r.acquireOf(z.deleter, z.deletion.start)
		return slices.ContainsFunc(r.claims, func(own *znode) bool {
			return own.request.call == thief && own.Path == z.Path && own.end < z.Created && r.isRemovedFromOutside(own)
		})
	})
}

// explainIgnoredRemoval finds one of too many holders, from an event on, that has entered although it had been shown that
// its znode was deleted from outside.
func (r *run) explainIgnoredRemoval(from int) cause.Cause {
	for _, a := range r.Acquisitions {
		if a.End < from {
			continue
		}
		for _, holder := range r.Trace.Conflicting(r.StateAfter(a.End).Procs) {
			c := r.holdOf(holder, a.End)
			lost := latest(r.claims, func(z *znode) bool { return z.request.call == c })
			if lost == nil || lost.end > c.end || !r.isRemovedFromOutside(lost) {
				continue
			}
			if found := cause.OfIgnoredRemoval(r.acquireAt(c, c.end, nil), r.describe(lost, c.end)); found.IsKnown() {
				return found
			}
		}
	}
	return cause.Cause{}
}

// conflictAt returns the acquires of the holders that exclude each other after an event, the latest first. It disregards a
// holder that has lost the lock through no fault of its own.
func (r *run) conflictAt(event int) (holders []*call) {
	procs := slices.Clone(r.StateAfter(event).Procs)
	for n := range procs {
		if c := r.holdOf(trace.Node(n), event); c == nil || r.isExcused(c, event) {
			procs[n].Holds = ""
		}
	}
	for _, n := range r.Trace.Conflicting(procs) {
		holders = append(holders, r.holdOf(n, event))
	}
	slices.SortFunc(holders, func(a, b *call) int { return b.end - a.end })
	return holders
}

// holdOf returns the outermost acquire with which a client holds the lock after an event, or nil.
func (r *run) holdOf(client trace.Node, event int) *call {
	for _, c := range r.calls {
		isHeld := c.client == client && c.acquired && c.end <= event && r.releaseOf(c, event) == nil
		if isHeld && r.crashOf(client, c.end) > event {
			return c
		}
	}
	return nil
}

// explainTheft finds the first deletion of another client's znode, if one of the victims has lost its own that way by an
// event. One such deletion often leads to more.
func (r *run) explainTheft(victims []*call, event int) cause.Cause {
	stolen := only(r.claims, func(z *znode) bool { return z.end <= event && r.isStolen(z) })
	if !slices.ContainsFunc(stolen, func(z *znode) bool { return slices.Contains(victims, z.request.call) }) {
		return cause.Cause{}
	}
	z := slices.MinFunc(stolen, func(a, b *znode) int { return a.end - b.end })
	request := z.deletion
	thief := r.acquireOf(z.deleter, request.start)
	if thief == nil {
		return cause.Cause{}
	}
	expired := r.expiredClaims(thief, request.start)
	if len(expired) == 0 && r.isExcused(thief, z.end) {
		return cause.Cause{} // it had lost its own znode, and another client had reused the name
	}
	followsLoss := slices.ContainsFunc(request.call.steps, func(s *step) bool {
		return s.start < request.start && s.Op == request.Op && s.Path == request.Path && s.Outcome == cause.Unanswered
	})
	line := request.Line
	isUnconditional := request == request.call.steps[0] && request.call.opening.Test() == 0
	if request.call.Call == cause.InGiveUp && isUnconditional { // the test is missing in give_up, and not in a shared helper
		line = request.OuterLine
	}
	found := cause.OfDeletion(cause.Deletion{
		Client:        r.Trace.Name(z.deleter),
		Znode:         r.describe(z, z.end),
		Call:          request.call.Call,
		Line:          line,
		FollowsLoss:   followsLoss,
		FollowsExpiry: slices.ContainsFunc(expired, func(own *znode) bool { return own.Path == z.Path }),
	})
	if found.Kind == cause.DeletesInAcquire && request.start > request.call.end {
		return cause.Cause{} // its acquire had returned, and the run does not show which code has sent the delete
	}
	return found
}

// isStolen reports whether a client has deleted a znode that another one was still using.
func (r *run) isStolen(z *znode) bool {
	if z.deletion == nil || z.deleter == z.creator() {
		return false
	}
	c := z.request.call
	isInUse := c.end > z.end || c == r.holdOf(c.client, z.end)
	return isInUse && !r.isExcused(c, z.end)
}

// explainEntries finds the holder that has entered out of turn, or has given up its znode since.
func (r *run) explainEntries(holders []*call, event int) cause.Cause {
	var clients []trace.Node
	for _, c := range holders {
		if r.hasStolenZnode(c, event) {
			return cause.Cause{} // explainTheft has excused the thief
		}
		if r.changesMode(c, event) {
			return cause.Cause{}
		}
		clients = append(clients, c.client)
	}
	entryOf := func(c *call) cause.Acquire {
		rivals := only(clients, func(n trace.Node) bool { return n != c.client })
		return r.entryOf(c, r.claimsOf(rivals...))
	}
	if found := r.explainPartialExpiry(holders, clients, event); found.IsKnown() {
		return found
	}
	suspects := only(holders, func(c *call) bool { return r.isOutOfTurn(c, entryOf(c), event) })
	if len(suspects) > 0 && slices.ContainsFunc(r.claims, (*znode).showsOwnership) && !r.hasTakeover() {
		culprit := r.lastInQueue(suspects)
		found := cause.OfEntry(entryOf(culprit))
		if r.isMisledByName(found, culprit) || overlooksEarlierAcquire(found, entryOf(culprit)) {
			return cause.Cause{}
		}
		return found
	}
	for _, c := range holders {
		found := cmp.Or(r.explainAbandonment(c, event), cause.OfUnorderedEntry(entryOf(c)))
		if found.IsKnown() && !overlooksEarlierAcquire(found, entryOf(c)) {
			return found
		}
	}
	return cause.Cause{}
}

// hasTakeover reports whether clients both create a persistent znode to hold the lock and overwrite its data, as to take over
// a lease. The data then names the holder, so the creator of the znode does not show whose turn it is.
func (r *run) hasTakeover() bool {
	return slices.ContainsFunc(r.znodes, func(z *znode) bool { return traceindex.IsSharedData(z.Path, z.State) && r.isClaimed(z.Path) })
}

// overlooksEarlierAcquire reports whether a cause would advise a client to create a znode although it has one from before.
func overlooksEarlierAcquire(found cause.Cause, a cause.Acquire) bool {
	return found.Kind == cause.NoRequest && a.HasTried
}

// hasStolenZnode reports whether another client has deleted a znode of an acquire by an event, while it was in use.
func (r *run) hasStolenZnode(c *call, event int) bool {
	return slices.ContainsFunc(r.claims, func(z *znode) bool { return z.request.call == c && z.end <= event && r.isStolen(z) })
}

// lastInQueue returns the acquire with the least right to the lock: one without a znode, or else the one whose znode is
// the newest. In a semaphore, the others may be within its permits.
func (r *run) lastInQueue(holders []*call) *call {
	place := func(c *call) int {
		for _, z := range r.claimsOf(c.client) {
			if z.existsAfter(c.end) && !r.describe(z, c.end).Former {
				return z.Created
			}
		}
		return never
	}
	return slices.MaxFunc(holders, func(a, b *call) int { return cmp.Compare(place(a), place(b)) })
}

// entryOf returns an acquire at the moment when it returns. It omits the requests that follow the decision, such as a read
// of the client's own znode for a token.
func (r *run) entryOf(c *call, rivals []*znode) cause.Acquire {
	a := r.acquireAt(c, c.end, rivals)
	if a.Expired && len(a.Own) == 0 { // a session can expire during any request, so each one matters
		a.Steps = only(c.stepsAt(c.end), func(s cause.Step) bool { return !cause.IsRequest(s) || s.Outcome != cause.Pending })
		return a
	}
	namesRival := func(s cause.Step) bool { return s.Creator != a.Client && r.isClaimed(s.Path) }
	decides := func(s cause.Step) bool {
		switch {
		case s.Action != cause.Request:
			return true
		case s.Outcome == cause.Pending: // a background task has sent it
			return false
		case s.Op == trace.Exists, s.Op == trace.Get:
			return namesRival(s) || s.Watch && s.Creator != a.Client || len(a.Own) == 0
		case s.Op == trace.Set:
			return len(r.claims) == 0
		case s.Op == trace.Create:
			return len(r.claims) == 0 || s.Outcome == cause.Unanswered || namesRival(s) || r.isClaimed(s.Created)
		}
		return true
	}
	if steps := only(a.Steps, decides); slices.ContainsFunc(steps, cause.IsRequest) {
		a.Steps = steps
	}
	return a
}

func (r *run) isClaimed(path string) bool {
	return slices.ContainsFunc(r.claims, func(z *znode) bool { return z.Path == path })
}

// explainAbandonment detects a holder that has deleted its only znode before its release.
func (r *run) explainAbandonment(c *call, event int) cause.Cause {
	own := only(r.claims, func(z *znode) bool { return z.request.call == c && z.existsAfter(c.end) })
	if len(own) != 1 || own[0].end > event || own[0].deleter != c.client || own[0].deletion == nil {
		return cause.Cause{}
	}
	return cause.OfEarlyDeletion(r.describe(own[0], c.end), own[0].deletion.call.Call, own[0].deletion.Line)
}
