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

// Simulation is the simulated backend: a world with fake servers, driven in virtual time.
type Simulation struct {
	world  *sim.World
	timing zk.Timing
	rest   time.Duration // so long after the last that happened nothing more will
}

var _ Backend = (*Simulation)(nil)

// simBackend is the name of this backend.
const simBackend = "sim"

// Simulate builds a simulated world. With histories it can be cloned.
func Simulate(s Setup, histories bool) (*Simulation, error) {
	t := trace.New(s.Keep)
	t.Places = s.Locks
	w := sim.New(t, sim.Options{Seed: s.Seed, Latency: s.Latency, Jitter: s.Jitter, Histories: histories})
	d, c := service.Of(s.On), s.config()
	if err := d.Populate(w, c); err != nil {
		return nil, err
	}
	timing, quiet := d.Timing(c)
	return &Simulation{w, timing, quiet}, nil
}

// simulation is what a run takes step by step, also if something stands before it.
func (s *Simulation) simulation() *Simulation { return s }

// Clone gives an independent simulation with the same past.
func (s *Simulation) Clone() *Simulation {
	return &Simulation{s.world.Clone(), s.timing, s.rest}
}

func (s *Simulation) Name() string            { return simBackend }
func (s *Simulation) Trace() *trace.Trace     { return s.world.Trace() }
func (s *Simulation) Check(fault.Fault) error { return nil }

// Timing is what the servers use; of Redis, how long a lease lasts.
func (s *Simulation) Timing() zk.Timing { return s.timing }

func (s *Simulation) node(name string) (trace.Node, error) {
	n, ok := s.Trace().NodeNamed(name)
	if !ok {
		return n, fmt.Errorf("unknown node %q", name)
	}
	return n, nil
}

func (s *Simulation) Start(process string) error {
	n, err := s.node(process)
	if err == nil {
		s.world.Start(n)
	}
	return err
}

func (s *Simulation) Order(process, order string) error {
	n, err := s.node(process)
	if err != nil {
		return err
	}
	return s.world.Order(n, order)
}

func (s *Simulation) Inject(f fault.Fault) error { return s.world.Inject(f) }

// Leader is the server that leads now, or the only one, if it runs.
func (s *Simulation) Leader() (string, error) {
	for n, info := range s.Trace().Nodes {
		if info.Role == trace.Server && s.Trace().Head().Procs[n].Life == trace.Alive {
			if l, ok := s.world.Node(trace.Node(n)).(interface{ Leads() bool }); ok && l.Leads() {
				return info.Name, nil
			}
		}
	}
	return "", errors.New("there is currently no leader")
}

func (s *Simulation) Say(text string) { s.world.Say(text) }

// Settled reports whether nothing but heartbeats is under way, and nobody who can reach a server
// is still looking for one.
func (s *Simulation) Settled() bool { return s.world.Quiet() && !s.seeking() }

// seeking reports whether somebody who can reach a server is looking for one.
func (s *Simulation) seeking() bool {
	if s.Trace().Summary().Seeking == 0 {
		return false
	}
	for server, info := range s.Trace().Nodes {
		if info.Role != trace.Server {
			continue
		}
		for n, p := range s.Trace().Head().Procs {
			if p.Seeks() && s.world.Reachable(trace.Node(n), trace.Node(server)) {
				return true
			}
		}
	}
	return false
}

// rested reports whether nothing but heartbeats is left, and nothing is due that could still change the run.
func (s *Simulation) rested() bool {
	idle, sum := s.world.Idle(), s.Trace().Summary()
	if idle <= s.rest {
		return false
	}
	changed := sum.Active
	if marks := sum.Landmarks; len(marks) > 0 {
		changed = max(changed, marks[len(marks)-1].At)
	}
	if s.timing.Ensemble {
		since, elected := s.elected()
		if !elected && idle <= elections*s.timing.Tick && s.seeking() {
			return false
		}
		idle = min(idle, s.world.Now().Sub(since)) // a new leader gives every session its whole time again
	}
	if idle <= s.rest || sum.Seeking > 0 && idle <= s.rest+fakezk.Reconnect {
		return false
	}
	return !s.world.TriesAgain(changed, service.RetryWindow)
}

// elections is for how many ticks servers may elect: who leads waits ten for a majority, and then they begin anew.
const elections = 25

// elected reports whether the servers of an ensemble have a leader, since when, or that there can be none: most of
// them do not run.
func (s *Simulation) elected() (since trace.Time, elected bool) {
	servers, running := 0, 0
	for n, info := range s.Trace().Nodes {
		if info.Role != trace.Server {
			continue
		}
		servers++
		if s.world.Life(trace.Node(n)) == trace.Alive {
			running++
			if m := s.world.Node(trace.Node(n)).(*fakezk.Member); m.Leads() {
				return m.Since(), true
			}
		}
	}
	return 0, running <= servers/2
}

// stalled reports whether nothing at all happens any more: for longer than it is between two
// heartbeats, or two rounds of a server that clears up.
func (s *Simulation) stalled() bool {
	return s.world.Now().Sub(s.Trace().End()) > s.timing.Timeout+10*time.Minute && s.rested()
}

func (s *Simulation) RunFor(ctx context.Context, d time.Duration) error {
	return s.world.RunFor(ctx, d)
}

func (s *Simulation) Close() error {
	s.world.Close()
	return nil
}
