package zab

import (
	"slices"
)

// Clone returns an independent copy of the peer that shares its transactions. It is kept for compatibility.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (p *Peer) Clone() *Peer {
	c := *p
	c.disk.Log = p.disk.Log.clone()
	c.ballots = slices.Clone(p.ballots)
	c.outOfElection = slices.Clone(p.outOfElection)
	c.learners = slices.Clone(p.learners)
	c.sync.entries = slices.Clip(p.sync.entries) // append-only, so sharing is safe
	c.ready = slices.Clone(p.ready)
	c.lastReady = nil
	return &c
}

func (l *Log) clone() Log { return Log{l.base, slices.Clip(l.entries)} }

// Fingerprints support sim.World.Fingerprint, which is kept for compatibility.

// A Hash accumulates a fingerprint. Zxids have their own method so that a search can replace them with their ranks.
// Transactions have their own method because they are opaque to this package.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
type Hash interface {
	Int(v int64)
	Zxid(z Zxid)
	Txn(txn any)
}

// Fingerprint adds the peer's state to h. Two peers with the same configuration behave alike if they add the same
// values. Fingerprint must be called only when no effects are pending.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (p *Peer) Fingerprint(h Hash) {
	h.Int(int64(p.config.ID))
	p.disk.fingerprint(h)
	h.Int(int64(p.role)<<8 | int64(p.phase))
	h.Int(int64(p.leader))
	h.Int(p.round)
	p.vote.fingerprint(h)
	h.Int(p.conn)
	switch p.role {
	case Looking:
		h.Int(boolToInt(p.joinFailed))
		h.Int(int64(p.resendTicks))
		h.Int(int64(p.backoff))
		for i := range p.ballots {
			p.ballots[i].fingerprint(h)
			p.outOfElection[i].fingerprint(h)
		}
	case Following:
		h.Int(int64(p.refusals))
		h.Int(boolToInt(p.retryPending))
		h.Int(int64(p.idleTicks))
		h.Zxid(p.commit)
		p.sync.fingerprint(h)
	case Leading:
		h.Int(p.epoch)
		h.Int(int64(p.phaseTicks))
		for i := range p.learners {
			p.learners[i].fingerprint(h)
		}
	}
}

func (p *Persistent) fingerprint(h Hash) {
	h.Int(p.AcceptedEpoch)
	h.Int(p.CurrentEpoch)
	h.Zxid(p.Delivered)
	h.Zxid(p.Log.base)
	fingerprintEntries(p.Log.entries, h)
}

func fingerprintEntries(entries []Entry, h Hash) {
	h.Int(int64(len(entries)))
	for _, e := range entries {
		h.Zxid(e.Zxid)
		h.Txn(e.Txn)
	}
}

func (v Vote) fingerprint(h Hash) {
	h.Int(int64(v.Leader))
	h.Int(v.Epoch)
	h.Zxid(v.Zxid)
}

func (b *ballot) fingerprint(h Hash) {
	h.Int(boolToInt(b.received))
	if b.received {
		h.Int(int64(b.role))
		h.Int(b.round)
		b.vote.fingerprint(h)
	}
}

func (s *syncState) fingerprint(h Hash) {
	h.Int(boolToInt(s.started) | boolToInt(s.done)<<1)
	if s.started && !s.done {
		s.op.Fingerprint(h)
		fingerprintEntries(s.entries, h)
	}
}

func (l *learner) fingerprint(h Hash) {
	h.Int(int64(l.stage))
	if l.stage != absent {
		h.Int(l.conn)
		h.Int(int64(l.idleTicks)<<32 | int64(l.lagTicks))
		h.Int(l.acceptedEpoch)
		h.Int(boolToInt(l.inQuorum))
		h.Zxid(l.lastZxid)
		h.Zxid(l.ackedZxid)
	}
}

// Fingerprint adds the message's contents to h.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (m *Message) Fingerprint(h Hash) {
	h.Int(int64(m.Kind)<<8 | int64(m.Role))
	h.Int(int64(m.Leader))
	h.Int(m.Round)
	h.Int(m.Epoch)
	h.Zxid(m.Zxid)
	h.Int(m.Conn)
	h.Txn(m.Txn)
}

func boolToInt(b bool) int64 {
	if b {
		return 1
	}
	return 0
}
