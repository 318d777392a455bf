package realzk

import (
	"testing"

	"lockstep/trace"
)

func TestCrashedServerKeepsItsTreeUntilRestart(t *testing.T) {
	w := newWorld(Config{Servers: []string{"a", "b", "c"}, Processes: []string{"c1"}, Keep: true})
	defer w.rt.Shutdown(func() {})
	crashed, running := w.servers[0].ID, w.servers[1].ID
	record := func(changes func()) {
		w.rt.Mu.Lock()
		w.rt.Add(trace.Event{Kind: trace.Work, Node: running, Peer: trace.NoNode, Cause: -1})
		changes()
		w.rt.Mu.Unlock()
		w.rt.Flush()
	}
	wantOnly := func(server trace.Node, path string) {
		t.Helper()
		if tree := w.Trace().Head().ZnodesOn(server); len(tree) != 1 || tree[path].Mode == trace.NoZnode {
			t.Errorf("%s has %v, want only %s", w.Trace().Name(server), tree, path)
		}
	}
	record(func() {
		w.recordZnode("/old", trace.Znode{Mode: trace.PersistentZnode})
		w.rt.Change(func(t *trace.Trace) {
			t.SetServerStatus(crashed, trace.ServerStatus{Mode: trace.LeaderMode})
			t.SetProc(crashed, trace.Proc{Health: trace.Crashed})
		})
		w.recordZnode("/old", trace.Znode{})
		w.recordZnode("/new", trace.Znode{Mode: trace.PersistentZnode})
	})
	wantOnly(crashed, "/old")
	wantOnly(running, "/new")

	record(func() { w.recordRestart(0) })
	wantOnly(crashed, "/new")
	if mode := w.Trace().Head().ServerStatuses[crashed].Mode; mode != trace.NoMode {
		t.Errorf("the restarted server is still reported as %v", mode)
	}
}
