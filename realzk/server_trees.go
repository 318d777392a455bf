package realzk

import (
	"maps"
	"slices"

	"lockstep/trace"
)

// currentServers returns the servers under which the trace keeps the inferred tree up to date: those that have not crashed and
// are not the one that is restarting. If there are none, it returns the last to crash, whose replies may still be on their way.
func currentServers(t *trace.Trace, restarting trace.Node) (servers []trace.Node) {
	for i, info := range t.Nodes {
		if n := trace.Node(i); info.Role == trace.Server && n != restarting && t.Head().Procs[n].Health != trace.Crashed {
			servers = append(servers, n)
		}
	}
	if len(servers) > 0 {
		return servers
	}
	last := t.Server()
	for _, mark := range t.Summary().Landmarks {
		if mark.Kind == trace.CrashMark && t.Nodes[mark.Node].Role == trace.Server {
			last = mark.Node
		}
	}
	return []trace.Node{last}
}

// recordRestart discards what server i reported before its crash, and gives it the inferred tree again, because it catches up
// before it serves a client.
func (w *World) recordRestart(i int) {
	server := w.servers[i].ID
	w.reports[i] = trace.ServerStatus{}
	w.rt.Change(func(t *trace.Trace) {
		t.SetServerStatus(server, trace.ServerStatus{})
		current := t.Head().ZnodesOn(currentServers(t, server)[0])
		oldAndCurrent := t.Head().ZnodesOn(server)
		maps.Copy(oldAndCurrent, current)
		for _, path := range slices.Sorted(maps.Keys(oldAndCurrent)) {
			t.SetZnode(server, path, current[path]) // the zero value deletes a znode that no longer exists
		}
	})
}
