package fakeredis

import (
	"iter"
	"maps"
	"slices"

	"lockstep/fakeredis/rdcore"
	"lockstep/sim"
	"lockstep/trace"
)

// The declarations below support sim.Alone. Lockstep's own programs do not use it, and it is kept for compatibility.

type keyIterator struct {
	keyInfo map[string]keyInfo
	yield   func(string, trace.Key) bool
}

func (it *keyIterator) KeyChanged(name string, v rdcore.Key) {
	key := trace.Key{Kind: keyKinds[v.Kind], Text: v.Text, Owner: it.keyInfo[name].owner, Expires: trace.Forever}
	if v.Volatile {
		key.Expires = 0
	}
	if it.yield != nil && !it.yield(name, key) {
		it.yield = nil
	}
}
func (*keyIterator) KeyDeleted(string, bool) {}

// Keys returns an iterator over all keys, sorted by name. It reports whether each key expires, but not when.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (s *Server) Keys() iter.Seq2[string, trace.Key] {
	return func(yield func(string, trace.Key) bool) {
		core := s.core.Clone()
		core.SetObserver(&keyIterator{s.keyInfo, yield})
		core.Show()
	}
}

// Lapse deletes a key as if its lease had ended.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (s *Server) Lapse(p sim.Place, key string) {
	s.attach(p)
	s.core.Do(s.now(p), "DEL", key)
}

// Known writes the state that clients can observe on a standalone server to h. It writes the keys first, and returns
// the hash value at that point. It then adds the connections, subscriptions and other state.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (s *Server) Known(h *sim.Hash) (keys uint64) {
	s.core.Keys().Fingerprint(h)
	keys = h.Sum()
	s.core.Fingerprint(h)
	conns := slices.Clone(s.conns)
	slices.SortFunc(conns, func(a, b *clientConn) int { return int(a.client - b.client) })
	for _, cc := range conns {
		h.Int(int64(cc.client))
		h.Int(int64(cc.conn))
	}
	return keys
}

// The declarations below support cloning a simulated world. Lockstep's own programs do not use it, and it is kept for
// compatibility.

// Clone returns an independent copy of the server. The copy records changes in the trace from its next step on.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (s *Server) Clone() sim.Node {
	c := *s
	c.core = s.core.Clone()
	c.conns = nil
	for _, cc := range s.conns {
		dup := *cc
		dup.queuedCommands = slices.Clone(cc.queuedCommands)
		c.conns = append(c.conns, &dup)
	}
	c.keyInfo = maps.Clone(s.keyInfo)
	c.replicas, c.delayedMsgs = slices.Clone(s.replicas), slices.Clone(s.delayedMsgs)
	return &c
}

// Clone implements [sim.Node].
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (s *Sentinel) Clone() sim.Node {
	c := *s
	c.conns, c.statuses, c.downVoters = slices.Clone(s.conns), slices.Clone(s.statuses), slices.Clone(s.downVoters)
	return &c
}

// The declarations below support fingerprinting a simulated world. Lockstep's own programs do not use it, and it is kept for
// compatibility.

// Fingerprint writes the server's keys, connections, disk and replication state to h.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (s *Server) Fingerprint(h *sim.Hash) {
	s.core.Fingerprint(h)
	if s.core.Volatile() {
		h.Time(0) // expiry times are absolute, so the current time matters
	}
	for _, cc := range s.conns {
		h.Int(int64(cc.client))
		h.Int(int64(cc.conn))
		h.Int(cc.writeOffset)
		h.Bool(cc.wait != nil)
		if cc.wait != nil {
			h.Int(int64(cc.wait.numReplicas))
			h.Int(cc.wait.offset)
		}
		for _, c := range cc.queuedCommands {
			c.Fingerprint(h)
		}
	}
	s.disk.Fingerprint(h)
	s.replication.fingerprint(h)
}

func (r *replication) fingerprint(h *sim.Hash) {
	h.Int(int64(r.master))
	h.Bool(r.synced)
	for _, c := range r.replicas {
		h.Int(int64(c.node))
		h.Int(c.ackedOffset)
	}
	h.Int(r.offset)
	for _, m := range r.delayedMsgs {
		m.Fingerprint(h)
	}
}

// Fingerprint writes the sentinel's view of the servers, its election state and its client connections to h.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (s *Sentinel) Fingerprint(h *sim.Hash) {
	for _, n := range []int64{int64(s.master), s.epoch, int64(len(s.downVoters)), int64(len(s.conns))} {
		h.Int(n)
	}
	s.rand.Fingerprint(h)
	h.Bool(s.subjectivelyDown)
	h.Bool(s.objectivelyDown)
	for _, n := range s.downVoters {
		h.Int(int64(n))
	}
	for _, c := range s.conns {
		h.Int(int64(c.Peer))
		h.Int(int64(c.Conn))
	}
	e := &s.election
	for _, n := range []int64{e.epoch, e.votedEpoch, int64(e.votes), int64(e.chosenReplica)} {
		h.Int(n)
	}
	h.Bool(e.campaignPending)
	hashOptionalTime(h, e.startTime, e.startTime != 0)
	for _, st := range s.statuses {
		h.Time(st.lastPong)
		h.Int(st.offset)
		h.Int(int64(st.master))
		hashOptionalTime(h, st.mismatchSince, st.mismatchSince >= 0)
	}
}

// hashOptionalTime writes valid to h, followed by t if valid is true.
func hashOptionalTime(h *sim.Hash, t trace.Time, valid bool) {
	h.Bool(valid)
	if valid {
		h.Time(t)
	}
}

func (c *command) Fingerprint(h *sim.Hash) {
	for _, w := range c.args {
		h.String(w)
	}
}

func (r *commandReply) Fingerprint(h *sim.Hash) {
	h.String(r.reply.String())
	h.Bool(r.routineTimeout)
}

func (m *pubsubMessage) Fingerprint(h *sim.Hash) {
	h.String(m.channel)
	h.String(m.text)
}

func (m *peerMessage) Fingerprint(h *sim.Hash) {
	h.Int(int64(m.kind))
	h.Int(m.number)
	h.Int(int64(m.target))
	for _, args := range m.effects {
		for _, w := range args {
			h.String(w)
		}
	}
	m.keys.Fingerprint(h)
}
