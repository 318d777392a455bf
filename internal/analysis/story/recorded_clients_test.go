package story

import (
	"slices"
	"strings"
	"testing"

	"lockstep/trace"
	"lockstep/trace/fault"
)

func cursorAtEnd(tr *trace.Trace) *trace.Cursor {
	c := tr.Cursor()
	c.Seek(tr.Len())
	return c
}

func TestDescribeRecordedMessages(t *testing.T) {
	c := cursorAtEnd(newEnsemble().Trace)
	for want, m := range map[string]trace.Msg{
		"addAuth":                   {Class: trace.Upkeep, Op: trace.Auth},
		"credentials added":         {Class: trace.UpkeepDone, Op: trace.Auth},
		"addAuth fails: AuthFailed": {Class: trace.UpkeepDone, Op: trace.Auth, Err: "AuthFailed"},
		"read /x":                   {Class: trace.Reply, Op: trace.Get, Path: "/x"},
		"restore 1 watch":           {Class: trace.Upkeep, Op: trace.SetWatches, Number: 1},
	} {
		if got := Of(c.Trace()).Message(c, &trace.Event{Msg: m}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestExplainExistsReplies(t *testing.T) {
	for _, c := range []struct {
		watch     bool
		err, want string
	}{
		{false, "NoNode", "c1 finds that /x does not exist."},
		{true, "NoNode", "c1 finds that the znode /x does not exist, and leaves a watch for its creation."},
		{false, "NoAuth", "c1's exists request fails with NoAuth."},
	} {
		tr := newEnsemble()
		request := tr.deliver(c1, zk1, -1, trace.Msg{Class: trace.Request, Op: trace.Exists, Path: "/x", Watch: c.watch})
		tr.deliver(zk1, c1, request, trace.Msg{Class: trace.Reply, Op: trace.Exists, Path: "/x", Err: c.err})
		if got := Of(tr.Trace).Explain(cursorAtEnd(tr.Trace), request); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

// In an ensemble, the causes of a reply need not lead back to its request, which alone says whether it leaves a watch.
func TestReplyIsExplainedByItsOwnRequest(t *testing.T) {
	tr := newEnsemble()
	tr.deliver(c1, zk1, -1, trace.Msg{Class: trace.Request, Op: trace.Exists, Path: "/x", Watch: true})
	commit := tr.deliver(zk2, zk1, -1, trace.Msg{Class: trace.Peer, Op: trace.Commit})
	reply := tr.deliver(zk1, c1, commit, trace.Msg{Class: trace.Reply, Op: trace.Exists, Path: "/x", Err: "NoNode"})
	const want = "c1 finds that the znode /x does not exist, and leaves a watch for its creation."
	if got := Of(tr.Trace).Explain(cursorAtEnd(tr.Trace), reply-1); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestCollidingNamesUsePaths(t *testing.T) {
	got := distinctNames([]string{"/y/lock-0000000000", "/x/lock-0000000000", "/z/lock-0000000001"})
	if want := []string{"/x/lock-0000000000", "/y/lock-0000000000", "lock-1"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestStatusOfRecordedClients(t *testing.T) {
	tr := trace.New(true)
	zk := tr.AddNode("zk", trace.Server)
	clients := []trace.Node{tr.AddNode("a", trace.Process), tr.AddNode("b", trace.Process)}
	paths := []string{"/lock/n-0000000000", "/lock/n-0000000001"}
	tr.Permits = map[string]int{"/lock": 1}
	tr.Add(&trace.Event{Kind: trace.Work, Node: zk, Peer: trace.NoNode, Cause: -1})
	for i, n := range clients {
		id := int64(i + 1)
		tr.SetSession(id, trace.Session{State: trace.SessionOpen, Client: n})
		tr.SetProc(n, trace.Proc{Session: id, ConnState: trace.Connected})
		tr.SetZnode(zk, paths[i], trace.Znode{Mode: trace.EphemeralZnode, Owner: id, Creator: n, Czxid: id})
	}
	tr.SetWatch(trace.WatchKey{Server: zk, Session: 2, Path: paths[0], Kind: trace.DataWatch}, true)
	if got, want := Of(tr).Status(cursorAtEnd(tr)), "a is first in line; b waits for a"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestEveryFaultIsExplained(t *testing.T) {
	for _, faultName := range fault.Words() {
		kind, _ := fault.Parse(faultName)
		for _, nodes := range [][2]trace.Node{{c1, trace.NoNode}, {c1, zk1}, {zk1, trace.NoNode}, {zk1, zk3}} {
			tr := newEnsemble()
			from := tr.Add(&trace.Event{At: tr.at, Kind: trace.Fault, Fault: kind, Node: nodes[0], Peer: nodes[1], Cause: -1})
			got := Of(tr.Trace).Explain(cursorAtEnd(tr.Trace), from)
			if !strings.Contains(got, tr.Name(nodes[0])) || strings.Contains(got, "why.") || strings.Contains(got, "{") {
				t.Errorf("%s on %v: %q", faultName, nodes, got)
			}
		}
	}
}

// severalLocks returns a recording in which b waits for a in /mutex, and both have read locks in /rw.
func severalLocks() (tr *ensemble, server, a, b trace.Node) {
	tr = &ensemble{Trace: trace.New(true)}
	server, a, b = tr.AddNode("zk", trace.Server), tr.AddNode("a", trace.Process), tr.AddNode("b", trace.Process)
	tr.Permits = map[string]int{"/mutex": 1, "/rw": trace.Unlimited, "/unused": 1}
	tr.Add(&trace.Event{Kind: trace.Work, Node: server, Peer: trace.NoNode, Cause: -1})
	for _, n := range []trace.Node{a, b} {
		tr.SetSession(int64(n), trace.Session{State: trace.SessionOpen, Client: n})
		tr.SetProc(n, trace.Proc{Session: int64(n), ConnState: trace.Connected, LatestHold: trace.Hold{Lock: "/mutex"}})
	}
	for i, z := range []struct {
		path  string
		owner trace.Node
	}{{"/rw/x-__READ__0000000000", b}, {"/rw/y-__READ__0000000001", a}, {"/mutex/n-0000000000", a}, {"/mutex/n-0000000001", b}} {
		tr.SetZnode(server, z.path, trace.Znode{Mode: trace.EphemeralZnode, Owner: int64(z.owner), Creator: z.owner, Czxid: int64(i + 1)})
	}
	tr.SetWatch(trace.WatchKey{Server: server, Session: int64(b), Path: "/mutex/n-0000000000", Kind: trace.DataWatch}, true)
	return tr, server, a, b
}

func TestStatusOfSeveralLocks(t *testing.T) {
	tr, _, _, _ := severalLocks()
	want := "/mutex: a is first in line; b waits for a | /rw: a and b are first in line"
	if got := Of(tr.Trace).Status(cursorAtEnd(tr.Trace)); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestListingConcernsTheListedZnode(t *testing.T) {
	for _, c := range []struct {
		dir   string
		names []string
		want  string
	}{
		{"/barrier", []string{"p", "q"}, "b lists “p” and “q”."},
		{"/rw", []string{"x-__READ__0000000000", "y-__READ__0000000001"}, "b has the lowest sequence number, 0."},
		{"/mutex", []string{"n-0000000000", "n-0000000001"}, "b finds one znode ahead"},
		{"/mutex", []string{"n-0000000000"}, "b lists n-0."},
	} {
		tr, server, _, b := severalLocks()
		request := tr.deliver(b, server, -1, trace.Msg{Class: trace.Request, Op: trace.GetChildren, Path: c.dir})
		tr.deliver(server, b, request, trace.Msg{Class: trace.Reply, Op: trace.GetChildren, Path: c.dir,
			Text: strings.Join(c.names, "/"), Number: int64(len(c.names))})
		if got := Of(tr.Trace).Explain(cursorAtEnd(tr.Trace), request); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.dir, got, c.want)
		}
	}
}

func TestTruncatedListingCountsOnlyItsOwnQueue(t *testing.T) {
	tr, server, a, b := severalLocks()
	tr.Permits["/big"] = 1
	for i, path := range []string{"/big/n-0000000000", "/mutex/n-0000000002"} {
		tr.SetZnode(server, path, trace.Znode{Mode: trace.EphemeralZnode, Owner: int64(a), Creator: a, Czxid: int64(i + 5)})
	}
	request := tr.deliver(b, server, -1, trace.Msg{Class: trace.Request, Op: trace.GetChildren, Path: "/mutex"})
	tr.deliver(server, b, request, trace.Msg{Class: trace.Reply, Op: trace.GetChildren, Path: "/mutex", Text: "n-0000000002", Number: 3})
	if got, want := Of(tr.Trace).Explain(cursorAtEnd(tr.Trace), request), "finds one znode ahead"; !strings.Contains(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestRecordedWatchIsExplained(t *testing.T) {
	for _, op := range []trace.Op{trace.Get, trace.Exists} {
		tr, server, _, b := severalLocks()
		request := tr.deliver(b, server, -1, trace.Msg{Class: trace.Request, Op: op, Path: "/mutex/n-0000000000", Watch: true})
		tr.deliver(server, b, request, trace.Msg{Class: trace.Reply, Op: op, Path: "/mutex/n-0000000000"})
		if got, want := Of(tr.Trace).Explain(cursorAtEnd(tr.Trace), request), "b watches its predecessor, a's n-0."; !strings.Contains(got, want) {
			t.Errorf("%v: got %q, want %q", op, got, want)
		}
	}
}
