package program

import (
	"math/rand/v2"
	"slices"

	"lockstep/trace"
)

// A strategy chooses the steps of a run. Uniformly random choices rarely build a full queue or hit a write, so each
// strategy delays some kinds of step and aims its faults.
type strategy struct {
	rng    *rand.Rand
	rounds []int // of each client that the strategy opens
	faults []plannedFault

	slowHolder  bool // lets a queue form
	slowWatches bool // lets a znode disappear before it is watched
	slowVictim  bool // lets the others proceed before a client recovers from a fault
	lateReplies bool // lets a reply and a notification arrive together
	awaited     int  // startedAt of the latest timed acquire for which a holder has waited
}

// An aim is the situation in which a fault is injected.
type aim int

const (
	atWaiter aim = iota // the first waiter of a full queue, or a write in acquire
	atHolder            // the holder of a full queue, or a write in release
	atRandom
	numAims
)

type plannedFault struct {
	action action
	aim    aim
	after  int // for atRandom, the number of steps that must precede it
}

// defaultFaults are injected in turn, one in each schedule, if the user has not chosen any.
var defaultFaults = []action{0, crash, loseReply, try, expire, loseRequest}

// plainStrategy returns a strategy that injects no faults, for clients with the given numbers of rounds.
func plainStrategy(rounds ...int) *strategy {
	return &strategy{rng: rand.New(rand.NewPCG(0, 0)), rounds: rounds}
}

// newStrategy returns the strategy for schedule number n of the search.
func (ch *checker) newStrategy(n int) *strategy {
	rng := rand.New(rand.NewPCG(uint64(n), uint64(n)*0x9e3779b97f4a7c15))
	s := &strategy{rng: rng, slowVictim: rng.IntN(4) > 0}
	for range ch.Clients {
		s.rounds = append(s.rounds, 1+rng.IntN(ch.Rounds))
	}
	turn, target := n%len(defaultFaults), aim(n/len(defaultFaults))%numAims
	plan := func(a action, target aim) {
		s.faults = append(s.faults, plannedFault{a, target, ch.Clients + rng.IntN(6*ch.Clients)})
	}
	switch {
	case turn == 0:
	case ch.Budget == nil:
		plan(defaultFaults[turn], target)
	default:
		for f, count := range ch.Budget {
			for range count {
				if rng.IntN(4) > 0 {
					plan(faultActions[f], aim(rng.IntN(int(numAims))))
				}
			}
		}
	}
	if len(s.faults) == 0 {
		s.slowWatches, s.slowHolder, s.lateReplies = target == 0, target == 1, target == 2
	} else {
		s.slowHolder = s.faults[0].aim != atRandom || rng.IntN(2) == 0
	}
	return s
}

// advance takes one of the enabled steps or injects a fault. It may instead wait for more steps to become enabled.
func (s *strategy) advance(r *run) {
	st := s.choose(r)
	c := r.clients[st.client]
	if st.action == release && s.slowHolder && s.awaitTimeout(r) {
		return
	}
	for i, f := range s.faults {
		if injected, due := s.place(r, f, st); due && r.can(injected) {
			s.faults = slices.Delete(s.faults, i, i+1)
			r.apply(injected)
			return
		}
	}
	switch {
	case st.action == acquire && r.GiveUp > 0 && !r.noTimeouts.Load():
		st.action = try
	case st.action == serve && s.lateReplies && c.next().Watch:
		st.action = serveLate
	}
	r.apply(st)
	if r.stall.trace != nil { // slow down a client that spins
		start := r.host.now()
		r.wait(func() bool { return r.host.now() > start })
	}
}

// choose returns a random step, usually one of those with the shortest delay.
func (s *strategy) choose(r *run) step {
	steps := r.enabled()
	s.rng.Shuffle(len(steps), func(i, j int) { steps[i], steps[j] = steps[j], steps[i] })
	if s.rng.IntN(20) == 0 {
		return steps[0]
	}
	return slices.MinFunc(steps, func(a, b step) int { return s.delay(r, a) - s.delay(r, b) })
}

func (s *strategy) delay(r *run, st step) int {
	c := r.clients[st.client]
	switch {
	case r.isRepeat(st), st.action == release && (s.slowHolder || c.robbed):
		return 2
	case s.slowVictim && c.fault != 0, s.slowWatches && c.next().Watch, c.held(trace.Reply) > 0 && c.held(trace.Notice) == 0:
		return 1
	}
	return 0
}

// awaitTimeout lets a timed acquire run out before the holder releases the lock. It reports whether it has waited.
func (s *strategy) awaitTimeout(r *run) bool {
	for _, c := range r.clients {
		if c.in(trace.Acquiring) && c.timed && c.startedAt > s.awaited && len(c.requests) == 0 {
			s.awaited = c.startedAt
			r.wait(func() bool { return !c.busy() || len(c.requests) > 0 || r.silence(c) > toTicks(r.timeout())+4*r.quiet })
			return true
		}
	}
	return false
}

// place returns the step that would inject f instead of next, and whether this is the situation that f aims at.
func (s *strategy) place(r *run, f plannedFault, next step) (st step, due bool) {
	c, st := r.clients[next.client], step{client: next.client, action: f.action}
	due = len(r.steps) >= f.after
	switch f.action {
	case try:
		others := len(r.filter((*client).active))
		return st, next.action == acquire && !r.noTimeouts.Load() && (f.aim == atRandom || others > int(f.aim) || others == len(r.clients)-1)
	case loseRequest, loseReply:
		st.op = c.next().Op
		isWrite := slices.Contains([]trace.Op{trace.Create, trace.Delete, trace.Set, trace.Multi}, st.op)
		if f.aim == atWaiter {
			due = isWrite && c.phase == trace.Acquiring && s.rng.IntN(2) == 0
		} else if f.aim == atHolder {
			due = isWrite && c.phase == trace.Releasing
		}
		return st, due
	}
	waiters := r.filter(func(c *client) bool { return c.in(trace.Acquiring) })
	switch {
	case f.aim == atRandom:
		st.client = s.rng.IntN(len(r.clients))
		return st, due
	case f.aim == atWaiter && len(waiters) > 0:
		st.client = slices.MinFunc(waiters, func(a, b *client) int { return a.queueAt - b.queueAt }).index
	}
	return st, next.action == release
}
