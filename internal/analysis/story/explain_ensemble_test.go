package story

import (
	"strings"
	"testing"

	"lockstep/internal/analysis/view"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// Real servers do not always reveal the leader, or when a request is executed. Explanations must be correct without
// that information.
func TestExplainRealEnsemble(t *testing.T) {
	tr := newEnsemble()
	c2 := tr.AddNode("c2", trace.Process)
	lock := "/lock/lock-0000000000"
	tr.addZnode(zk1, lock, 2)
	explain := func(from int) string {
		c := tr.Cursor()
		c.Seek(tr.Len())
		return Narrator{}.Explain(c, from)
	}
	wantContains := func(text string, want ...string) {
		t.Helper()
		for _, w := range want {
			if !strings.Contains(text, w) {
				t.Errorf("missing %q: %s", w, text)
			}
		}
	}

	request := tr.deliver(c1, zk1, -1, trace.Msg{Class: trace.Request, Op: trace.Delete, Path: lock})
	begin := tr.Len()
	tr.deliver(zk1, c2, request, trace.Msg{Class: trace.Notice, Path: lock, Op: trace.Delete})
	wantContains(explain(begin), "c1 deletes lock-0. The server notifies c2.")
	begin = tr.Len()
	reply := trace.Msg{Class: trace.Reply, Op: trace.Delete, Path: lock, Zxid: 3}
	send := tr.Add(&trace.Event{At: tr.at, Kind: trace.Send, Node: zk1, Peer: c1, Cause: request, Msg: reply})
	tr.SetZnode(zk1, lock, trace.Znode{})
	tr.Add(&trace.Event{At: tr.at, Kind: trace.Recv, Node: c1, Peer: zk1, Cause: send, Msg: reply})
	if text := explain(begin); strings.Contains(text, "c1 deletes") {
		t.Errorf("deletion explained twice: %s", text)
	}
	wantContains(explain(begin-2), "The server notifies c2.")

	begin = tr.Len()
	tr.injectFault(zk3, fault.Crash, trace.Crashed)
	wantContains(explain(begin), "2 of 3 servers still form a quorum", "If zk3 was the leader, they must elect a new one")
	c := tr.Cursor()
	c.Seek(tr.Len())
	if !view.ServersAt(c).ExpiresSessions(c.State()) {
		t.Error("a running majority should expire sessions")
	}
	tr.injectFault(zk3, fault.Restart, trace.Alive)
	tr.Add(&trace.Event{At: tr.at, Kind: trace.Work, Node: zk3, Peer: trace.NoNode, Cause: -1, Work: trace.WorkInfo{Kind: trace.Reports}})
	tr.SetServerStatus(zk3, trace.ServerStatus{Mode: trace.LeaderMode})
	begin = tr.Len()
	tr.injectFault(zk3, fault.Crash, trace.Crashed)
	wantContains(explain(begin), "The leader, zk3, crashes.")
}
