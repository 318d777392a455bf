package check

import (
	"cmp"
	"context"
	"slices"

	"lockstep/scenarios"
)

// Reduction: piles.
//
// A pile is server state that keeps growing, as when a lock creates another znode for each retry and deletes none. Its height is the
// number of times that it has grown. A lock with an endless pile repeats no state, so its search finds no cycle and never ends. That
// search is also too wide to reach the depth at which findGrowingValue would stop it. A client's background tasks can pile up too;
// see pile_tasks.go.
//
// Invariant: if one client alone, or all in turn, can build a pile of a given height, the search continues for only a bounded number
// of states, and is not Complete.
//
// Weakens: a FAIL that lies deeper may become INCONCLUSIVE. The height exceeds the limits at which findGrowingValue stops for
// a variable or a record, so a lock within them keeps its PASS. If the pile also grows in the simulator while the lock is free,
// the lock fails. That depends on a count and is no proof, so the verdict states the count.
//
// Tests: TestPilesWithoutProgressFail, TestHarmlessPilesAreInconclusive, TestBoundedPilesPass, TestGrowthEndsTheCheckEarly.

// Heights of a pile.
const (
	// smallPile is the height at which a pile is worth a replay.
	smallPile = maxRecordValues
	// tallPile is the height at which a pile decides a verdict.
	tallPile = maxVariableValues + maxRecordValues
	// unrankedPile stops the search of a Redis or SQL lock; see stoppingHeight. It must stay below the 100 rows that a database's
	// records cover.
	unrankedPile = 2 * maxRecordValues
)

// Limits on the work that a pile causes.
const (
	// statesAfterPile is the number of states that a search may add after it has found a small pile.
	statesAfterPile = 3000
	// levelsAfterPile also limits the depth of that search if the pile adds records, because each of them makes every state slower.
	levelsAfterPile = 32

	// maxSidePeaks ends an early search for a lock-out that follows a pile, in which each step is slower than the last.
	maxSidePeaks = 2 * smallPile

	// statesBeforeJointPile delays the search for a pile that takes several clients. Such a pile never fails a lock, so the search
	// first gets this many states to find something that does.
	statesBeforeJointPile = 3000

	maxPileReplays = 4 // in one search
)

// pileFinder holds the state of the search for a pile.
type pileFinder struct {
	model *model // builds piles, so that they add nothing to the search's memory or observations; nil until needed

	growth     peakCounter // of all states, until a pile is found
	loneGrowth peakCounter // of the later states in which only one client is busy
	mostTasks  int         // of one client, in the states so far
	replays    int

	found     *pileOrigin // the first small pile, or nil
	isBounded bool        // that pile stops growing before it is tall
}

// A pileOrigin is a state from which clients build a pile.
type pileOrigin struct {
	pile
	state        int
	clients      []int
	searched     Size // when the pile was found
	serverStates int  // likewise
}

// isTooDeep reports whether a search that has reached the given depth has gone far enough past the pile.
func (o *pileOrigin) isTooDeep(depth int) bool {
	levels := depth - o.searched.Depth
	if o.addsTasks {
		return levels > levelsAfterTaskPile
	}
	return o.addsRecords && levels > levelsAfterPile
}

func (p *pileFinder) close() {
	if p.model != nil {
		p.model.close()
	}
}

func (s *searcher) looksForPiles() bool { return !s.options.ignorePiles }

// examineGrowth looks for a pile in a state of the search, and reports a violation if one blocks the clients.
func (s *searcher) examineGrowth(state int, w *world, enabled []move) error {
	p := &s.piles
	if p.found == nil {
		if err := s.findPileAtPeak(state, w); err != nil {
			return err
		}
	}
	if err := s.findTaskPile(state, w); err != nil {
		return err
	}
	if !s.mayBeBlockedByPile(w, enabled) {
		return nil
	}
	// Contention can explain a pile, so the replays after the first are kept for a client without rivals.
	isLonePeak := false
	if w.countBusyClients() == 1 {
		isLonePeak = p.loneGrowth.add(w.server)
	}
	if p.replays == 0 || isLonePeak {
		s.replayPile(state, w)
	}
	return nil
}

// findPileAtPeak looks for a pile if the server's state in w is larger than ever, and has grown more often than in an ordinary lock.
func (s *searcher) findPileAtPeak(state int, w *world) error {
	growth := &s.piles.growth
	if !growth.add(w.server) {
		return nil
	}
	ordinaryPeaks := totalAcquires(s.plan) + 2 // the initial state, a parent, and a record for each acquire
	if growth.peaks <= ordinaryPeaks || !s.looksForPiles() || s.done() {
		return nil
	}
	return s.findPile(state)
}

// mayBeBlockedByPile reports whether a replay from w could show that the pile keeps a client from making progress.
func (s *searcher) mayBeBlockedByPile(w *world, enabled []move) bool {
	p := &s.piles
	isExpiry := func(mv move) bool { return mv.kind == expireRecord || mv.kind == expireSession }
	switch {
	case p.found == nil, p.isBounded, s.done():
		return false
	case p.found.addsTasks: // the server has no part in it
		return false
	case len(p.found.clients) > 1: // the pile depends on an unlucky order of steps, so a count says nothing about progress
		return false
	case w.busyClient() < 0: // no client is trying to get anywhere
		return false
	}
	return !slices.ContainsFunc(enabled, isExpiry) // an expiry that is still to come may unblock the client
}

// findPile records the first client that builds a small pile from the given state, or else all clients if they do so in turn.
func (s *searcher) findPile(state int) error {
	if err := s.preparePileModel(); err != nil {
		return err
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
			s.recordPile(origin)
			break
		}
	}
	return nil
}

func (s *searcher) preparePileModel() (err error) {
	if s.piles.model == nil {
		s.piles.model, err = newModel(s.ctx, s.plan, s.options, s.abstraction)
	}
	return err
}

// recordPile starts the allowance that the search has after it has found a pile.
func (s *searcher) recordPile(origin pileOrigin) {
	origin.searched = Size{States: s.graph.size, Depth: s.result.Depth}
	origin.serverStates = len(s.server.States)
	s.piles.found = &origin
	s.piles.isBounded = false
}

// replayPile reports a violation if the pile keeps growing in the simulator after the holders in w have released the lock.
func (s *searcher) replayPile(state int, w *world) {
	if s.options.ignoreStuck || s.piles.replays == maxPileReplays || s.readsClock() {
		return
	}
	s.piles.replays++
	c := counterexample{kind: Stuck, client: w.busyClient(), symptom: pilesUp, path: s.graph.path(state)}
	f, _ := s.replay(&c, s.options, pacing{}) // a pile that takes a run beyond the bounds is no violation
	if f != nil && f.pile.height == tallPile {
		f.suffered.Budget = faultsIn(c.path)
		if f.pile.subject == s.piles.found.subject { // the simulator measures only the server
			f.pile.source = s.piles.found.source
		}
		s.result.Mistake = f
	}
}

// isFarPastPile reports whether the search has used up its allowance since it found a pile that may be endless.
func (s *searcher) isFarPastPile() bool {
	origin := s.piles.found
	if origin == nil || s.piles.isBounded {
		return false
	}
	isTooWide := s.graph.size > origin.searched.States+statesAfterPile
	isTooDeep := origin.isTooDeep(s.result.Depth)
	isTooSlow := len(s.server.States) > origin.serverStates+statesAfterPile // solo runs add to these too
	return isTooWide || isTooDeep || isTooSlow
}

// measurePile builds the pile that has been found as high as it goes, and sets isBounded if it stops short. The search then continues
// to its end.
func (s *searcher) measurePile() {
	if s.options.piledUp { // an earlier search has stopped at a pile, so the check cannot pass whatever this one finds
		return
	}
	p := &s.piles
	if p.found.addsTasks { // it has its full height already
		return
	}
	height := stoppingHeight(s.plan)
	built := s.pileUp(p.found.state, p.found.clients, height)
	// A pile of tokens also ends when the model runs out of them. To be safe, anything unmodelled in any attempt to build a pile counts.
	isModelled := p.model.observed.unmodelledReasons == nil
	p.isBounded = built.height < height && isModelled
}

// stoppingHeight returns the height of a pile that stops a search. ZooKeeper's sequence numbers and zxids are stored as ranks, so
// findGrowingValue may not see a znode take new values, and the pile must be tall. On other services, a lower pile already exceeds
// the limit of findGrowingValue.
func stoppingHeight(p *scenarios.Plan) int {
	if serviceOf(p).Tree {
		return tallPile
	}
	return unrankedPile
}

// searchPastPile returns a bug that a small search finds with more clients than out has, and otherwise out.
func searchPastPile(ctx context.Context, out *LockVerdict, larger [][]*scenarios.Plan, o Options) (*LockVerdict, error) {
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
