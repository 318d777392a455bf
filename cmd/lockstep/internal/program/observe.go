package program

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"sync/atomic"

	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/trace/story"
	"lockstep/zk"
)

// This file serves the requests of the lock, and records what they show about each client.

// process passes a client's next request to the server.
func (r *run) process(c *client, drop fault.Kind) {
	q := c.requests[0]
	c.requests = c.requests[1:]
	r.locate(c, q)
	if q.msg.Class == trace.Open && c.fault == expire && c.in(trace.Acquiring) {
		c.unanswered = false // the call has outlasted the connection loss, and now learns of the expiry
	}
	q.link.Receive(q.frame, drop)
}

// serve processes a request of the lock and observes its effects.
func (r *run) serve(c *client, drop fault.Kind) {
	m, before := c.next(), r.claims()
	notified := func() int {
		return len(r.filter(func(o *client) bool { return o != c && o.in(trace.Acquiring) && o.held(trace.Notice) > 0 }))
	}
	alreadyNotified := notified()
	r.stopWaiting(c)
	r.process(c, drop)
	if c.phase == trace.Releasing && r.steps.faults() == 0 {
		r.wakeups = max(r.wakeups, notified()-alreadyNotified)
	}
	after := r.claims()
	if c.repeats > 0 && !maps.Equal(before, after) {
		r.stall.churn = true
	}
	for path, owner := range before {
		if after[path] == nil && owner != c && owner.active() && !owner.stale {
			r.observeTheft(c, owner, path)
		}
	}
	if m.Class == trace.Request && drop == 0 && c.phase == trace.Acquiring {
		r.observeAcquireRequest(c, m)
	}
}

// observeTheft records that the request just served has deleted another client's znode. That is a violation in itself
// only if the owner holds the lock, but it explains a later one in any case.
func (r *run) observeTheft(thief, owner *client, path string) {
	owner.robbed = true
	if r.robbedHolder {
		return
	}
	r.robbedHolder = owner.holds()
	who, name := thief.name, story.ShortName(path)
	switch {
	case thief.repeatsDelete:
		r.theft = english.T("because.deleted-again", "who", who, "name", name, "owner", owner.name)
	case owner.holds():
		r.theft = english.T("because.deleted", "who", who, "name", name, "owner", owner.name)
	default:
		r.theft = english.T("because.deleted-foreign", "who", who, "name", name, "owner", owner.name)
	}
	r.theftLine = ""
	if position := r.locations.lastPosition(thief); position != "" {
		r.theftLine = english.T("because.delete-position", "position", position)
	}
}

func (r *run) observeAcquireRequest(c *client, m trace.Msg) {
	c.lastRequest, c.notified, c.unanswered = m, false, false
	r.acquireSent = true
	c.lostWatch = false
	c.polled = c.repeats >= minRepeats
	if m.Op != trace.Delete && m.Op != trace.Set && r.layout.concerns(m.Path) {
		c.stale = false // the reply shows the state of the lock
	}
	if c.repeats >= minRepeats && !r.stall.churn && r.steps.faults() == 0 {
		r.polls = true
	}
	if m.Watch {
		r.usesWatches.Store(true)
	}
	if _, exists := r.znode(m.Path); exists && m.Watch {
		c.waitsOn = m.Path
	}
	if c.queueAt == 0 && (c.waitsOn != "" || m.Append && len(r.claimsOf(c)) > 0) {
		c.queueAt = len(r.steps)
	}
}

// claimsOf returns a client's znodes. Those of one queue are adjacent, and in the order of their creation.
func (r *run) claimsOf(c *client) (paths []string) {
	for path, owner := range r.claims() {
		if owner == c {
			paths = append(paths, path)
		}
	}
	slices.SortFunc(paths, func(a, b string) int {
		return cmp.Or(strings.Compare(claimKey(a), claimKey(b)), strings.Compare(zk.SequenceNumber(a), zk.SequenceNumber(b)), strings.Compare(a, b))
	})
	return paths
}

// mayHaveWon reports whether c holds the lock, or may have won it although its acquire has not returned.
func (r *run) mayHaveWon(c *client) bool {
	if !c.in(trace.Acquiring) {
		return true
	}
	hasZnode := len(r.layout.claims) == 0 || len(r.claimsOf(c)) > 0
	return hasZnode && !slices.ContainsFunc(r.clients, (*client).holds)
}

// hasRivals reports whether a client other than c may hold or want the lock. A lock with leases may outlive a fault.
func (r *run) hasRivals(c *client) bool {
	return slices.ContainsFunc(r.clients, func(o *client) bool {
		return o != c && (o.active() || o.fault != 0 || len(r.claimsOf(o)) > 0)
	})
}

// handover returns the flag that tells whether the call that c is making has ever succeeded after a notification.
func (r *run) handover(c *client) *atomic.Bool {
	if r.steps[c.startedAt-1].action == acquire {
		return &r.acquireWakes
	}
	return &r.tryWakes
}

// observeNotice records that a notification is being delivered. If it wakes a waiter and the lock is free, earlier
// contention is no longer a reason to give up. The lock's own timeout may run out at that very moment, so the rule
// applies only to a call that has never been seen to succeed after a notification.
func (r *run) observeNotice(c *client) {
	if !c.in(trace.Acquiring) {
		return
	}
	c.notified = true
	if c.waitsOn == "" || len(c.requests) > 0 {
		return
	}
	c.woken = true
	if r.steps.faults() == 0 && !r.handover(c).Load() && !r.hasRivals(c) {
		c.contended = false
	}
}

// missedDeletion reports whether a client's last request tried to watch a znode that was already deleted.
func (r *run) missedDeletion(c *client) bool {
	_, exists := r.znode(c.lastRequest.Path)
	return c.lastRequest.Watch && c.waitsOn == "" && !c.notified && !exists
}
