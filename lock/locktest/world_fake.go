package locktest

import (
	"context"
	"time"

	"lockstep/fakezk"
	"lockstep/fakezk/zkcore"
	"lockstep/internal/service/simenv"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

const (
	fakeTick = 2 * time.Second
	// The jitter exceeds the latency, so that one client's message can overtake a whole round trip of another.
	fakeLatency, fakeJitter = time.Millisecond, 8 * time.Millisecond
	// fakeRealTimeLimit limits the real time of one operation, which normally takes less than a millisecond.
	fakeRealTimeLimit = 10 * time.Second
)

// A fakeWorld is a run in the simulator. Whatever can execute the lock's code goes through its watchdog.
type fakeWorld struct {
	sim      *sim.World
	watchdog watchdog
	// checkpoint is the trace before the latest operation. It replaces the trace if that operation is abandoned.
	checkpoint *trace.Trace
}

// fakeWorlds returns a maker of runs in the simulator, each of whose operations may take the given real time.
func fakeWorlds(realTime time.Duration, ttl bool) worldMaker {
	return func(_ context.Context, clients []string, program func(process), seed uint64) (world, error) {
		t := trace.New(true)
		t.Permits[lockPath] = 1
		w := sim.New(t, sim.Options{Seed: seed, Latency: fakeLatency, Jitter: fakeJitter})
		servers := []trace.Node{trace.Node(len(clients))} // a trace lists the clients first
		for _, name := range clients {
			w.Add(name, trace.Process, fakezk.NewProcess(func(p *fakezk.Process) { program(p) }, servers, sessionTimeout))
		}
		options := zkcore.Options{ServerID: 1, Tick: fakeTick.Milliseconds(), Seed: seed, Epoch: simenv.Epoch.UnixMilli(), NoTTL: !ttl}
		server := fakezk.NewServer(options)
		node := w.Add("zk", trace.Server, server)
		if err := server.Provide(w.Handle(node), zk.InitialTree(t.Permits, nil)...); err != nil {
			return nil, err
		}
		w.Start(node)
		return &fakeWorld{sim: w, watchdog: watchdog{limit: realTime, aborts: make(chan error, 1)}}, nil
	}
}

// guard performs an operation under the watchdog, and returns its error or that of the simulation.
func (w *fakeWorld) guard(operation func() error) error {
	w.checkpoint = w.sim.Trace().Snapshot()
	return w.watchdog.run(func() error {
		if err := operation(); err != nil {
			return err
		}
		return w.sim.Err()
	})
}

func (w *fakeWorld) node(name string) trace.Node {
	n, _ := w.sim.Trace().NodeNamed(name) // a Run passes only the names of its clients
	return n
}

func (w *fakeWorld) Start(client string) error {
	return w.guard(func() error {
		w.sim.Start(w.node(client))
		return nil
	})
}

func (w *fakeWorld) Order(client, order string) error {
	return w.guard(func() error { return w.sim.Order(w.node(client), order) })
}

func (w *fakeWorld) Inject(f fault.Fault) error {
	return w.guard(func() error { return w.sim.Inject(f) })
}

func (w *fakeWorld) runUntil(condition func() bool, limit time.Duration) (bool, error) {
	end := w.sim.Now().Add(limit)
	err := w.guard(func() error {
		for w.sim.Err() == nil && !w.watchdog.hasFired.Load() {
			if condition() {
				return nil
			}
			if due, ok := w.sim.NextAt(); !ok || due > end {
				w.sim.Advance(end)
				break
			}
			w.sim.Step()
		}
		return nil
	})
	return err == nil && condition(), err
}

// Settled reports whether only heartbeats are in flight, and every client that can reach the server has connected.
func (w *fakeWorld) Settled() bool {
	procs := w.sim.Trace().Head().Procs
	server := trace.Node(len(procs) - 1)
	for n, p := range procs {
		if p.SeeksServer() && w.sim.Reachable(trace.Node(n), server) {
			return false
		}
	}
	return w.sim.Quiet()
}

func (w *fakeWorld) Timing() zk.Timing { return zk.Timing{Tick: fakeTick, Timeout: sessionTimeout} }

func (w *fakeWorld) patience() time.Duration { return time.Minute }

func (w *fakeWorld) Trace() *trace.Trace {
	if w.watchdog.hasFired.Load() {
		return w.checkpoint
	}
	return w.sim.Trace()
}

// Close unwinds the clients, which runs their deferred calls. It leaves an abandoned simulation alone.
func (w *fakeWorld) Close() error {
	if w.watchdog.hasFired.Load() {
		return nil
	}
	return w.watchdog.run(func() error {
		w.sim.Close()
		return nil
	})
}
