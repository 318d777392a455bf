package check

import (
	"slices"

	"lockstep/internal/check/client"
	"lockstep/trace"
)

// If each attempt of a waiter changes the server, as by incrementing a counter, its states never repeat, and no search
// can show that they are not solvable. The simulator can still refute the lock in one case: the waiter has the lock to
// itself and all of its time, nothing is left to expire, and it gives up.

const (
	// maxLoneSteps is the number of moves after which a lone waiter's search for a solution counts as endless.
	maxLoneSteps = 1000
	// maxEndlessWaits limits how many such waits one search replays.
	maxEndlessWaits = 4
)

// examineEndlessWait reports a lock-out if w has a lone waiter that has no known solution and gives up in the simulator.
func (s *searcher) examineEndlessWait(state int, w *world, enabled []move) {
	isWanted := !s.options.ignoreStuck && s.lockOuts.endlessWaits < maxEndlessWaits
	if !isWanted || !w.hasLoneWaiter(enabled) || s.done() {
		return
	}
	isTimeLimit := func(t client.Timer) bool { return t.OfJob || t.Deadline }
	mayGiveUp := s.observed.sawTimeout || slices.ContainsFunc(w.clients[w.busyClient()].Timers, isTimeLimit)
	if !mayGiveUp {
		return
	}
	if s.lockOuts.solutions.from(w, maxLoneSteps) != undecided || s.isOutOfTime(state) {
		return
	}
	s.replayLoneWait(state, w)
}

// examineLongWaits looks at the lone waiters again once a growing value has stopped the search. examineEndlessWait misses
// those that count their tries, because no timer shows that they will give up.
func (s *searcher) examineLongWaits() {
	if !s.result.unbounded || s.options.ignoreStuck || isExercise(s.plan) {
		return
	}
	if s.options.isUndecisive && !s.recipe.MayCountTries() { // each replay of a waiter that never gives up takes seconds
		return
	}
	w := s.newWorld()
	for state := 0; state < s.graph.size && s.lockOuts.endlessWaits < maxEndlessWaits && !s.done(); state++ {
		s.graph.load(state, w)
		if w.hasLoneWaiter(s.enabledMoves(w, nil)) && s.keepsTrying(w) && !s.isOutOfTime(state) {
			s.replayLoneWait(state, w)
		}
	}
}

// keepsTrying reports whether the lone waiter in w makes many moves without acquiring the lock, and no fault explains that. A
// broken connection explains an error that follows soon, but not the failure of every later try.
func (s *searcher) keepsTrying(w *world) bool {
	i := w.busyClient()
	if w.faultAffectsAll || w.history[i].lostLock() {
		return false
	}
	run := s.acquireAlone(w, i)
	return len(run.state.clients[i].Holds) == 0 && len(run.path) > maxRecordValues
}

// replayLoneWait reports a lock-out if the lone waiter in w gives up in the simulator.
func (s *searcher) replayLoneWait(state int, w *world) {
	c := counterexample{kind: Stuck, client: w.busyClient(), symptom: lockedOut, path: s.graph.path(state)}
	c.awaitsLease = s.hasRunningLease(w)
	if c.awaitsLease && s.options.ignoreLeaseStalls {
		return
	}
	s.lockOuts.endlessWaits++
	if f := s.reproduce(&c, s.options); f != nil && f.symptom != cannotFinish {
		f.suffered.Budget = faultsIn(c.path)
		s.result.Mistake = f
	}
}

// hasLoneWaiter reports whether one client is acquiring the lock and has used no time, while no other client holds or
// wants the lock, and nothing is left to expire.
func (w *world) hasLoneWaiter(enabled []move) bool {
	if w.countBusyClients() != 1 || w.hasUsedTime() || w.clients[w.busyClient()].Proc.Phase != trace.Acquiring {
		return false
	}
	isHolder := func(c clientState) bool { return len(c.Holds) > 0 }
	isExpiry := func(mv move) bool { return mv.kind == expireRecord || mv.kind == expireSession }
	return !slices.ContainsFunc(w.clients, isHolder) && !slices.ContainsFunc(enabled, isExpiry)
}
