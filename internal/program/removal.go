package program

import (
	"cmp"
	"slices"

	"lockstep/internal/program/judge"
	"lockstep/trace"
)

// This file deletes the znode of a waiter, as an operator may who clears a queue. Nothing notifies the waiter, so it must look
// for its own znode whenever it wakes up.

// canRemoveClaim reports whether c waits with a znode of its own, and cannot have won the lock yet.
func (r *run) canRemoveClaim(c *client) bool {
	holder := r.successorOf(c)
	isBehindHolder := holder != nil && r.seen.HasClaim(holder.Client)
	return c.In(trace.Acquiring) && r.seen.HasClaim(c.Client) && isBehindHolder
}

// removeClaim deletes the znode with which c waits. That is its newest, because an older one may hold an inner lock.
func (r *run) removeClaim(c *client) {
	byAge := func(a, b string) int { return cmp.Compare(r.znodes[a].Czxid, r.znodes[b].Czxid) }
	path := slices.MaxFunc(r.seen.ClaimsOf(c.Client), byAge)
	r.say(english.T("run.removal", "who", c.name, "path", path))
	if !r.server.Delete(path) {
		r.abandon(msg.T("abandoned.acl"))
		return
	}
	r.observe(c, judge.Event{Kind: judge.Removal, Path: path})
	r.observeZnodes(c)
}
