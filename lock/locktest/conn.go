package locktest

import (
	"context"
	"net"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"lockstep/internal/program"
)

// A Mutex is one client's handle on an exclusive lock that uses go-zookeeper.
//
// If it has the method Holds() bool, a holder that returns false has stepped down, and another client may enter. A holder that is
// cut off must step down within a session timeout after that. If the lock has the method Close() or Close() error, that is called
// when a run has ended.
type Mutex interface {
	// Lock blocks until the client holds the lock. After a fault, or when ctx or its own deadline ends, it may return an error
	// instead, but must not leave a znode behind. Unlock is not called after an error. In the case [Timeout], ctx also ends as
	// soon as Lock has returned.
	Lock(ctx context.Context) error
	// Unlock releases the lock, which the client may then lock again. It is also called if the holder's session has expired.
	Unlock() error
}

// TestConn is like [Test], for a lock that uses go-zookeeper. It may use goroutines, channels and package time freely.
//
// The function newLock gets a connection that has a session, and the lock's path. If the lock needs a znode at that path and
// does not create it, the test does. A request or a reply on that connection can have up to 128 KiB.
func TestConn[L Mutex](t *testing.T, on Backend, newLock func(conn *gozk.Conn, path string) L, options ...Option) {
	t.Helper()
	newSuite(t, on, connSubject(newLock), options).runCases(t)
}

// TestDial is like [TestConn], for a lock that opens its own connections. It must use the addresses and the dialer that it gets:
//
//	zk.Connect(addrs, timeout, zk.WithDialer(dial))
func TestDial[L Mutex](t *testing.T, on Backend, newLock func(addrs []string, dial gozk.Dialer, path string) (L, error), options ...Option) {
	t.Helper()
	newSuite(t, on, dialSubject(newLock), options).runCases(t)
}

// ScriptConn is like [Script], for the lock of a [TestConn]. The faults "crash zk" and "restart zk" begin and end an outage of all
// servers, which the sessions survive. The test fails if the script pauses or restarts a client, or injects another fault into a
// server. The session of a crashed client expires at once.
func ScriptConn[L Mutex](t *testing.T, on Backend, newLock func(conn *gozk.Conn, path string) L, script func(r *Run), options ...Option) {
	t.Helper()
	newSuite(t, on, connSubject(newLock), options).runStagedScript(t, script)
}

// ScriptDial is like [ScriptConn], for the lock of a [TestDial].
func ScriptDial[L Mutex](t *testing.T, on Backend, newLock func(addrs []string, dial gozk.Dialer, path string) (L, error), script func(r *Run), options ...Option) {
	t.Helper()
	newSuite(t, on, dialSubject(newLock), options).runStagedScript(t, script)
}

// unusedAddr is an address at which nothing listens, because only the dialer may reach the servers of a test.
const unusedAddr = "127.0.0.1:1"

func dialSubject[L Mutex](newLock func([]string, gozk.Dialer, string) (L, error)) subject {
	open := func(c program.Connector) (*program.Lock, error) {
		// With three addresses, go-zookeeper replaces an expired session without a pause, as it does on an ensemble.
		addrs := []string{unusedAddr, unusedAddr, unusedAddr}
		dial := func(string, string, time.Duration) (net.Conn, error) { return c.Dial() }
		m, err := newLock(addrs, dial, lockPath)
		if err != nil {
			return nil, err
		}
		return callsOf(m), nil
	}
	return subject{open: open, terms: program.Terms{Acquire: "Lock", Release: "Unlock", Thread: "goroutine"}}
}

func connSubject[L Mutex](newLock func(*gozk.Conn, string) L) subject {
	return dialSubject(func(addrs []string, dial gozk.Dialer, path string) (m L, err error) {
		// A crashed client keeps its buffers until the process ends, and each has 1.5 MiB by default.
		const bufferSize = 128 << 10
		conn, events, err := gozk.Connect(addrs, sessionTimeout, gozk.WithDialer(dial), gozk.WithLogger(silentLogger{}),
			gozk.WithMaxBufferSize(bufferSize), gozk.WithMaxConnBufferSize(bufferSize))
		if err != nil {
			return m, err
		}
		for e := range events {
			if e.State == gozk.StateHasSession {
				break
			}
		}
		return newLock(conn, path), nil
	})
}

type silentLogger struct{}

func (silentLogger) Printf(string, ...any) {}

// A stepper is a lock that can tell whether it still holds.
type stepper interface{ Holds() bool }

// callsOf returns the calls that a lock has.
func callsOf(m Mutex) *program.Lock {
	calls := &program.Lock{Acquire: m.Lock, Release: m.Unlock, HasTimeout: true, Value: m}
	if s, ok := m.(stepper); ok {
		calls.Holds = s.Holds
	}
	calls.Close = func(isIdle bool) {
		if !isIdle { // its Close might wait for a mutex that the abandoned call holds
			return
		}
		switch m := m.(type) {
		case interface{ Close() }:
			m.Close()
		case interface{ Close() error }:
			m.Close() // the servers no longer answer, so an error means nothing
		}
	}
	return calls
}
