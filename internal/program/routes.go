package program

import (
	"slices"
	"time"

	"lockstep/internal/program/judge"
	"lockstep/trace"
)

// A route is the order of the calls in a tour. A lock has separate code for each, and so separate sites.
type route int

const (
	queued       route = iota // the clients queue in order; the first one's acquire finds the lock free
	noWaiter                  // the first client releases the lock before the others want it
	timedOut                  // the second client calls try, and the first holds the lock until that gives up
	pastDeadline              // the same with acquire, which gives up only if the lock has a deadline of its own
	brokenHold                // the first client loses the servers while it holds the lock and the second waits
	fullQueue                 // a waiter loses its znode while the first client holds the lock and all others wait
)

func (t *tour) route() route { return t.probe.site.route }

// hasCleanup reports whether the sites of the route are the requests of an acquire that has given up.
func (way route) hasCleanup() bool { return way == timedOut || way == pastDeadline }

// isContended reports whether the site is in an acquire that waits its turn, or in a release that has a waiter.
func (s site) isContended() bool { return s.route == queued && !s.uncontended }

// clients returns how many of all clients take part in the probe's tour. One that only finds the sites needs no clients
// that would suffer from a fault.
func (p probe) clients(all int) int {
	switch {
	case p.action == 0 && p.site.route == noWaiter:
		return 1
	case p.action == 0 && p.site.route.hasCleanup():
		return 2
	}
	return all
}

// holdsBack reports whether the route keeps a call waiting that the order of the queue would permit.
func (t *tour) holdsBack(r *run, st step) bool {
	first := r.clients[0]
	switch t.route() {
	case noWaiter: // after a fault, the others may overtake the release
		hasReleased := first.hasCalled() && !first.Active()
		return st.action == acquire && st.client > 0 && !hasReleased && !t.fired
	case brokenHold:
		return t.fired && followsHold(st) && !r.isSessionSettled(first)
	}
	return false
}

// followsHold reports whether a step comes after the fault of the route brokenHold. The third client does, because the
// second may give up before the holder's session lapses.
func followsHold(st step) bool {
	isLateAcquire := st.action == acquire && st.client > 1
	return isLateAcquire || st.action == release
}

// isSessionSettled reports whether a holder that has lost its connection has resumed, closed or lost its session, and has had
// time to act on that.
func (r *run) isSessionSettled(c *client) bool {
	if !c.In(trace.Holding) {
		return true
	}
	isIdle := r.silence(c) > r.quiet || c.repeats >= judge.MinRepeats
	return isIdle && !r.hasAbandonedSession(c)
}

// detour returns the step that the route takes in the place of st, if there is one.
func (t *tour) detour(r *run, st step) (instead step, due bool) {
	switch way := t.route(); {
	case t.fired:
	case way == brokenHold && followsHold(st):
		instead = step{client: 0, action: t.probe.action}
		t.fired = r.clients[0].In(trace.Holding) && r.can(instead)
		return instead, t.fired
	case way == fullQueue && st == step{client: 0, action: release}:
		instead = step{client: t.probe.site.nth, action: removal}
		t.fired = r.can(instead)
		return instead, t.fired
	case way == queued:
		waitsWithClaim := func(c *client) bool { return r.isAtRest(c) && r.canRemoveClaim(c) }
		t.waitersHaveClaims = t.waitersHaveClaims || slices.ContainsFunc(r.clients, waitsWithClaim)
	case way == timedOut && st == step{client: 1, action: acquire}:
		return step{client: 1, action: try}, !r.noTimeouts.Load()
	case way.hasCleanup() && st == step{client: 0, action: release}:
		return step{client: 1, action: awaitGiveUp}, t.mayGiveUp(r, r.clients[1])
	}
	return step{}, false
}

// mayGiveUp reports whether it is still worth keeping the lock from a waiter. Its first call starts the waiter's time.
func (t *tour) mayGiveUp(r *run, waiter *client) bool {
	lacksTry := t.route() == timedOut && !waiter.Timed
	if lacksTry || !waiter.In(trace.Acquiring) {
		return false
	}
	if t.waitingSince.IsZero() {
		t.waitingSince = time.Now()
	}
	return time.Since(t.waitingSince) < r.timeToGiveUp(waiter)
}

// nextSite returns the site of the next request of c, and reports whether the route has one there.
func (t *tour) nextSite(r *run, c *client) (at site, isSite bool) {
	at, isSite = c.nextSite()
	switch way := t.route(); {
	case way.hasCleanup():
		return t.nextCleanupSite(r, c)
	case way == noWaiter:
		at.route = noWaiter
		return at, isSite && c.Index == 0 && c.In(trace.Releasing)
	case way == brokenHold, way == fullQueue:
		return at, false
	case t.follows(r, c):
		return at, isSite
	}
	at.uncontended = true
	return at, isSite && c.Index == 0 && c.In(trace.Acquiring)
}

// nextCleanupSite is like nextSite for the routes with a clean-up. Its requests are counted from where it begins, because the
// number of earlier ones may depend on timing.
func (t *tour) nextCleanupSite(r *run, c *client) (at site, isSite bool) {
	m := c.next()
	if c.Index != 1 || m.Class != trace.Request || r.tasks.has(m) {
		return site{}, false
	}
	if m.Watch { // the call has only looked at the lock again, and goes on waiting
		t.sites = nil
		return site{}, false
	}
	isInCall := c.In(trace.Acquiring) && (len(t.sites) > 0 || c.mayBeginCleanup())
	isInBackground := c.In(trace.Idle) && r.steps.has(awaitTimeout) && r.seen.HasClaim(c.Client)
	at = site{call: trace.Acquiring, op: m.Op, nth: 1, route: t.route()}
	for slices.Contains(t.sites, at) {
		at.nth++
	}
	return at, isInCall || isInBackground
}

// mayBeginCleanup reports whether the next request of an acquire deletes a znode, or ends a wait that no notification has.
func (c *client) mayBeginCleanup() bool {
	m := c.next()
	return m.Class == trace.Request && (m.Op == trace.Delete || c.WaitsOn != "")
}

// timeToGiveUp returns how long a holder waits for the acquire of c to give up. The lock may ignore the timeout of a try.
func (r *run) timeToGiveUp(c *client) time.Duration {
	if c.Timed {
		return r.timeout() + time.Second
	}
	return r.Hold
}

// awaitGiveUp serves the clients until the acquire of c has returned, is about to clean up, or has had its time. Unlike a
// long hold, it leaves the clean-up to the steps that follow, so that a fault can hit it.
func (r *run) awaitGiveUp(c *client) {
	looksAgain := c.awaitedGiveUp // it has woken up before without giving up, so only a delete shows that it does
	c.awaitedGiveUp = true
	if !c.Timed && !looksAgain {
		r.observe(r.holder(), judge.Event{Kind: judge.LongHold})
		r.say(english.T("run.awaits-give-up", "who", r.holder().name, "other", c.name))
	}
	cleansUp := func() bool {
		if looksAgain {
			return c.next().Op == trace.Delete
		}
		return c.mayBeginCleanup() && !r.tasks.has(c.next())
	}
	start, limit := time.Now(), r.timeToGiveUp(c)
	r.serveUntil(nil, func() bool { return !c.In(trace.Acquiring) || cleansUp() || time.Since(start) >= limit }, nil)
}
