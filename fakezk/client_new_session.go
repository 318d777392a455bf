package fakezk

import (
	"slices"

	"lockstep/sim"
	"lockstep/zk"
)

// This file lets a client continue in a new session after an expiry, as Curator does.

// survivesExpiry reports whether the client would open a new session. One that is closing its session wants no other.
func (c *client) survivesExpiry() bool { return c.newSession && !c.closeSent }

func (c *client) isReopening() bool { return c.state == zk.StateExpired && c.survivesExpiry() }

func (c *client) expiredForGood() bool { return c.state == zk.StateExpired && !c.survivesExpiry() }

// suspendCalls sets aside the unanswered requests of a broken connection until the client learns what has become of its
// session. It drops the library's own requests, which belong to that connection.
func (c *client) suspendCalls() {
	c.inDoubt = slices.DeleteFunc(c.sent, func(q call) bool { return q.task < 0 })
	c.sent = nil
}

// reopen discards the expired session and asks for a new one, in which all unanswered requests will be sent. Each watch
// fires with an event that has no type, which ends a wait without an error.
func (c *client) reopen(p *sim.Proc) {
	c.setState(p, zk.StateExpired)
	c.session = 0
	c.realSession = 0
	c.password = [16]byte{}
	c.lastZxid = 0
	c.queued = slices.Concat(c.inDoubt, c.queued)
	c.inDoubt = nil
	c.fireAllWatches(p, &eventAnswer{State: zk.StateExpired})
	c.redial(p)
}
