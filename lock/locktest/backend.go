package locktest

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/lock"
	"lockstep/realzk"
	"lockstep/realzk/ensemble"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// A Backend chooses the servers on which a test runs. Create one with [Fake], [Ensemble] or [Servers].
type Backend struct {
	open   func(*testing.T) (worldMaker, error)
	isReal bool
}

// Fake runs a test on a simulated server named zk, in virtual time. The runs are deterministic if the lock is.
func Fake() Backend { return fakeWithLimit(fakeRealTimeLimit) }

// Ensemble starts n real servers on loopback ports, and stops them when the test ends. They are named zk1, zk2 and so on, or zk if
// n is 1. The test fails if ZooKeeper is not installed; see docs/real-servers.md.
func Ensemble(n int) Backend {
	const tick = 500 * time.Millisecond // an expiry is rounded up to a tick
	open := func(t *testing.T) (worldMaker, error) {
		if n < 1 {
			return nil, fmt.Errorf("Ensemble(%d): an ensemble needs at least 1 server", n)
		}
		servers, err := ensemble.Start(t.Context(), ensemble.Config{Servers: n, TickTime: tick})
		if err != nil {
			return nil, err
		}
		t.Cleanup(func() {
			if err := servers.Stop(); err != nil {
				t.Error("locktest: stopping the servers:", err)
			}
		})
		return realWorlds(realzk.Config{Servers: servers.Addrs(), Machines: servers, Tick: tick}, "/"), nil
	}
	return Backend{open: open, isReal: true}
}

// Servers runs a test on existing servers, given as host:port addresses or as one connection string such as "zk1:2181,zk2:2181/test".
// Each run works under a temporary znode, and removes it. Faults affect only the test's own clients.
func Servers(addrs ...string) Backend {
	open := func(t *testing.T) (worldMaker, error) {
		hosts, parent, _ := strings.Cut(strings.Join(addrs, ","), "/")
		servers := strings.Split(hosts, ",")
		if slices.Contains(servers, "") || !zk.ValidPath("/"+parent) {
			return nil, fmt.Errorf(`Servers needs addresses such as "localhost:2181", but got %q`, addrs)
		}
		timing, err := realzk.Cluster{Servers: servers}.Timing(t.Context())
		return realWorlds(realzk.Config{Servers: servers, Tick: timing.Tick}, "/"+parent), err
	}
	return Backend{open: open, isReal: true}
}

const (
	lockPath       = "/lock"
	sessionTimeout = 4 * time.Second // the shortest that servers grant by default
)

// A worldMaker returns the servers and clients of one run. No client has started.
type worldMaker func(ctx context.Context, clients []string, program func(process), seed uint64) (world, error)

// A world is one run on either backend. Its methods are those of [realzk.World].
type world interface {
	Start(client string) error
	Order(client, order string) error
	Inject(fault.Fault) error
	InjectBefore(f fault.Fault, isDue func(*trace.Event) bool) (cancel func())
	Settled() bool
	Timing() zk.Timing
	Trace() *trace.Trace
	Close() error

	// runUntil runs until the condition holds or the limit has passed, and reports whether it holds.
	runUntil(condition func() bool, limit time.Duration) (bool, error)
	// patience returns how long a lock may take to make progress, which allows for the expiry of a session.
	patience() time.Duration
}

// A process is a client's side of a world.
type process interface {
	lock.Env
	ZK() zk.Client
	Phase(phase trace.ProcPhase, hold trace.Hold, reason string)
	Order(name string) zk.Source
}
