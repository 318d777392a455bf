package fact

import (
	"slices"

	"lockstep/internal/analysis/hindsight"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// This file finds the facts of replication and leader election in a ZooKeeper ensemble.

// ensemble returns the fields of a fact that counts the running servers.
func (s *scanner) ensemble(state *trace.State) Fact {
	return Fact{Count: countRunning(state, s.servers.Nodes), Total: len(s.servers.Nodes)}
}

// canFormQuorum reports whether some running server can reach a quorum of running servers.
func (s *scanner) canFormQuorum(state *trace.State) bool {
	return slices.ContainsFunc(s.servers.Nodes, func(n trace.Node) bool { return s.reachesQuorum(state, n) })
}

func (s *scanner) reachesQuorum(state *trace.State, n trace.Node) bool {
	isCutOff := func(peer trace.Node) bool { return state.Links[trace.NewLinkKey(n, peer)].Partitioned }
	reachable := slices.DeleteFunc(slices.Clone(s.servers.Nodes), isCutOff)
	return state.Procs[n].Health == trace.Alive && countRunning(state, reachable) >= Quorum(len(s.servers.Nodes))
}

// roleFaultKind classifies a fault by the role that its server had before it. That of a real server may be unknown.
func (s *scanner) roleFaultKind(e *trace.Event) *Kind {
	before := s.before(e.N)
	switch role := before.Servers().Role(e.Node); {
	case before.State().ServerRoles[e.Node].Kind == trace.Leading:
		return LeaderFault
	case s.servers.RolesKnown():
	case role == trace.Leading:
		return LeaderFault
	case role == trace.NoServerRole:
		return UnknownRoleFault
	}
	return FollowerFault
}

// ensembleFaultKind classifies a fault on a member of an ensemble, and counts the running servers in f. It returns nil
// if the fault means the same as on a single server.
func (s *scanner) ensembleFaultKind(e *trace.Event, f *Fact) *Kind {
	role := s.roleFaultKind(e)
	after := s.afterFault(e, s.servers.Nodes)
	f.Count = countRunning(after, s.servers.Nodes)
	f.Total = len(s.servers.Nodes)
	switch {
	case e.Fault == fault.Cut && e.Peer == trace.NoNode:
		return role
	case e.Fault != fault.Crash && e.Fault != fault.Restart && e.Fault != fault.Pause:
		return nil
	case f.Count == 0 && e.Fault == fault.Crash:
		return LeavesNoServer
	case f.Count < Quorum(f.Total):
		return LeavesMinority
	case !s.canFormQuorum(after):
		return LeavesSplit
	case e.Fault != fault.Restart:
		return role
	case f.Count == Quorum(f.Total):
		return RestoresQuorum
	}
	return FollowerFault
}

// peerMessage finds the facts of a message between servers.
func (s *scanner) peerMessage(e *trace.Event) {
	s.recoveredReleases(e)
	m := &e.Msg
	isVerbatim := e.Kind == trace.Recv || AcknowledgesLeader(m) // the text for an Ack would speak of a transaction
	switch {
	case e.Kind == trace.Lost:
	case e.Kind == trace.Recv && m.Op == trace.UpToDate && s.after(e.N).State().Procs[e.Peer].Health != trace.Crashed:
		s.add(e, Follows, e.Node, Fact{Other: e.Peer, Number: s.epochOf(e.Peer, e.N)})
	case s.single && isVerbatim:
		s.wire(e)
	case s.single:
		f := quoting(e)
		f.Variant = m.Op.String()
		f.Other = m.About
		f.Total = len(s.servers.Nodes)
		kind := PeerSends
		if isSelfVote(e) {
			kind = VotesForItself
		}
		s.add(e, kind, e.Node, f)
	case isSelfVote(e) && e.N >= s.detailFrom && len(s.voters) > 0:
		s.election(e)
	}
}

// election reports, at the step's first vote, that several servers are electing a leader or that none can be elected.
func (s *scanner) election(e *trace.Event) {
	then := s.after(e.N).State()
	f := s.ensemble(then)
	f.Nodes = distinct(s.voters)
	s.voters = nil
	switch {
	case f.Count < Quorum(f.Total):
		s.add(e, TooFewToElect, trace.NoNode, f)
	case !s.canFormQuorum(then):
		s.add(e, TooSplitToElect, trace.NoNode, f)
	case len(f.Nodes) > 1:
		s.add(e, ElectionStarts, trace.NoNode, f)
	}
}

// Elected returns the server that becomes the leader in e after an election, or NoNode.
func Elected(e *trace.Event) trace.Node {
	for d := range trace.ChangesOf[*trace.ServerRoleChange](e.Changes) {
		if d.New.Kind == trace.Leading && e.Kind.HasMsg() { // the first leader is chosen at setup, without messages
			return d.Server
		}
	}
	return trace.NoNode
}

// NewLeader is like [Elected], but also knows the elections of real servers, at their first sign.
func NewLeader(t *trace.Trace, e *trace.Event) trace.Node {
	if mayBeSign := isReceived(e, trace.Opened) || has[*trace.ServerStatusChange](e); mayBeSign {
		for _, election := range hindsight.Elections(t) {
			if election.Event == e.N {
				return election.Leader
			}
		}
	}
	return Elected(e)
}

// epochOf returns the epoch in which the server leads at the given event, or 0 if it is unknown.
func (s *scanner) epochOf(leader trace.Node, event int) int64 {
	for n := event; n >= max(0, event-maxScanned); n-- {
		if e := s.cursor.At(n); e.Kind == trace.Send && e.Node == leader && e.Msg.Op == trace.NewLeader {
			return e.Msg.Zxid >> 32
		}
	}
	return 0
}

// commit finds the changes that a client's transaction makes when the leader commits it.
func (s *scanner) commit(e *trace.Event) {
	if request := Origin(s.cursor, *e); request.Kind == trace.Recv && request.N != e.N && len(e.Changes) > 0 {
		s.treeChanges(e, &request)
	}
	s.recoveredReleases(e)
}
