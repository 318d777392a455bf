package zab

import "slices"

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
