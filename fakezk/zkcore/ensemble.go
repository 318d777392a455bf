package zkcore

import (
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// This file supports ensembles. A standalone server prepares and applies a transaction in one call, such as
// [Core.Request], [Core.Connect] or [Core.Expire]. In an ensemble, the leader prepares it, and every server applies it
// once a quorum has stored it. All servers have the same session table, but only the leader expires sessions.

// Local reports whether a server can answer r itself, without involving the leader. Even a local request must wait for
// the session's earlier requests to complete.
func Local(r zk.Request) bool {
	switch r := r.(type) {
	case *zk.CreateRequest, *zk.DeleteRequest, *zk.SetDataRequest, *wire.SetACLRequest, *zk.CheckRequest,
		*wire.MultiRequest, *wire.CloseRequest, *wire.SyncRequest:
		return false
	case *wire.UnknownRequest:
		switch r.Code {
		case zk.OpCreate, zk.OpCreate2, zk.OpCreateContainer, zk.OpCreateTTL, zk.OpDelete, zk.OpDeleteContainer,
			zk.OpSetData, zk.OpSetACL, zk.OpCheck, zk.OpMulti, zk.OpSync:
			return false
		}
	}
	return true
}

// Identities returns the identities of a session's connection to this server.
func (c *Core) Identities(session int64) []Identity {
	if pos := c.sessions.find(session); pos != none {
		return c.sessions.all[pos].ids
	}
	return nil
}

// NewSession allocates a session ID that is unique within the ensemble.
func (c *Core) NewSession() int64 {
	c.nextSession++
	return c.nextSession - 1
}

// PrepareOpen returns a transaction that creates a session. Like [Core.Prepare], it is called on the leader.
func (c *Core) PrepareOpen(now, session int64, timeout int32) *Txn {
	t := new(Txn)
	c.begin(t, now, session)
	t.Op, t.Timeout = zk.OpCreateSession, timeout
	return t
}

// Admit marks a newly created session as connected to this server and returns its connect reply. It returns the zero
// reply if there is no such session.
func (c *Core) Admit(session int64) wire.ConnectReply {
	if pos := c.sessions.find(session); pos != none {
		s := &c.sessions.all[pos]
		s.connected = true
		s.ids = localIdentity
	}
	return c.Greeting(session)
}

// SessionActive reports whether the session exists and is not closing.
func (c *Core) SessionActive(session int64) bool {
	pos := c.sessions.find(session)
	return pos != none && !c.sessions.all[pos].closing
}

// SessionExists reports whether the session exists, even if it is closing.
func (c *Core) SessionExists(session int64) bool { return c.sessions.find(session) != none }

// Lead makes this server the leader. It discards transactions that were prepared but not applied, numbers new
// transactions from zxid+1, and restarts the timeout of every session.
func (c *Core) Lead(now, zxid int64) {
	c.Follow()
	c.lastPrepared, c.leaderStartZxid = zxid, zxid
	for _, pos := range c.sessions.appendSorted(nil) {
		c.touch(now, pos)
	}
}

// Follow makes this server a follower, which only applies transactions. It discards transactions that were prepared but
// not applied, and clears all session deadlines.
func (c *Core) Follow() {
	c.pending = pendingChanges{}
	c.lastPrepared = c.lastApplied
	for pos := range c.sessions.all {
		s := &c.sessions.all[pos]
		if !s.inUse {
			continue
		}
		s.closing = false
		c.sessions.unschedule(int32(pos))
		s.deadline, s.next, s.prev = 0, none, none
	}
	c.sessions.buckets = nil
}

// Due returns the sessions that have reached their deadline and are not yet closing, in order of deadline and then id.
// The leader must prepare a closeSession transaction for each.
func (c *Core) Due(now int64) []int64 {
	var due []int64
	for _, b := range c.sessions.buckets {
		if b.deadline > now {
			break
		}
		c.scratch = c.scratch[:0]
		for pos := b.first; pos != none; pos = c.sessions.all[pos].next {
			if !c.sessions.all[pos].closing {
				c.scratch = append(c.scratch, pos)
			}
		}
		c.sessions.sortByID(c.scratch)
		for _, pos := range c.scratch {
			due = append(due, c.sessions.all[pos].id)
		}
	}
	return due
}

// Sessions returns the ids of all sessions in ascending order.
func (c *Core) Sessions() []int64 {
	var all []int64
	for _, pos := range c.sessions.appendSorted(nil) {
		all = append(all, c.sessions.all[pos].id)
	}
	return all
}

// NextDue returns the earliest deadline of the sessions that are not closing. It reports false if there is none.
func (c *Core) NextDue() (int64, bool) {
	for _, b := range c.sessions.buckets {
		for pos := b.first; pos != none; pos = c.sessions.all[pos].next {
			if !c.sessions.all[pos].closing {
				return b.deadline, true
			}
		}
	}
	return 0, false
}

// Outstanding returns the last allocated zxid and reports whether its transaction has yet to be applied. A new leader
// has no outstanding transaction, even though nothing from its epoch has been applied.
func (c *Core) Outstanding() (int64, bool) {
	return c.lastPrepared, c.lastPrepared > max(c.lastApplied, c.leaderStartZxid)
}

// Adopt replaces c's tree and sessions with copies of those of the given core, as if loading a snapshot, and makes c a
// follower. All sessions start disconnected.
func (c *Core) Adopt(from *Core) {
	if c.observer != nil {
		for i := range c.tree.nodes {
			if n := &c.tree.nodes[i]; n.path != "" && from.tree.find(n.path) == none {
				c.observer.ZnodeDeleted(n.path)
			}
		}
	}
	clone := from.Clone()
	for pos := range clone.sessions.all {
		if clone.sessions.all[pos].inUse {
			clone.disconnect(int32(pos))
		}
	}
	c.tree, c.sessions, c.watches = clone.tree, clone.sessions, clone.watches
	c.lastApplied = clone.lastApplied
	c.Follow()
	if c.observer != nil {
		for i := range c.tree.nodes {
			if c.tree.nodes[i].path != "" && c.tree.find(c.tree.nodes[i].path) == int32(i) {
				c.reportZnode(int32(i))
			}
		}
	}
}
