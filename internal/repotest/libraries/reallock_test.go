//go:build unix

package libraries

import (
	"errors"
	"fmt"
	"net"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"lockstep/internal/zookeeper/wire"
	"lockstep/realzk/ensemble"
)

// longTimeout is the timeout of every session, so that none expires merely because the machine is slow.
const longTimeout = 10 * time.Minute

// A realLock is a lock on a real server, whose clients run in a driver.
type realLock struct {
	t        *testing.T
	server   *ensemble.Ensemble
	driver   *driver
	path     string
	operator *gozk.Conn // connected on first use
}

func newRealLock(t *testing.T, server *ensemble.Ensemble, d *driver) *realLock {
	return &realLock{t: t, server: server, driver: d, path: "/" + strings.ReplaceAll(t.Name(), "/", "-")}
}

func (l *realLock) check(err error) {
	l.t.Helper()
	if err != nil {
		l.t.Fatal(err)
	}
}

// await polls until done returns true. Its deadline only turns a hang into a failure.
func (l *realLock) await(event string, done func() bool) {
	l.t.Helper()
	deadline := time.Now().Add(2 * time.Minute)
	for !done() {
		if time.Now().After(deadline) {
			l.t.Fatalf("timed out waiting for %s", event)
		}
		time.Sleep(20 * time.Millisecond)
	}
}

func (l *realLock) operatorConn() *gozk.Conn {
	if l.operator == nil {
		conn, _, err := gozk.Connect(l.server.Addrs(), longTimeout, gozk.WithLogger(discardLogger{}))
		l.check(err)
		l.t.Cleanup(conn.Close)
		l.operator = conn
	}
	return l.operator
}

// contenders returns the names of the znodes of the holder and the waiters.
func (l *realLock) contenders() []string {
	names, _, err := l.operatorConn().Children(l.path)
	if !errors.Is(err, gozk.ErrNoNode) {
		l.check(err)
	}
	return names
}

func (l *realLock) exists(path string) bool {
	found, _, err := l.operatorConn().Exists(path)
	l.check(err)
	return found
}

// czxids returns the czxids of a znode's children, lowest first.
func (l *realLock) czxids(parent string) (all []int64) {
	names, _, err := l.operatorConn().Children(parent)
	l.check(err)
	for _, name := range names {
		_, stat, err := l.operatorConn().Get(parent + "/" + name)
		l.check(err)
		all = append(all, stat.Czxid)
	}
	slices.Sort(all)
	return all
}

func (l *realLock) deleteParent() { l.check(l.operatorConn().Delete(l.path, -1)) }

func (l *realLock) awaitParentDeleted() {
	l.await("the server to delete "+l.path, func() bool { return !l.exists(l.path) })
}

// restartServer kills the server, calls change with the directory of its snapshots and logs, and starts it again.
func (l *realLock) restartServer(change func(data string) error) {
	l.check(l.server.Kill(0))
	l.check(change(filepath.Join(l.server.Dir(), "server1", "data", "version-2")))
	l.check(l.server.Restart(l.t.Context(), 0))
	l.check(l.server.AwaitReady(l.t.Context()))
}

// holdOnce acquires the lock in a new session, closes that session, and returns the token.
func (l *realLock) holdOnce() int64 {
	c := l.newClient()
	c.do("lock")
	token := c.token()
	c.do("close")
	return token
}

// A realClient is a client of a realLock.
type realClient struct {
	lock   *realLock
	client *driverClient
}

func (l *realLock) newClient() realClient {
	return realClient{l, l.driver.connectTo(l.t, l.server.Addrs()[0]+l.path)}
}

// do runs a command that must succeed, and returns its result.
func (c realClient) do(command string) string {
	c.lock.t.Helper()
	result, err := c.client.query(command)
	if err != nil {
		c.lock.t.Fatalf("%s: %v", command, err)
	}
	return result
}

func (c realClient) number(text string) int64 {
	n, err := strconv.ParseInt(text, 10, 64)
	c.lock.check(err)
	return n
}

func (c realClient) token() int64 { return c.number(c.do("token")) }

func (c realClient) sequenceNumber() int64 {
	const digits = 10
	name := c.do("znode")
	return c.number(name[len(name)-digits:])
}

// mustHaveNoToken requires the manual's code to report that the lock is not held. A client that is still replacing an
// expired session may report other errors first.
func (c realClient) mustHaveNoToken() {
	c.lock.t.Helper()
	c.lock.await("the error that the lock is not held", func() bool {
		token, err := c.client.query("token")
		if err == nil {
			c.lock.t.Fatalf("a client that does not hold the lock got the token %s", token)
		}
		return strings.Contains(err.Error(), "the lock is not held")
	})
}

// enqueue makes the client wait behind the holder. The returned function waits until it has acquired the lock.
func (c realClient) enqueue() (awaitLock func()) {
	acquired := make(chan error, 1)
	go func() { acquired <- c.client.lock() }()
	c.lock.await("the waiter's znode", func() bool { return len(c.lock.contenders()) == 2 })
	return func() {
		c.lock.await("the waiter to acquire the lock", func() bool { return len(acquired) > 0 })
		c.lock.check(<-acquired)
	}
}

// expire pauses the holder's process until the server has expired its session. To avoid waiting for longTimeout, it
// resumes the session on another connection that asks for the shortest timeout and sends no heartbeats.
func (c realClient) expire() {
	l := c.lock
	znode := l.path + "/" + filepath.Base(c.do("znode"))
	resume := wire.ConnectRequest{Timeout: 1}
	var password []byte
	_, err := fmt.Sscanf(c.do("session"), "%d %x", &resume.Session, &password)
	l.check(err)
	copy(resume.Password[:], password)

	l.check(l.driver.process.Signal(syscall.SIGSTOP))
	defer l.driver.process.Signal(syscall.SIGCONT)
	_, err = syscall.Wait4(l.driver.process.Pid, nil, syscall.WUNTRACED, nil) // the signal is asynchronous
	l.check(err)
	conn, err := net.Dial("tcp", l.server.Addrs()[0])
	l.check(err)
	defer conn.Close()
	_, err = conn.Write(wire.AppendFrame(nil, wire.AppendConnectRequest(nil, &resume)))
	l.check(err)
	l.await("the session to expire", func() bool { return !l.exists(znode) })
}
