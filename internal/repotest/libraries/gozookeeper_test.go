package libraries

import (
	"bytes"
	"errors"
	"net"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-zookeeper/zk"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/zookeeper/zkserver"
	"lockstep/trace/fault"
)

// goClient adapts go-zookeeper's lock to the client interface.
type goClient struct {
	conn *zk.Conn
	*zk.Lock
}

func (c *goClient) lock() error   { return c.Lock.Lock() }
func (c *goClient) unlock() error { return c.Unlock() }
func (c *goClient) close()        { c.conn.Close() }

var errSessionChanged = errors.New("the session ID changed during Lock")

// lockInSession acquires the lock with the check of the session ID that docs/libraries.md recommends.
func (c *goClient) lockInSession() error {
	for c.conn.State() != zk.StateHasSession {
		time.Sleep(time.Millisecond)
	}
	session := c.conn.SessionID()
	if err := c.lock(); err != nil {
		return err
	}
	if c.conn.SessionID() != session {
		return errSessionChanged
	}
	return nil
}

func newGoClient(t testing.TB, srv *zkserver.Server) *goClient { return dialGoClient(t, srv.Dial) }

// dialGoClient connects with three addresses that all lead to open. With a single address, the library would exhaust its
// list on every reconnect and fail some requests, chosen by timing, with a "no server" error.
func dialGoClient(t testing.TB, open func() net.Conn) *goClient {
	dial := func(string, string, time.Duration) (net.Conn, error) {
		time.Sleep(time.Second) // let the other client run until it blocks
		return open(), nil
	}
	conn, _, err := zk.Connect([]string{"127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3"}, 10*time.Second,
		zk.WithDialer(dial), zk.WithLogInfo(false), zk.WithLogger(discardLogger{}))
	if err != nil {
		t.Error(err)
	}
	return &goClient{conn, zk.NewLock(conn, "/lock", zk.WorldACL(zk.PermAll))}
}

type discardLogger struct{}

func (discardLogger) Printf(string, ...any) {}

// reconnectingClient uses go-zookeeper's lock as docs/libraries.md recommends.
type reconnectingClient struct {
	*goClient
	reconnect func() *goClient
}

func (c *reconnectingClient) lock() error   { return c.check(c.lockInSession()) }
func (c *reconnectingClient) unlock() error { return c.check(c.goClient.unlock()) }

func (c *reconnectingClient) check(err error) error {
	if err != nil {
		c.close()
		c.goClient = c.reconnect()
	}
	return err
}

// inBubble returns a setup function that runs each trial in a synctest bubble, on a fake clock.
func inBubble(connect func(testing.TB, *zkserver.Server) client) func(*testing.T) func(injection) *trial {
	return func(t *testing.T) func(injection) *trial {
		return func(inj injection) (r *trial) {
			synctest.Test(t, func(t *testing.T) { r = runTrial(t, connect, inj) })
			return r
		}
	}
}

var goZookeeper = library{
	name:  "go-zookeeper " + goVersion(),
	setup: inBubble(func(t testing.TB, srv *zkserver.Server) client { return newGoClient(t, srv) }),
}

var goReconnecting = library{
	name: "go-zookeeper, a new connection after each error",
	setup: inBubble(func(t testing.TB, srv *zkserver.Server) client {
		return &reconnectingClient{newGoClient(t, srv), func() *goClient { return newGoClient(t, srv) }}
	}),
}

// A breakingConn breaks just after the reply to a sequential create has arrived. It holds that reply back until a
// heartbeat has failed, so that the library sends its next request on a new connection.
type breakingConn struct {
	net.Conn
	created atomic.Bool
	broken  chan struct{}
}

func (c *breakingConn) Write(p []byte) (int, error) {
	if c.created.Load() {
		close(c.broken)
		return 0, net.ErrClosed
	}
	c.created.Store(bytes.Contains(p, []byte("-lock-")))
	return c.Conn.Write(p)
}

func (c *breakingConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if c.created.Load() {
		<-c.broken
	}
	return n, err
}

// Close keeps the reply readable. The server closes the connection when the session expires.
func (c *breakingConn) Close() error { return nil }

// If the session expires just after the create, Lock reports success without a znode, and the recommended check detects it.
func TestGoSessionExpiresAfterCreate(t *testing.T) {
	for _, test := range []struct {
		name string
		lock func(*goClient) error
		want error
	}{
		{"unchecked", (*goClient).lock, nil},
		{"checked", (*goClient).lockInSession, errSessionChanged},
	} {
		synctest.Test(t, func(t *testing.T) {
			srv := zkserver.New(zkcore.Options{ServerID: 1, Refuse: true}, func(string) {})
			defer srv.Close()
			other := newGoClient(t, srv)
			defer other.close()
			if err := errors.Join(other.lockInSession(), other.unlock()); err != nil { // creates /lock
				t.Fatalf("%s: without a fault: %v", test.name, err)
			}

			broken := make(chan struct{})
			first := true
			c := dialGoClient(t, func() net.Conn {
				if !first {
					return srv.Dial()
				}
				first = false
				return &breakingConn{Conn: srv.Dial(), broken: broken}
			})
			defer c.close()
			result := make(chan error)
			go func() { result <- test.lock(c) }()
			<-broken
			synctest.Wait()
			srv.Inject(fault.Expire, c.conn.SessionID(), 0)
			if err := <-result; err != test.want {
				t.Errorf("%s: got %v, want %v", test.name, err, test.want)
			}
			if znodes, _, err := other.conn.Children("/lock"); err != nil || len(znodes) > 0 {
				t.Errorf("%s: the queue has %v (%v), want no znode", test.name, znodes, err)
			}
		})
	}
}

// goVersion returns the version of go-zookeeper required by go.mod.
func goVersion() string {
	mod, _ := os.ReadFile("../../../go.mod")
	_, rest, _ := strings.Cut(string(mod), "github.com/go-zookeeper/zk v")
	version, _, _ := strings.Cut(rest, "\n")
	return version
}
