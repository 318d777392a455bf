package scenarios

import (
	"context"
	"errors"
	"fmt"
	"time"

	"lockstep/fakezk"
	"lockstep/internal/service"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// A Simulation is the [Backend] that runs simulated servers in virtual time.
type Simulation struct {
	world       *sim.World
	timing      zk.Timing
	quietPeriod time.Duration // inactivity after which the run is considered over
}

var _ Backend = (*Simulation)(nil)

// simBackendName is the backend name of a simulated run.
const simBackendName = "sim"

// Simulate creates a simulation for the setup.
func Simulate(s Setup) (*Simulation, error) {
	t := trace.New(s.Keep)
	t.Permits = s.Locks
	w := sim.New(t, sim.Options{Seed: s.Seed, Latency: s.Latency, Jitter: s.Jitter})
	d, c := service.Of(s.On), s.config()
	if err := d.Populate(w, c); err != nil { // for example, with populateZooKeeper
		return nil, err
	}
	timing, quiet := d.Timing(c)
	return &Simulation{w, timing, quiet}, nil
}

// A simulator is a Simulation, or a backend that embeds one.
type simulator interface{ simulation() *Simulation }

func (s *Simulation) simulation() *Simulation { return s }

// simulationOf returns the simulation behind b, or nil if there is none. Only a simulation can tell whether an action is
// possible without performing it, and let the caller choose its next step.
func simulationOf(b Backend) *Simulation {
	if b, ok := b.(simulator); ok {
		return b.simulation()
	}
	return nil
}

// Name returns "sim".
func (s *Simulation) Name() string { return simBackendName }

// Trace returns the events so far.
func (s *Simulation) Trace() *trace.Trace { return s.world.Trace() }

// Check returns an error if the fault applies only to clients but names only servers. The simulator supports all other
// faults.
func (s *Simulation) Check(f fault.Fault) error {
	isServer := func(name string) bool {
		node, ok := s.Trace().NodeNamed(name)
		return ok && s.Trace().Nodes[node].Role == trace.Server
	}
	if f.Kind.ClientOnly() && isServer(f.Node) && (f.Peer == "" || isServer(f.Peer)) {
		return errors.New("a server has no session; target a client instead")
	}
	return nil
}

// Timing returns the timing that the servers use. For a service without sessions, the timeout is the lease.
func (s *Simulation) Timing() zk.Timing { return s.timing }

func (s *Simulation) node(name string) (trace.Node, error) {
	n, ok := s.Trace().NodeNamed(name)
	if !ok {
		return n, fmt.Errorf("unknown node %q", name)
	}
	return n, nil
}

// Start starts a client's program.
func (s *Simulation) Start(process string) error {
	n, err := s.node(process)
	if err == nil {
		s.world.Start(n)
	}
	return err
}

// Order sends an order to a client.
func (s *Simulation) Order(process, order string) error {
	n, err := s.node(process)
	if err != nil {
		return err
	}
	if order == giveUpOrder { // no event causes it, which is how the trace tells it from a timeout
		s.world.Handle(n).SetCause(-1)
	}
	return s.world.Order(n, order)
}

// Inject injects a fault or a recovery immediately.
func (s *Simulation) Inject(f fault.Fault) error { return s.world.Inject(f) }

// Leader returns the name of the current leader, or of the only server if it is running.
func (s *Simulation) Leader() (string, error) {
	for n, info := range s.Trace().Nodes {
		if info.Role == trace.Server && s.Trace().Head().Procs[n].Health == trace.Alive {
			if l, ok := s.world.Node(trace.Node(n)).(interface{ Leads() bool }); ok && l.Leads() {
				return info.Name, nil
			}
		}
	}
	return "", errors.New("there is currently no leader")
}

// Say appends a line of narration to the trace.
func (s *Simulation) Say(text string) { s.world.Say(text) }

// Settled reports whether only heartbeats and routine retries are in flight, and every client that can reach a server
// has connected.
func (s *Simulation) Settled() bool { return s.world.Quiet() && !s.anyConnecting() }

// anyConnecting reports whether a client that can reach a server is still trying to connect.
func (s *Simulation) anyConnecting() bool {
	if s.Trace().Summary().Seeking == 0 {
		return false
	}
	for server, info := range s.Trace().Nodes {
		if info.Role != trace.Server {
			continue
		}
		for n, p := range s.Trace().Head().Procs {
			if p.SeeksServer() && s.world.Reachable(trace.Node(n), trace.Node(server)) {
				return true
			}
		}
	}
	return false
}

// quiescent reports whether only heartbeats and routine retries remain, and nothing is due that could still change the
// run.
func (s *Simulation) quiescent() bool {
	idle, sum := s.world.Idle(), s.Trace().Summary()
	if idle <= s.quietPeriod {
		return false
	}
	changed := sum.Active
	if keyEvents := sum.Landmarks; len(keyEvents) > 0 {
		changed = max(changed, keyEvents[len(keyEvents)-1].At)
	}
	if s.timing.Ensemble {
		since, done := s.electionDone()
		if !done && idle <= maxElectionTicks*s.timing.Tick && s.anyConnecting() {
			return false
		}
		idle = min(idle, s.world.Now().Sub(since)) // a new leader resets every session's timeout
	}
	if idle <= s.quietPeriod || sum.Seeking > 0 && idle <= s.quietPeriod+fakezk.MaxReconnectDelay {
		return false
	}
	return !s.world.RetryPending(changed, service.RetryWindow)
}

// maxElectionTicks is the time allowed for leader election. A prospective leader waits ten ticks for a quorum, and then
// the election restarts.
const maxElectionTicks = 25

// electionDone reports whether the ensemble has a leader, or cannot elect one because no majority is running. It also
// returns the time at which the leader took over, or 0 if there is no leader.
func (s *Simulation) electionDone() (since trace.Time, done bool) {
	servers, running := 0, 0
	for n, info := range s.Trace().Nodes {
		if info.Role != trace.Server {
			continue
		}
		servers++
		if s.world.Health(trace.Node(n)) == trace.Alive {
			running++
			if m := s.world.Node(trace.Node(n)).(*fakezk.Member); m.Leads() {
				return m.Since(), true
			}
		}
	}
	return 0, running <= servers/2
}

// stalled reports whether the simulation is quiescent and no event at all has occurred for a session timeout plus ten
// minutes. That is longer than the interval between heartbeats or between a server's cleanup passes.
func (s *Simulation) stalled() bool {
	return s.world.Now().Sub(s.Trace().End()) > s.timing.Timeout+10*time.Minute && s.quiescent()
}

// RunFor advances virtual time by d.
func (s *Simulation) RunFor(ctx context.Context, d time.Duration) error {
	return s.world.RunFor(ctx, d)
}

// Close stops the clients' coroutines. It always returns nil.
func (s *Simulation) Close() error {
	s.world.Close()
	return nil
}
