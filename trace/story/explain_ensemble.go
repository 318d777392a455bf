package story

import (
	"fmt"
	"slices"

	"lockstep/trace"
	"lockstep/trace/fault"
)

// This file explains replication and leader election in a ZooKeeper ensemble, both of which need a quorum.

// quorum returns the number of servers that form a majority.
func (x *explainer) quorum() int { return len(x.servers.Nodes)/2 + 1 }

// numRunning returns the number of running servers.
func (x *explainer) numRunning() int { return x.countRunning(x.servers.Nodes) }

// countRunning returns how many of the given servers are neither paused nor crashed.
func (x *explainer) countRunning(servers []trace.Node) int {
	n := 0
	for _, server := range servers {
		if x.state.Procs[server].Life == trace.Alive {
			n++
		}
	}
	return n
}

// isSplit reports whether enough servers are running to form a quorum, but partitions keep each of them from reaching one.
func (x *explainer) isSplit() bool {
	return x.numRunning() >= x.quorum() && !slices.ContainsFunc(x.servers.Nodes, func(n trace.Node) bool {
		reachable := slices.DeleteFunc(slices.Clone(x.servers.Nodes), func(peer trace.Node) bool { return x.state.Links[trace.NewLinkKey(n, peer)].Cut })
		return x.state.Procs[n].Life == trace.Alive && x.countRunning(reachable) >= x.quorum()
	})
}

// ensembleArgs appends the placeholders that most sentences about an ensemble need: the quorum, the ensemble size and
// the number of running servers.
func (x *explainer) ensembleArgs(args ...string) []string {
	return append(args, "quorum", fmt.Sprint(x.quorum()), "n", fmt.Sprint(len(x.servers.Nodes)), "run", fmt.Sprint(x.numRunning()))
}

func (x *explainer) isServer(n trace.Node) bool {
	return n >= 0 && x.cursor.Trace().Nodes[n].Role == trace.Server
}

// notifiedOfTransaction returns the clients that any server notifies of the given transaction in this step.
func (x *explainer) notifiedOfTransaction(zxid int64) []trace.Node {
	if x.noticesByZxid == nil {
		x.noticesByZxid = map[int64][]trace.Node{}
		for cause, notified := range x.notices {
			if cause < 0 {
				continue
			}
			if e := x.cursor.At(cause); committedZxid(&e) != 0 {
				x.noticesByZxid[committedZxid(&e)] = append(x.noticesByZxid[committedZxid(&e)], notified...)
			}
		}
	}
	return x.noticesByZxid[zxid]
}

// pendingWatchers returns the clients whose watches a transaction will fire on servers that have not applied it yet.
// It ignores servers that are down or partitioned, because they may never apply it.
func (x *explainer) pendingWatchers(zxid int64, changes []trace.Change) []trace.Node {
	lagging := func(n trace.Node) bool {
		return x.state.Procs[n].Life == trace.Alive && !x.servers.CutOff(x.state, n) && x.servers.Zxid(n) < zxid
	}
	if !slices.ContainsFunc(x.servers.Nodes, lagging) {
		return nil
	}
	var nodes []trace.Node
	for key := range x.state.Watches {
		if !lagging(key.Server) {
			continue
		}
		for _, change := range changes {
			z, ok := change.(*trace.ZnodeChange)
			if !ok || z.Old.Mode == z.New.Mode {
				continue
			}
			if children := key.Kind == trace.ChildWatch; !children && key.Path == z.Key.Path || children && key.Path == trace.Parent(z.Key.Path) {
				nodes = append(nodes, x.state.Client(key.Session))
			}
		}
	}
	return nodes
}

// explainCommit explains the changes that a transaction makes when it is committed.
func (x *explainer) explainCommit(e *trace.Event) {
	from := origin(x.cursor, *e)
	if from.Kind == trace.Recv && from.N != e.N && len(e.Changes) > 0 {
		x.explainChanges(e, &from)
	}
}

// explainPeerSend explains the sending of a server-to-server message in a single-event step.
func (x *explainer) explainPeerSend(e *trace.Event) {
	m := &e.Msg
	args := x.ensembleArgs("who", x.name(e.Node), "peer", x.name(e.Peer), "zxid", Zxid(m.Zxid),
		"whom", x.name(m.About), "client", x.name(m.About))
	key := "peer." + m.Op.String()
	switch {
	case acceptsLeader(m):
		key += ".leader"
	case m.Op == trace.Vote && m.About == e.Node:
		key += ".self"
	}
	if !x.hasMessage(key) {
		x.add(minorWeight-1, "sends", "who", x.name(e.Node), "peer", x.name(e.Peer), "what", x.teller.Message(x.cursor, e))
		return
	}
	x.add(minorWeight, key, args...)
}

// explainPeerReceive explains how a server reacts to a message from another server.
func (x *explainer) explainPeerReceive(e *trace.Event) {
	m := &e.Msg
	args := x.ensembleArgs("who", x.name(e.Node), "peer", x.name(e.Peer), "zxid", Zxid(m.Zxid))
	key := "peer." + m.Op.String() + ".heard"
	switch {
	case m.Op == trace.UpToDate:
		x.explainJoin(e)
	case !x.singleEvent:
	case !x.hasMessage(key) || acceptsLeader(m):
		x.add(minorWeight-1, "arrives", "who", x.name(e.Node), "what", x.teller.Message(x.cursor, e))
	default:
		x.add(minorWeight, key, args...)
	}
}

// findVoters sets x.voters to the servers that start an election in this step by voting for themselves, and x.firstVote
// to the index of the first such vote, or -1.
func (x *explainer) findVoters(events []trace.Event) {
	x.firstVote = -1
	for i := range events {
		e := &events[i]
		if e.Kind != trace.Send || e.Msg.Op != trace.Vote || slices.Contains(x.voters, e.Node) || e.Msg.About != e.Node {
			continue // a vote for another server does not start an election
		}
		x.voters = append(x.voters, e.Node)
		if x.firstVote < 0 {
			x.firstVote = e.N
		}
	}
	slices.Sort(x.voters)
}

// explainElection explains that several servers are electing a leader, or that too few are running to elect one.
func (x *explainer) explainElection() {
	args := x.ensembleArgs("who", List(nodeNames(x.cursor, x.voters)))
	switch {
	case x.numRunning() < x.quorum():
		x.add(6, "election.minority", args...)
	case x.isSplit():
		x.add(6, "election.split", args...)
	case len(x.voters) > 1:
		x.add(4, "election", args...)
	}
}

// explainJoin explains that a server starts following a leader. If the leader has only just gained a quorum, the
// sentence presents this as the result of the election.
func (x *explainer) explainJoin(e *trace.Event) {
	key, weight := "elected", 7
	if x.leaderWasEstablished(e) {
		key, weight = "follows", 5
	}
	x.addToGroup(e.Node, key, "leader", x.name(e.Peer), "epoch", x.joinEpoch(e)).weight = weight
}

// leaderWasEstablished reports whether the sender of an UpToDate message was already the leader, rather than having
// just gained a quorum.
func (x *explainer) leaderWasEstablished(e *trace.Event) bool {
	send := x.cursor.At(e.Cause)
	return send.Cause >= 0 && x.wasLeader(e.Peer, send.Cause)
}

// joinEpoch returns the epoch in which the receiver of e joined its leader, or "?" if it is unknown.
func (x *explainer) joinEpoch(e *trace.Event) string {
	for at := e.N - 1; at >= max(0, e.N-maxEvents); at-- {
		past := x.cursor.At(at)
		if past.Kind == trace.Send && past.Node == e.Peer && past.Peer == e.Node && past.Msg.Op == trace.NewLeader {
			return Epoch(past.Msg.Zxid)
		}
	}
	return "?"
}

// explainServerFault explains how a fault on a server affects the ensemble. It returns false if there is no explanation
// specific to ensembles.
func (x *explainer) explainServerFault(e *trace.Event, faultName string) bool {
	key := x.ensembleFaultKey(e, faultName)
	if key == "" {
		return false
	}
	if faultName == "crash" && x.numRunning() < x.quorum() { // crashes that leave no quorum share one sentence
		x.addToGroup(e.Node, key, x.ensembleArgs()...).weight = 8
	} else {
		x.addFault(e, 8, key, x.ensembleArgs("who", x.name(e.Node))...)
	}
	return true
}

// ensembleFaultKey returns the message key for a fault on a member of an ensemble, or "" if there is
// no specific message.
func (x *explainer) ensembleFaultKey(e *trace.Event, faultName string) string {
	if !x.servers.Replicated() {
		return ""
	}
	wasLeader, known := x.wasLeader(e.Node, e.N), x.servers.RolesKnown()
	if !known {
		report := x.state.Reports[e.Node] // the server's last report before the fault
		wasLeader, known = report.Mode == trace.LeaderMode, report.Mode != trace.NoMode
	}
	hasQuorum := x.numRunning() >= x.quorum()
	switch {
	case faultName == "crash":
		return x.ensembleCrashKey(e, wasLeader, known)
	case faultName == "restart" && x.isSplit():
		return "fault.restart.split"
	case faultName == "restart" && !hasQuorum:
		return "fault.restart.minority"
	case faultName == "restart" && x.numRunning() == x.quorum():
		return "fault.restart.majority"
	case faultName == "restart":
		return "fault.restart.follower"
	case faultName == "pause" && !hasQuorum:
		return "fault.pause.minority"
	case faultName == "pause" && wasLeader:
		return "fault.pause.leader"
	case faultName == "cut" && !known && e.Peer == trace.NoNode:
		return "fault.cut.unknown"
	case faultName == "cut" && wasLeader && e.Peer == trace.NoNode:
		return "fault.cut.leader"
	case faultName == "cut" && e.Peer == trace.NoNode:
		return "fault.cut.follower"
	}
	return ""
}

// ensembleCrashKey returns the message key for the crash of a member of an ensemble. It returns "" if a server restarts
// later in the step, because the messages describe the ensemble at the end of the step.
func (x *explainer) ensembleCrashKey(e *trace.Event, wasLeader, roleKnown bool) string {
	switch {
	case x.restartFollows(e):
		return ""
	case x.numRunning() == 0:
		return "fault.crash.last"
	case x.numRunning() < x.quorum():
		return "fault.crash.minority"
	case x.isSplit():
		return "fault.crash.split"
	case !roleKnown:
		return "fault.crash.unknown"
	case wasLeader:
		return "fault.crash.leader"
	}
	return "fault.crash.follower"
}

// restartFollows reports whether a server restarts between e and the end of the step.
func (x *explainer) restartFollows(e *trace.Event) bool {
	return slices.ContainsFunc(landmarksIn(x.cursor, e.N+1, x.cursor.N()), func(l trace.Landmark) bool {
		return l.Mark == trace.FaultMark && x.isServer(l.Node) && x.cursor.At(l.Event).Fault == fault.Restart
	})
}

// wasLeader reports whether server was the leader just before event n.
func (x *explainer) wasLeader(server trace.Node, n int) bool {
	role := x.state.Duties[server]
	for at := x.cursor.N() - 1; at >= n; at-- {
		for _, c := range slices.Backward(x.cursor.At(at).Changes) {
			if d, ok := c.(*trace.DutyChange); ok && d.Server == server {
				role = d.Old
			}
		}
	}
	return role.Kind == trace.Leading
}

// explainWritePath explains how the step's first create request travels through the ensemble. It does so only if the
// step has several events and exactly one session has been opened so far.
func (x *explainer) explainWritePath(events []trace.Event) {
	if x.singleEvent || x.numSessions() != 1 {
		return
	}
	for i := range events {
		e := &events[i]
		if e.Kind != trace.Recv || e.Msg.Class != trace.Reply || e.Msg.Op != trace.Create {
			continue
		}
		for j := range events[:i] {
			p := &events[j]
			if p.Kind != trace.Send || p.Msg.Op != trace.Propose || p.Msg.Path == "" {
				continue
			}
			key := "write"
			if p.Node != e.Peer {
				key = "write.forwarded"
			}
			x.add(3, key, x.ensembleArgs("client", x.name(e.Node), "server", x.name(e.Peer), "leader", x.name(p.Node))...)
			return
		}
	}
}
