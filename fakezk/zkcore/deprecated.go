package zkcore

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/zk"
)

// Deprecated: Use [Persistent].
const Lasting = Persistent

// Deprecated: Use [Core.SetNextSequence].
func (c *Core) Count(path string, next int32) { c.SetNextSequence(path, next) }

// Deprecated: Use [Core.SessionActive].
func (c *Core) Knows(session int64) bool { return c.SessionActive(session) }

// Deprecated: Use [Core.SessionExists].
func (c *Core) Known(session int64) bool { return c.SessionExists(session) }

// The declarations below support fingerprinting a simulated world. Lockstep's own programs do not use it. It is kept for
// compatibility and for tests that compare cores.

// A Hash accumulates a fingerprint. Zxids, times and session IDs have their own methods, because their exact values do
// not matter. An implementation can replace a zxid with its rank, ignore a time, and identify a session by its client.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
type Hash interface {
	Int(v int64)
	String(s string)
	Bytes(b []byte)
	Zxid(zxid int64)
	Time(ms int64) // server time or Unix time
	Session(id int64)
}

// Fingerprint writes the znodes, sessions and pending changes to h. Two cores that agree on these write the same values
// in the same order.
//
// It omits the order in which watches were set and sessions were touched. It also omits the next session ID, which only
// needs to be unique, and the last zxid ([Core.Zxid]), which matters only if a client can be ahead of a server.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (c *Core) Fingerprint(h Hash) {
	c.FingerprintTree(h)
	c.scratch = c.sessions.appendSorted(c.scratch[:0])
	sessions := len(c.scratch)
	h.Int(int64(sessions))
	for i := range sessions {
		c.hashSession(c.scratch[i], h)
	}
	h.Int(int64(len(c.pending.log)))
	for i := range c.pending.log {
		c.hashPending(&c.pending.log[i], h)
	}
}

// FingerprintTree writes the part of the fingerprint that covers znodes.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (c *Core) FingerprintTree(h Hash) { c.hashZnode(root, h) }

// FingerprintSession writes the part of the fingerprint that covers one session. Its ephemeral znodes are covered by
// [Core.FingerprintTree].
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (c *Core) FingerprintSession(session int64, h Hash) {
	if pos := c.sessions.find(session); pos != none {
		c.hashSession(pos, h)
	}
}

func (c *Core) hashZnode(at int32, h Hash) {
	n := &c.tree.nodes[at]
	h.String(c.tree.name(at))
	hashData(n.data, h)
	hashACL(n.acl, h)
	h.Zxid(n.czxid)
	h.Zxid(n.mzxid)
	h.Zxid(n.pzxid)
	h.Time(n.ctime)
	h.Time(n.mtime)
	h.Int(int64(n.mode))
	if n.mode == zk.Ephemeral {
		h.Session(n.owner)
	} else {
		h.Int(n.owner)
	}
	h.Int(int64(n.version)<<32 | int64(uint32(n.aversion)))
	h.Int(int64(n.createCount)<<32 | int64(n.numChildren()))
	if n.children == nil {
		return
	}
	h.Int(int64(n.children.tableLen)) // the table length determines the order of future children
	for _, g := range n.children.groups {
		for i := range g {
			c.hashZnode(g[i].ref, h)
		}
	}
}

// hashData writes data to h, distinguishing null from empty.
func hashData(data []byte, h Hash) {
	if data == nil {
		h.Int(-1)
		return
	}
	h.Int(int64(len(data)))
	h.Bytes(data)
}

func hashACL(acl []zk.ACL, h Hash) {
	if len(acl) == 1 && &acl[0] == &openACL[0] {
		h.Int(-1)
		return
	}
	h.Int(int64(len(acl)))
	for _, a := range acl {
		h.Int(int64(a.Perms))
		h.String(a.Scheme)
		h.String(a.ID)
	}
}

func (c *Core) hashSession(pos int32, h Hash) {
	s := &c.sessions.all[pos]
	h.Session(s.id)
	h.Int(int64(s.timeout))
	h.Time(s.deadline)
	state := int64(0)
	if s.connected {
		state |= 1
	}
	if s.closing {
		state |= 2
	}
	h.Int(state)
	h.Int(int64(len(s.ids)))
	for _, id := range s.ids {
		h.String(id.Scheme)
		h.String(id.ID)
	}
	// Java's order of ephemeral znodes depends on the session's history, so it must be included. A sorted set can be
	// omitted, because the tree determines it.
	if s.ephemerals != nil && s.ephemerals.tableLen != 0 {
		h.Int(int64(s.ephemerals.tableLen))
		for _, g := range s.ephemerals.groups {
			for i := range g {
				h.String(g[i].name)
			}
		}
	}
	c.hashWatches(s, h)
}

// hashWatches writes a session's watches to h, sorted by path. It temporarily appends to c.scratch.
func (c *Core) hashWatches(s *session, h Hash) {
	w := &c.watches
	start := len(c.scratch)
	for at := s.watches; at != none; at = w.all[at].sessionNext {
		c.scratch = append(c.scratch, at)
	}
	positions := c.scratch[start:]
	slices.SortFunc(positions, func(a, b int32) int {
		x, y := &w.all[a], &w.all[b]
		if x.path == y.path {
			return cmp.Or(cmp.Compare(x.kind, y.kind), cmp.Compare(x.mode, y.mode))
		}
		return strings.Compare(w.paths[x.path].path, w.paths[y.path].path)
	})
	h.Int(int64(len(positions)))
	for _, at := range positions {
		e := &w.all[at]
		h.String(w.paths[e.path].path)
		h.Int(int64(e.kind)<<8 | int64(e.mode))
	}
	c.scratch = c.scratch[:start]
}

func (c *Core) hashPending(l *undoEntry, h Hash) {
	h.String(l.path)
	h.Zxid(l.zxid)
	ch, ok := c.pending.byPath[l.path]
	if !ok || ch.zxid != l.zxid {
		return
	}
	if !ch.exists {
		h.Int(-1)
		return
	}
	h.Int(int64(ch.mode))
	h.Session(ch.owner)
	h.Int(int64(ch.version)<<32 | int64(uint32(ch.aversion)))
	h.Int(int64(ch.createCount)<<32 | int64(uint32(ch.children)))
	hashACL(ch.acl, h)
}
