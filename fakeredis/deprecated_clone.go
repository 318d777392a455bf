package fakeredis

import (
	"maps"
	"slices"

	"lockstep/sim"
)

// This file supports cloning a simulated world. Lockstep's own programs do not use it, and it is kept for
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
