package program

import (
	"slices"
	"time"

	"lockstep/internal/program/judge"
	"lockstep/trace"
)

// This file cuts a holder off until its session has expired and another client holds the lock. No message tells the holder
// about that. Its library notices the missing heartbeats, and learns of the expiry only after the partition.

const (
	// shortTimeout is the session timeout of a client that is to be cut off in real time.
	shortTimeout = 3 * time.Second

	// A server with the default settings grants a timeout in this range.
	minUsualTimeout, maxUsualTimeout = 4 * time.Second, 40 * time.Second
)

// grantTimeout returns the session timeout that a new connection of c is told, or 0 for that of the server.
func (r *run) grantTimeout(c *client, requested time.Duration) time.Duration {
	if c.Fault == 0 { // after a fault, a library asks for what it was granted before
		c.usualTimeout = max(c.usualTimeout, min(max(requested, minUsualTimeout), maxUsualTimeout))
	}
	switch {
	case !c.awaitsPartition:
		return r.sessionTimeout
	case r.host.isVirtual():
		return c.usualTimeout
	}
	return shortTimeout
}

// grantedTimeout returns the longest session timeout that a connection of the client has been told.
func (c *client) grantedTimeout() (longest time.Duration) {
	for _, l := range c.links {
		longest = max(longest, l.timeout)
	}
	return longest
}

// stepDownTime returns how long a holder that is cut off may answer yes to "holds" beside its successor. A lock cannot ask
// go-zookeeper for the granted timeout, so it may count on the one that it has requested.
func (c *client) stepDownTime() time.Duration { return max(c.grantedTimeout(), c.usualTimeout) }

// partition cuts a holder off, and serves the others until its sessions expire.
func (r *run) partition(c *client) {
	r.cut(c)
	r.followRecovery(c, trace.NoOp, true)
	r.say(english.T("run.partition", "who", c.name, "time", c.grantedTimeout()))
	start := time.Now()
	r.serveUntil(nil, func() bool { return time.Since(start) >= c.grantedTimeout() }, nil)
	if !r.over() {
		r.expire(c, 0)
		r.resetStall()
	}
}

// cut begins a partition of c. As with TCP, what either side sends meanwhile arrives afterwards, if the connection lasts.
func (r *run) cut(c *client) {
	c.awaitsPartition = false
	r.mayBackOff = true
	r.observe(c, judge.Event{Kind: judge.Partition, Msg: c.next()})
	r.server.RecordPartition(c.node, true)
	r.updateDialer(c)
	for _, l := range c.links {
		l.isCut.Store(true)
	}
}

// heal ends the partition of c.
func (r *run) heal(c *client) {
	r.observe(c, judge.Event{Kind: judge.Reachable})
	r.server.RecordPartition(c.node, false)
	r.updateDialer(c)
	r.recovery.isHeldBack = false
	for _, l := range c.links {
		l.resumePongs()
	}
	c.expiredAt = r.host.now() // only now can it replace its sessions
	r.serveRoutine(c)
	r.flush(c)
	c.reconnecting = !c.connected()
	r.resetStall()
	if c.asked {
		r.awaitBelief(c)
	}
}

// successorOf returns a client that holds the lock in the place of c, or nil.
func (r *run) successorOf(c *client) *client {
	if i := slices.IndexFunc(r.clients, func(o *client) bool { return o != c && o.Holds() }); i >= 0 {
		return r.clients[i]
	}
	return nil
}

// stepInPartition returns the next step for a holder that is still cut off, once the others have had their turn.
func (s *strategy) stepInPartition(r *run, c *client) step {
	can := func(a action) bool { return r.can(step{client: c.Index, action: a}) }
	switch {
	case r.successorOf(c) == nil:
		r.abandon(msg.T("abandoned.no-successor"))
	case can(awaitStepDown) && !r.recovery.isQuestioned:
		return step{client: c.Index, action: awaitStepDown}
	case can(release) && s.callsInFault:
		return step{client: c.Index, action: release}
	}
	return step{client: c.Index, action: heal}
}

// awaitStepDownInPartition asks a holder that is cut off whether it holds the lock, one granted timeout after its successor has
// acquired it. An earlier no would not be final, because a client may resume whenever it tries to connect.
func (r *run) awaitStepDownInPartition(c *client) {
	r.recovery.isQuestioned = true
	r.say(english.T("run.step-down-in-partition", "who", c.name))
	start := r.host.now()
	for due := start + toTicks(c.grantedTimeout()); !r.over(); due = r.host.now() + 2 {
		r.serveUntil(nil, func() bool { return r.host.now() >= due }, nil)
		if waited := (r.host.now() - start).duration(); waited >= c.stepDownTime() {
			r.survey(c, waited)
			return
		}
		if r.survey(c, 0)[c.Index] != judge.Yes {
			return
		}
	}
}
