package check

import (
	"cmp"
	"context"
	"slices"
	"time"

	"lockstep/check/internal/client"
	"lockstep/scenarios"
)

// Reduction: piles.
//
// Invariant: if one client alone, or all in turn, can build a pile of a given height, the search looks only for nearby bugs, and
// is not Complete. Such a lock repeats no state, so it has no cycle, and its search is too wide to get as deep as
// findGrowingValue needs.
//
// Weakens: a FAIL that lies deeper may become INCONCLUSIVE. The height exceeds the limits at which findGrowingValue stops for
// a variable or a record, so a lock within them keeps its PASS. If the pile also grows in the simulator while the lock is free,
// the lock fails. That depends on a count and is no proof, so the verdict states the count.
//
// Tests: TestPilesWithoutProgressFail, TestHarmlessPilesAreInconclusive, TestBoundedPilesPass.

const (
	// smallPile is the height at which a pile is worth a replay, and tallPile the one at which it decides a verdict.
	smallPile = maxRecordValues
	tallPile  = maxVariableValues + maxRecordValues

	// unrankedPile is enough to stop the search of a service in which no ranks hide a record's values from findGrowingValue.
	// It must stay below the 100 rows that a database's records cover.
	unrankedPile = 2 * maxRecordValues

	// Past a small pile, the search continues for this many states. If the pile adds records, which makes each state slower, the
	// number of levels is limited too.
	statesAfterPile = 3000
	levelsAfterPile = 32

	// maxSidePeaks ends an early search for a lock-out that follows a pile, in which each step is slower than the last.
	maxSidePeaks = 2 * smallPile

	// A pile that takes several clients never fails a lock, so the search first has this many states to find something that does.
	statesBeforeJointPile = 3000

	maxPileReplays = 4 // in one search
)

// pileFinder holds the state of the search for a pile.
type pileFinder struct {
	peakCounter
	model   *model // for solo runs, so that they add nothing to the search's memory or observations; nil until needed
	replays int
	lone    peakCounter // of the states with one busy client

	found     *pileOrigin // the first small pile, or nil
	isBounded bool        // that pile does not get tall
}

// A pileOrigin is a state from which clients build a pile.
type pileOrigin struct {
	pile
	state        int
	clients      []int
	searched     Size // when the pile was found
	serverStates int  // likewise
}

func (p *pileFinder) close() {
	if p.model != nil {
		p.model.close()
	}
}

// looksForPiles excludes exercises, because the grader has limits of its own.
func (s *searcher) looksForPiles() bool { return !s.options.ignorePiles && !isExercise(s.plan) }

// examineGrowth looks for a pile if the server's state in w is larger than ever, and reports one that blocks the clients.
func (s *searcher) examineGrowth(state int, w *world, enabled []move) error {
	p := &s.piles
	if p.found == nil && p.add(w.server) {
		isOrdinary := p.peaks <= totalAcquires(s.plan)+2 // the initial state, a parent, and a record for each acquire
		if isOrdinary || !s.looksForPiles() || s.done() {
			return nil
		}
		if err := s.findPile(state); err != nil {
			return err
		}
	}
	isExpiry := func(mv move) bool { return mv.kind == expireRecord || mv.kind == expireSession }
	if p.found == nil || p.isBounded || s.done() || w.busyClient() < 0 || slices.ContainsFunc(enabled, isExpiry) {
		return nil
	}
	if len(p.found.clients) > 1 { // the pile depends on an unlucky order of steps, so a count says nothing about progress
		return nil
	}
	// Contention can explain a pile, so the replays after the first are kept for a client without rivals.
	isLonePeak := w.countBusyClients() == 1 && p.lone.add(w.server)
	if p.replays == 0 || isLonePeak {
		s.replayPile(state, w)
	}
	return nil
}

// findPile records the first client that builds a small pile from the given state, or else all clients if they do so in turn.
func (s *searcher) findPile(state int) (err error) {
	p := &s.piles
	if p.model == nil {
		if p.model, err = newModel(s.ctx, s.plan, s.options, s.abstraction); err != nil {
			return err
		}
	}
	var origins []pileOrigin
	var everyone []int
	for i := range s.automata {
		origins = append(origins, pileOrigin{state: state, clients: []int{i}})
		everyone = append(everyone, i)
	}
	if len(everyone) > 1 && s.graph.size > statesBeforeJointPile {
		const initialState = 0 // no client is ahead there, so all can keep colliding
		origins = append(origins, pileOrigin{state: state, clients: everyone}, pileOrigin{state: initialState, clients: everyone})
	}
	for _, origin := range origins {
		origin.pile = s.pileUp(origin.state, origin.clients, smallPile)
		if origin.height == smallPile {
			origin.searched = Size{States: s.graph.size, Depth: s.result.Depth}
			origin.serverStates = len(s.server.States)
			p.found = &origin
			break
		}
	}
	return nil
}

// replayPile reports a violation if the pile keeps growing in the simulator after the holders in w have released the lock.
func (s *searcher) replayPile(state int, w *world) {
	if s.options.ignoreStuck || s.piles.replays == maxPileReplays || s.readsClock() {
		return
	}
	s.piles.replays++
	c := counterexample{violation: violation{kind: Stuck, client: w.busyClient(), symptom: pilesUp}, path: s.graph.path(state)}
	if f, _ := s.replay(&c, s.options, pacing{}); f != nil && f.pile.height == tallPile {
		f.suffered.Budget = faultsIn(c.path)
		s.result.Mistake = f
	}
}

// stopsAtPile reports whether the search has gone far enough past a pile that it cannot exhaust.
func (s *searcher) stopsAtPile() bool {
	p := &s.piles
	origin := p.found
	if origin == nil || p.isBounded {
		return false
	}
	isTooWide := s.graph.size > origin.searched.States+statesAfterPile
	isTooDeep := origin.addsRecords && s.result.Depth > origin.searched.Depth+levelsAfterPile
	isTooSlow := len(s.server.States) > origin.serverStates+statesAfterPile // solo runs add to these too
	if !isTooWide && !isTooDeep && !isTooSlow {
		return false
	}
	if !s.options.piledUp { // otherwise the check can no longer pass
		height := tallPile
		if !serviceOf(s.plan).Tree {
			height = unrankedPile
		}
		built := s.pileUp(origin.state, origin.clients, height)
		isModelled := p.model.observed.unmodelledReasons == nil // a pile of tokens ends when the model runs out of them
		p.isBounded = built.height < height && isModelled
	}
	return !p.isBounded
}

// pileUp lets the given clients take one step each in turn from a state, until their pile has the given height or stops growing.
func (s *searcher) pileUp(state int, clients []int, height int) pile {
	m := s.piles.model
	w := m.initialState(s.options.Budget)
	for _, mv := range s.graph.path(state) {
		m.apply(w, mv)
	}
	runs := m.newJointRuns(w, clients)
	meter := newPileMeter(w.server.Records)
	blocked := 0 // turns in a row without a move
	for turn := 0; blocked < len(runs) && meter.isGrowing() && meter.tallest.height < height; turn++ {
		run := runs[turn%len(runs)]
		run.postponeDeadlines()
		mv, ok := run.next(height * maxLevelSteps)
		if !ok {
			blocked++
			continue
		}
		blocked = 0
		run.apply(run.state, mv)
		meter.measure(run.state.server.Records)
	}
	return meter.tallest
}

// newJointRuns returns a run for each of the clients. The runs share one copy of the state, but each has its own time.
func (m *model) newJointRuns(from *world, clients []int) (runs []*soloRun) {
	var observers []func(int, *client.Transition)
	for _, i := range clients {
		run := m.newSoloRun(from, i)
		run.maxRecords = maxPileRecords
		observers = append(observers, run.state.onTransition)
		runs = append(runs, run)
		run.state = runs[0].state
	}
	runs[0].state.onTransition = func(i int, t *client.Transition) {
		for _, observe := range observers {
			observe(i, t)
		}
	}
	return runs
}

// postponeDeadlines lets the client's pauses end before its deadlines. The search tries that order too, so a deadline does not
// bound its states.
func (s *soloRun) postponeDeadlines() {
	for k, t := range s.state.clients[s.client].Timers {
		if t.Deadline || t.OfJob {
			s.due[k] = s.now + 24*time.Hour
		}
	}
}

// searchPastPile returns a bug that a small search finds with more clients than out has, and otherwise out.
func searchPastPile(ctx context.Context, out *Outcome, larger [][]*scenarios.Plan, o Options) (*Outcome, error) {
	if len(larger) == 0 {
		return out, nil
	}
	o.piledUp = true
	o.MostStates = min(cmp.Or(o.MostStates, statesAfterPile), statesAfterPile)
	if found, err := searchSizes(ctx, larger, o); err != nil || found.Mistake != nil {
		return found, err
	}
	return out, nil
}
