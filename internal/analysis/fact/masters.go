package fact

import (
	"slices"

	"lockstep/trace"
	"lockstep/trace/fault"
)

// This file finds the facts of Redis replication and failover, and of faults on Redis servers and databases.

// serversWithRole returns the servers that have the given role at the end of the step.
func (k *keyScanner) serversWithRole(role trace.ServerRoleKind) []trace.Node {
	return slices.DeleteFunc(slices.Clone(k.servers.Nodes), func(n trace.Node) bool { return k.state.ServerRoles[n].Kind != role })
}

// decisionKinds holds the decisions that a sentinel makes once it has started a failover.
var decisionKinds = map[trace.WorkKind]*Kind{
	trace.Campaigns:      Campaigns,
	trace.Chooses:        ChoosesReplica,
	trace.FindsNoReplica: FindsNoReplica,
}

// work finds the facts of the start of a node, or of a decision by a sentinel or database.
func (k *keyScanner) work(e *trace.Event) {
	w := &e.Work
	f := Fact{Other: w.About}
	switch w.Kind {
	case trace.Starts:
		if k.isServer(e.Node) && len(k.state.ServerRoles) == len(k.servers.Nodes) {
			k.topology(e)
		} else if k.single {
			k.add(e, NodeStarts, e.Node, Fact{})
		}
	case trace.KeyExpires:
		k.tokenlessExpiry(e)
	case trace.Resumes:
		k.add(e, StatementResumes, w.About, Fact{})
	case trace.Suspects:
		k.add(e, Suspects, e.Node, f)
	case trace.Agrees:
		if !k.failingOver && !k.hasChosenReplica(e) { // other sentinels reach the same conclusion later, which would reverse cause and effect
			k.add(e, SentinelsAgree, trace.NoNode, Fact{Other: w.About, Count: int(w.Count), Total: int(w.Of)})
		}
	case trace.Campaigns, trace.Chooses, trace.FindsNoReplica:
		k.failingOver = true
		k.add(e, decisionKinds[w.Kind], e.Node, f)
	case trace.Replaces:
		k.add(e, Promoted, w.About, Fact{})
		k.failover(e, w.About, w.Before)
	}
}

// topology introduces the masters, replicas and sentinels.
func (k *keyScanner) topology(e *trace.Event) {
	switch sentinels := k.serversWithRole(trace.Sentinel); {
	case len(k.masters) > 1:
		k.add(e, MastersReady, trace.NoNode, Fact{Total: len(k.masters)})
	case len(sentinels) > 0:
		k.add(e, SentinelsReady, trace.NoNode, Fact{Who: sentinels, Other: k.masters[0], Nodes: k.serversWithRole(trace.Replica)})
	default:
		k.add(e, KeyServerReady, trace.NoNode, Fact{})
	}
}

// failover reports which locks are lost and which are kept when newMaster replaces oldMaster in e.
func (k *keyScanner) failover(e *trace.Event, newMaster, oldMaster trace.Node) {
	then := k.before(e.N).State()
	for _, f := range k.unreplicated(then, oldMaster, newMaster) {
		k.add(e, FailoverLosesKey, newMaster, f)
	}
	if names := ownedKeys(then, newMaster); names != nil {
		copied := then.Keys[trace.KeyID{Server: newMaster, Name: names[0]}]
		k.add(e, FailoverKeepsKey, newMaster, Fact{Other: copied.Owner, Path: names[0]})
	}
}

// ownedKeys returns the sorted names of the keys on a server that a client owns.
func ownedKeys(state *trace.State, server trace.Node) (names []string) {
	for at, key := range state.Keys {
		if at.Server == server && key.Owner != trace.NoNode {
			names = append(names, at.Name)
		}
	}
	slices.Sort(names)
	return names
}

func valueOn(state *trace.State, server trace.Node, name string) string {
	return state.Keys[trace.KeyID{Server: server, Name: name}].Text
}

// unreplicated returns the name and owner of each key on master, or member of one, that replica lacks.
func (k *keyScanner) unreplicated(state *trace.State, master, replica trace.Node) (missing []Fact) {
	for _, name := range ownedKeys(state, master) {
		original := state.Keys[trace.KeyID{Server: master, Name: name}]
		copied := state.Keys[trace.KeyID{Server: replica, Name: name}]
		isOutdated := original.Kind == trace.StringKey && original.Text != copied.Text
		for _, owner := range k.trace.Owners(original) {
			if isOutdated || !slices.Contains(k.trace.Owners(copied), owner) {
				missing = append(missing, Fact{Path: name, Other: owner})
			}
		}
	}
	return missing
}

// serverFaultKind classifies a fault on a server by its role, and counts the running masters in f. It returns nil if
// the role does not matter.
func (k *keyScanner) serverFaultKind(e *trace.Event, f *Fact) *Kind {
	after := k.afterFault(e, k.masters)
	f.Count = countRunning(after, k.masters)
	f.Total = len(k.masters)
	switch {
	case k.before(e.N).State().ServerRoles[e.Node].Kind == trace.Sentinel && e.Fault == fault.JumpClock:
		return SentinelFault
	case e.Fault != fault.Crash:
	case f.Total > 1 && f.Count < Quorum(f.Total):
		return LeavesFewMasters
	case f.Total > 1:
		return LeavesMasters
	case len(k.serversWithRole(trace.Sentinel)) > 0 && slices.Contains(k.masters, e.Node):
		return MonitoredFault
	}
	return nil
}

// faultEffects reports what a fault means for the keys. A client that stays silent leaves its key behind. A database
// loses its open transactions when it crashes, whereas Redis loses keys only to a restart or to a replica that lacks them.
func (k *keyScanner) faultEffects(e *trace.Event) {
	switch {
	case !k.isServer(e.Node):
		if stops(e) && k.isSilent(e.Node) { // it may have recovered by the end of the step
			k.remainingLease(e, e.Node)
		}
	case e.Fault == fault.Restart:
		k.restart(e)
	case e.Fault == fault.Crash && k.service.Rows:
		k.databaseCrash(e)
	case e.Fault == fault.Crash:
		k.replicas(e)
	}
}

// databaseCrash reports which claims end with the database's crash in e. Only committed rows survive it.
func (k *keyScanner) databaseCrash(e *trace.Event) {
	for _, c := range k.before(e.N).Claims() {
		kind := CrashKeepsRow
		if c.Open {
			kind = CrashFreesLocks
		}
		k.add(e, kind, c.Owner, Fact{})
	}
}

// replicas reports which keys the replicas lack when their master crashes in e.
func (k *keyScanner) replicas(e *trace.Event) {
	state := k.state // includes the writes that were in transit
	if state.Procs[e.Node].Health != trace.Crashed {
		state = k.before(e.N).State()
	}
	for _, r := range k.serversWithRole(trace.Replica) {
		if state.ServerRoles[r].Of == e.Node {
			for _, f := range k.unreplicated(state, e.Node, r) {
				k.add(e, KeyNotReplicated, r, f)
			}
		}
	}
}

// restart reports which keys a restarted server has lost, and whether it has been replaced as master.
func (k *keyScanner) restart(e *trace.Event) {
	for c := range trace.ChangesOf[*trace.KeyChange](e.Changes) {
		if ownerOf(c.Old) != trace.NoNode && c.New.Kind == trace.NoKey {
			k.add(e, RestartLosesKey, e.Node, Fact{Other: c.Old.Owner})
		}
	}
	if k.state.ServerRoles[e.Node].Kind == trace.Master && len(k.masters) == 1 && k.masters[0] != e.Node {
		k.add(e, RestartsAsMaster, e.Node, Fact{Other: k.masters[0]})
	}
}

// peerMessage reports a message between servers that promotes or demotes a master or erases a holder's key, or that is a step of its own.
func (k *keyScanner) peerMessage(e *trace.Event) {
	for d := range trace.ChangesOf[*trace.ServerRoleChange](e.Changes) {
		if e.Kind == trace.Recv && d.New.Kind == trace.Replica && d.Old.Kind == trace.Master {
			k.add(e, Demoted, e.Node, Fact{Peer: e.Peer, Other: d.New.Of})
		}
		if d.Old.Kind == trace.Replica && d.New.Kind == trace.Master && !k.announces(e.Node) {
			k.add(e, AcceptsPromotion, e.Node, Fact{})
		}
	}
	for c := range trace.ChangesOf[*trace.KeyChange](e.Changes) {
		owner := ownerOf(c.Old)
		erased := owner != trace.NoNode && !slices.Contains(k.trace.Owners(k.state.Keys[c.Key]), owner)
		if e.Msg.Op == trace.CopyAll && erased && k.state.Procs[owner].IsHolder() {
			k.add(e, CopyErasesKey, e.Node, Fact{Peer: e.Peer, Other: owner})
		}
	}
	k.wire(e)
}

// announces reports whether a sentinel announces the promotion of a server within the step.
func (k *keyScanner) announces(master trace.Node) bool {
	return slices.ContainsFunc(k.events, func(e trace.Event) bool { return isPromotion(&e) && e.Work.About == master })
}

// hasChosenReplica reports whether a sentinel has chosen the successor of the master that is down in e, before that event.
func (k *keyScanner) hasChosenReplica(e *trace.Event) bool {
	for n := e.N - 1; n >= max(0, e.N-maxLookback); n-- {
		past := k.cursor.At(n)
		switch {
		case past.Kind == trace.Fault, past.Kind == trace.Work && past.Work.Kind == trace.Abandons:
			return false
		case past.Kind == trace.Work && past.Work.Kind == trace.Chooses:
			return past.Work.About != e.Work.About
		}
	}
	return false
}

// Successions returns a fact for each server that became ZooKeeper's leader or Redis's master after the first fault, in order. Their
// kinds are [BecameLeader] and [Promoted].
func Successions(t *trace.Trace) (all []Fact) {
	start, ok := FirstFault(t)
	if !ok || !t.Kept() {
		return nil
	}
	master := trace.NoNode // several sentinels can announce one promotion
	c := t.Cursor()
	for n := start; n < t.Len(); n++ {
		e := c.At(n)
		if leader := NewLeader(t, &e); leader != trace.NoNode {
			all = append(all, at(&e, BecameLeader, leader, Fact{}))
		}
		if isPromotion(&e) && e.Work.About != master {
			master = e.Work.About
			all = append(all, at(&e, Promoted, master, Fact{}))
		}
	}
	return all
}

// isPromotion reports whether a sentinel announces a new master in e.
func isPromotion(e *trace.Event) bool { return e.Kind == trace.Work && e.Work.Kind == trace.Replaces }
