package scenarios

import (
	"context"
	"fmt"
	"time"

	"lockstep/internal/service"
	"lockstep/lock"
	"lockstep/lock/resource"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// Process is what a process's program sees of its world.
type Process interface {
	lock.Env
	// Place has its clients for the servers on which locks live. A session with ZooKeeper is being opened when the program
	// begins; the first call waits for it.
	Place() lock.Place
	// Use accesses the resource that the lock protects, and tells what it holds then: see Setup.Resource.
	Use(resource.Access) (holds int64, err error)
	// Phase reports how far the process has come with its job, with which part in a lock, and why: see trace.Proc.Enter.
	Phase(phase trace.ProcPhase, part trace.Hold, why string)
	// Order is a source that fires once each time the script gives the process this order.
	Order(name string) zk.Source
}

// Backend is a world in which a plan runs. Its methods are called by one goroutine, one at
// a time. What happens in it goes to its trace and nowhere else.
type Backend interface {
	// Name is how the world is called in results: "sim", "zk".
	Name() string
	// Check says why a fault has no counterpart in this world, before anything runs.
	Check(fault.Fault) error
	// Start lets a process begin its program.
	Start(process string) error
	// Order gives a process an order.
	Order(process, order string) error
	// Inject breaks or mends something now. The error says why that is not possible.
	Inject(fault.Fault) error
	// Leader names the server that leads now. It may have to wait for an election.
	Leader() (string, error)
	// Say puts a line of the narrator into the trace.
	Say(text string)
	// RunFor lets the world go on for a time.
	RunFor(ctx context.Context, d time.Duration) error
	// Settled reports whether nothing of the lock's own traffic is in flight, nobody who can reach
	// a server is still looking for one, and every waiter's watch is armed on the newest state.
	Settled() bool
	// Timing is what the servers really use.
	Timing() zk.Timing
	// Trace is what has happened. Between calls it may be read.
	Trace() *trace.Trace
	// Close ends everything that still runs and cleans up.
	Close() error
}

// LiveBackend is a world with a time of its own. A simulated one is taken step by step instead.
type LiveBackend interface {
	Backend
	// RunUntil lets the world go on until the condition holds. It reports false when the run
	// ends first: nothing but heartbeats has happened for a session timeout and two ticks.
	// The condition reads the trace's head; it is called after every event or batch of events,
	// never while the trace is being written. A nil condition never holds.
	RunUntil(ctx context.Context, condition func() bool) (bool, error)
	// Snapshot is a copy of the trace, which may be read while the world goes on.
	Snapshot() *trace.Trace
}

// OnlySimulated says why a real ZooKeeper cannot provide this setup, or returns nil.
func (s *Setup) OnlySimulated() error {
	if !service.Of(s.On).Tree {
		return fmt.Errorf("the lock uses %v, not ZooKeeper", s.On)
	}
	for _, z := range s.Tree {
		if z.Next != 0 {
			return fmt.Errorf("cannot advance the sequence number of %s to %d on real servers", z.Path, z.Next)
		}
	}
	return nil
}

// Setup says what a backend has to provide.
type Setup struct {
	Processes []string
	Program   func(Process) // what each process runs
	On        lock.Service  // what kind of servers there are
	Servers   int
	Locks     map[string]int // the locks, and how many places each has: keys, or znodes that are there when the first process starts
	Tree      []zk.Znode     // what else is there then
	Tick      time.Duration  // the servers' tickTime
	Timeout   time.Duration  // session timeout that processes ask for
	Latency   time.Duration  // of a simulated network, each way
	Jitter    time.Duration
	Seed      uint64
	Keep      bool // keep the trace's events, rather than count them
	Redis     Redis
	Table     string // of a database
	Resource  bool   // there is a resource that the lock protects
}
