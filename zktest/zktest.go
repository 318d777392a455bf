// Package zktest provides an in-memory ZooKeeper server with fault injection for Go tests. Import it
// to test code that uses a ZooKeeper client.
//
//	srv := zktest.Start(t)
//	conn, _, err := zk.Connect([]string{srv.Addr()}, 10*time.Second, zk.WithDialer(srv.Dial))
//
// The server behaves like a standalone ZooKeeper 3.8.0 server, or like 3.9 with [StartVersion]. It speaks
// the wire protocol, so it is not tied to one client library. To test timeouts without waiting, call [Start] inside a
// [testing/synctest] bubble and connect with [Server.Dial].
//
// Most faults take a session ID. Get it from the client, or call [Server.First] to find a lock's
// holder. A fault that cannot be injected fails the test. On the goroutine that called [Start], it also
// stops the test at once. On any other, such as that of a subtest, the method returns.
package zktest

import (
	"cmp"
	"errors"
	"net"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/zookeeper/zkserver"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// Server is an in-memory ZooKeeper server. Create one with [Start].
type Server struct {
	t          testing.TB
	goroutine  string // the ID of the goroutine that started the server, which runs t
	server     *zkserver.Server
	addr       string
	listenOnce sync.Once
}

// Options configures a server. The zero value selects ZooKeeper 3.8.0 with its default settings.
type Options struct {
	Version string // the version of ZooKeeper that the server behaves like: "3.8.0" or "3.9"
	TTL     bool   // accept TTL znodes, as a server with extendedTypesEnabled does
}

// Start starts a server that is closed automatically when the test finishes. It behaves like ZooKeeper 3.8.0 with its default
// settings, so it rejects TTL znodes.
func Start(t testing.TB) *Server { return StartWith(t, Options{}) }

// StartVersion is like [Start], but the server behaves like the given version of ZooKeeper: "3.8.0" or "3.9". Any
// other version fails the test.
func StartVersion(t testing.TB, version string) *Server {
	t.Helper()
	return start(t, Options{Version: version})
}

// StartWith is like [Start], but takes options. An unknown version fails the test.
func StartWith(t testing.TB, o Options) *Server {
	t.Helper()
	o.Version = cmp.Or(o.Version, zk.V380.String())
	return start(t, o)
}

func start(t testing.TB, o Options) *Server {
	t.Helper()
	version, err := zk.ParseVersion(o.Version)
	if err != nil {
		t.Fatalf("zktest: ZooKeeper version %q: %v", o.Version, err)
	}
	options := zkcore.Options{Version: version, ServerID: 1, NoTTL: !o.TTL, Refuse: true}
	s := &Server{t: t, goroutine: goroutineID(), server: zkserver.New(options, func(text string) { t.Log("zktest:", text) })}
	t.Cleanup(s.server.Close)
	return s
}

// Addr returns the server's address. The first call starts listening on a free loopback port.
//
// Inside a synctest bubble, network I/O would stop the fake clock, so Addr returns a placeholder
// and clients must connect with [Server.Dial].
func (s *Server) Addr() string {
	s.t.Helper()
	s.listenOnce.Do(func() {
		s.addr = "127.0.0.1:1"
		if inBubble() {
			return
		}
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			s.fail(err)
			return
		}
		s.addr = l.Addr().String()
		s.server.Serve(l)
	})
	return s.addr
}

// inBubble reports whether the caller is in a synctest bubble, whose fake clock starts in the year 2000.
func inBubble() bool { return time.Now().Year() < 2010 }

// Dial returns an in-memory connection to the server and ignores its arguments. Pass it to
// go-zookeeper's WithDialer.
func (s *Server) Dial(network, address string, timeout time.Duration) (net.Conn, error) {
	return s.server.Dial(), nil
}

// First returns the session that holds the lock at path: the owner of the ephemeral znode at path,
// or of its oldest ephemeral child. It returns 0 if there is no such znode.
func (s *Server) First(path string) (session int64) { return s.server.LockHolder(path) }

// Expire expires a session immediately and deletes its ephemeral znodes.
func (s *Server) Expire(session int64) { s.t.Helper(); s.inject(fault.Expire, session) }

// Break closes a session's connection. The session survives if the client reconnects before the
// timeout.
func (s *Server) Break(session int64) { s.t.Helper(); s.inject(fault.Disconnect, session) }

// Cut partitions a session's client from the server. Until [Server.Heal] is called, messages in
// both directions are held and the client cannot reconnect.
func (s *Server) Cut(session int64) { s.t.Helper(); s.inject(fault.Cut, session) }

// Heal ends a partition and delivers the messages that were held.
func (s *Server) Heal(session int64) { s.t.Helper(); s.inject(fault.Heal, session) }

// DropReply makes the server apply the session's next request and then close the connection without
// replying. Pings, authentication, watch restoration and closeSession do not trigger the fault.
func (s *Server) DropReply(session int64) { s.t.Helper(); s.inject(fault.DropReply, session) }

// Latency sets the delay added to every message, for all clients and in each direction. Zero
// removes the delay.
func (s *Server) Latency(delay time.Duration) {
	s.t.Helper()
	s.check(s.server.Inject(fault.Delay, 0, delay))
}

// Stop simulates a server crash. The server keeps its znodes, sessions and port.
func (s *Server) Stop() { s.t.Helper(); s.check(s.server.Inject(fault.Crash, 0, 0)) }

// Restart restarts a stopped server and resets the timeout of every session.
func (s *Server) Restart() { s.t.Helper(); s.check(s.server.Inject(fault.Restart, 0, 0)) }

// Tree returns the data of every znode, keyed by path, except for the root and the /zookeeper subtree.
func (s *Server) Tree() map[string]string { return s.server.Tree() }

// Watches returns the IDs of the sessions that watch each path.
func (s *Server) Watches() map[string][]int64 { return s.server.Watches() }

// inject injects a fault into a session. It fails the test if session is 0, because a fault without a target would let
// the test pass vacuously.
func (s *Server) inject(kind fault.Kind, session int64) {
	s.t.Helper()
	if session == 0 {
		s.check(errors.New("invalid session ID 0: the client has not connected yet, or First found no holder"))
		return
	}
	s.check(s.server.Inject(kind, session, 0))
}

func (s *Server) check(err error) {
	s.t.Helper()
	if err != nil {
		s.fail(err)
	}
}

// fail fails the test, and stops it if the caller can. If it continued, it would probably wait for the effect of a fault that
// was not injected, and its log would stay hidden until it timed out.
func (s *Server) fail(err error) {
	s.t.Helper()
	if goroutineID() != s.goroutine { // package testing allows Fatalf only on the test's own goroutine
		s.t.Errorf("zktest: %v", err)
		return
	}
	s.t.Fatalf("zktest: %v", err)
}

// goroutineID returns the ID of the calling goroutine, from the first line of its stack trace: "goroutine 7 [running]:".
func goroutineID() string {
	header := make([]byte, 64)
	header = header[:runtime.Stack(header, false)]
	id, _, _ := strings.Cut(strings.TrimPrefix(string(header), "goroutine "), " ")
	return id
}
