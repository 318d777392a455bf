package zkcore

import (
	"strings"

	"lockstep/zk"
)

// prepareOpen allocates a session ID and fills t with the transaction that creates the session.
func (c *Core) prepareOpen(t *Txn, now int64, timeout int32) {
	c.begin(t, now, c.NewSession())
	t.Op, t.Timeout = zk.OpCreateSession, timeout
}

// prepareClose fills t with the transaction that closes t.Session, and makes the session's further requests fail. The
// transaction lists the ephemeral znodes that will exist when it is applied.
func (c *Core) prepareClose(t *Txn) {
	t.Op = zk.OpCloseSession
	pos := c.sessions.find(t.Session)
	if pos == none {
		return
	}
	s := &c.sessions.all[pos]
	s.closing = true
	t.Paths = c.ephemeralsToDelete(s)
	if c.pending.enabled {
		for _, path := range t.Paths {
			slash := strings.LastIndexByte(path, '/')
			c.addPendingDelete(t.Zxid, path, slash, c.lookup(path[:slash]))
		}
	}
}

// ephemeralsToDelete returns a session's ephemeral znodes in deletion order, taking pending changes into account.
func (c *Core) ephemeralsToDelete(s *session) []string {
	if len(c.pending.log) == 0 {
		return s.ephemeralPaths(c.options.Version)
	}
	set := c.tree.newSet(ephemeralsCapacity)
	if s.ephemerals != nil && s.ephemerals.size > 0 {
		set = s.ephemerals.javaClone(c.options.Version)
	}
	for _, l := range c.pending.log {
		ch, visible := c.pending.byPath[l.path]
		if !visible || ch.zxid != l.zxid {
			continue // superseded by a later change
		}
		owned := ch.exists && ch.mode == zk.Ephemeral && ch.owner == s.id
		switch has := set.contains(l.path); {
		case owned && !has:
			set.add(l.path, none)
		case !owned && has:
			set.remove(l.path)
		}
	}
	if set.size == 0 {
		return nil
	}
	return set.collect()
}
