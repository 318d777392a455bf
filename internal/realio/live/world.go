// Package live runs client programs in real time and records them in a trace, for any service.
//
// Each task of a client is a goroutine. Only one task of a client runs at a time, and tasks switch only at blocking
// calls, as in the simulator. A backend implements [Service] to add its servers and client library, and embeds [Driver]
// and [Env] in the types that it exposes.
//
// One mutex, World.Mu, guards the mutable state, except for the trace and other fields that belong to the driver. The
// methods of Driver and Env acquire it as needed. Other exported methods that use this state, including those of
// Service, are called with it held unless documented otherwise.
package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"lockstep/internal/realio/netfault"
	"lockstep/internal/service/account"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// Service is the service-specific part of a backend.
type Service interface {
	// Connect creates the client library of a new process, and calls Process.Run now or later.
	Connect(*Process) error
	// Check returns an error if the backend can never inject the fault. It is called without the mutex.
	Check(fault.Fault) error
	// CheckState returns an error if the current state of the service does not allow the fault.
	CheckState(fault.Kind, *Node) error
	// Apply carries out one operation of a fault after the world has updated the node and its links to peers.
	Apply(op fault.Capability, by time.Duration, n *Node, peers []*Node) error
	// Ping returns when a server has answered or refused a request without effects, or ctx has ended. It is called
	// without the mutex.
	Ping(ctx context.Context, server *Node)
	// Quiet reports whether no request, reply or notification is in flight and no task can run. A backend may ignore
	// periodic traffic.
	Quiet() bool
	// Remaining returns how much longer the run continues if nothing else happens.
	Remaining() time.Duration
	// Finish is called without the mutex when no time remains. It returns a positive duration to extend the run, or an
	// error to fail it.
	Finish(context.Context) (extension time.Duration, err error)
}

// Config describes the nodes and the trace of a world.
type Config struct {
	Clients, Servers []string
	Locks            map[string]int // number of permits, by lock name
	KeepEvents       bool           // keep events instead of only counting them
	Resource         bool           // add the resource that the lock protects
}

// World is the state of one run.
type World struct {
	Mu         sync.Mutex
	Clients    []*Node
	Servers    []*Node
	Goroutines sync.WaitGroup  // the goroutines that Shutdown waits for
	Ctx        context.Context // canceled by Shutdown
	recorder

	service  Service
	cancel   context.CancelFunc
	links    map[trace.LinkKey]*netfault.Link
	haltErr  error          // first error passed to Halt
	deferred *deferredFault // or nil
	meter    *delayMeter    // nil until MeasureDelays is called
	resource trace.Node
	account  account.Account

	panicErr      error // first panic of a program; no task runs after it
	panicReported bool  // the driver has returned panicErr
}

// New returns a world in which no client has started.
func New(cfg Config, service Service) *World {
	w := &World{service: service, links: map[trace.LinkKey]*netfault.Link{}, resource: trace.NoNode, account: account.Open(),
		Epoch: time.Now(), trace: trace.New(cfg.KeepEvents), wake: make(chan struct{}, 1)}
	w.trace.Permits = cfg.Locks
	w.Ctx, w.cancel = context.WithCancel(context.Background())
	w.Clients, w.Servers = w.addNodes(cfg.Clients, trace.Process), w.addNodes(cfg.Servers, trace.Server)
	if cfg.Resource {
		w.resource = w.trace.AddNode(account.NameAmong(cfg.Clients), trace.Resource)
	}
	return w
}

func (w *World) addNodes(names []string, role trace.Role) (nodes []*Node) {
	for i, name := range names {
		nodes = append(nodes, &Node{world: w, ID: w.trace.AddNode(name, role), Index: i, Name: name,
			IsServer: role == trace.Server, LastFault: -1, Cond: sync.NewCond(&w.Mu)})
	}
	return nodes
}

// Server returns the server with the given name, or nil. It does not need the mutex.
func (w *World) Server(name string) *Node { return findNode(w.Servers, name) }

func (w *World) client(name string) (*Node, error) {
	if n := findNode(w.Clients, name); n != nil {
		return n, nil
	}
	return nil, fmt.Errorf("unknown client %q; expected one of %s", name, joinNames(w.Clients))
}

func findNode(nodes []*Node, name string) *Node {
	if i := slices.IndexFunc(nodes, func(n *Node) bool { return n.Name == name }); i >= 0 {
		return nodes[i]
	}
	return nil
}

func joinNames(nodes []*Node) string {
	var all []string
	for _, n := range nodes {
		all = append(all, n.Name)
	}
	return strings.Join(all, ", ")
}

// AnyProcess reports whether the process of any client that is neither paused nor crashed satisfies a condition.
func (w *World) AnyProcess(condition func(*Process) bool) bool {
	return slices.ContainsFunc(w.Clients, func(n *Node) bool { return n.Process != nil && n.Life == trace.Alive && condition(n.Process) })
}

// Halt ends the run with an error.
func (w *World) Halt(err error) {
	w.haltErr = cmp.Or(w.haltErr, err)
	w.Notify()
}

// orPanic returns the panic of a program if there is one, and otherwise err. A panic takes precedence even over success, so that
// a test cannot pass in spite of it. orPanic acquires the mutex.
func (w *World) orPanic(err error) error {
	w.Mu.Lock()
	defer w.Mu.Unlock()
	w.panicReported = w.panicErr != nil
	return cmp.Or(w.panicErr, err, w.unfinishedPanic())
}

// unfinishedPanic returns a panic that a deferred call holds up. Such a panic does not stop the world, because the call may yet
// return, and the panic's value is then known.
func (w *World) unfinishedPanic() error {
	for _, n := range w.Clients {
		if err := n.Process.unfinishedPanic(); err != nil {
			return err
		}
	}
	return nil
}

const shutdownTimeout = 5 * time.Second

// Shutdown stops recording, kills all processes, calls disconnect and waits up to five seconds for all goroutines. It
// acquires the mutex, and holds it during disconnect. Its error includes a panic that the driver has not returned.
func (w *World) Shutdown(disconnect func()) error {
	w.Flush()
	w.Mu.Lock()
	w.Closing = true
	for _, n := range w.Clients {
		if n.Process != nil {
			n.Process.kill()
		}
	}
	var unreported error
	if !w.panicReported {
		unreported = w.panicErr
	}
	disconnect()
	w.Mu.Unlock()
	w.cancel()
	done := make(chan struct{})
	go func() {
		w.Goroutines.Wait()
		close(done)
	}()
	select {
	case <-done:
		return unreported
	case <-time.After(shutdownTimeout):
		return errors.Join(unreported, errors.New("cannot stop a client because its program never makes a blocking call"))
	}
}
