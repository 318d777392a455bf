package check

import (
	"lockstep/internal/check/client"
	"lockstep/trace"
)

// Reduction: giving up is not progress.
//
// A state is solvable if some sequence of ordinary moves lets every call of acquire and release return, and none of
// them gives up; see isOrdinary and classifyTimeout. A state that is not solvable is a lock-out in two cases, in which
// lack of time cannot be the reason:
//
//   - No busy client has used any of its time; see used_time.go.
//   - No client would ever give up if its time limits did not pass; see [client.Limits].
//
// Invariant: only suspects are examined. A suspect is a state in which the clients can only wait for a timer or repeat
// themselves: each ordinary move other than a timer is reversible, and leads to a state that the search found earlier.
//
// Soundness: a state is solvable if one of its ordinary successors is. From any other state, a finite chain of ordinary
// moves leads to a suspect, and no client uses time on the way.
//
// Weakens: a PASS allows a client to give up in a run that another schedule would have saved, as in a livelock that a
// deadline ends. It also allows a lock-out that begins only after the waiter has used some of a fixed number of tries,
// if such a retry succeeds in other runs, or only after a timer of its background task has fired.
//
// Tests: TestGivingUpIsNotProgress, TestLockOutsAfterATimer, TestPauseBeforeAnErrorIsNoTimeout,
// TestLockOutSearchObeysLimits.

// maxEarlySteps limits the search for one suspect's solution while the graph is incomplete and so may be infinite.
const maxEarlySteps = 8000

// lockOutFinder holds the state of the search for lock-outs.
type lockOutFinder struct {
	solutions *reachability // decides whether a state is solvable
	timeouts  *reachability // decides whether a client can give up; nil until a state is not solvable
	postponed []uint32      // suspects that can be decided only once the graph is complete

	endlessWaits  int                       // number of replays by examineEndlessWait
	routinePauses map[int][]trace.SourcePos // results of searcher.routinePauses, by client
}

func (s *searcher) newLockOutFinder() lockOutFinder {
	return lockOutFinder{
		solutions:     s.newReachability((*world).isOrdinary, avoidGivingUp),
		routinePauses: map[int][]trace.SourcePos{},
	}
}

// isOrdinary reports whether a move needs no fault, no operator and no client that may stay idle.
func (w *world) isOrdinary(mv move) bool {
	if mv.kind == proceed {
		return w.mustRelease(int(mv.client))
	}
	_, isFault := mv.fault()
	return !isFault && !mv.needsOperator()
}

// classifyTimeout decides whether a call of client i that fails after it has used time gives up.
//
// A call that fails after mere pauses may have run out of tries, or may have met an error. If a fault has affected the
// client, the failure counts as an error, just as it would without the pauses.
func (pc *propertyChecker) classifyTimeout(i int, e *client.Event) {
	onlyPaused := e.Time == client.Paused
	if onlyPaused && pc.history[i].struck {
		pc.observed.sawFaultError = true
		return
	}
	pc.gaveUp = true
	pc.observed.sawTimeout = true
	if onlyPaused {
		pc.observed.noteOutOfTries(e.Failure.At)
	}
}

// clearsSuspicion reports whether a move from w to next makes it unnecessary to examine w.
func (w *world) clearsSuspicion(mv move, next *world, isLater bool) bool {
	isIrreversible := mv.kind == proceed || mv.kind == expireSession
	if !isLater && !isIrreversible {
		return false
	}
	if mv.isTimer() || !w.isOrdinary(mv) || next.gaveUp {
		return false
	}
	return !next.hasUsedTime() || w.hasUsedTime()
}

// examineSuspect reports a lock-out in state w, or postpones the decision. Examining a suspect at once finds a short
// counterexample even if the search cannot finish. That work may not outgrow the search's own.
func (s *searcher) examineSuspect(state int, w *world) {
	if w.busyClient() < 0 || s.options.ignoreStuck {
		return
	}
	f := &s.lockOuts
	isAffordable := s.sideLimit == "" && f.solutions.steps <= s.result.Steps+maxEarlySteps
	isFutile := f.solutions.metPile && !s.observed.sawTimeout // a lock-out needs a client that gives up
	if isAffordable && !isFutile && !w.hasUsedTime() && s.decideSuspect(state, w, maxEarlySteps) {
		return
	}
	f.postponed = append(f.postponed, uint32(state))
}

// examineFrontier examines the states that an incomplete search has not expanded, in which chains of moves have ended
// early. Those with few busy clients come first, because they take the fewest steps to decide.
func (s *searcher) examineFrontier() {
	w := s.newWorld()
	for busy := 1; busy <= len(w.clients) && s.observed.sawTimeout; busy++ {
		for state := len(s.graph.firstEdge) - 1; state < s.graph.size; state++ {
			if s.done() || s.sideLimit != "" {
				return
			}
			if s.graph.load(state, w).countBusyClients() == busy {
				s.examineSuspect(state, w)
			}
		}
	}
}

func (w *world) countBusyClients() (n int) {
	for i := range w.clients {
		if w.clients[i].Busy {
			n++
		}
	}
	return n
}

// decideSuspect reports a lock-out if w is not solvable although no client is out of time. It returns false if the
// suspect needs further examination.
func (s *searcher) decideSuspect(state int, w *world, maxSteps int) (decided bool) {
	switch s.lockOuts.solutions.from(w, maxSteps) {
	case undecided:
		return false
	case unreachable:
		if s.isOutOfTime(state) {
			return false
		}
		s.confirmLockOut(state, w)
	}
	return true
}

// findPostponedLockOut examines the postponed suspects. The graph must be complete.
func (s *searcher) findPostponedLockOut() {
	if !s.observed.sawTimeout {
		return // a state that is not solvable leads to a deadlock or a livelock
	}
	limits := client.FindLimits(s.automata)
	isPatient := func(w *world, mv move) bool { return w.isOrdinary(mv) && !w.passesLimit(mv, limits) }
	endings := s.newReachability(isPatient, acceptGivingUp)
	w := s.newWorld()
	for _, state := range s.lockOuts.postponed {
		if s.done() || s.sideLimit != "" {
			return
		}
		s.graph.load(int(state), w)
		mayHaveAllItsTime := !w.hasUsedTime() || s.hasRoutinePauses()
		if mayHaveAllItsTime && s.decideSuspect(int(state), w, unlimitedSteps) {
			continue
		}
		waitsForLimit := endings.from(w, unlimitedSteps) == unreachable
		if waitsForLimit && s.lockOuts.solutions.from(w, unlimitedSteps) == unreachable {
			s.confirmLockOut(int(state), w)
		}
	}
}

// passesLimit reports whether a move lets one of a client's time limits pass.
func (w *world) passesLimit(mv move, limits client.Limits) bool {
	c := &w.clients[mv.client]
	switch mv.kind {
	case fire:
		return limits.IsLimit(c.State, c.Timers[mv.arg])
	case timeOut:
		return limits.IsLimitOfWait(c.State)
	}
	return false
}

// confirmLockOut reports a state that is not solvable. If no client can give up in it, the clients are stuck forever,
// which the rules for deadlocks and livelocks report with a better counterexample.
func (s *searcher) confirmLockOut(state int, w *world) {
	if s.clockFrozen() {
		return // the client may be waiting for time to pass, and the check is inconclusive
	}
	if s.lockOuts.timeouts == nil {
		s.lockOuts.timeouts = s.newReachability((*world).isOrdinary, requireGivingUp)
	}
	if s.lockOuts.timeouts.from(w, unlimitedSteps) != reachable {
		return
	}
	awaitsLease := s.hasRunningLease(w)
	if awaitsLease && s.options.ignoreLeaseStalls {
		return
	}
	s.confirm(violation{kind: Stuck, client: w.busyClient(), symptom: lockedOut}, state, counterexample{awaitsLease: awaitsLease})
}
