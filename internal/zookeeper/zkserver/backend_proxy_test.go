package zkserver

import (
	"context"
	"errors"
	"io"
	"net"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"lockstep/internal/repotest/testserver"
	"lockstep/internal/zookeeper/wire"
	"lockstep/realzk/ensemble"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// The proxy forwards bytes unchanged in both directions, even if it cannot decode them.
func TestProxyForwardsUnchanged(t *testing.T) {
	for name, data := range map[string][2]string{
		"a four-letter command": {"isro", "rw"},
		"TLS":                   {"\x16\x03\x01\x02\x00\x01\x00", "\x15\x03\x03\x00\x02\x02\x28"},
		"an HTTP request":       {"GET / HTTP/1.1\r\n\r\n", "HTTP/1.1 400 Bad Request\r\n\r\n"},
		"a short frame":         {"\x00\x00\x00\x01x", "\x00\x00\x00\x00"},
		"a broken frame":        {"\x00\x00\x00\x0anot enough", "\xff\xff\xff\xffand more"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				near, far := net.Pipe()
				s := NewProxy(ProxyConfig{Servers: []string{"real"}, Dial: func(context.Context, string) (net.Conn, error) { return near, nil }},
					func(text string) { t.Log("proxy:", text) })
				defer s.Close()
				s.Record(testLimits, "ready")
				go func() {
					received := make([]byte, len(data[0]))
					if _, err := io.ReadFull(far, received); err != nil || string(received) != data[0] {
						t.Errorf("the server received %q, %v", received, err)
					}
					io.WriteString(far, data[1])
					far.Close()
				}()
				if got := sendText(t, s.Dial(), data[0]); got != data[1] {
					t.Errorf("the client received %q", got)
				}
			})
		})
	}
}

// A lock holder that bypasses the proxy is identified as soon as a proxied client waits for it.
func TestProxyDetectsExternalHolder(t *testing.T) {
	withMemoryServer(t, func(t *testing.T, real *Server) {
		s := NewProxy(ProxyConfig{Servers: []string{"real"}, Dial: func(context.Context, string) (net.Conn, error) { return real.Dial(), nil }}, func(string) {})
		defer s.Close()
		s.Record(testLimits, "ready")
		external, c := connect(t, real.Dial(), wire.ConnectReply{}), connect(t, s.Dial(), wire.ConnectReply{})
		external.enqueue("/lock")
		c.enqueue("/lock")
		c.want("a watch", c.roundTrip(&wire.GetDataRequest{Path: "/lock/lock-0000000000", Watch: true}), "ok")
		if v := latestView(s); v.Owner() != 2 || v.Wait(1).Claim.Owner != 2 {
			t.Errorf("holder is %v, and c1 waits for %+v", v.Owner(), v.Wait(1))
		}
		if got := ctl(t, s, "expire /lock"); !strings.HasSuffix(got, " holds /lock, but is not connected through this proxy\n") {
			t.Error(got)
		}
		external.want("release", external.roundTrip(&zk.DeleteRequest{Path: "/lock/lock-0000000000", Version: -1}), "ok")
		c.want("ping after the event", c.roundTrip(ping), "ok")
		if v := latestView(s); v.Owner() != 1 {
			t.Errorf("next holder is %v", v.Owner())
		}
	})
}

// The proxy closes client connections while no server is reachable, and finds the one reachable server among several.
func TestProxyUnreachableServers(t *testing.T) {
	withMemoryServer(t, func(t *testing.T, real *Server) {
		down := true
		logged := ""
		s := NewProxy(ProxyConfig{Servers: []string{"zk1", "zk2", "zk3"}, Timing: zk.Timing{Tick: 2 * time.Second},
			Dial: func(_ context.Context, addr string) (net.Conn, error) {
				if down || addr != "zk2" {
					return nil, errors.New(addr + " does not answer")
				}
				return real.Dial(), nil
			}}, func(text string) { logged = text })
		defer s.Close()
		if connect(t, s.Dial(), wire.ConnectReply{}) != nil || !strings.Contains(logged, "zk1 does not answer; zk2 does not answer; zk3 does not answer") {
			t.Errorf("without servers, a client gets a session, or the reason is not logged: %q", logged)
		}
		down = false
		for range 3 {
			if connect(t, s.Dial(), wire.ConnectReply{}) == nil {
				t.Error("the proxy did not find the reachable server")
			}
		}
	})
}

// Through the proxy, a real server's session can be expired, and clients survive a server restart.
func TestProxyWithRealServer(t *testing.T) {
	e := testserver.ZooKeeper(t, ensemble.Config{TickTime: 500 * time.Millisecond})
	s := NewProxy(ProxyConfig{Servers: e.Addrs(), Timing: zk.Timing{Tick: 500 * time.Millisecond}}, func(text string) { t.Log("proxy:", text) })
	defer s.Close()
	s.Record(testLimits, "ready")
	first, second := connect(t, s.Dial(), wire.ConnectReply{}), connect(t, s.Dial(), wire.ConnectReply{})
	first.enqueue("/lock")
	second.enqueue("/lock")
	second.want("a watch", second.roundTrip(&wire.GetDataRequest{Path: "/lock/lock-0000000000", Watch: true}), "ok")
	if v := latestView(s); v.Owner() != 1 || v.Wait(2).Claim.Owner != 1 {
		t.Errorf("holder is %v, and c2 waits for %+v", v.Owner(), v.Wait(2))
	}
	if got := ctl(t, s, "expire /lock"); got != faultAppliedMsg(fault.Fault{Kind: fault.Expire}, first.session)+"\n" {
		t.Error(got)
	}
	second.want("ping after the expiry", second.roundTrip(ping), "ok")
	second.want("the event", strings.Join(second.events, ","), "Deleted /lock/lock-0000000000")
	first.want("the former holder's connection", first.next(), "ended")
	if back := connect(t, s.Dial(), first.connectReply); back.session != 0 {
		t.Error("the expired session was resumed")
	}
	if v := latestView(s); v.Owner() != 2 {
		t.Errorf("next holder is %v", v.Owner())
	}

	if err := errors.Join(e.Kill(0), e.Restart(t.Context(), 0), e.AwaitReady(t.Context())); err != nil {
		t.Fatal(err)
	}
	second.want("the connection", second.next(), "ended")
	second = connect(t, s.Dial(), second.connectReply)
	second.want("delete after the restart", second.roundTrip(&zk.DeleteRequest{Path: "/lock/lock-0000000001", Version: -1}), "ok")
}
