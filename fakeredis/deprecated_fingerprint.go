package fakeredis

import (
	"lockstep/sim"
	"lockstep/trace"
)

// This file supports fingerprinting a simulated world. Lockstep's own programs do not use it, and it is kept for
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
