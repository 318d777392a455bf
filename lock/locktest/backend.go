package locktest

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/program"
	"lockstep/internal/zookeeper/zkserver"
	"lockstep/lock"
	"lockstep/realzk"
	"lockstep/realzk/ensemble"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// A Backend chooses the servers on which a test runs. Create one with [Fake], [Ensemble] or [Servers].
type Backend struct {
	open   func(t *testing.T, ttl bool) (servers, error)
	isFake bool
}

// A servers value gives each run of a test its servers.
type servers struct {
	newWorld  worldMaker                                                            // for a [Script]
	virtual   *program.VirtualTime                                                  // nil on real servers
	newServer func(ctx context.Context, narration string) (*zkserver.Manual, error) // nil on the fake
}

// Fake runs a test on an in-memory server named zk, in virtual time. The runs are deterministic if the lock is.
func Fake() Backend { return fakeWithLimit(fakeRealTimeLimit) }

// fakeWithLimit returns the fake, on which the lock may run for the given real time without blocking.
func fakeWithLimit(realTime time.Duration) Backend {
	return Backend{isFake: true, open: func(t *testing.T, ttl bool) (servers, error) {
		return servers{newWorld: fakeWorlds(realTime, ttl), virtual: newVirtualTime(t, realTime)}, nil
	}}
}

// Ensemble starts n real servers on loopback ports, and stops them when the test ends. They are named zk1, zk2 and so on, or zk if
// n is 1. The test fails if ZooKeeper is not installed; see docs/real-servers.md.
func Ensemble(n int) Backend {
	const tick = 500 * time.Millisecond // an expiry is rounded up to a tick
	return Backend{open: func(t *testing.T, ttl bool) (servers, error) {
		if n < 1 {
			return servers{}, fmt.Errorf("Ensemble(%d): an ensemble needs at least 1 server", n)
		}
		started, err := ensemble.Start(t.Context(), ensemble.Config{Servers: n, TickTime: tick, NoTTL: !ttl})
		if err != nil {
			return servers{}, err
		}
		t.Cleanup(func() {
			if err := started.Stop(); err != nil {
				t.Error("locktest: stopping the servers:", err)
			}
		})
		return realServers(realzk.Config{Servers: started.Addrs(), Machines: started, Tick: tick}, "/"), nil
	}}
}

// Servers runs a test on existing servers, given as host:port addresses or as one connection string such as "zk1:2181,zk2:2181/test".
// Each run works under a temporary znode, and removes it. Faults affect only the test's own clients.
func Servers(addrs ...string) Backend {
	return Backend{open: func(t *testing.T, _ bool) (servers, error) {
		list, parent, _ := strings.Cut(strings.Join(addrs, ","), "/")
		hosts := strings.Split(list, ",")
		if slices.Contains(hosts, "") || !zk.ValidPath("/"+parent) {
			return servers{}, fmt.Errorf(`Servers needs addresses such as "localhost:2181", but got %q`, addrs)
		}
		for i, host := range hosts {
			hosts[i] = realzk.WithPort(host)
		}
		timing, err := realzk.Cluster{Servers: hosts}.Timing(t.Context())
		return realServers(realzk.Config{Servers: hosts, Tick: timing.Tick}, "/"+parent), err
	}}
}

// realServers returns the servers in cfg. Each run works in a new child of the znode parent.
func realServers(cfg realzk.Config, parent string) servers {
	newServer := func(ctx context.Context, narration string) (*zkserver.Manual, error) {
		return zkserver.NewManualProxy(ctx, cfg.Servers, parent, narration)
	}
	return servers{newWorld: realWorlds(cfg, parent), newServer: newServer}
}

const (
	lockPath       = "/lock"
	sessionTimeout = 4 * time.Second // the shortest that servers grant by default
)

// A worldMaker returns the servers and clients of one run. No client has started.
type worldMaker func(ctx context.Context, clients []string, program func(process), seed uint64) (world, error)

// A world is the run of a script. Its methods are those of [realzk.World].
type world interface {
	Start(client string) error
	Order(client, order string) error
	Inject(fault.Fault) error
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
