package usermove

import (
	"slices"

	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// DueFailover returns the Redis master at the end of t, and reports whether the sentinels will replace it if time passes. That
// takes a majority of sentinels that reach each other and a replica, but not the master.
func DueFailover(t *trace.Trace) (master trace.Node, isDue bool) {
	state := t.Head()
	sentinels := serversWithDuty(state, trace.Sentinel)
	if len(sentinels) == 0 {
		return trace.NoNode, false
	}
	master = view.Masters(state)[0]
	voters := slices.DeleteFunc(slices.Clone(sentinels), func(s trace.Node) bool { return canTalk(state, s, master) })
	replicas := serversWithDuty(state, trace.Replica)
	canPromote := func(s trace.Node) bool {
		return 2*countReached(state, s, voters) > len(sentinels) && countReached(state, s, replicas) > 0
	}
	return master, slices.ContainsFunc(voters, canPromote)
}

// IsReplacingMaster reports whether a failover is due at the end of t, or has promoted a replica but not yet announced it.
func IsReplacingMaster(t *trace.Trace) bool {
	master, isDue := DueFailover(t)
	state := t.Head()
	isPromoted := func(n trace.Node) bool { return n != master && state.Procs[n].Health == trace.Alive }
	if master == trace.NoNode || isDue {
		return isDue
	}
	return slices.ContainsFunc(serversWithDuty(state, trace.Master), isPromoted)
}

// serversWithDuty returns the servers of a kind, in any order.
func serversWithDuty(state *trace.State, kind trace.ServerRoleKind) (servers []trace.Node) {
	for n, role := range state.ServerRoles {
		if role.Kind == kind {
			servers = append(servers, n)
		}
	}
	return servers
}

func countReached(state *trace.State, from trace.Node, servers []trace.Node) (n int) {
	for _, server := range servers {
		if canTalk(state, from, server) {
			n++
		}
	}
	return n
}

func canTalk(state *trace.State, a, b trace.Node) bool {
	areRunning := state.Procs[a].Health == trace.Alive && state.Procs[b].Health == trace.Alive
	return areRunning && !state.Links[trace.NewLinkKey(a, b)].Partitioned
}
