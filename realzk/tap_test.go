package realzk

import (
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"lockstep/internal/realio/live"
	"lockstep/internal/realio/netfault"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// tapFixture is a tapped connection for which the test acts as both the library and the server.
type tapFixture struct {
	t    *testing.T
	w    *World
	m    *clientNode
	conn *conn
	*sync.Mutex
	server net.Conn // the server's end
	xid    int32
}

const sessionID = 0x100abcd

// newTap creates a world with two processes, and returns a connection of the first.
func newTap(t *testing.T) *tapFixture {
	w := newWorld(Config{Servers: []string{"tap:1"}, Processes: []string{"c1", "c2"}, Timeout: 3 * time.Second,
		Tick: time.Second, Keep: true, Program: func(*Process) {}})
	w.chroot = "/top"
	w.rt.Mu.Lock()
	w.rt.Add(trace.Event{Kind: trace.Work, Node: w.servers[0].ID, Peer: trace.NoNode, Cause: -1, Work: trace.WorkInfo{Kind: trace.SetUp}})
	w.tree.AddExisting("/lock", &zk.Stat{Czxid: 2, Mzxid: 2, Pzxid: 2}, trace.NoNode)
	w.observer.dirs["/lock"] = &directory{}
	w.rt.Mu.Unlock()
	t.Cleanup(func() {
		err := w.rt.Shutdown(func() {
			for _, cn := range slices.Clone(w.conns) {
				cn.clientOpen = false
				cn.closeSocket()
			}
		})
		if err != nil {
			t.Error(err)
		}
	})
	return connectTap(t, w, w.clientNodes[0])
}

func connectTap(t *testing.T, w *World, m *clientNode) *tapFixture {
	near, socket := net.Pipe()
	w.rt.Mu.Lock()
	defer w.rt.Mu.Unlock()
	p := m.NewProcess()
	c := &client{process: p, node: m, world: w, cause: -1, libClosed: true, lastServer: trace.NoNode,
		lost: &live.Source{Process: p}, disconnected: &live.Source{Process: p}}
	m.client, m.Process = c, p
	c.conn = newConn(c, 0, socket)
	return &tapFixture{t: t, w: w, m: m, conn: c.conn, Mutex: &w.rt.Mu, server: near}
}

// write sends a frame as the library. The server's end must read it before the next write.
func (f *tapFixture) write(body []byte) {
	f.t.Helper()
	if _, err := f.conn.Write(wire.AppendFrame(nil, body)); err != nil {
		f.t.Fatal(err)
	}
}

// receive reads a frame as the server.
func (f *tapFixture) receive() []byte {
	f.t.Helper()
	f.server.SetReadDeadline(time.Now().Add(tier.WaitTimeout))
	body, err := wire.ReadFrame(f.server, wire.MaxFrame)
	if err != nil {
		f.t.Fatal(err)
	}
	return body
}

func (f *tapFixture) request(req zk.Request) {
	f.t.Helper()
	f.xid++
	xid := f.xid
	if req.Op() == zk.OpPing {
		xid = wire.XidPing
	}
	body := wire.AppendRequest(nil, xid, req)
	f.write(body)
	if got := f.receive(); !slices.Equal(got, body) {
		f.t.Errorf("the server got %x, want %x", got, body)
	}
}

// send writes a frame as the server.
func (f *tapFixture) send(body []byte) {
	f.t.Helper()
	f.server.SetWriteDeadline(time.Now().Add(tier.WaitTimeout))
	if _, err := f.server.Write(wire.AppendFrame(nil, body)); err != nil {
		f.t.Fatal(err)
	}
}

func (f *tapFixture) reply(zxid int64, err zk.Error, r zk.Reply) {
	f.t.Helper()
	f.send(wire.AppendReply(nil, wire.Header{Xid: f.xid, Zxid: zxid, Err: err}, r))
}

// read reads a frame as the library.
func (f *tapFixture) read() []byte {
	f.t.Helper()
	f.conn.SetReadDeadline(time.Now().Add(tier.WaitTimeout))
	body, err := wire.ReadFrame(f.conn, zkclient.MaxReply)
	if err != nil {
		f.t.Fatal(err)
	}
	return body
}

func (f *tapFixture) open() {
	f.t.Helper()
	f.write(wire.AppendConnectRequest(nil, &wire.ConnectRequest{Timeout: 3000}))
	f.receive()
	f.send(wire.AppendConnectReply(nil, &wire.ConnectReply{Timeout: 3000, Session: sessionID}))
	f.read()
}

// dump formats the trace with one line per event and no times.
func (f *tapFixture) dump() string {
	f.w.rt.Flush()
	var b strings.Builder
	t := f.w.Trace()
	c := t.Cursor()
	for {
		e, ok := c.Next()
		if !ok {
			return b.String()
		}
		fmt.Fprintf(&b, "%d %v %s", e.N, e.Kind, t.Name(e.Node))
		if e.Peer != trace.NoNode {
			fmt.Fprintf(&b, " %s", t.Name(e.Peer))
		}
		if e.Kind.HasMsg() {
			fmt.Fprintf(&b, " %v", e.Msg.Class)
			if e.Msg.New {
				b.WriteString(" new session")
			}
			for _, word := range []string{e.Msg.Op.String(), e.Msg.Path, e.Msg.Mode.String(), e.Msg.Text, e.Msg.Err} {
				if word != "" {
					fmt.Fprintf(&b, " %s", word)
				}
			}
		}
		if e.Kind == trace.Work {
			fmt.Fprintf(&b, " %v", e.Work.Kind)
		}
		if e.Inferred {
			b.WriteString(" (inferred)")
		}
		if e.Cause >= 0 {
			fmt.Fprintf(&b, " because of %d", e.Cause)
		}
		b.WriteByte('\n')
	}
}

func (f *tapFixture) wantTrace(want string) {
	f.t.Helper()
	want = strings.TrimPrefix(want, "\n")
	if got := f.dump(); got != want {
		f.t.Errorf("the trace is\n%s\nwant\n%s", got, want)
	}
}

func eventFrame(typ zk.EventType, path string) []byte {
	return wire.AppendEvent(nil, zk.Event{Type: typ, State: zk.StateConnected, Path: path})
}

// Frames are recorded without the chroot, each with a Send event, a Recv event and a cause.
func TestTapRecordsFrames(t *testing.T) {
	f := newTap(t)
	f.open()
	f.request(zk.NewCreate("/top/lock/lock-", nil, zk.EphemeralSequential, nil, 0))
	f.reply(5, zk.OK, &zk.CreateReply{Path: "/top/lock/lock-0000000000"})
	f.read()
	f.request(&wire.GetChildrenRequest{Path: "/top/lock", Watch: true, WantStat: true})
	f.reply(5, zk.OK, &wire.ChildrenReply{Children: []string{"lock-0000000000"}, HasStat: true})
	f.read()
	f.request(&wire.ExistsRequest{Path: "/top/lock/none", Watch: true})
	f.reply(5, zk.ErrNoNode, nil)
	f.read()
	f.request(&wire.PingRequest{})
	f.send(wire.AppendReply(nil, wire.Header{Xid: wire.XidPing, Zxid: 5}, nil))
	f.read()
	f.request(&zk.DeleteRequest{Path: "/top/lock/lock-0000000000", Version: -1})
	f.send(eventFrame(zk.EventChildrenChanged, "/top/lock"))
	f.read()
	f.reply(6, zk.OK, nil)
	f.read()
	f.request(&wire.CloseRequest{})
	f.reply(7, zk.OK, nil)
	f.read()
	f.server.Close()
	f.conn.SetReadDeadline(time.Now().Add(tier.WaitTimeout))
	if _, err := f.conn.Read(make([]byte, 4)); err != io.EOF {
		t.Errorf("after the server closed, the library read %v, want EOF", err)
	}
	f.wantTrace(`
0 work zk set_up
1 send c1 zk open new session
2 recv zk c1 open new session because of 1
3 send zk c1 opened new session because of 2
4 recv c1 zk opened new session because of 3
5 send c1 zk request create /lock/lock- ephemeral
6 recv zk c1 request create /lock/lock- ephemeral because of 5
7 send zk c1 reply create /lock/lock- /lock/lock-0000000000 because of 6
8 recv c1 zk reply create /lock/lock- /lock/lock-0000000000 because of 7
9 send c1 zk request get_children /lock
10 recv zk c1 request get_children /lock because of 9
11 send zk c1 reply get_children /lock lock-0000000000 because of 10
12 recv c1 zk reply get_children /lock lock-0000000000 because of 11
13 send c1 zk request exists /lock/none
14 recv zk c1 request exists /lock/none because of 13
15 send zk c1 reply exists /lock/none NoNode because of 14
16 recv c1 zk reply exists /lock/none NoNode because of 15
17 send c1 zk ping
18 recv zk c1 ping because of 17
19 send zk c1 pong because of 18
20 recv c1 zk pong because of 19
21 send c1 zk request delete /lock/lock-0000000000
22 recv zk c1 request delete /lock/lock-0000000000 because of 21
23 send zk c1 notice get_children /lock because of 22
24 recv c1 zk notice get_children /lock because of 23
25 send zk c1 reply delete /lock/lock-0000000000 because of 22
26 recv c1 zk reply delete /lock/lock-0000000000 because of 25
27 send c1 zk close
28 recv zk c1 close because of 27
29 send zk c1 closed because of 28
30 recv c1 zk closed because of 29
31 send zk c1 hangup because of 28
32 recv c1 zk hangup because of 31
`)
	zkNode, _ := f.w.Trace().NodeNamed("zk")
	c := f.w.Trace().Cursor()
	c.Seek(8)
	if z, want := c.State().Znodes[trace.ZnodeKey{Server: zkNode, Path: "/lock/lock-0000000000"}], (trace.Znode{
		Mode: trace.EphemeralZnode, Owner: sessionID, Czxid: 5, Mzxid: 5, Pzxid: 5}); z != want {
		t.Errorf("with the create's reply the znode is %+v, want %+v", z, want)
	}
	if z := c.State().Znodes[trace.ZnodeKey{Server: zkNode, Path: "/lock"}]; z.Children != 1 || z.Pzxid != 5 {
		t.Errorf("its parent is %+v, want one child and pzxid 5", z)
	}
	if s := c.State().Sessions[sessionID]; s.State != trace.SessionOpen || s.Timeout != 3000 {
		t.Errorf("the session is %+v", s)
	}
	c.Seek(17)
	armed := c.State().Watches
	if len(armed) != 2 || !armed[trace.WatchKey{Server: zkNode, Session: sessionID, Path: "/lock", Kind: trace.ChildWatch}] ||
		!armed[trace.WatchKey{Server: zkNode, Session: sessionID, Path: "/lock/none", Kind: trace.ExistWatch}] {
		t.Errorf("active watches: %v", armed)
	}
	end := f.w.Trace().Head()
	if len(end.Watches) != 0 || len(end.InFlight) != 0 || len(end.Znodes) != 2 || end.Sessions[sessionID].State != trace.SessionEnded {
		t.Errorf("at the end there are watches %v, messages %v, znodes %v, sessions %v", end.Watches, end.InFlight, end.Znodes, end.Sessions)
	}
	if got := end.Counts; got.Total() != 4 || got.Notices != 1 || got.Pings != 1 || got.Failed[trace.Exists] != 1 || got.Closed != 1 {
		t.Errorf("counts %+v", got)
	}
}

// A partition holds messages until it heals, and loses connect requests.
func TestPartitionHoldsMessages(t *testing.T) {
	f := newTap(t)
	f.open()
	f.Lock()
	f.m.Link(f.w.servers[0].Node).Cut = true
	f.Unlock()
	f.write(wire.AppendRequest(nil, wire.XidPing, &wire.PingRequest{}))
	f.send(eventFrame(zk.EventDeleted, "/top/lock/a"))
	f.Lock()
	for deadline := time.Now().Add(tier.WaitTimeout); len(f.conn.down) == 0 && time.Now().Before(deadline); {
		netfault.Wait(f.m.Cond, deadline)
	}
	queued := len(f.conn.down) > 0
	f.Unlock()
	if !queued {
		t.Fatal("timed out waiting for the tap to queue the event")
	}
	f.wantTrace(`
0 work zk set_up
1 send c1 zk open new session
2 recv zk c1 open new session because of 1
3 send zk c1 opened new session because of 2
4 recv c1 zk opened new session because of 3
5 send c1 zk ping
6 send zk c1 notice delete /lock/a
`)
	other := connectTap(t, f.w, f.w.clientNodes[1])
	f.Lock()
	other.m.Link(f.w.servers[0].Node).Cut = true
	f.Unlock()
	other.write(wire.AppendConnectRequest(nil, &wire.ConnectRequest{}))
	f.Lock()
	f.m.Link(f.w.servers[0].Node).Cut = false
	f.m.Cond.Broadcast()
	f.Unlock()
	f.receive()
	f.read()
	f.wantTrace(`
0 work zk set_up
1 send c1 zk open new session
2 recv zk c1 open new session because of 1
3 send zk c1 opened new session because of 2
4 recv c1 zk opened new session because of 3
5 send c1 zk ping
6 send zk c1 notice delete /lock/a
7 send c2 zk open new session
8 lost zk c2 open new session because of 7
9 recv zk c1 ping because of 5
10 recv c1 zk notice delete /lock/a because of 6
`)
}

// A dropped reply is recorded as sent and lost, and its effect is still applied to the tree.
func TestDroppedReply(t *testing.T) {
	f := newTap(t)
	f.open()
	if err := f.w.Inject(fault.Fault{Kind: fault.DropReply, Node: "c1"}); err != nil {
		t.Fatal(err)
	}
	f.request(&wire.PingRequest{}) // a pong does not count as a reply
	f.send(wire.AppendReply(nil, wire.Header{Xid: wire.XidPing, Zxid: 4}, nil))
	f.read()
	f.request(zk.NewCreate("/top/lock/a", []byte("data"), zk.Persistent, nil, 0))
	f.reply(5, zk.OK, &zk.CreateReply{Path: "/top/lock/a"})
	if _, err := f.conn.Read(make([]byte, 4)); err != io.EOF {
		t.Errorf("the library reads %v, want EOF", err)
	}
	if _, err := f.server.Read(make([]byte, 1)); err != io.EOF {
		t.Errorf("the server reads %v, want EOF", err)
	}
	dump := f.dump()
	if want := `
12 send zk c1 reply create /lock/a /lock/a because of 11
13 lost c1 zk reply create /lock/a /lock/a because of 12
`; !strings.Contains(dump, want) {
		t.Errorf("the trace is\n%s", dump)
	}
	if z := f.w.Trace().Head().Znodes[trace.ZnodeKey{Server: 2, Path: "/lock/a"}]; z.Czxid != 5 || z.Size != 4 {
		t.Errorf("the znode is %+v", z)
	}
	if n := len(f.w.Trace().Head().InFlight); n != 0 {
		t.Errorf("%d messages are in flight\n%s", n, dump)
	}
}

// A znode that is missing from the observer's listing counts as deleted only if the listing is recent and no pending
// request explains it.
func TestZnodeMissingFromListing(t *testing.T) {
	f := newTap(t)
	f.open()
	f.request(zk.NewCreate("/top/lock/a", nil, zk.Ephemeral, nil, 0))
	f.reply(5, zk.OK, &zk.CreateReply{Path: "/top/lock/a"})
	f.read()
	compare := func(zxid int64, names ...string) {
		f.Lock()
		defer f.Unlock()
		f.w.tree.Compare("/lock", names, zxid, zxid, func(path string) { f.w.explainDeletion(path) })
	}
	exists := func() bool {
		f.Lock()
		defer f.Unlock()
		return f.w.tree.Exists("/lock/a")
	}
	compare(4)
	if !exists() {
		t.Error("a listing that predates the create deleted the znode")
	}
	f.request(&zk.DeleteRequest{Path: "/top/lock/a", Version: 3})
	compare(6)
	if !exists() {
		t.Error("the znode was deleted before the reply to the pending delete")
	}
	f.Lock()
	stale := f.w.observer.dirs["/lock"].requested
	f.Unlock()
	f.reply(5, zk.ErrBadVersion, nil)
	f.read()
	f.Lock()
	if again := f.w.observer.dirs["/lock"].requested; again != stale+1 {
		t.Error("the directory was not refreshed after the delete failed")
	}
	f.conn.session.lastActive = time.Now().Add(-4 * time.Second)
	f.Unlock()
	compare(6)
	if exists() {
		t.Error("the znode survived the expiry of its session")
	}
	if dump := f.dump(); !strings.Contains(dump, "expired zk c1 (inferred)") {
		t.Errorf("the trace is\n%s", dump)
	}
}

// A follower can answer a request of a session that the leader is about to expire. If the session's znode disappears soon
// after such a late request, the cause is the expiry. After a timely request, another client must have deleted it.
func TestExpiryInferredAfterLateRequest(t *testing.T) {
	for _, late := range []bool{true, false} {
		f := newTap(t)
		f.open()
		f.request(zk.NewCreate("/top/lock/a", nil, zk.Ephemeral, nil, 0))
		f.reply(5, zk.OK, &zk.CreateReply{Path: "/top/lock/a"})
		f.read()
		f.Lock()
		f.conn.session.timeout = time.Hour // longer than any delay in the test
		if late {
			f.conn.session.lastActive = time.Now().Add(-time.Hour)
		}
		f.Unlock()
		f.request(&wire.ExistsRequest{Path: "/top/lock"})
		f.reply(5, zk.ErrNoNode, nil)
		f.read()
		f.Lock()
		f.w.explainDeletion("/lock/a")
		f.Unlock()
		if dump := f.dump(); strings.Contains(dump, "expired zk c1 (inferred)") != late {
			t.Errorf("late = %v: the trace is\n%s", late, dump)
		}
	}
}

// A server may write an event after its reply to a close. The client never reads it, so it is not recorded.
func TestEventAfterCloseIgnored(t *testing.T) {
	f := newTap(t)
	f.open()
	f.request(&wire.ExistsRequest{Path: "/top/lock", Watch: true})
	f.reply(3, zk.OK, &zk.StatReply{})
	f.read()
	f.request(&wire.CloseRequest{})
	f.reply(4, zk.OK, nil)
	f.send(eventFrame(zk.EventDeleted, "/top/lock"))
	f.server.Close()
	f.read() // the reply to the close
	if _, err := f.conn.Read(make([]byte, 4)); err != io.EOF {
		t.Errorf("the library reads %v, want EOF", err)
	}
	if dump := f.dump(); strings.Contains(dump, "notice") || !strings.Contains(dump, "close") {
		t.Errorf("the trace is\n%s", dump)
	}
}

// A malformed frame closes the connection.
func TestMalformedReply(t *testing.T) {
	for name, body := range map[string][]byte{
		"truncated":   {0, 0},
		"unsolicited": wire.AppendReply(nil, wire.Header{Xid: 77}, nil),
		"event":       wire.AppendReply(nil, wire.Header{Xid: wire.XidEvent}, nil),
		"wrong shape": wire.AppendReply(nil, wire.Header{Xid: 1}, nil),
	} {
		t.Run(name, func(t *testing.T) {
			f := newTap(t)
			f.open()
			f.request(&wire.ExistsRequest{Path: "/top/lock"})
			f.send(body)
			if _, err := f.conn.Read(make([]byte, 4)); err != io.EOF {
				t.Errorf("the library reads %v, want EOF", err)
			}
		})
	}
}

// The tap must not panic or hang on any input from either end.
func FuzzTap(f *testing.F) {
	f.Add(wire.AppendRequest(nil, 1, &wire.ExistsRequest{Path: "/top/lock", Watch: true}),
		wire.AppendReply(nil, wire.Header{Xid: 1, Zxid: 5}, &zk.StatReply{}))
	f.Add(wire.AppendRequest(nil, 1, &wire.MultiRequest{Ops: []zk.Request{&zk.DeleteRequest{Path: "/top/lock"}}}),
		wire.AppendReply(nil, wire.Header{Xid: 1, Zxid: 5}, &wire.MultiReply{Results: []zk.Result{{Op: zk.OpDelete}}}))
	f.Add(wire.AppendRequest(nil, 1, &wire.CloseRequest{}), wire.AppendReply(nil, wire.Header{Xid: 1, Zxid: 5}, nil))
	f.Add(wire.AppendRequest(nil, 1, &zk.DeleteRequest{Path: "/top"}), eventFrame(zk.EventChildrenChanged, "/top/lock"))
	f.Add(wire.AppendRequest(nil, 1, &wire.SetWatchesRequest{Code: zk.OpSetWatches, Data: []string{"/top/lock"}}), eventFrame(zk.EventDeleted, "/top/lock"))
	f.Fuzz(func(t *testing.T, up, down []byte) {
		tap := newTap(t)
		tap.open()
		tap.Lock()
		delete(tap.w.observer.dirs, "/lock") // no observer is running to list it
		tap.conn.handleClientFrame(up)
		m := tap.conn.up.Pop()
		tap.conn.up = nil
		tap.conn.deliverUp(m)
		if tap.conn.handleServerFrame(down) == nil {
			tap.conn.handleServerFrame(down)
		}
		tap.Unlock()
		tap.w.rt.Flush()
		tap.w.Settled()
	})
}

func TestLastSessionIgnoresServerID(t *testing.T) {
	const fromServer3, fromServer1 = 3<<56 | 1, 1<<56 | 1
	f := newTap(t)
	f.Lock()
	defer f.Unlock()
	for _, id := range []int64{fromServer3, fromServer1} {
		f.w.attachSession(f.conn, &wire.ConnectReply{Session: id, Timeout: 3000})
	}
	if got := f.m.lastSession().id; got != fromServer1 {
		t.Errorf("lastSession() = %#x, want %#x", got, fromServer1)
	}
}
