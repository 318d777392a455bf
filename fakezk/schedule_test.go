package fakezk_test

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/fakezk"
	"lockstep/fakezk/zkcore"
	"lockstep/internal/repotest/tier"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

var (
	schedules = flag.Int("fakezk.schedules", 0, "random schedules of whole ensembles to run, or 0 for a sample")
	firstSeed = flag.Int("fakezk.seed", 1, "seed of the first schedule")
	pause     = flag.Duration("fakezk.pause", 20*time.Millisecond, "how long a client sleeps after each write")
)

// A schedule is a run of an ensemble under random faults. A minority of servers crash and restart, and clients are
// paused and partitioned while they create znodes.
type schedule struct {
	w            *sim.World
	rand         *rand.Rand
	servers      []trace.Node
	clients      []trace.Node
	created      []string     // paths whose creation was acknowledged
	down         []trace.Node // crashed servers
	serverFaults []trace.Time // times of server crashes and restarts
	clientFaults map[trace.Node]fault.Kind
	stopped      bool // set to make the clients stop
}

const tick = 500 * time.Millisecond

func newSchedule(seed uint64) (*schedule, error) {
	s := &schedule{rand: rand.New(rand.NewPCG(seed, 1)), clientFaults: map[trace.Node]fault.Kind{}}
	s.w = sim.New(trace.New(true), sim.Options{Seed: seed, Latency: time.Millisecond, Jitter: time.Duration(s.rand.IntN(5)) * time.Millisecond})
	const clients = 3
	for i := range 3 + 2*s.rand.IntN(2) {
		s.servers = append(s.servers, trace.Node(clients+i))
	}
	for i := range clients {
		order := slices.Concat(s.servers[i:], s.servers[:i])
		s.clients = append(s.clients, s.w.Add(fmt.Sprint("c", i+1), trace.Process, fakezk.NewProcess(s.create, order, 4*tick)))
	}
	members, err := fakezk.NewEnsemble(s.servers, zkcore.Options{Tick: tick.Milliseconds()})
	if err != nil {
		return nil, err
	}
	for i, m := range members {
		s.w.Add(fmt.Sprint("zk", i+1), trace.Server, m)
	}
	for i, m := range members {
		if err := m.Provide(s.w.Handle(s.servers[i]), zk.Znode{Path: "/l"}); err != nil {
			return nil, err
		}
		s.w.Start(s.servers[i])
	}
	for _, c := range s.clients {
		s.w.Start(c)
	}
	return s, nil
}

// create creates znodes until the schedule is stopped or the session expires.
func (s *schedule) create(p *fakezk.Process) {
	for !s.stopped {
		path, err := p.ZK().Create("/l/"+p.Name()+"-", nil, zk.PersistentSequential)
		switch err {
		case nil:
			s.created = append(s.created, path)
		case zk.ErrSessionExpired:
			return
		}
		p.Wait(p.After(*pause))
	}
}

func (s *schedule) run(d time.Duration) {
	s.w.RunFor(context.Background(), d)
}

// injectRandomFault injects a random fault or ends one.
func (s *schedule) injectRandomFault() error {
	name := s.w.Trace().Name
	if s.rand.IntN(2) == 0 {
		c := s.clients[s.rand.IntN(len(s.clients))]
		if kind, faulty := s.clientFaults[c]; faulty {
			delete(s.clientFaults, c)
			return s.w.Inject(fault.Fault{Kind: kind + 1, Node: name(c)}) // Resume follows Pause, and Heal follows Cut
		}
		kind := []fault.Kind{fault.Pause, fault.Cut}[s.rand.IntN(2)]
		s.clientFaults[c] = kind
		return s.w.Inject(fault.Fault{Kind: kind, Node: name(c)})
	}
	s.serverFaults = append(s.serverFaults, s.w.Now())
	if len(s.down) > 0 && (s.rand.IntN(2) == 0 || len(s.down) == (len(s.servers)-1)/2) {
		n := s.down[0]
		s.down = s.down[1:]
		return s.w.Inject(fault.Fault{Kind: fault.Restart, Node: name(n)})
	}
	n := s.servers[s.rand.IntN(len(s.servers))]
	if slices.Contains(s.down, n) {
		return nil
	}
	s.down = append(s.down, n)
	return s.w.Inject(fault.Fault{Kind: fault.Crash, Node: name(n)})
}

// endFaults ends all active faults.
func (s *schedule) endFaults() error {
	for _, c := range s.clients {
		if kind, faulty := s.clientFaults[c]; faulty {
			if err := s.w.Inject(fault.Fault{Kind: kind + 1, Node: s.w.Trace().Name(c)}); err != nil {
				return err
			}
		}
	}
	for _, n := range s.down {
		if err := s.w.Inject(fault.Fault{Kind: fault.Restart, Node: s.w.Trace().Name(n)}); err != nil {
			return err
		}
	}
	return nil
}

// lostWrites describes the acknowledged znodes that are missing from a server.
func (s *schedule) lostWrites() []string {
	var lost []string
	for _, server := range s.servers {
		have := s.w.Trace().Head().Children(server, "/l")
		for _, path := range s.created {
			if _, found := slices.BinarySearch(have, path); !found {
				lost = append(lost, s.w.Trace().Name(server)+" has no "+path)
			}
		}
	}
	return lost
}

// earlyExpiries describes the sessions that expired although a server had heard from them within the timeout.
//
// Two kinds of message are excused. One that arrives around a server fault may never be reported to the leader. One
// that arrives just before the deadline may be reported too late, because followers report only twice per tick and the
// expiry still has to be committed.
func (s *schedule) earlyExpiries() []string {
	const settleTime, reportDelay = 3 * tick, tick/2 + 50*time.Millisecond
	recvTimes := map[trace.Node][]trace.Time{}
	var early []string
	for c := s.w.Trace().Cursor(); ; {
		e, ok := c.Next()
		if !ok {
			return early
		}
		stable := !slices.ContainsFunc(s.serverFaults, func(at trace.Time) bool {
			return at.Add(4*settleTime) > e.At && e.At.Add(settleTime) > at
		})
		switch {
		case e.Kind == trace.Recv && slices.Contains(s.servers, e.Node) && slices.Contains(s.clients, e.Peer) && stable &&
			e.Msg.Class != trace.Hangup && e.Msg.Class != trace.Open:
			recvTimes[e.Peer] = append(recvTimes[e.Peer], e.At)
		case e.Kind == trace.Expired:
			if state := c.State(); state.Sessions[state.Procs[e.Peer].Session].State == trace.SessionOpen {
				continue // the expired session is one whose ID the client never received
			}
			end := e.At
			for _, at := range slices.Backward(recvTimes[e.Peer]) {
				if end.Sub(at) >= 4*tick {
					break
				}
				if e.At.Sub(at) > reportDelay {
					early = append(early, fmt.Sprintf("%s's session ended at %v, heard at %v", s.w.Trace().Name(e.Peer), e.At, at))
					break
				}
				end = at
			}
		}
	}
}

// While a minority of servers crash and clients are paused or partitioned, every acknowledged write eventually reaches
// every server, and no session expires early.
//
// For a longer run:
//
//	go test ./fakezk -run TestRandomFaultSchedules -timeout 1h -fakezk.schedules 100000
func TestRandomFaultSchedules(t *testing.T) {
	created := 0
	seeds := scheduleSeeds(t)
	for _, seed := range seeds {
		s, err := newSchedule(uint64(seed))
		if err != nil {
			t.Fatal(err)
		}
		for range 5 + s.rand.IntN(15) {
			s.run(time.Duration(s.rand.IntN(1500)) * time.Millisecond)
			if err := s.injectRandomFault(); err != nil {
				t.Fatal(err)
			}
		}
		if err := s.endFaults(); err != nil {
			t.Fatal(err)
		}
		s.run(10 * time.Second)
		s.stopped = true
		s.run(time.Second)
		created += len(s.created)
		if problems := append(s.lostWrites(), s.earlyExpiries()...); len(problems) > 0 {
			t.Fatalf("seed %d, %d servers: %s", seed, len(s.servers), strings.Join(problems[:min(len(problems), 5)], "; "))
		}
		s.w.Close()
	}
	t.Logf("%d schedules, %d acknowledged writes", len(seeds), created)
}

// scheduleSeeds returns the seeds of the schedules to run.
func scheduleSeeds(t *testing.T) []int {
	if *schedules == 0 {
		return tier.Sample(t, 15, tier.Range(*firstSeed, *firstSeed+99), "schedules")
	}
	return tier.Range(*firstSeed, *firstSeed+*schedules-1)
}
