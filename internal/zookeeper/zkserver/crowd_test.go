package zkserver

import (
	"flag"
	"math/rand/v2"
	"net"
	"sync"
	"testing"
	"time"

	"lockstep/internal/zookeeper/wire"
	"lockstep/trace/fault"
	"lockstep/zk"
)

var (
	crowdSize        = flag.Int("zkserver.crowd", 60, "number of clients in TestManyConcurrentClients")
	crowdConnections = flag.Int("zkserver.visits", 60, "number of connections per client in TestManyConcurrentClients")
)

// TestManyConcurrentClients runs many clients that connect, disconnect, go idle, get partitioned, read late and send garbage, in
// virtual time. No session may expire before its timeout or more than a tick after it, and no state may remain at the
// end.
func TestManyConcurrentClients(t *testing.T) {
	withEachBackend(t, func(t *testing.T, s *Server) {
		var crowd sync.WaitGroup
		for n := range uint64(*crowdSize) {
			crowd.Go(func() {
				cc := &crowdClient{t: t, s: s, Rand: rand.New(rand.NewPCG(1, n))}
				for range *crowdConnections {
					cc.connectOnce()
				}
			})
		}
		crowd.Wait()
		time.Sleep(time.Minute)
		s.do(func() {
			if sessions := s.backend.sessions(); len(sessions)+len(s.conns)+len(s.sessionConns)+len(s.links) > 0 {
				t.Errorf("%d sessions, %d connections and %d links remain", len(sessions), len(s.conns), len(s.links))
			}
		})
	})
}

// A crowdClient is one client of TestManyConcurrentClients.
type crowdClient struct {
	*rand.Rand
	t           *testing.T
	s           *Server
	session     wire.ConnectReply // current session, if any
	lastContact time.Time         // when the server last received a packet for the session
}

// checkLiveness checks that alive is consistent with the session's idle time, and returns alive.
func (cc *crowdClient) checkLiveness(alive bool) bool {
	const timeout, tick = 10 * time.Second, 2 * time.Second
	idle := time.Since(cc.lastContact)
	if !alive && idle <= timeout || alive && idle > timeout+tick {
		cc.t.Errorf("after %v idle, session alive = %v", idle, alive)
	}
	cc.lastContact = time.Now()
	return alive
}

func (cc *crowdClient) connectOnce() {
	c := connect(cc.t, newAsyncConn(cc.s.Dial()), cc.session)
	defer c.nc.Close()
	if cc.session.Session != 0 && !cc.checkLiveness(c.session != 0) {
		cc.session = wire.ConnectReply{}
		return
	}
	cc.session, cc.lastContact = c.connectReply, time.Now()
	for range cc.IntN(6) {
		cc.idleRandomly()
		requests := []zk.Request{ping, ephemeral("/a"), &wire.ExistsRequest{Path: "/a", Watch: true}, &zk.DeleteRequest{Path: "/a", Version: -1}}
		if !cc.checkLiveness(c.roundTrip(requests[cc.IntN(len(requests))]) != "ended") {
			cc.session = wire.ConnectReply{}
			return
		}
	}
	switch cc.IntN(5) {
	case 0:
		c.write([]byte("nonsense, but it is heard")) // handled as an unknown request
		c.next()
		cc.lastContact = time.Now()
	case 1:
		c.roundTrip(&wire.CloseRequest{})
		cc.session = wire.ConnectReply{}
	case 2:
		cc.s.Inject(fault.Cut, c.session, 0)
		c.send(ping)
		cc.idleRandomly()
		cc.s.Inject(fault.Heal, c.session, 0)
		if c.next() != "ended" { // the queued ping has just been delivered
			cc.lastContact = time.Now()
		}
	case 4:
		const many = 20
		for range many {
			c.send(ping)
		}
		cc.idleRandomly()
		for range many { // the server may read some of the pings only now
			c.next()
		}
		if c.roundTrip(ping) == "ended" {
			cc.checkLiveness(false)
			cc.session = wire.ConnectReply{}
		}
		cc.lastContact = time.Now()
	}
	c.nc.Close()
	cc.idleRandomly()
}

// An asyncConn is a connection whose writes do not wait for the peer to read, as on a real network.
type asyncConn struct {
	net.Conn
	writes    chan []byte
	closeOnce sync.Once
}

func newAsyncConn(nc net.Conn) net.Conn {
	ac := &asyncConn{Conn: nc, writes: make(chan []byte, 100)}
	go func() {
		for b := range ac.writes {
			nc.Write(b)
		}
	}()
	return ac
}

func (ac *asyncConn) Write(b []byte) (int, error) {
	ac.writes <- b
	return len(b), nil
}

func (ac *asyncConn) Close() error {
	ac.closeOnce.Do(func() { close(ac.writes) })
	return ac.Conn.Close()
}

func (cc *crowdClient) idleRandomly() { time.Sleep(time.Duration(cc.IntN(13_000)) * time.Millisecond) }
