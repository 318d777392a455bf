package view

import (
	"slices"

	"lockstep/internal/analysis/hindsight"
	"lockstep/trace"
)

// Servers describes the servers of a run at one moment.
type Servers struct {
	Nodes []trace.Node // the servers, in node order
	// Leader is the current leader, or NoNode if it is unknown. If several servers claim to be the leader, it is the
	// one with the most followers.
	Leader trace.Node
	// Shown is the server whose tree represents the state of the lock: the most up-to-date running server. If only one
	// server's tree is known, it is that server, even if it is not running.
	Shown      trace.Node
	rolesKnown bool
	inferred   bool
	roles      map[trace.Node]trace.ServerRoleKind
	zxids      map[trace.Node]int64
}

// Role returns the role of server n in the ensemble. It returns trace.NoServerRole if the server is not running, if
// [Servers.Replicated] is false, or if the server is real and the trace does not show its role.
func (s *Servers) Role(n trace.Node) trace.ServerRoleKind { return s.roles[n] }

// Zxid returns the latest transaction visible in a server's tree. It returns 0 if the tree is unknown or the run has
// only one server.
func (s *Servers) Zxid(n trace.Node) int64 { return s.zxids[n] }

// RolesKnown reports whether the trace records each server's role. Real servers do not report their roles continuously.
func (s *Servers) RolesKnown() bool { return s.rolesKnown }

// Replicated reports whether the trace has the trees of several servers.
func (s *Servers) Replicated() bool { return len(s.zxids) > 1 }

// Inferred reports whether the servers are a real ensemble, whose trees are all inferred from the clients' traffic. Such a tree
// is no evidence of what one server stores; only [trace.ServerStatus.Ephemerals] is.
func (s *Servers) Inferred() bool { return s.inferred }

// CutOff reports whether node n is partitioned from every other server that has not crashed. If all of them have
// crashed, it reports whether n is partitioned from all of them.
func (s *Servers) CutOff(state *trace.State, n trace.Node) bool {
	others := slices.DeleteFunc(slices.Clone(s.Nodes), func(server trace.Node) bool { return server == n })
	crashed := func(server trace.Node) bool { return state.Procs[server].Health == trace.Crashed }
	if survivors := slices.DeleteFunc(slices.Clone(others), crashed); len(survivors) > 0 {
		others = survivors
	}
	reachable := func(server trace.Node) bool { return !state.Links[trace.NewLinkKey(n, server)].Partitioned }
	return len(others) > 0 && !slices.ContainsFunc(others, reachable)
}

// ExpiresSessions reports whether some server can expire sessions: a running standalone server, or the leader.
// Otherwise, session timeouts do not advance. If the roles are unknown, a running majority is assumed to have a leader,
// apart from the servers that are known to have none.
func (s *Servers) ExpiresSessions(state *trace.State) bool {
	if s.rolesKnown {
		return s.Leader != trace.NoNode && !s.CutOff(state, s.Leader)
	}
	running := 0
	for _, n := range s.Nodes {
		if state.Procs[n].Health == trace.Alive && s.roles[n] != trace.Looking {
			running++
		}
	}
	return running > len(s.Nodes)/2
}

// ServersAt returns the state of the servers at the cursor's position.
func ServersAt(c *trace.Cursor) *Servers {
	s := &Servers{Leader: trace.NoNode, Shown: c.Trace().Server(), roles: map[trace.Node]trace.ServerRoleKind{}, zxids: map[trace.Node]int64{}}
	for n, info := range c.Trace().Nodes {
		if info.Role == trace.Server {
			s.Nodes = append(s.Nodes, trace.Node(n))
		}
	}
	if len(s.Nodes) < 2 {
		return s
	}
	head := c.Trace().Head()
	s.inferred = len(head.Znodes) > 0 && len(head.ServerRoles) == 0 // a simulated member always has a duty
	for key, z := range c.State().Znodes {
		s.zxids[key.Server] = max(s.zxids[key.Server], z.Czxid, z.Mzxid, z.Pzxid)
	}
	switch {
	case s.inferred:
		s.adoptRoles(hindsight.Roles(c))
	case s.Replicated():
		s.findRoles(c.State())
	}
	best := trace.NoNode
	for _, n := range s.Nodes {
		if zxid, known := s.zxids[n]; known && (best < 0 || s.isPreferred(c.State(), n, zxid, best)) {
			best = n
		}
	}
	if best >= 0 {
		s.Shown = best
	}
	return s
}

// isPreferred reports whether server n's tree is a better one to show than that of the best server found so far. It
// prefers a running server, then the higher zxid, and then the leader.
func (s *Servers) isPreferred(state *trace.State, n trace.Node, zxid int64, best trace.Node) bool {
	alive, bestAlive := state.Procs[n].Health == trace.Alive, state.Procs[best].Health == trace.Alive
	switch {
	case alive != bestAlive:
		return alive
	case zxid != s.zxids[best]:
		return zxid > s.zxids[best]
	}
	return n == s.Leader
}

// adoptRoles records the roles of real servers.
func (s *Servers) adoptRoles(roles map[trace.Node]trace.ServerRoleKind) {
	s.roles = roles
	for _, n := range s.Nodes {
		if roles[n] == trace.Leading {
			s.Leader = n
		}
	}
}

// findRoles records the role of each running server and determines the leader.
func (s *Servers) findRoles(state *trace.State) {
	followers := map[trace.Node]int{}
	for _, n := range s.Nodes {
		role := state.ServerRoles[n]
		s.rolesKnown = s.rolesKnown || role.Kind != trace.NoServerRole
		if state.Procs[n].Health != trace.Alive {
			continue
		}
		if role.Kind == trace.Following && state.Procs[role.Of].Health == trace.Crashed {
			role.Kind = trace.Looking // the follower is about to notice that its leader has crashed
		}
		s.roles[n] = role.Kind
		if role.Kind == trace.Following {
			followers[role.Of]++
		}
	}
	for _, n := range s.Nodes {
		if s.roles[n] == trace.Leading && (s.Leader < 0 || followers[n] > followers[s.Leader]) {
			s.Leader = n
		}
	}
}
