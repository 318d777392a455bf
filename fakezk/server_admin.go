package fakezk

import (
	"fmt"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/zookeeper/wire"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

// Provide creates persistent znodes before a run begins, using a temporary session. It is not an error if a znode
// already exists. The trace shows the setup as a single event, without messages.
func (s *Server) Provide(p sim.Handle, znodes ...zk.Znode) error {
	s.beginStep(p)
	p.Event(trace.Event{Kind: trace.Work, Peer: trace.NoNode, Work: trace.WorkInfo{Kind: trace.SetUp}})
	exec := s.adminSession(p)
	for _, z := range znodes {
		if err := exec(zk.NewCreate(z.Path, z.Data, zk.Persistent, nil, 0)); err != zk.OK && err != zk.ErrNodeExists {
			return fmt.Errorf("cannot create %s: %w", z.Path, err)
		}
	}
	for _, z := range znodes {
		if z.Next != 0 {
			s.core.SetNextSequence(z.Path, z.Next)
		}
	}
	exec(&wire.CloseRequest{})
	return nil
}

// Delete deletes a znode on behalf of a client outside the simulation, such as an operator. It ignores errors.
func (s *Server) Delete(p sim.Handle, path string) {
	s.beginStep(p)
	exec := s.adminSession(p)
	exec(&zk.DeleteRequest{Path: path, Version: -1})
	exec(&wire.CloseRequest{})
}

// adminSession opens a session that belongs to no node, and returns a function that executes requests in it.
func (s *Server) adminSession(p sim.Handle) (exec func(zk.Request) zk.Error) {
	s.requester = trace.NoNode
	reply, _ := s.core.Connect(now(p), &wire.ConnectRequest{})
	return func(r zk.Request) zk.Error {
		h, _, _ := s.core.Request(now(p), reply.Session, 1, r, s)
		return h.Err
	}
}

// Leads returns true, because a standalone server orders all writes itself.
func (s *Server) Leads() bool { return true }

// Core returns the server's state machine. The caller must not modify it.
func (s *Server) Core() *zkcore.Core { return s.core }

// ZnodeCount returns the number of znodes, which the simulator uses to detect runaway loops.
func (s *Server) ZnodeCount() int {
	if s.core == nil {
		return 0
	}
	return s.core.ZnodeCount()
}
