package zkserver

import (
	"context"
	"errors"
	"math"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/zookeeper/wire"
	"lockstep/realzk/ensemble"
	"lockstep/trace/fault"
	"lockstep/zk"
)

func createNode(path string, mode zk.Mode) zk.Request { return zk.NewCreate(path, nil, mode, nil, 0) }
func deleteNode(path string) zk.Request               { return &zk.DeleteRequest{Path: path, Version: zk.AnyVersion} }
func setNode(path string) zk.Request {
	return &zk.SetDataRequest{Path: path, Data: []byte("data"), Version: zk.AnyVersion}
}
func watchNode(path string) zk.Request     { return &wire.ExistsRequest{Path: path, Watch: true} }
func multiOf(ops ...zk.Request) zk.Request { return &wire.MultiRequest{Ops: ops} }

// A manualScript steps a Manual that has three clients and the znode /app/lock.
type manualScript func(d *manualDriver, a, b, c *manualClient)

const (
	firstEntry  = "/app/lock/n-0000000000"
	secondEntry = "/app/lock/n-0000000001"
)

// queueUp makes each client watch the znode of the one before it.
func queueUp(a, b, c *manualClient) {
	for _, client := range []*manualClient{a, b, c} {
		client.call(createNode("/app/lock/n-", zk.EphemeralSequential))
		client.call(&wire.GetChildrenRequest{Path: "/app/lock"})
	}
	b.call(watchNode(firstEntry))
	c.call(watchNode(secondEntry))
}

var manualScripts = map[string]manualScript{
	"queue": func(d *manualDriver, a, b, c *manualClient) {
		queueUp(a, b, c)
		a.call(deleteNode(firstEntry))
		b.deliver()
		b.call(&wire.CloseRequest{})
		c.deliver()
		b.connect()
	},
	"lost messages": func(d *manualDriver, a, b, c *manualClient) {
		queueUp(a, b, c)
		a.send(deleteNode(firstEntry), fault.DropRequest)
		a.deliver()
		a.connect()
		a.send(deleteNode(firstEntry), fault.DropReply)
		a.deliver()
		b.Discard()
		a.connect()
		a.call(deleteNode(firstEntry))
	},
	"restored watches": func(d *manualDriver, a, b, c *manualClient) {
		queueUp(a, b, c)
		d.Inject(b.node, fault.Disconnect)
		b.deliver()
		a.call(deleteNode(firstEntry))
		b.connect()
		b.call(&wire.SetWatchesRequest{Code: zk.OpSetWatches, RelativeZxid: b.lastZxid, Data: []string{firstEntry}, Exist: []string{"/x"}})
		a.call(createNode("/x", zk.Persistent))
		b.deliver()
		c.connect() // its old connection is still open
		b.call(deleteNode(secondEntry))
	},
	"expiry": func(d *manualDriver, a, b, c *manualClient) {
		queueUp(a, b, c)
		a.call(watchNode(firstEntry))
		b.call(watchNode("/x"))
		d.Inject(b.node, fault.Expire)
		d.observe("expire")
		b.connect()
		b.connect()
		d.Inject(a.node, fault.Expire)
		d.observe("expire a session that watches its own znode")
		c.Receive(nil, 0)
		d.observe("hang up")
		d.Expire(d.Abandoned(c.node))
		d.observe("lapse")
	},
	"crash": func(d *manualDriver, a, b, c *manualClient) {
		queueUp(a, b, c)
		d.Inject(b.node, fault.Crash)
		d.observe("crash")
		c.deliver()
	},
	"multi": func(d *manualDriver, a, b, c *manualClient) {
		b.call(watchNode("/m"))
		a.call(multiOf(createNode("/m", zk.Persistent), setNode("/m"), setNode("/m"), createNode("/m/e-", zk.EphemeralSequential)))
		b.call(multiOf(createNode("/n", zk.Ephemeral), deleteNode("/m")))
		c.call(multiOf(deleteNode("/app/lock"), createNode("/app/lock", zk.Container)))
		c.call(&wire.MultiReadRequest{Ops: []zk.Request{&wire.GetDataRequest{Path: "/m"}}})
		c.call(deleteNode("/"))
	},
	"sweep": func(d *manualDriver, a, b, c *manualClient) {
		for _, path := range []string{"/unused", "/outer", "/outer/inner"} {
			a.call(createNode(path, zk.Container))
		}
		a.call(createNode("/outer/inner/e", zk.Ephemeral))
		b.call(watchNode("/outer/inner"))
		d.observe("sweep " + strings.Join(d.Sweep(), " "))
		a.call(&wire.CloseRequest{})
		for range 3 {
			d.observe("sweep " + strings.Join(d.Sweep(), " "))
		}
	},
	"skipped sequence": func(d *manualDriver, a, b, c *manualClient) {
		b.call(&wire.GetChildrenRequest{Path: "/app/lock", Watch: true})
		d.SkipSequence("/missing", 9)
		for range 2 {
			d.SkipSequence("/app/lock", 9)
			d.observe("skip")
			c.call(createNode("/app/lock/n-", zk.EphemeralSequential))
		}
	},
	"credentials": func(d *manualDriver, a, b, c *manualClient) {
		a.call(&wire.AuthRequest{Scheme: "digest", Auth: []byte("user:secret")})
		a.call(zk.NewCreate("/private", nil, zk.Persistent, []zk.ACL{{Perms: zk.OpenACL[0].Perms, Scheme: "auth"}}, 0))
		a.call(createNode("/private/child", zk.Persistent))
		b.call(deleteNode("/private/child"))
		b.call(&wire.AuthRequest{Scheme: "unknown"})
		b.connect()
	},
}

func runManualScript(t *testing.T, m *Manual, script manualScript) []string {
	defer func() {
		if err := m.Close(); err != nil {
			t.Error(err)
		}
	}()
	d := &manualDriver{Manual: m, t: t}
	d.Mkdir("/app/lock")
	d.observe("mkdir")
	script(d, d.addClient(), d.addClient(), d.addClient())
	return d.log
}

func newManualProxy(ctx context.Context, t *testing.T, servers ...string) *Manual {
	t.Helper()
	m, err := NewManualProxy(ctx, servers, "/", "start")
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func compareWithMemory(t *testing.T, servers ...string) {
	for name, script := range manualScripts {
		t.Run(name, func(t *testing.T) {
			want := runManualScript(t, NewManual(zkcore.Options{}.Version, true, "start"), script)
			got := runManualScript(t, newManualProxy(t.Context(), t, servers...), script)
			for i := range want {
				if got[i] != want[i] {
					t.Fatalf("step %d through the proxy:\n%s\n\nin memory:\n%s", i, got[i], want[i])
				}
			}
		})
	}
}

func TestServersFollowManualProxy(t *testing.T) {
	servers := testserver.ZooKeeper(t, ensemble.Config{Servers: 3}).Addrs()
	compareWithMemory(t, servers...)
	sess, err := patientDialer.Dial(t.Context(), servers[0], wire.ConnectRequest{Timeout: 30_000}, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer sess.Close()
	_, reply, err := sess.Do(&wire.GetChildrenRequest{Path: "/"})
	if got := summarizeReply(reply); err != nil || got != "[zookeeper]" {
		t.Errorf("the servers have the znodes %s (error %v), want only zookeeper", got, err)
	}
}

// serveInMemory starts a server that takes the place of a real one.
func serveInMemory(t *testing.T, o zkcore.Options) (s *Server, addr string) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s = New(o, func(string) {})
	t.Cleanup(s.Close)
	s.Serve(l)
	return s, l.Addr().String()
}

func wantNothingLeft(t *testing.T, s *Server) {
	t.Helper()
	var sessions []int64
	s.do(func() { sessions = s.core.Sessions() })
	if tree := s.Tree(); len(tree) > 0 || len(sessions) > 0 {
		t.Errorf("the server still has the znodes %v and the sessions %v", tree, sessions)
	}
}

func TestManualProxyMatchesMemory(t *testing.T) {
	s, addr := serveInMemory(t, zkcore.Options{})
	compareWithMemory(t, addr)
	wantNothingLeft(t, s)
}

func TestManualProxyReportsRejectedTTL(t *testing.T) {
	_, addr := serveInMemory(t, zkcore.Options{NoTTL: true})
	create := zk.NewCreate("/ttl", nil, zk.PersistentTTL, nil, 1000)
	for _, req := range []zk.Request{create, multiOf(create)} {
		m := newManualProxy(t.Context(), t, addr)
		runManualScript(t, m, func(_ *manualDriver, a, _, _ *manualClient) { a.call(req) })
		if !m.RejectedTTL() {
			t.Errorf("RejectedTTL is false after %v", req.Op())
		}
	}
}

func TestManualProxyCleansUpAfterFailure(t *testing.T) {
	failures := map[string]func(s *Server, cancel func()){
		"lost connection": func(s *Server, _ func()) { s.Inject(fault.Disconnect, allSessions, 0) },
		"lost session":    func(s *Server, _ func()) { s.Inject(fault.Expire, allSessions, 0) },
		"ended context":   func(_ *Server, cancel func()) { cancel() },
		"context ends during a wait": func(s *Server, cancel func()) {
			s.Inject(fault.Cut, allSessions, 0)
			time.AfterFunc(20*time.Millisecond, cancel)
		},
	}
	for name, fail := range failures {
		t.Run(name, func(t *testing.T) {
			s, addr := serveInMemory(t, zkcore.Options{})
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			d := &manualDriver{Manual: newManualProxy(ctx, t, addr), t: t}
			c := d.addClient()
			c.call(createNode("/left", zk.Persistent))
			fail(s, cancel)
			c.Receive(wire.AppendRequest(nil, 2, watchNode("/left")), 0)
			if d.Err() == nil || !c.Closed() {
				t.Errorf("Err is %v and Closed is %t, want an error and a closed connection", d.Err(), c.Closed())
			}
			s.Inject(fault.Heal, allSessions, 0)
			if err := d.Close(); err != nil {
				t.Error(err)
			}
			wantNothingLeft(t, s)
		})
	}
}

// An electingListener hangs up on some connections, as a server without a leader does.
type electingListener struct {
	net.Listener
	hangups atomic.Int32 // the number of connections still to be closed
}

func (l *electingListener) Accept() (net.Conn, error) {
	for {
		conn, err := l.Listener.Accept()
		if err != nil || l.hangups.Add(-1) < 0 {
			return conn, err
		}
		conn.Close()
	}
}

func TestManualProxyWaitsOutAnElection(t *testing.T) {
	inner, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	l := &electingListener{Listener: inner}
	s := New(zkcore.Options{}, func(string) {})
	t.Cleanup(s.Close)
	s.Serve(l)

	l.hangups.Store(2)
	m := newManualProxy(t.Context(), t, l.Addr().String())
	l.hangups.Store(2)
	if err := m.Close(); err != nil {
		t.Error(err)
	}
	wantNothingLeft(t, s)

	l.hangups.Store(math.MaxInt32)
	ctx, cancel := context.WithTimeout(t.Context(), 2*redialDelay)
	defer cancel()
	if _, err := NewManualProxy(ctx, []string{l.Addr().String()}, "/", "start"); err == nil {
		t.Error("NewManualProxy succeeded during an election that does not end")
	}
}

func TestManualProxyNeedsParent(t *testing.T) {
	s, addr := serveInMemory(t, zkcore.Options{})
	if _, err := NewManualProxy(t.Context(), []string{addr}, "/missing", "start"); !errors.Is(err, zk.ErrNoNode) {
		t.Errorf("got the error %v, want %v", err, zk.ErrNoNode)
	}
	wantNothingLeft(t, s)
}

func TestManualProxyReportsFailedCleanup(t *testing.T) {
	s, addr := serveInMemory(t, zkcore.Options{})
	m := newManualProxy(t.Context(), t, addr)
	s.Close()
	if err := m.Close(); err == nil || !strings.Contains(err.Error(), "/lockstep-") {
		t.Errorf("got the error %v, want one that names the temporary znode", err)
	}
}
