package zkserver

import (
	"context"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"lockstep/internal/zookeeper/wire"
)

// A gatedConn reads nothing until its gate is closed.
type gatedConn struct {
	net.Conn
	gate chan struct{}
}

func (c gatedConn) Read(b []byte) (int, error) {
	<-c.gate
	return c.Conn.Read(b)
}

// To expire a session, the proxy takes it over and then closes it. The takeover disconnects the client, which must not get
// the session back by reconnecting at once.
func TestProxyExpiresClientThatReconnectsAtOnce(t *testing.T) {
	withMemoryServer(t, func(t *testing.T, real *Server) {
		var gateNext atomic.Bool
		gate := make(chan struct{})
		dial := func(context.Context, string) (net.Conn, error) {
			if gateNext.Swap(false) {
				return gatedConn{real.Dial(), gate}, nil
			}
			return real.Dial(), nil
		}
		s := NewProxy(ProxyConfig{Servers: []string{"real"}, Dial: dial}, func(string) {})
		defer s.Close()
		c := connect(t, s.Dial(), wire.ConnectReply{})

		gateNext.Store(true)
		answer := make(chan string, 1)
		go func() { answer <- ctl(t, s, "expire all") }()
		c.want("the takeover", c.next(), "ended")
		synctest.Wait()
		if connect(t, s.Dial(), c.connectReply) != nil {
			t.Error("the client reconnected during the expiry")
		}
		close(gate)
		if got := <-answer; strings.Contains(got, "cannot expire") {
			t.Error(got)
		}
		if again := connect(t, s.Dial(), c.connectReply); again == nil || again.session != 0 {
			t.Error("the client was not notified that its session had expired")
		}
	})
}
