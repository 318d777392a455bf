package realzk

import (
	"lockstep/internal/realio/live"
	"lockstep/zk"
)

// This file implements Config.NewSession. The library opens the new session by itself, but it fails the requests that
// Curator would repeat.

func (c *client) isReopening() bool { return c.state == zk.StateExpired && c.world.cfg.NewSession }

// reopen discards the expired session. Each watch fires with an event that has no type, which ends a wait without an error.
func (c *client) reopen() {
	c.setState(zk.StateExpired)
	if c.conn != nil {
		c.conn.hangupSent = true // the server hangs up
		c.conn.closeClientEnd()
	}
	for _, w := range c.watches {
		w.event = zk.Event{State: zk.StateExpired}
		w.Fire(c.cause)
	}
	c.session = 0
	c.conn = nil
	c.watches = nil
	c.persistent = watchSet{}
}

// awaitReplacement blocks a task whose request has lost its connection until the client has reconnected. It reports
// whether a new session has replaced the one in which the request was sent.
func (c *client) awaitReplacement(t *live.Task, session int64) bool {
	if !c.world.cfg.NewSession {
		return false
	}
	c.awaitReady(t)
	return c.session != session
}
