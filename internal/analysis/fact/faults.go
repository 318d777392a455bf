package fact

import (
	"slices"
	"strings"

	"lockstep/internal/analysis/view"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// fault reports an injected fault or repair, in the circumstances of its time, and what follows from it.
func (s *scanner) fault(e *trace.Event) {
	f := Fact{Variant: faultName(e), Span: e.By, Text: s.operationOf(e), Nodes: s.linkedPeers(e)}
	var kind *Kind
	switch {
	case e.Fault == fault.Heal && !s.wasPartitioned(e):
		kind = NothingToHeal
	case !s.isServer(e.Node):
	case s.keys != nil:
		kind = s.keys.serverFaultKind(e, &f)
	case s.servers.Replicated():
		kind = s.ensembleFaultKind(e, &f)
	}
	if kind == nil {
		kind = s.faultKind(e, f.Nodes)
	} else if kind.Shared { // the fact is about the whole cluster
		f.Nodes = nil
	}
	s.add(e, kind, e.Node, f)

	switch {
	case kind == NothingToHeal:
	case s.keys != nil:
		s.keys.faultEffects(e)
	case !s.isServer(e.Node):
		s.sessionOutlook(e)
	case e.Fault == fault.Cut && s.servers.Role(e.Node) == trace.Following && s.servers.CutOff(s.state, e.Node):
		s.add(e, ServesStaleData, e.Node, Fact{})
	}
}

// faultKind classifies a fault whose effect does not depend on the roles of the servers.
func (s *scanner) faultKind(e *trace.Event, peers []trace.Node) *Kind {
	affectsLinks := e.Fault == fault.Cut || e.Fault == fault.Delay
	onSomeLinks := affectsLinks && len(peers) > 0
	switch {
	case s.operationOf(e) != "":
		return OperationFault
	case onSomeLinks || s.namesPeer(e):
		return LinkFault
	case s.isServer(e.Node) && s.keys != nil:
		return KeyServerFault
	case s.isServer(e.Node):
		return ServerFault
	}
	then := s.before(e.N)
	switch p := then.State().Procs[e.Node]; {
	case e.Fault == fault.Crash && !holdsClaim(then, e.Node):
		return FaultWithoutLock
	case s.keys != nil:
		return LeaseClientFault
	case then.State().Sessions[p.Session].State != trace.SessionOpen:
		return FaultOutOfSession
	}
	return ClientFault
}

// operationOf returns the operation to which a fault is limited, or "".
func (s *scanner) operationOf(e *trace.Event) string { return s.cursor.Trace().FaultOf(e).Operation }

// namesPeer reports whether a fault has a peer that is worth naming. A client's only server goes without saying.
func (s *scanner) namesPeer(e *trace.Event) bool {
	if e.Peer == trace.NoNode {
		return false
	}
	toOnlyServer := len(s.servers.Nodes) <= 1 && !s.isServer(e.Node) && s.isServer(e.Peer)
	return !toOnlyServer
}

// holdsClaim reports whether process n has acquired a lock, and the servers still store a claim of n.
func holdsClaim(v *view.View, n trace.Node) bool {
	return v.State().Procs[n].Holds != "" && v.ClaimOf(n) != nil
}

// wasPartitioned reports whether a link that the fault e names was cut before it.
func (s *scanner) wasPartitioned(e *trace.Event) bool {
	for key, link := range s.before(e.N).State().Links {
		ofNode := key.A == e.Node || key.B == e.Node
		toPeer := e.Peer == trace.NoNode || key == trace.NewLinkKey(e.Node, e.Peer) // without a peer, it names every link
		if ofNode && toPeer && link.Partitioned {
			return true
		}
	}
	return false
}

// faultName returns the name of e's fault, as [Fact.Variant] holds it.
func faultName(e *trace.Event) string {
	if e.Fault == fault.Delay && e.By == 0 {
		return "delay.off"
	}
	return strings.ReplaceAll(e.Fault.String(), " ", "_")
}

// stops reports whether a fault silences its node.
func stops(e *trace.Event) bool {
	return e.Fault == fault.Crash || e.Fault == fault.Pause || e.Fault == fault.Cut
}

// isSilent reports whether node n ends the step crashed, paused or partitioned from all servers.
func (s *scanner) isSilent(n trace.Node) bool {
	return s.state.Procs[n].Health != trace.Alive || s.servers.CutOff(s.state, n)
}

// afterFault returns the state after the fault e. If it and those of the same kind that follow it at the same time leave
// no quorum of the servers, it returns the state after all of them, so that they share a sentence.
func (s *scanner) afterFault(e *trace.Event, servers []trace.Node) *trace.State {
	last := e.N
	for _, later := range faultsIn(s.cursor, e.N+1, s.cursor.N()) {
		if later.At != e.At || later.Fault != e.Fault {
			break
		}
		last = later.N
	}
	if state := s.after(last).State(); countRunning(state, servers) < Quorum(len(servers)) {
		return state
	}
	return s.after(e.N).State()
}

// linkedPeers returns the nodes whose links to e.Node are affected by the fault e.
func (s *scanner) linkedPeers(e *trace.Event) []trace.Node {
	if e.Peer != trace.NoNode {
		return []trace.Node{e.Peer}
	}
	var peers []trace.Node
	for link := range trace.ChangesOf[*trace.LinkChange](e.Changes) {
		peers = append(peers, link.Key.A, link.Key.B)
	}
	if len(peers) > 0 && !s.isServer(e.Node) { // the changes to some of its links can be recorded in later events
		peers = append(peers, s.servers.Nodes...)
	}
	return slices.DeleteFunc(distinct(peers), func(n trace.Node) bool { return n == e.Node })
}

// countRunning returns how many of the servers are neither paused nor crashed.
func countRunning(state *trace.State, servers []trace.Node) (running int) {
	for _, n := range servers {
		if state.Procs[n].Health == trace.Alive {
			running++
		}
	}
	return running
}

// Quorum returns the size of a majority of total servers.
func Quorum(total int) int { return total/2 + 1 }

// FirstFault returns the number of the first event that injects a fault, and reports whether there is one.
func FirstFault(t *trace.Trace) (event int, ok bool) {
	for _, l := range t.Summary().Landmarks {
		if l.Kind == trace.FaultMark {
			return l.Event, true
		}
	}
	return 0, false
}

// HasFault reports whether a run has injected a fault.
func HasFault(t *trace.Trace) bool {
	_, ok := FirstFault(t)
	return ok
}
