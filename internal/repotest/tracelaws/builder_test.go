package tracelaws_test

import (
	"fmt"

	"lockstep/trace"
)

const (
	c1 trace.Node = iota
	c2
	zk1
	zk2
)

const znode = "/lock/a"

// A builder writes a trace in which every event takes a millisecond. It starts with two connected clients, of which c1
// owns znode.
type builder struct {
	*trace.Trace
	servers []trace.Node
	zxid    int64
}

func sessionOf(client trace.Node) int64 { return int64(client) + 100 }

func newBuilder(servers int) *builder {
	b := &builder{Trace: trace.New(true), zxid: 1}
	b.AddNode("c1", trace.Process)
	b.AddNode("c2", trace.Process)
	for i := range servers {
		b.servers = append(b.servers, b.AddNode(fmt.Sprint("zk", i+1), trace.Server))
	}
	b.add(trace.Event{Kind: trace.Work, Node: zk1})
	for _, client := range []trace.Node{c1, c2} {
		b.SetProc(client, trace.Proc{Session: sessionOf(client)})
		b.setSession(client, trace.SessionOpen)
	}
	b.setZnode(c1, b.servers...)
	return b
}

func (b *builder) add(e trace.Event) int {
	e.At = b.End() + 1e6
	return b.Add(&e)
}

func (b *builder) send(from, to trace.Node, m trace.Msg) int {
	return b.add(trace.Event{Kind: trace.Send, Node: from, Peer: to, Msg: m})
}

func (b *builder) deliver(from, to trace.Node, m trace.Msg) {
	b.add(trace.Event{Kind: trace.Recv, Node: to, Peer: from, Msg: m, Cause: b.send(from, to, m)})
}

// request delivers a request, and returns a function that sends its successful reply.
func (b *builder) request(client, server trace.Node, op trace.Op, path string) (reply func(zxid int64, names ...string)) {
	b.deliver(client, server, trace.Msg{Class: trace.Request, Op: op, Path: path})
	return func(zxid int64, names ...string) {
		m := trace.Msg{Class: trace.Reply, Op: op, Path: path, Zxid: zxid}
		m.SetChildren(names)
		b.send(server, client, m)
	}
}

func (b *builder) resume(client, server trace.Node) {
	b.deliver(client, server, trace.Msg{Class: trace.Open})
	b.send(server, client, trace.Msg{Class: trace.Opened})
}

func (b *builder) setSession(client trace.Node, state trace.SessionState) {
	b.SetSession(sessionOf(client), trace.Session{State: state, Client: client})
}

func (b *builder) setZnode(owner trace.Node, servers ...trace.Node) {
	for _, server := range servers {
		b.SetZnode(server, znode, trace.Znode{Mode: trace.EphemeralZnode, Owner: sessionOf(owner), Creator: owner, Mzxid: b.zxid})
	}
}

// deleteZnode deletes znode from the servers' trees in a new transaction.
func (b *builder) deleteZnode(servers ...trace.Node) {
	b.zxid++
	for _, server := range servers {
		b.SetZnode(server, znode, trace.Znode{})
		b.SetZnode(server, "/lock", trace.Znode{Mode: trace.PersistentZnode, Pzxid: b.zxid})
	}
}

// expire makes zk1 end c1's session, and deletes its znode on the given servers.
func (b *builder) expire(servers ...trace.Node) {
	b.add(trace.Event{Kind: trace.Expired, Node: zk1, Peer: c1})
	b.setSession(c1, trace.SessionTimeout)
	b.deleteZnode(servers...)
}

// setRoles makes zk1 the leader and gives zk2 a role, as in a simulated ensemble.
func (b *builder) setRoles(second trace.ServerRole) {
	b.SetServerRole(zk1, trace.ServerRole{Kind: trace.Leading, Of: trace.NoNode})
	b.SetServerRole(zk2, second)
}

func (b *builder) setWatch(client trace.Node, path string, kind trace.WatchKind, armed bool) {
	b.SetWatch(trace.WatchKey{Server: zk1, Session: sessionOf(client), Path: path, Kind: kind}, armed)
}

// notifyOfDeletion deletes znode on zk1, and notifies the client.
func (b *builder) notifyOfDeletion(client trace.Node) {
	b.sendNodeDeleted(client)
	b.deleteZnode(zk1)
}

func (b *builder) sendNodeDeleted(client trace.Node) {
	b.send(zk1, client, trace.Msg{Class: trace.Notice, Op: trace.Delete, Path: znode})
}

func (b *builder) enter(phase trace.ProcPhase, hold trace.Hold, text string) {
	b.add(trace.Event{Kind: trace.Phase, Node: c1, Text: text})
	b.SetProc(c1, b.Head().Procs[c1].Enter(phase, hold, b.End()))
}

func (b *builder) acquire(hold trace.Hold, resources string) {
	b.enter(trace.Acquiring, hold, resources)
	b.enter(trace.Holding, hold, "")
}

// setView records what c1 knows about its first session.
func (b *builder) setView(view trace.ConnState, reopening bool) {
	b.add(trace.Event{Kind: trace.SessionUpdate, Node: c1, Peer: zk1})
	b.SetProc(c1, trace.Proc{ConnState: view, Reopening: reopening, Session: sessionOf(c1)})
}
