package fromtrace

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/cause"
	"lockstep/trace"
)

// explainBlock explains why clients cannot get the lock. If the given client has given up, the moment that matters is the
// end of its acquire. Otherwise it is the end of the run.
func (r *run) explainBlock(client trace.Node) cause.Cause {
	event := r.last
	if c := r.acquireOf(client, event); c != nil && !c.acquired && c.end != never && r.crashOf(client, c.start) == never {
		event = c.end
	}
	waiters := r.waitersAt(event, client)
	if found := cmp.Or(r.explainTheft(waiters, event), r.explainLeftover(waiters, event)); found.IsKnown() {
		return found
	}
	if found := r.explainWaitAfterExpiry(waiters, event); found.IsKnown() {
		return found
	}
	var all []cause.Acquire
	for _, c := range waiters {
		if !r.isExcused(c, event) && !r.hasStolenZnode(c, event) {
			all = append(all, r.waiterAt(c, event))
		}
	}
	for _, a := range all {
		if found := cause.OfWait(a); found.IsKnown() && r.isConclusive(found, a, event) {
			return found
		}
	}
	for i, a := range all {
		for _, b := range all[i+1:] {
			if found := cause.OfDeadlock(a, b); found.IsKnown() {
				return found
			}
		}
	}
	return cause.Cause{}
}

// isConclusive reports whether the run rules out the innocent readings of a cause of a's wait.
func (r *run) isConclusive(c cause.Cause, a cause.Acquire, event int) bool {
	switch c.Kind {
	case cause.MissedTurn, cause.WatchesParent: // while another client holds the lock, that may be the reason
		return !slices.ContainsFunc(r.StateAfter(event).Holders(), func(n trace.Node) bool { return r.Trace.Name(n) != c.Client })
	case cause.WaitsForItself: // a client may also just have created its znode, or be checking that it still exists
		return isStoppedBy(a, c.Znode)
	case cause.NotReentrant: // a count of holds would let a reader become a writer while others read
		return !r.changesMode(r.acquireOf(r.Trace.Lookup(c.Client), event), event)
	}
	return true
}

// isStoppedBy reports whether a client watches a znode, or has asked for nothing else since it first failed to create it.
func isStoppedBy(a cause.Acquire, path string) bool {
	if slices.ContainsFunc(a.LastRound(), func(s cause.Step) bool { return s.Path == path && s.Watch }) {
		return true
	}
	refusal := slices.IndexFunc(a.Steps, func(s cause.Step) bool {
		return s.Path == path && s.Outcome == cause.Taken && s.Creator == a.Client
	})
	goesOn := func(s cause.Step) bool { return cause.IsRequest(s) && (s.Path != path || cause.IsDelete(s)) }
	return refusal >= 0 && !slices.ContainsFunc(a.Steps[refusal:], goesOn)
}

// waitersAt returns the acquires that are in progress at an event, starting with that of the given client.
func (r *run) waitersAt(event int, first trace.Node) []*call {
	waiters := only(r.calls, func(c *call) bool {
		isAlive := r.crashOf(c.client, c.start) > event
		return c.Call == cause.InAcquire && c.start <= event && event <= c.end && !c.acquired && isAlive
	})
	isOther := func(c *call) bool { return c.client != first }
	return append(slices.DeleteFunc(slices.Clone(waiters), isOther), only(waiters, isOther)...)
}

// waiterAt returns an acquire after an event. Its rivals are the claims of the other clients, and the znodes that are not
// part of the lock.
func (r *run) waiterAt(c *call, event int) cause.Acquire {
	a := r.acquireAt(c, event, only(r.claims, func(z *znode) bool { return z.creator() != c.client }))
	for _, z := range r.znodes {
		if z.existsAfter(event) && !z.isTransient() && !slices.Contains(r.claims, z) {
			a.Rivals = append(a.Rivals, cause.Znode{Path: z.Path})
		}
	}
	return a
}

// explainLeftover explains the first leftover znode that blocks a waiter.
func (r *run) explainLeftover(waiters []*call, event int) cause.Cause {
	for _, z := range r.znodes {
		leftover, ok := r.leftoverAt(z, event)
		if !ok {
			continue
		}
		found := cause.OfLeftover(leftover)
		isForgotten := found.Kind.IsOrphan() || found.Kind == cause.SecondZnode
		blocks := func(c *call) bool {
			isOwnPlace := z.request.call == c && !isForgotten // it is left over only because this wait has failed
			return !isOwnPlace && r.blocks(z, r.waiterAt(c, event))
		}
		if slices.ContainsFunc(waiters, blocks) {
			return found
		}
	}
	return cause.Cause{}
}

// blocks reports whether a waiter has met a znode when it last examined the lock.
func (r *run) blocks(z *znode, a cause.Acquire) bool {
	round := a.LastRound()
	isRefused := func(s cause.Step) bool { return s.Path == z.Path && s.Outcome == cause.Taken }
	if !z.isTransient() && !slices.Contains(r.claims, z) && !slices.ContainsFunc(round, isRefused) {
		return false // it is meant to stay
	}
	for i, s := range round {
		hasMet := isRefused(s) || s.Path == z.Path && s.Outcome == cause.Succeeded
		isDecisive := z.isTransient() || s.Watch || i == len(round)-1 // a lock may also make sure that a znode exists
		if hasMet && isDecisive {
			return true
		}
	}
	listing, _ := a.LastListing()
	isAhead := func(own cause.Znode) bool { return own.Precedes(cause.Znode{Path: z.Path}) && hasCreated(own, a) }
	takesPlace := z.isTransient() || isLastStepOfEntry(z)
	return listing.Lists(z.Path) && takesPlace && !slices.ContainsFunc(a.Own, isAhead)
}

// isLastStepOfEntry reports whether a client got the lock by creating a znode, as with a slot of a semaphore. A persistent
// znode that it created earlier may be meant to stay.
func isLastStepOfEntry(z *znode) bool {
	c := z.request.call
	return c.acquired && c.steps[len(c.steps)-1] == z.request
}

// hasCreated reports whether an acquire has itself created one of its client's znodes.
func hasCreated(z cause.Znode, a cause.Acquire) bool {
	return slices.ContainsFunc(a.Steps, func(s cause.Step) bool { return s.Created == z.Path })
}

// leftoverAt reports whether a znode will stay after an event although its creator has no use for it.
func (r *run) leftoverAt(z *znode, event int) (l cause.Leftover, ok bool) {
	switch {
	case !z.existsAfter(event), z.State.Mode == trace.TTLZnode, r.isBeingDeleted(z, event):
		return l, false
	case r.isLate(z, event):
		return cause.Leftover{Znode: r.describe(z, event), IsLate: true}, true
	case !r.mayBeClaim(z):
		return l, false
	}
	acquire := z.request.call
	l = cause.Leftover{Znode: r.describe(z, event), Steps: acquire.stepsAt(event)}
	cleanup := r.cleanupOf(acquire, event)
	isCleanedUp := cleanup != nil && cleanup.end <= event && cleanup.end < r.crashOf(acquire.client, acquire.start)
	hasLostSession := r.crashOf(acquire.client, acquire.start) <= event || r.hasExpired(acquire, event)
	switch {
	case hasLostSession && l.Ephemeral: // the server deletes it
		return l, false
	case hasLostSession && (!isCleanedUp || r.hasExpired(acquire, cleanup.end)):
		l.SessionEnded = true
		return l, true
	case !isCleanedUp:
		return l, false
	}
	l.Cleanup = describeCleanup(cleanup, acquire, event)
	return l, true
}

// isLate reports whether a release or a give_up has created a znode, or a background task after it. That call must have ended
// by an event, and the client must still have its session.
func (r *run) isLate(z *znode, event int) bool {
	if z.request == nil || !z.isTransient() {
		return false
	}
	c := z.request.call
	return c.Call != cause.InAcquire && c.end <= event && r.crashOf(c.client, c.start) > event && !r.hasExpired(c, event)
}

func (r *run) hasExpired(c *call, event int) bool {
	return r.StateAfter(min(event, r.last)).Sessions[c.session].State == trace.SessionTimeout
}

// cleanupOf returns the call that must delete the znodes of an acquire: its release, its give_up or, if it has failed and
// there is none, the acquire itself. It returns nil if that call has not begun by an event.
func (r *run) cleanupOf(acquire *call, event int) *call {
	next := r.callAfter(acquire)
	switch {
	case acquire.end > event:
		return nil
	case acquire.acquired:
		return r.releaseOf(acquire, event)
	case next != nil && next.Call == cause.InGiveUp:
		return next
	}
	return acquire
}

// isBeingDeleted reports whether a delete of a znode is under way after an event, as from a background task.
func (r *run) isBeingDeleted(z *znode, event int) bool {
	return slices.ContainsFunc(r.calls, func(c *call) bool {
		return slices.ContainsFunc(c.steps, func(s *step) bool {
			return s.Op == trace.Delete && s.Path == z.Path && s.start <= event && event < s.end
		})
	})
}

func describeCleanup(c, acquire *call, event int) cause.Cleanup {
	if c == acquire {
		return cause.Cleanup{Call: cause.InAcquire, Line: c.errorLine, Steps: only(c.stepsAt(event), cause.IsDelete)}
	}
	cleanup := cause.Cleanup{Call: c.Call, Start: c.opening, Line: c.line, Error: c.errorText, ErrorLine: c.errorLine}
	for _, s := range c.steps { // including those of background tasks, after its end
		if s.end <= event {
			cleanup.Steps = append(cleanup.Steps, s.Step)
		}
	}
	return cleanup
}

// explainLeak explains the first znode that a client has left behind, whether or not it blocks anyone.
func (r *run) explainLeak(client trace.Node) cause.Cause {
	for _, z := range r.claimsOf(client) {
		if leftover, ok := r.leftoverAt(z, min(z.end-1, r.last)); ok {
			return cause.OfLeftover(leftover)
		}
	}
	return cause.Cause{}
}
