package follow

import (
	"slices"

	"lockstep/internal/mirror/verdict"
	"lockstep/scenarios"
	"lockstep/sim"
	"lockstep/trace"
)

// A run that ends with a waiter has only stopped. It is a deadlock if nothing is left that could act: this file goes through
// everything that can wake a client, and claims nothing if one of them remains.

// findStuck returns the clients that nothing will wake, with their watches. It returns nil if there are none, or if it cannot tell.
// The world's state must have been confirmed by [Run.compareState].
func findStuck(w *sim.World) *verdict.Outcome {
	t := w.Trace()
	state := t.Head()
	znodes := newestZnodes(t, state)
	leaving := leavingClients(t, znodes)
	if hasMessageInFlight(t, leaving) || hasDoomedZnode(state, znodes) || hasImpairedLink(state) {
		return nil
	}
	stuck := &verdict.Outcome{Kind: verdict.Stuck}
	for i, p := range state.Procs {
		n := trace.Node(i)
		switch {
		case t.Nodes[n].Role != trace.Process:
			if p.Life != trace.Alive {
				return nil
			}
		case p.Life == trace.Crashed, leaving[n]:
		case canAct(w, n, p):
			return nil
		case p.Waits(), waitsInStartOrRelease(w, n, p):
			stuck.Clients = append(stuck.Clients, t.Name(n))
			stuck.Watches = append(stuck.Watches, watchesOf(t, n, znodes)...)
		case t.Summary().Proc(n).Started < 0 || w.AwaitsOrder(n, scenarios.GoOn):
			stuck.Idle = append(stuck.Idle, t.Name(n))
		}
	}
	if len(stuck.Clients) == 0 {
		return nil
	}
	return stuck
}

// canAct reports whether a client will or may still do something: resume, reconnect, wake from a timer, or release its lock.
func canAct(w *sim.World, n trace.Node, p trace.Proc) bool {
	willRelease := p.IsHolder() && w.AwaitsOrder(n, scenarios.GoOn)
	return p.Life == trace.Paused || p.SeeksServer() || len(w.Timers(n, "wake")) > 0 || willRelease
}

// waitsInStartOrRelease reports whether a client that cannot act is inside one of these functions, whose waits the trace does not
// record.
func waitsInStartOrRelease(w *sim.World, n trace.Node, p trace.Proc) bool {
	if p.View != trace.Connected || w.AwaitsOrder(n, scenarios.GoOn) {
		return false
	}
	return p.Phase == trace.Releasing || isInFirstPhase(w.Trace(), n)
}

// isInFirstPhase reports whether a client's job has begun, but has not yet reached a task that changes its phase.
func isInFirstPhase(t *trace.Trace, client trace.Node) bool {
	phases := 0
	c := t.Cursor()
	for n := range t.Len() {
		if e := c.At(n); e.Kind == trace.Phase && e.Node == client {
			phases++
		}
	}
	return phases == 1
}

// leavingClients returns the clients that are closing a session without znodes, as the checker's operator does after its task. That
// wakes nobody, and they send nothing more.
func leavingClients(t *trace.Trace, znodes map[string]trace.Znode) map[trace.Node]bool {
	state, leaving := t.Head(), map[trace.Node]bool{}
	c := t.Cursor()
	for n := range state.InFlight {
		if e := c.At(n); e.Msg.Class == trace.Close && t.Nodes[e.Node].Role == trace.Process {
			leaving[e.Node] = true
		} else if e.Msg.Class == trace.Closed && t.Nodes[e.Peer].Role == trace.Process {
			leaving[e.Peer] = true
		}
	}
	for _, z := range znodes {
		if z.Mode == trace.EphemeralZnode {
			delete(leaving, state.Sessions[z.Owner].Client)
		}
	}
	return leaving
}

// hasMessageInFlight ignores heartbeats, the close of a leaving client, and messages to a client that has crashed.
func hasMessageInFlight(t *trace.Trace, leaving map[trace.Node]bool) bool {
	c := t.Cursor()
	for n := range t.Head().InFlight {
		e := c.At(n)
		isHarmlessClose := e.Msg.Class == trace.Close && leaving[e.Node]
		reachesNobody := leaving[e.Peer] || t.Head().Procs[e.Peer].Life == trace.Crashed
		if !e.Msg.Class.Heartbeat() && !isHarmlessClose && !reachesNobody {
			return true
		}
	}
	return false
}

func hasDoomedZnode(state *trace.State, znodes map[string]trace.Znode) bool {
	for _, z := range znodes {
		if isDoomed(state, z) {
			return true
		}
	}
	return false
}

// isDoomed reports whether the server will delete a znode by itself: in a sweep, or with a session that no client keeps alive.
func isDoomed(state *trace.State, z trace.Znode) bool {
	if z.Mode != trace.EphemeralZnode {
		return canBeSwept(z) && z.Children == 0
	}
	keepsOwner := func(p trace.Proc) bool {
		return p.Session == z.Owner && p.Life == trace.Alive && p.View == trace.Connected
	}
	return !slices.ContainsFunc(state.Procs, keepsOwner)
}

// hasImpairedLink reports whether a partition or a delay could still cost a client its connection.
func hasImpairedLink(state *trace.State) bool {
	isConnected := func(n trace.Node) bool {
		return state.Procs[n].Life == trace.Alive && state.Procs[n].View == trace.Connected
	}
	for key, link := range state.Links {
		if (link.Cut || link.Delay > 0) && (isConnected(key.A) || isConnected(key.B)) {
			return true
		}
	}
	return false
}

// watchesOf describes the watches of a client's session. The result is not empty.
func watchesOf(t *trace.Trace, client trace.Node, znodes map[string]trace.Znode) (all []verdict.Watch) {
	state := t.Head()
	for _, key := range sortedWatches(state) {
		if key.Session != state.Procs[client].Session {
			continue
		}
		watch := verdict.Watch{Client: t.Name(client), Kind: verdict.Persistent, Path: key.Path}
		switch z, exists := znodes[key.Path]; {
		case key.Kind == trace.ChildWatch:
			watch.Kind = verdict.Children
		case !exists && key.Path != "/":
			watch.Kind = verdict.Missing
		case z.Mode == trace.EphemeralZnode:
			watch.Kind, watch.Owner = verdict.Ephemeral, t.Name(state.Sessions[z.Owner].Client)
		}
		all = append(all, watch)
	}
	if len(all) == 0 {
		return []verdict.Watch{{Client: t.Name(client), Kind: verdict.NoWatch}}
	}
	return all
}
