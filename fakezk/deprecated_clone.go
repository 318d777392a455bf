package fakezk

import (
	"maps"
	"slices"

	"lockstep/sim"
)

// These methods support sim.World.Clone, which is kept for compatibility.

func (c *client) Clone() sim.Library {
	d := *c
	d.sent = slices.Clone(c.sent)
	d.queued = slices.Clone(c.queued)
	d.inDoubt = slices.Clone(c.inDoubt)
	d.auth = slices.Clip(c.auth)
	d.dataWatches, d.existWatches, d.childWatches = c.dataWatches.clone(), c.existWatches.clone(), c.childWatches.clone()
	d.persistentWatches = slices.Clone(c.persistentWatches)
	d.stateWatches, d.awaitingSession = slices.Clone(c.stateWatches), slices.Clip(c.awaitingSession)
	return &d
}

// Clone returns an independent copy of the member. The copy records changes in the trace from its next step on.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (m *Member) Clone() sim.Node {
	c := *m
	c.Server = *m.Server.Clone().(*Server)
	c.peer = m.peer.Clone()
	c.owners, c.touches = maps.Clone(m.owners), maps.Clone(m.touches)
	c.pendingConnects = maps.Clone(m.pendingConnects)
	c.newestConn = maps.Clone(m.newestConn)
	c.queues = make(map[int64][]*requestMsg, len(m.queues))
	for session, queue := range m.queues {
		c.queues[session] = slices.Clone(queue)
	}
	c.pendingOps, c.syncs = slices.Clone(m.pendingOps), slices.Clone(m.syncs)
	return &c
}

// Clone returns an independent copy of the server. The copy records changes in the trace from its next step on.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (s *Server) Clone() sim.Node {
	c := *s
	c.core = s.core.Clone()
	c.sessions = make(map[int64]*serverSession, len(s.sessions))
	c.conns = make([]*serverSession, len(s.conns))
	for id, sess := range s.sessions {
		copied := *sess
		c.sessions[id] = &copied
		if copied.connected {
			c.conns[copied.client] = &copied
		}
	}
	return &c
}

func (t watchTable) clone() watchTable { return slices.Clone(t) }
