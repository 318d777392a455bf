package story

import (
	"fmt"
	"slices"
	"strings"

	"lockstep/trace"
)

// role returns the role of server n at the end of the step.
func (k *keyExplainer) role(n trace.Node) trace.Duty { return k.state.Duties[n] }

// serversWithRole returns the servers that have the given role.
func (k *keyExplainer) serversWithRole(kind trace.DutyKind) []trace.Node {
	var nodes []trace.Node
	for _, n := range k.servers.Nodes {
		if k.role(n).Kind == kind {
			nodes = append(nodes, n)
		}
	}
	return nodes
}

// explainStartOrDecision explains the start of a node or a decision made by a sentinel.
func (k *keyExplainer) explainStartOrDecision(e *trace.Event) {
	w := &e.Work
	args := []string{"who", k.name(e.Node), "about", k.name(w.About), "count", fmt.Sprint(w.Count), "n", fmt.Sprint(w.Of)}
	key := "sentinel." + w.What.String()
	switch w.What {
	case trace.Starts:
		switch {
		case k.isServer(e.Node):
			k.explainTopology()
		case k.singleEvent:
			k.add(minorWeight, "redis.starts", args...)
		}
	case trace.Suspects, trace.Answers:
		k.addToGroup(e.Node, key, args[2:4]...)
	case trace.Replaces:
		k.add(7, key, args...)
		k.explainFailover(w.About, w.Before, e.N)
	case trace.Agrees:
		if !k.failoverStarted { // other sentinels reach the same conclusion later, which would reverse cause and effect
			k.add(6, key, args...)
		}
	case trace.Campaigns, trace.Chooses, trace.FindsNoReplica:
		k.failoverStarted = true
		k.add(6, key, args...)
	}
}

// explainTopology introduces the masters, replicas and sentinels.
func (k *keyExplainer) explainTopology() {
	masters, replicas, sentinels := k.masters, k.serversWithRole(trace.Replica), k.serversWithRole(trace.Sentinel)
	args := []string{"master", List(nodeNames(k.cursor, masters)), "replicas", List(nodeNames(k.cursor, replicas)),
		"sentinels", List(nodeNames(k.cursor, sentinels)), "n", fmt.Sprint(len(masters))}
	switch {
	case len(masters) > 1:
		k.add(minorWeight, "redis.setup.masters", args...)
	case len(sentinels) > 0:
		k.add(minorWeight, "redis.setup.watched", args...)
	default:
		k.add(minorWeight, "redis.setup", args...)
	}
}

// explainFailover explains which locks were lost and which were kept when newMaster replaced oldMaster in the event
// with the given index.
func (k *keyExplainer) explainFailover(newMaster, oldMaster trace.Node, event int) {
	for _, at := range k.unreplicatedKeys(oldMaster, newMaster) {
		if k.keyBefore(newMaster, at.Name, event).Text != k.state.Keys[at].Text {
			k.add(8, "redis.lost", "owner", k.ownerName(k.state.Keys[at]))
		}
	}
	if key := k.keyBefore(newMaster, lockKey(k.state), event); key.Kind != trace.NoKey {
		k.add(8, "redis.kept", "owner", k.ownerName(key))
	}
}

// unreplicatedKeys returns the keys on master that are missing or have a different value on replica, sorted by name. It
// considers only keys that a client owns.
func (k *keyExplainer) unreplicatedKeys(master, replica trace.Node) []trace.KeyKey {
	var keys []trace.KeyKey
	for at, key := range k.state.Keys {
		if at.Server == master && key.Owner != trace.NoNode && k.state.Keys[trace.KeyKey{Server: replica, Name: at.Name}].Text != key.Text {
			keys = append(keys, at)
		}
	}
	slices.SortFunc(keys, func(a, b trace.KeyKey) int { return strings.Compare(a.Name, b.Name) })
	return keys
}

// explainKeyServerFault explains a fault on a master, replica, sentinel or database, and its consequences.
func (k *keyExplainer) explainKeyServerFault(e *trace.Event, faultName string) {
	running := k.countRunning(k.masters)
	args := []string{"n", fmt.Sprint(len(k.masters)), "run", fmt.Sprint(running), "quorum", fmt.Sprint(k.quorum())}
	key := "redis.server." + faultName
	stops := faultName == "crash" || faultName == "pause" || faultName == "cut"
	switch kind := k.role(e.Node).Kind; {
	case faultName == "crash" && k.restartFollows(e): // the other messages describe the end of the step
	case kind == trace.Sentinel:
		key += ".sentinel"
	case kind == trace.Replica && faultName == "crash" && k.state.Procs[k.role(e.Node).Of].Life == trace.Crashed:
		key += ".replica.too"
	case kind == trace.Replica:
		key += ".replica"
	case len(k.masters) > 1 && faultName == "crash" && running == 0:
		key += ".last"
	case len(k.masters) > 1 && faultName == "crash" && running < k.quorum():
		key += ".few"
	case len(k.masters) > 1 && faultName == "crash":
		key += ".many"
	case len(k.masters) > 1 && len(k.linkedPeers(e)) > 0 && !slices.ContainsFunc(k.linkedPeers(e), func(n trace.Node) bool { return !k.isServer(n) }):
		key += ".independent"
	case len(k.serversWithRole(trace.Sentinel)) > 0 && stops:
		key += ".watched"
	}
	if faultName == "crash" && len(k.masters) > 1 && running < k.quorum() && !k.restartFollows(e) { // crashes that leave no quorum share one sentence
		k.addToGroup(e.Node, key, args...).weight = 8
	} else {
		k.addFault(e, 8, k.faultKey(e, key, "redis.server."+faultName), args...)
	}
	if faultName == "restart" {
		k.explainRestart(e)
	}
	if stops {
		k.explainReplicas(e.Node, faultName == "crash")
	}
}

// explainReplicas explains which replicas of a stopped master are up to date. If the master has crashed, it also
// explains which keys are missing from the other replicas.
func (k *keyExplainer) explainReplicas(master trace.Node, crashed bool) {
	for _, r := range k.serversWithRole(trace.Replica) {
		if k.role(r).Of != master {
			continue
		}
		missing := k.unreplicatedKeys(master, r)
		for _, at := range missing {
			if crashed {
				k.addToGroup(r, "redis.lost.soon", "owner", k.ownerName(k.state.Keys[at])).weight = 8
			}
		}
		if len(missing) == 0 {
			k.addToGroup(r, "redis.copied", "master", k.name(master))
		}
	}
}

// explainRestart explains which keys a restarted server lost or kept, and whether it has been replaced as master.
func (k *keyExplainer) explainRestart(e *trace.Event) {
	lost := false
	for _, change := range e.Changes {
		if c, ok := change.(*trace.KeyChange); ok && c.Old.Owner != trace.NoNode && c.New.Kind == trace.NoKey {
			lost = true
			k.add(8, "redis.forgets", "who", k.name(e.Node), "key", c.Key.Name, "owner", k.ownerName(c.Old))
		}
	}
	for at := range k.state.Keys {
		if at.Server == e.Node && !lost {
			k.add(6, "redis.remembers", "who", k.name(e.Node))
		}
	}
	if others := k.masters; k.role(e.Node).Kind == trace.Master && len(others) == 1 && others[0] != e.Node {
		k.add(7, "redis.deposed", "who", k.name(e.Node), "master", k.name(others[0]))
	}
}

// explainPeerMessage explains a server-to-server message that demotes a master. Other messages are explained only in
// single-event steps.
func (k *keyExplainer) explainPeerMessage(e *trace.Event) {
	for _, change := range e.Changes {
		d, ok := change.(*trace.DutyChange)
		if ok && e.Kind == trace.Recv && d.New.Kind == trace.Replica && d.Old.Kind == trace.Master {
			k.add(7, "redis.corrected", "who", k.name(e.Node), "sentinel", k.name(e.Peer), "master", k.name(d.New.Of))
		}
	}
	if k.singleEvent {
		k.explainSinglePeerMessage(e)
	}
}

// lockKey returns the name of the lock's key, which is taken to be the alphabetically first key that a client owns on
// any server. It returns "" if there is none.
func lockKey(s *trace.State) string {
	name := ""
	for at, key := range s.Keys {
		if key.Owner != trace.NoNode && (name == "" || at.Name < name) {
			name = at.Name
		}
	}
	return name
}
