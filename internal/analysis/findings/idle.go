package findings

import (
	"maps"
	"slices"

	"lockstep/internal/analysis/servicetraits"
	"lockstep/trace"
)

// A run that is stopped while a client waits shows no deadlock, unless nothing is left that could act. This file goes
// through everything that can wake a client of ZooKeeper, and claims nothing if one of them remains.

// isIdle reports whether no message, expiry, reconnection, timer or release is to come.
func (j *judge) isIdle(end *trace.Cursor) bool {
	if !j.Pending.IsKnown || !servicetraits.Of(j.Trace).Tree {
		return false
	}
	state := end.State()
	znodes := newestZnodes(end)
	for _, z := range znodes {
		if willBeRemoved(state, z) {
			return false
		}
	}
	leaving := j.leavingClients(end, znodes)
	for n, p := range state.Procs {
		if !leaving[trace.Node(n)] && j.canAct(trace.Node(n), p) {
			return false
		}
	}
	return !hasEffectiveMessage(end, leaving) && !hasImpairedLink(state)
}

// canAct reports whether a node will or may still do something: restart, resume, reconnect, wake from a timer, or release
// its lock.
func (j *judge) canAct(n trace.Node, p trace.Proc) bool {
	if !j.isClient(n) {
		return p.Health != trace.Alive
	}
	if p.Health == trace.Crashed {
		return false
	}
	willRelease := p.IsHolder() && j.awaitsOrder(n)
	return p.Health == trace.Paused || p.SeeksServer() || slices.Contains(j.Pending.Timers, n) || willRelease
}

func (j *judge) awaitsOrder(n trace.Node) bool {
	return slices.Contains(j.Pending.Orders, n)
}

// messagesInFlight returns the Send events of the messages that are on their way, without heartbeats.
func messagesInFlight(c *trace.Cursor) (all []trace.Event) {
	for _, n := range slices.Sorted(maps.Keys(c.State().InFlight)) {
		if e := c.At(n); !e.Msg.Class.Heartbeat() {
			all = append(all, e)
		}
	}
	return all
}

// leavingClients returns the clients that are closing a session without znodes, as an operator does after its task. That
// wakes nobody, and they send nothing more.
func (j *judge) leavingClients(end *trace.Cursor, znodes map[string]trace.Znode) map[trace.Node]bool {
	leaving := map[trace.Node]bool{}
	for _, e := range messagesInFlight(end) {
		switch {
		case e.Msg.Class == trace.Close && j.isClient(e.Node):
			leaving[e.Node] = true
		case e.Msg.Class == trace.Closed && j.isClient(e.Peer):
			leaving[e.Peer] = true
		}
	}
	for _, z := range znodes {
		if z.Mode == trace.EphemeralZnode {
			delete(leaving, end.State().Client(z.Owner))
		}
	}
	return leaving
}

// hasEffectiveMessage ignores the close of a leaving client, and the messages to a client that has left or crashed.
func hasEffectiveMessage(end *trace.Cursor, leaving map[trace.Node]bool) bool {
	return slices.ContainsFunc(messagesInFlight(end), func(e trace.Event) bool {
		isHarmlessClose := e.Msg.Class == trace.Close && leaving[e.Node]
		reachesNobody := leaving[e.Peer] || end.State().Procs[e.Peer].Health == trace.Crashed
		return !isHarmlessClose && !reachesNobody
	})
}

// hasImpairedLink reports whether a partition or a delay could still cost a client its connection.
func hasImpairedLink(state *trace.State) bool {
	for key, link := range state.Links {
		isImpaired := link.Partitioned || link.Delay > 0
		isInUse := isConnected(state.Procs[key.A]) || isConnected(state.Procs[key.B])
		if isImpaired && isInUse {
			return true
		}
	}
	return false
}
