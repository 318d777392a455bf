package zkserver

import (
	"context"
	"io"
	"net"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/zookeeper/wire"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// A testClient works with raw frames, so that tests see what a client library would hide.
type testClient struct {
	t            *testing.T
	nc           net.Conn
	session      int64
	connectReply wire.ConnectReply
	xid          int32
	events       []string
}

// withMemoryServer runs test against an in-memory server in a synctest bubble.
func withMemoryServer(t *testing.T, test func(t *testing.T, s *Server)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		s := New(zkcore.Options{}, func(text string) { t.Log("server:", text) })
		defer s.Close()
		test(t, s)
	})
}

// withProxy runs test against a proxy for an in-memory server.
func withProxy(t *testing.T, test func(t *testing.T, s *Server)) {
	t.Helper()
	withMemoryServer(t, func(t *testing.T, real *Server) {
		s := NewProxy(ProxyConfig{
			Servers: []string{"real"}, Timing: zk.Timing{Tick: 2 * time.Second},
			Dial: func(context.Context, string) (net.Conn, error) { return real.Dial(), nil },
		}, func(text string) { t.Log("proxy:", text) })
		defer s.Close()
		test(t, s)
	})
}

// withEachBackend runs test against an in-memory server and against a proxy.
func withEachBackend(t *testing.T, test func(t *testing.T, s *Server)) {
	t.Run("memory", func(t *testing.T) { withMemoryServer(t, test) })
	t.Run("proxy", func(t *testing.T) { withProxy(t, test) })
}

// connect resumes the session prev, or opens a new one if prev is zero. It returns nil if the server closes the
// connection without a reply.
func connect(t *testing.T, nc net.Conn, prev wire.ConnectReply) *testClient {
	t.Helper()
	c := &testClient{t: t, nc: nc}
	t.Cleanup(func() { nc.Close() })
	c.write(wire.AppendConnectRequest(nil, &wire.ConnectRequest{Timeout: 10_000, Session: prev.Session, Password: prev.Password}))
	body, err := wire.ReadFrame(nc, wire.MaxFrame)
	if err != nil {
		return nil
	}
	reply, err := wire.DecodeConnectReply(body)
	if err != nil {
		t.Fatal(err)
	}
	c.connectReply, c.session = *reply, reply.Session
	return c
}

func (c *testClient) write(bodies ...[]byte) {
	var b []byte
	for _, body := range bodies {
		b = wire.AppendFrame(b, body)
	}
	c.nc.Write(b) // a closed connection is detected by the next read
}

// send sends a request without waiting for the reply.
func (c *testClient) send(r zk.Request) {
	c.xid++
	c.write(wire.AppendRequest(nil, c.xid, r))
}

// next returns the error code of the next reply, or "ended" if the connection is closed. It appends watch events to
// c.events.
func (c *testClient) next() string {
	for {
		body, err := wire.ReadFrame(c.nc, 1<<30)
		if err != nil {
			return "ended"
		}
		if header, _ := wire.DecodeHeader(body); header.Xid != wire.XidEvent {
			return header.Err.Error()
		}
		e, _ := wire.DecodeEvent(body)
		c.events = append(c.events, e.String())
	}
}

func (c *testClient) roundTrip(r zk.Request) string {
	c.send(r)
	return c.next()
}

func ephemeral(path string) zk.Request { return zk.NewCreate(path, nil, zk.Ephemeral, nil, 0) }

var ping = &wire.PingRequest{}

func (c *testClient) want(what, got, want string) {
	c.t.Helper()
	if got != want {
		c.t.Errorf("%s: %s, want %s", what, got, want)
	}
}

// An idle session expires within one tick after its timeout, and watchers are notified immediately.
func TestSessionExpiry(t *testing.T) {
	withEachBackend(t, func(t *testing.T, s *Server) {
		a, b := connect(t, s.Dial(), wire.ConnectReply{}), connect(t, s.Dial(), wire.ConnectReply{})
		a.want("create", a.roundTrip(ephemeral("/lock")), "ok")
		b.want("exists", b.roundTrip(&wire.ExistsRequest{Path: "/lock", Watch: true}), "ok")
		go func() {
			for range 20 {
				time.Sleep(3 * time.Second)
				b.send(ping)
			}
			b.nc.Close()
		}()
		start := time.Now()
		for len(b.events) == 0 {
			if b.next() == "ended" { // the goroutine above closes the connection after a minute
				t.Fatal("no watch event before the connection ended")
			}
		}
		if after := time.Since(start); after <= 10*time.Second || after > 15*time.Second { // includes the wait for the next ping's reply
			t.Errorf("the session expired after %v, want 10s to 15s", after)
		}
		b.want("the event", b.events[0], "Deleted /lock")
		a.want("the holder's connection", a.next(), "ended")
		if back := connect(t, s.Dial(), a.connectReply); back.session != 0 {
			t.Error("the expired session was resumed")
		}
		for b.next() != "ended" {
		}
	})
}

// Delays, partitions and drops have the expected effects on clients.
func TestLinkFaults(t *testing.T) {
	inject := func(s *Server, kind fault.Kind, session int64, by time.Duration) {
		t.Helper()
		if err := s.Inject(kind, session, by); err != nil {
			t.Error(kind, err)
		}
	}
	exists := func(path string) zk.Request { return &wire.ExistsRequest{Path: path} }
	t.Run("delay", func(t *testing.T) {
		withEachBackend(t, func(t *testing.T, s *Server) {
			a, b := connect(t, s.Dial(), wire.ConnectReply{}), connect(t, s.Dial(), wire.ConnectReply{})
			inject(s, fault.Delay, a.session, 50*time.Millisecond)
			start := time.Now()
			for _, path := range []string{"/1", "/2", "/3"} { // pipelined, so the delays overlap
				a.send(ephemeral(path))
			}
			b.want("exists before the delay has elapsed", b.roundTrip(exists("/3")), "NoNode")
			time.Sleep(50 * time.Millisecond)
			synctest.Wait()
			b.want("exists after the delay", b.roundTrip(exists("/3")), "ok")
			for range 3 {
				a.want("the reply", a.next(), "ok")
			}
			if took := time.Since(start); took != 100*time.Millisecond {
				t.Errorf("it took %v, want 100ms", took)
			}
			inject(s, fault.Delay, a.session, 0)
			start = time.Now()
			a.want("healed", a.roundTrip(exists("/1")), "ok")
			if time.Since(start) != 0 || len(s.links) != 0 {
				t.Errorf("after healing, a request took %v and %d link faults remain", time.Since(start), len(s.links))
			}
		})
	})
	t.Run("cut", func(t *testing.T) {
		withEachBackend(t, func(t *testing.T, s *Server) {
			a, b := connect(t, s.Dial(), wire.ConnectReply{}), connect(t, s.Dial(), wire.ConnectReply{})
			a.want("watch", a.roundTrip(&wire.ExistsRequest{Path: "/b", Watch: true}), "NoNode")
			inject(s, fault.Cut, a.session, 0)
			a.send(ephemeral("/a"))
			b.want("the other client's create", b.roundTrip(ephemeral("/b")), "ok")
			b.want("create from the partitioned client", b.roundTrip(exists("/a")), "NoNode")
			if again := connect(t, s.Dial(), a.connectReply); again != nil {
				t.Error("the partitioned session reconnected")
			}
			time.Sleep(5 * time.Second)
			inject(s, fault.Heal, a.session, 0)
			a.want("the delayed reply", a.next(), "ok")
			a.want("the delayed event", strings.Join(a.events, ","), "Created /b")

			inject(s, fault.Cut, allSessions, 0)
			if connect(t, s.Dial(), wire.ConnectReply{}) != nil {
				t.Error("a new client connected while all clients were partitioned")
			}
			time.Sleep(20 * time.Second) // both sessions expire during the partition
			inject(s, fault.Heal, allSessions, 0)
			a.want("connection after the expiry", a.next(), "ended")
			if c := connect(t, s.Dial(), wire.ConnectReply{}); c == nil || c.roundTrip(exists("/a")) != "NoNode" {
				t.Error("after healing, cannot connect or /a still exists")
			}
		})
	})
	t.Run("drop", func(t *testing.T) {
		withEachBackend(t, func(t *testing.T, s *Server) {
			a := connect(t, s.Dial(), wire.ConnectReply{})
			for _, c := range []struct {
				kind fault.Kind
				want string
			}{{fault.DropRequest, "NoNode"}, {fault.DropReply, "ok"}} {
				inject(s, c.kind, a.session, 0)
				a.want("a ping", a.roundTrip(ping), "ok")
				a.want(c.kind.String(), a.roundTrip(ephemeral("/a")), "ended")
				a = connect(t, s.Dial(), a.connectReply)
				a.want("the znode after "+c.kind.String(), a.roundTrip(exists("/a")), c.want)
			}
		})
	})
}

// A restarted server keeps its sessions and restarts their timeouts.
func TestRestartKeepsSessions(t *testing.T) {
	withMemoryServer(t, func(t *testing.T, s *Server) {
		a := connect(t, s.Dial(), wire.ConnectReply{})
		a.want("create", a.roundTrip(ephemeral("/a")), "ok")
		a.want("control", ctl(t, s, "crash server"), "the server is down; its sessions are preserved\n")
		a.want("the connection", a.next(), "ended")
		if connect(t, s.Dial(), a.connectReply) != nil {
			t.Error("a crashed server accepted a connection")
		}
		time.Sleep(time.Minute)
		a.want("control", ctl(t, s, "restart server"), "the server is running again\n")
		time.Sleep(9 * time.Second)
		a = connect(t, s.Dial(), a.connectReply)
		a.want("delete after the restart", a.roundTrip(&zk.DeleteRequest{Path: "/a", Version: -1}), "ok")
	})
}

// ctl sends a control command and returns the reply.
func ctl(t *testing.T, s *Server, line string) string {
	t.Helper()
	reply, err := Control(t.Context(), func() (net.Conn, error) { return s.Dial(), nil }, line)
	if err != nil {
		t.Error(err)
	}
	return reply
}

func sendText(t *testing.T, nc net.Conn, text string) string {
	t.Helper()
	defer nc.Close()
	if _, err := io.WriteString(nc, text); err != nil {
		t.Fatal(err)
	}
	answer, err := io.ReadAll(nc)
	if err != nil {
		t.Fatal(err)
	}
	return string(answer)
}

func TestLaterZxidIsLoggedOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var lines []string
		s := New(zkcore.Options{}, func(text string) { lines = append(lines, text) })
		for _, session := range []int64{7, 7, 8, 7} {
			c := &testClient{t: t, nc: s.Dial()}
			c.write(wire.AppendConnectRequest(nil, &wire.ConnectRequest{Timeout: 10_000, Session: session, LastZxid: 0x2a}))
			c.want("connect", c.next(), "ended")
			c.nc.Close()
		}
		s.Close()
		if len(lines) != 2 || !strings.Contains(lines[0], "seen zxid 0x2a") || !strings.Contains(lines[0], "restart the client") {
			t.Errorf("logged %q, want one line for each of two clients", lines)
		}
	})
}

func TestNoTTL(t *testing.T) {
	for noTTL, want := range map[bool]zk.Error{false: 0, true: zk.ErrUnimplemented} {
		synctest.Test(t, func(t *testing.T) {
			s := New(zkcore.Options{NoTTL: noTTL}, func(string) {})
			defer s.Close()
			c := connect(t, s.Dial(), wire.ConnectReply{})
			c.want("TTL znode", c.roundTrip(zk.NewCreate("/ttl", nil, zk.PersistentTTL, nil, 1000)), want.Error())
			c.want("container", c.roundTrip(zk.NewCreate("/container", nil, zk.Container, nil, 0)), zk.Error(0).Error())
		})
	}
}
