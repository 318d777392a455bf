package story

import (
	"strings"
	"testing"

	"lockstep/internal/analysis/view"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// ensemble builds a trace with three servers and one client.
type ensemble struct {
	*trace.Trace
	at trace.Time
}

const (
	c1 trace.Node = iota
	zk1
	zk2
	zk3
)

func newEnsemble() *ensemble {
	t := &ensemble{Trace: trace.New(true)}
	t.AddNode("c1", trace.Process)
	for _, name := range []string{"zk1", "zk2", "zk3"} {
		n := t.AddNode(name, trace.Server)
		t.Add(&trace.Event{Kind: trace.Work, Node: n, Peer: trace.NoNode, Cause: -1, Work: trace.WorkInfo{Kind: trace.SetUp}})
		t.SetZnode(n, "/lock", trace.Znode{Mode: trace.PersistentZnode, Czxid: 1, Mzxid: 1, Pzxid: 1})
	}
	return t
}

// deliver sends a message that arrives a millisecond later, and returns the index of its Recv event.
func (t *ensemble) deliver(from, to trace.Node, cause int, m trace.Msg) int {
	send := t.Add(&trace.Event{At: t.at, Kind: trace.Send, Node: from, Peer: to, Cause: cause, Msg: m})
	t.at += 1e6
	return t.Add(&trace.Event{At: t.at, Kind: trace.Recv, Node: to, Peer: from, Cause: send, Msg: m})
}

// addZnode adds a znode to server n's tree.
func (t *ensemble) addZnode(n trace.Node, path string, zxid int64) {
	t.Add(&trace.Event{At: t.at, Kind: trace.Work, Node: n, Peer: trace.NoNode, Cause: -1})
	t.SetZnode(n, path, trace.Znode{Mode: trace.EphemeralZnode, Czxid: zxid, Mzxid: zxid, Pzxid: zxid})
}

func (t *ensemble) injectFault(n trace.Node, kind fault.Kind, life trace.Health) {
	t.Add(&trace.Event{At: t.at, Kind: trace.Fault, Node: n, Peer: trace.NoNode, Cause: -1, Fault: kind})
	t.SetProc(n, trace.Proc{Health: life})
}

// setRole records the role of server n.
func (t *ensemble) setRole(n trace.Node, role trace.ServerRoleKind, of trace.Node) {
	t.Add(&trace.Event{At: t.at, Kind: trace.Work, Node: n, Peer: trace.NoNode, Cause: -1})
	t.SetServerRole(n, trace.ServerRole{Kind: role, Of: of})
}

func TestServersRolesAndLeader(t *testing.T) {
	elect := func(t *ensemble, leader trace.Node, followers ...trace.Node) {
		t.setRole(leader, trace.Leading, trace.NoNode)
		for _, n := range followers {
			t.setRole(n, trace.Following, leader)
		}
	}
	for _, c := range []struct {
		name   string
		do     func(*ensemble)
		roles  [3]trace.ServerRoleKind
		leader trace.Node
		shown  trace.Node
	}{
		{"roles unknown", func(*ensemble) {}, [3]trace.ServerRoleKind{}, trace.NoNode, zk1},
		{"one leader", func(t *ensemble) { elect(t, zk3, zk1, zk2) },
			[3]trace.ServerRoleKind{trace.Following, trace.Following, trace.Leading}, zk3, zk3},
		{"newest tree is shown", func(t *ensemble) {
			elect(t, zk3, zk1, zk2)
			t.addZnode(zk2, "/lock/a", 5)
		}, [3]trace.ServerRoleKind{trace.Following, trace.Following, trace.Leading}, zk3, zk2},
		{"newest tree among running servers", func(t *ensemble) {
			elect(t, zk3, zk1, zk2)
			t.addZnode(zk3, "/lock/a", 5)
			t.injectFault(zk3, fault.Crash, trace.Crashed)
		}, [3]trace.ServerRoleKind{trace.Looking, trace.Looking, trace.NoServerRole}, trace.NoNode, zk1},
		{"two leaders", func(t *ensemble) {
			elect(t, zk1)
			elect(t, zk3, zk2)
		}, [3]trace.ServerRoleKind{trace.Leading, trace.Following, trace.Leading}, zk3, zk3},
	} {
		tr := newEnsemble()
		c.do(tr)
		cursor := tr.Cursor()
		cursor.Seek(tr.Len())
		s := view.ServersAt(cursor)
		if got := [3]trace.ServerRoleKind{s.Role(zk1), s.Role(zk2), s.Role(zk3)}; got != c.roles {
			t.Errorf("%s: roles %v, want %v", c.name, got, c.roles)
		}
		if s.Leader != c.leader || s.Shown != c.shown {
			t.Errorf("%s: Leader = %s, Shown = %s; want %s, %s", c.name, tr.Name(s.Leader), tr.Name(s.Shown), tr.Name(c.leader), tr.Name(c.shown))
		}
	}
}

// A run on real servers records the tree only for the first server, even after that server crashes.
func TestRealEnsembleHasOneTree(t *testing.T) {
	tr := trace.New(true)
	a, b := tr.AddNode("zk1", trace.Server), tr.AddNode("zk2", trace.Server)
	tr.Add(&trace.Event{Kind: trace.Work, Node: a, Peer: trace.NoNode, Cause: -1})
	tr.SetZnode(a, "/lock", trace.Znode{Mode: trace.PersistentZnode, Czxid: 1})
	tr.Add(&trace.Event{Kind: trace.Fault, Node: a, Peer: trace.NoNode, Cause: -1, Fault: fault.Crash})
	tr.SetProc(a, trace.Proc{Health: trace.Crashed})
	c := tr.Cursor()
	c.Seek(tr.Len())
	if s := view.ServersAt(c); s.Shown != a || s.Replicated() || s.Role(b) != trace.NoServerRole {
		t.Errorf("Shown = %s, Replicated() = %v, Role(zk2) = %v", tr.Name(s.Shown), s.Replicated(), s.Role(b))
	}
}

func TestPartitionDetection(t *testing.T) {
	tr := newEnsemble()
	c := tr.Cursor()
	c.Seek(tr.Len())
	s, state := view.ServersAt(c), c.State().Clone()
	cut := func(a, b trace.Node) { state.Links[trace.NewLinkKey(a, b)] = trace.Link{Partitioned: true} }
	want := func(n trace.Node, off bool) {
		t.Helper()
		if got := s.CutOff(state, n); got != off {
			t.Errorf("CutOff(%s) = %v, want %v", tr.Name(n), got, off)
		}
	}
	want(c1, false)
	cut(c1, zk1)
	want(c1, false)
	cut(c1, zk2)
	want(c1, false)
	state.Procs[zk3].Health = trace.Crashed
	want(c1, true)
	state.Procs[zk3].Health = trace.Alive
	cut(c1, zk3)
	want(c1, true)
	want(zk1, false)
	cut(zk1, zk2)
	cut(zk1, zk3)
	want(zk1, true)
	want(zk2, false)
	state.Procs[zk1].Health, state.Procs[zk2].Health, state.Procs[zk3].Health = trace.Crashed, trace.Crashed, trace.Crashed
	want(c1, true)
}

// Server-to-server messages must be described from both the sender's and the receiver's side.
func TestPeerMessageTranscript(t *testing.T) {
	tr := newEnsemble()
	request := tr.deliver(c1, zk1, -1, trace.Msg{Class: trace.Request, Op: trace.Create, Path: "/lock/lock-", Mode: trace.EphemeralZnode, Append: true})
	forward := tr.deliver(zk1, zk3, request, trace.Msg{Class: trace.Peer, Op: trace.Forward, Text: "create", Path: "/lock/lock-"})
	zxid := int64(1<<32 | 2)
	proposal := tr.deliver(zk3, zk1, forward, trace.Msg{Class: trace.Peer, Op: trace.Propose, Path: "/lock/lock-0000000000", Zxid: zxid})
	ack := tr.deliver(zk1, zk3, proposal, trace.Msg{Class: trace.Peer, Op: trace.Ack, Zxid: zxid})
	commit := tr.deliver(zk3, zk1, ack, trace.Msg{Class: trace.Peer, Op: trace.Commit, Zxid: zxid})
	tr.deliver(zk1, c1, commit, trace.Msg{Class: trace.Notice, Path: "/lock", Op: trace.GetChildren})
	tr.deliver(zk2, zk1, -1, trace.Msg{Class: trace.Peer, Op: trace.Vote, About: zk3, Number: 1, Zxid: zxid})
	tr.deliver(zk3, zk2, -1, trace.Msg{Class: trace.Peer, Op: trace.AnnounceLeader, About: zk3, Number: 1})
	tr.deliver(zk2, zk3, -1, trace.Msg{Class: trace.Peer, Op: trace.JoinLeader, Number: 1})
	tr.deliver(zk2, zk3, -1, trace.Msg{Class: trace.Peer, Op: trace.Ack, Zxid: 2 << 32})
	tr.deliver(zk2, zk3, -1, trace.Msg{Class: trace.Peer, Op: trace.AskSession, About: c1})
	tr.deliver(zk3, zk2, -1, trace.Msg{Class: trace.PeerPing})
	_, got, _ := strings.Cut(transcriptOf(tr.Trace, Narrator{Detailed: true}), "0.001  zk1 ← c1   create lock- ephemeral sequential\n")
	want := `    0.001  zk1 → zk3  forwards: create lock-
    0.002  zk3 ← zk1  forwarded: create lock-
    0.002  zk3 → zk1  proposes 0x100000002: create lock-0
    0.003  zk1 ← zk3  proposal 0x100000002: create lock-0
    0.003  zk1 → zk3  acknowledges 0x100000002
    0.004  zk3 ← zk1  ack 0x100000002
    0.004  zk3 → zk1  commits 0x100000002
    0.005  zk1 ← zk3  commit 0x100000002
    0.005  zk1 → c1   event: NodeChildrenChanged /lock, because c1 created lock-
    0.006  c1 ← zk1   event: NodeChildrenChanged /lock, because c1 created lock-
    0.006  zk2 → zk1  votes for zk3 (epoch 1, zxid 0x100000002)
    0.007  zk1 ← zk2  vote for zk3 (epoch 1, zxid 0x100000002)
    0.007  zk3 → zk2  reports that it is the leader, epoch 1
    0.008  zk2 ← zk3  zk3 is the leader, epoch 1
    0.008  zk2 → zk3  FOLLOWERINFO: last accepted epoch 1
    0.009  zk3 ← zk2  FOLLOWERINFO: last accepted epoch 1
    0.009  zk2 → zk3  acknowledges the new leader, epoch 2
    0.010  zk3 ← zk2  ack NEWLEADER, epoch 2
    0.010  zk2 → zk3  revalidate c1's session
    0.011  zk3 ← zk2  revalidate c1's session
    0.011  zk3 → zk2  heartbeat
    0.012  zk2 ← zk3  heartbeat
`
	if got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
