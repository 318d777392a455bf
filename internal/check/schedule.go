package check

import (
	"math/rand/v2"
	"slices"
	"time"

	"lockstep/scenarios"
)

// schedule holds the random choices that determine one run.
type schedule struct {
	seed     uint64
	jitter   time.Duration
	clients  []clientSchedule
	faults   []scheduledFault
	order    []int // order in which the server lists children, or nil for its own
	maxSteps int   // replaces maxRunSteps, unless it is 0

	outwaitsStalls bool // see timedRun.mayBeOnlySlow
	stopsAtPile    bool // see timedRun.hasPiledUp

	// direct, if set, is called before the run starts. It arranges the faults of a run that is not random.
	direct func(*timedRun)
}

type clientSchedule struct {
	absent      bool
	stays       bool // the client stays connected after its last release
	start, hold time.Duration
}

type scheduledFault struct {
	kind          Fault
	target        int           // index of the affected client, server or znode, modulo their number
	afterMessages int           // number of messages after which the fault is triggered
	delay         time.Duration // time from the trigger to the injection
	downtime      time.Duration
}

// randomSchedule returns the schedule for a seed. It draws delays from several time scales, because races appear when
// events are a few messages apart, and lease bugs when they are seconds apart.
func randomSchedule(p *scenarios.Plan, o *Options, holds []time.Duration, seed uint64) schedule {
	rng := rand.New(rand.NewPCG(seed, 0))
	s := schedule{seed: seed}
	s.jitter = min([]time.Duration{0, 2, 5, 40}[rng.IntN(4)]*time.Millisecond, p.World.Redis.Patience/4, p.World.Redis.Lease/200)
	duration := func() time.Duration {
		scales := []time.Duration{8 * (p.World.Latency + s.jitter), 500 * time.Millisecond, 2 * slices.Max(holds)}
		return time.Duration(rng.Int64N(int64(scales[rng.IntN(len(scales))]) + 1)).Round(100 * time.Microsecond)
	}
	together := rng.IntN(3) == 0
	for _, hold := range holds {
		c := clientSchedule{start: duration(), hold: min(duration(), hold)}
		if together {
			c.start = 0
		}
		s.clients = append(s.clients, c)
	}
	for kind, n := range o.faultBudget() {
		for range n {
			f := scheduledFault{kind: Fault(kind), target: rng.IntN(1 << 16), downtime: duration()}
			f.afterMessages = rng.IntN(1 + rng.IntN(1+12*totalAcquires(p)*p.World.Servers))
			if rng.IntN(3) == 0 {
				f.delay = duration()
			}
			if rng.IntN(8) > 0 {
				s.faults = append(s.faults, f)
			}
		}
	}
	for i := range s.clients {
		s.clients[i].stays = rng.IntN(3) == 0 && closesAfterRelease(p, p.Job(p.Processes[i]))
	}
	return s
}

// simplifications returns a list of functions that each simplify a schedule in one way. Each function reports whether
// the simplified schedule should be tested.
func (s schedule) simplifications(dropClients bool) (all []func(*schedule) bool) {
	shorten := func(d *time.Duration, unit time.Duration) bool {
		before := *d
		*d = d.Truncate(unit)
		return *d != before
	}
	if s.order != nil {
		all = append(all, func(s *schedule) bool { s.order = nil; return true })
	}
	for k := range slices.Backward(s.faults) {
		all = append(all, func(s *schedule) bool { s.faults = slices.Delete(s.faults, k, k+1); return true })
	}
	for i := range slices.Backward(s.clients) {
		all = append(all, func(s *schedule) bool { s.clients[i].absent = true; return dropClients })
		if s.clients[i].stays {
			all = append(all, func(s *schedule) bool { s.clients[i].stays = false; return true })
		}
	}
	for _, unit := range []time.Duration{1000 * time.Hour, time.Second, 10 * time.Millisecond} {
		all = append(all, func(s *schedule) bool { return shorten(&s.jitter, unit) })
		for i := range s.clients {
			all = append(all,
				func(s *schedule) bool { return shorten(&s.clients[i].start, unit) },
				func(s *schedule) bool { return shorten(&s.clients[i].hold, unit) })
		}
	}
	return all
}

// shrink returns a simpler schedule that still fails. It tries each simplification in turn, and keeps it if stillFails
// returns true for the result.
func (s schedule) shrink(dropClients bool, stillFails func(schedule) bool) schedule {
	for _, simplify := range s.simplifications(dropClients) {
		candidate := s
		candidate.clients = slices.Clone(s.clients)
		candidate.faults = slices.Clone(s.faults)
		if simplify(&candidate) && stillFails(candidate) {
			s = candidate
		}
	}
	return s
}
