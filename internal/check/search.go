package check

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"lockstep/internal/check/store"
	"lockstep/internal/recipe"
	"lockstep/scenarios"
)

// Reduction: widened loops.
//
// Invariant: a long loop over a range, whose variable does not matter, may end after any iteration instead of counting
// them; see [recipe.Abstraction].
//
// Soundness: that includes the iteration at which the loop really ends, so it only adds runs. If a replay fails once a
// loop has been widened, the violation may be one of those, and Search starts over without the abstraction.
//
// Tests: TestSearchWithoutRandomRuns.

// Reduction: ignored delays.
//
// Invariant: a variable that affects only the length of a pause, such as a backoff counter, is left out of the state.
// This applies to a service with sessions, and to any other once the exact search has found a value that keeps growing.
// In a recipe with such a variable, all pauses of 5 s or more are alike.
//
// Soundness: timers fire in any order, so their lengths matter to safety only if they age a lease. If a client has
// slept with a lease, Search discards a result that has no bug. It disregards a waiter's sleep after a fault other than
// a crash.
//
// Weakens: the rules for a livelock see only the lengths with which each state was first reached. If those lengths rule
// out a livelock, the search starts over with exact delays. The verdict says that delays were ignored.
//
// Tests: TestGrowingDelayWithALeaseNeverPasses, TestLivelocksFollowTheLengthsOfPauses.

// Search explores the states of a plan from [Plan] in breadth-first order, until it finds a bug, reaches a limit or has
// seen every state. The context's deadline counts as a limit. Unlike [Run], Search performs no random runs, and
// does not count a missed wakeup as a bug.
func Search(ctx context.Context, p *scenarios.Plan, o Options) (*Result, error) {
	if err := o.validate(p); err != nil {
		return nil, err
	}
	if reason := unsearchableReason(p, &o); reason != "" {
		return &Result{Requests: o.requestLimit(p), Doubts: []error{errors.New(reason)}, randomOnly: true}, nil
	}
	attempts := newAttempts(p, o)
	for { // see attempts for why this ends
		s, err := attempts.current.run(ctx)
		if err != nil {
			return nil, err
		}
		if r := attempts.advance(s); r != nil {
			return r, nil
		}
	}
}

// isConclusive reports whether the check has either found a bug or shown that there is none.
func (r *Result) isConclusive() bool {
	return r.Mistake != nil || r.missedWakeup.idlesTooLong() || r.Holds()
}

type searcher struct {
	*model
	options     *Options
	abstraction recipe.Abstraction
	graph       *graph
	result      *Result

	lockOuts     lockOutFinder
	piles        pileFinder
	sideSearches []*reachability
	sideLimit    string // description of the first limit that has stopped a pass other than explore, or ""
	reachedLimit string // the name of the latest limit that any pass has reached

	unconfirmed   [numViolationKinds]int // number of consecutive failed replays, by kind of violation
	tooCoarse     bool                   // the result may be an artifact of the abstraction
	rescueReplays int
	counters      counterMonitor
	needsIdle     bool // the search must start over with clients that stay connected; see model.reliesOnClose

	wakeupReplays   int
	sawLongIdleTime bool // the simulator has failed to reproduce a missed wakeup that would be a bug
}

// run performs one search. Its result counts only if [attempts.advance] returns it.
func (a attempt) run(ctx context.Context) (*searcher, error) {
	p, o := a.plan, &a.options
	m, err := newModel(ctx, p, o, a.abstraction)
	if err != nil {
		return nil, err
	}
	defer m.close()
	s := &searcher{model: m, options: o, abstraction: a.abstraction, result: &Result{Requests: o.requestLimit(p)}}
	s.graph = s.newGraph()
	s.lockOuts = s.newLockOutFinder()
	s.monitorCounters()
	defer s.piles.close()
	limit := s.explore()
	if s.needsOtherModel() {
		return s, nil
	}
	if limit == "" {
		s.findLivelock()
		s.findPostponedLockOut()
		limit = cmp.Or(s.limitReached(), s.sideLimit)
	} else {
		s.examineLongWaits()
		s.examineFrontier()
	}
	if errors.Is(ctx.Err(), context.Canceled) {
		return nil, ctx.Err()
	}
	delaysMatter := m.observed.sleptWithLease && m.recipe.IgnoresDelays()
	if delaysMatter && s.result.Mistake == nil {
		s.tooCoarse = true
	}
	if !s.tooCoarse {
		s.finishResult(limit)
	}
	return s, nil
}

// needsOtherModel reports whether explore has stopped without a bug, because its counters or its clients do not fit the lock.
func (s *searcher) needsOtherModel() bool {
	isUnfit := s.counters.restartWith != nil || s.needsIdle
	return isUnfit && s.result.Mistake == nil
}

func (s *searcher) done() bool {
	mustRestart := s.tooCoarse || s.counters.restartWith != nil || s.needsIdle
	cannotContinue := s.observed.unsupportedFeature != "" || s.ctx.Err() != nil
	return s.result.Mistake != nil || mustRestart || cannotContinue
}

// explore builds the state graph. If a limit or an unsupported feature stops it, it returns a message that describes
// the cause.
func (s *searcher) explore() (limit string) {
	g := s.graph
	w := s.initialState(s.options.Budget)
	next := s.newWorld()
	g.add(w, 0, move{})
	s.confirm(w.violation, 0, counterexample{})
	var enabled []move
	for state, levelEnd := 0, 1; state < g.size && !s.done(); state++ {
		if state == levelEnd {
			s.result.Depth++
			if s.result.Depth%32 == 0 {
				if v, unbounded := s.findGrowingValue(state); unbounded {
					s.result.unbounded = true
					return v.advice(unbounded)
				}
			}
			levelEnd = g.size
		}
		if s.isFarPastPile() {
			s.measurePile()
			if !s.piles.isBounded {
				s.result.unbounded = true
				s.result.piledUp = true
				return msg.T("limit.pile", "value", s.piles.found.describe(messagesFor(s.plan)))
			}
		}
		if state%64 == 0 {
			if limit := s.limitReached(); limit != "" {
				return limit
			}
		}
		enabled = s.enabledMoves(g.load(state, w), enabled[:0])
		isSuspect := true
		for _, mv := range enabled {
			s.apply(next.copyFrom(w), mv)
			s.result.Steps++
			s.checkCounters(state, w.server, next.server)
			known := g.size
			to := g.add(next, state, mv)
			if reordersChildren := mv.kind == serve && mv.arg > 0; reordersChildren && g.size > known {
				s.observed.orderAddsStates = true
			}
			isSuspect = isSuspect && !w.clearsSuspicion(mv, next, to > state)
			if s.mayRecur(w, mv) {
				g.edges = append(g.edges, uint32(to))
			}
			if next.violation.kind != NoViolation {
				s.confirm(next.violation, state, counterexample{path: []move{mv}})
			}
		}
		g.firstEdge = append(g.firstEdge, uint32(len(g.edges)))
		s.checkProgress(state, w, enabled)
		if err := s.examineGrowth(state, w, enabled); err != nil {
			return err.Error()
		}
		if isSuspect {
			s.examineSuspect(state, w)
		}
	}
	return s.observed.unsupportedFeature
}

func (s *searcher) checkProgress(state int, w *world, enabled []move) {
	s.needsIdle = s.reliesOnClose(w)
	if stuck := w.busyClient(); stuck >= 0 && !slices.ContainsFunc(enabled, w.isObligatory) {
		s.confirm(violation{kind: Stuck, client: stuck}, state, counterexample{})
	}
	s.examineEndlessWait(state, w, enabled)
	if s.options.findRescue {
		s.findRescue(state, w, enabled)
	}
	if !s.options.ignoreWakeups {
		s.findMissedWakeup(state, w, enabled)
	}
}

// newGraph returns an empty graph that compares counters as the options require.
func (s *searcher) newGraph() *graph {
	g := newGraph(len(s.automata))
	if s.options.ranked != (store.CounterSet{}) {
		g.ranks = &rankIndex{graph: g, states: map[string]int{}, templates: map[string]uint32{}}
	}
	return g
}

// limitReached reports the search's progress, and returns a description of a limit that it has reached, or "".
func (s *searcher) limitReached() string {
	r := s.result
	r.States = s.graph.size
	r.Bytes = s.totalMemory()
	if s.options.Progress != nil {
		s.options.Progress(r.Size)
	}
	return s.limitWith(r.States, 0)
}

// limitWith is like limitReached for a pass that has the given number of states, and uses memory that totalMemory omits.
// Each pass may have as many states as the caller allows, but all share the memory and the time.
func (s *searcher) limitWith(states, bytes int) string {
	o := s.options
	bytes += s.totalMemory()
	if o.OnMemory != nil {
		o.OnMemory(bytes)
	}
	switch {
	case s.ctx.Err() != nil:
		s.reachedLimit = "time"
	case o.MostStates > 0 && states > o.MostStates:
		s.reachedLimit = "states"
	case o.MostBytes > 0 && bytes > o.MostBytes:
		s.reachedLimit = "memory"
	default:
		return ""
	}
	return msg.T("limit."+s.reachedLimit, "n", s.options.MostBytes>>20)
}

// stopsSidePass is like limitWith for a pass other than explore. It records the limit, so that the search cannot pass.
func (s *searcher) stopsSidePass(states, bytes int) bool {
	limit := s.limitWith(states, bytes)
	s.sideLimit = cmp.Or(s.sideLimit, limit)
	return limit != ""
}

func (s *searcher) totalMemory() int {
	n := s.graph.memoryUsage() + s.memoryUsage() + 4*cap(s.lockOuts.postponed)
	for _, side := range s.sideSearches {
		n += side.memoryUsage()
	}
	return n
}

// Reduction: confirmation by replay.
//
// Invariant: a violation is reported only if the simulator reproduces it within the bounds. Each failed replay is
// counted, and the search goes on past it.
//
// Weakens: a FAIL may become INCONCLUSIVE, but never PASS, because finishResult adds a doubt for each kind of violation
// that was found and not confirmed.
//
// Tests: TestSleepsConsumeLease.

// maxReplays is the number of failed replays after which the search stops trying to confirm violations of the same
// kind.
const maxReplays = 60

// confirm reports a violation if the simulator reproduces it. The moves in c start at the given state.
func (s *searcher) confirm(v violation, state int, c counterexample) {
	slot := s.result.findingSlot(v.kind)
	isNew := v.kind != NoViolation && *slot == nil
	isIgnored := v.kind == Stuck && s.options.ignoreStuck
	if !isNew || isIgnored || s.done() || s.unconfirmed[v.kind] == maxReplays {
		return
	}
	c.violation = v
	c.path = append(s.graph.path(state), c.path...)
	*slot = s.reproduce(&c, s.options)
	if *slot != nil {
		(*slot).suffered.Budget = faultsIn(c.path)
		s.unconfirmed[v.kind] = 0
		return
	}
	s.unconfirmed[v.kind]++
	s.tooCoarse = s.abstraction.WidenLoops && s.observed.sawWidenedLoop
}

// adviseOnSize adds ways to make a search smaller that has stopped early.
func (s *searcher) adviseOnSize() {
	r := s.result
	if v, unbounded := s.findGrowingValue(len(s.graph.firstEdge) - 2); v.name != "" && !unbounded && !r.piledUp {
		r.addDoubt(v.advice(unbounded))
	}
	if r.limit != "" && s.observed.orderAddsStates {
		r.addDoubt(msg.T("limit.child-order"))
	}
	if r.limit != "" && canHaveFewerClients(s.plan) {
		r.addDoubt(msg.T("limit.bounds"))
	}
}

// canHaveFewerClients reports whether a check with one client fewer would still make a client wait. An exercise has fixed bounds.
func canHaveFewerClients(p *scenarios.Plan) bool {
	return !p.Exercise.HasProperties() && len(p.Processes) > max(2, ContendingClients(p))
}

// finishResult completes the result. Unless a bug was found, it adds any reasons why the search is inconclusive and, if
// the search was complete, the lines and faults that it never exercised.
func (s *searcher) finishResult(limit string) {
	r := s.result
	r.Complete = limit == "" && r.Mistake == nil
	r.unreachedSoFar = s.recipe.Unreached()
	r.observations.merge(s.observed.observations)
	r.observations.merge(observations{
		unsupported:   s.observed.unsupportedFeature != "",
		ignoredDelays: s.recipe.IgnoresDelays(),
		ranked:        s.options.ranked,
	})
	if r.Mistake != nil {
		return
	}
	if limit != "" {
		r.addDoubt(limit)
		if r.unbounded {
			r.growth = limit
		}
		if s.limitReached() != "" || limit == s.sideLimit {
			r.limit = s.reachedLimit
		}
		s.adviseOnSize()
	}
	if s.clockFrozen() {
		r.addDoubt(msg.T("unmodelled.clock", "at", position(s.recipe, *s.observed.clockRead)))
	}
	for _, reason := range s.observed.unmodelledReasons {
		r.addDoubt(reason)
	}
	for kind, n := range s.unconfirmed {
		switch violation := ViolationKind(kind).describe(s.plan); {
		case n > 0 && s.observed.outOfBounds[kind] != "":
			r.rejectRun(violation, s.observed.outOfBounds[kind])
		case n > 0:
			r.addDoubt(msg.T("doubt.unconfirmed", "violation", violation))
		}
	}
	if s.sawLongIdleTime {
		r.addDoubt(msg.T("doubt.unconfirmed", "violation", msg.T("violation.rescued")))
	}
	if !r.Complete {
		return
	}
	if !r.everAcquired {
		r.addDoubt(msg.T("doubt.never-acquired"))
	}
	for _, permits := range s.observed.peakPermits {
		r.totalPermits += permits
	}
	r.Unreached = slices.Clone(r.unreachedSoFar)
	for f, n := range s.options.Budget {
		if n > 0 && !s.observed.faultsFired[f] {
			r.Unfired = append(r.Unfired, Fault(f))
		}
	}
}
