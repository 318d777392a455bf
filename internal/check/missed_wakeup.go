package check

import (
	"slices"
	"time"

	"lockstep/internal/check/client"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A waiter that misses its notification would wait forever, unless its wait has a timeout. The timeout hides the bug, but
// leaves the lock idle. The grader has its own rule for such runs, which also rejects polling; see rescue.go.

// toleratedIdleTime is the longest timeout with which a missed wakeup is only a warning.
const toleratedIdleTime = 2 * time.Second

// findMissedWakeup records a run in which no client holds the lock in w, and a client that waits for a notification acquires
// it only after a timeout. The search goes on, because any other violation takes precedence; see [LockVerdict.failOnMissedWakeup].
func (s *searcher) findMissedWakeup(state int, w *world, enabled []move) {
	r := s.result
	isSettled := r.missedWakeup.idlesTooLong() || s.wakeupReplays == maxReplays
	if isSettled || !slices.ContainsFunc(w.clients, clientState.listensWithTimer) {
		return
	}
	if !w.awaitsTimer(enabled) || slices.ContainsFunc(w.clients, clientState.isPausing) {
		return
	}
	path := s.graph.path(state)
	if slices.ContainsFunc(path, move.freesLockSilently) {
		return
	}
	for i, c := range w.clients {
		if !c.listensWithTimer() {
			continue
		}
		run := s.acquireAlone(w, i)
		acquires := len(run.state.clients[i].Holds) > 0
		isWorse := r.missedWakeup == nil || run.listened > toleratedIdleTime
		if acquires && isWorse && run.listened > s.recoveryTime(path) {
			s.confirmMissedWakeup(path, run)
			return
		}
	}
}

// listensWithTimer reports whether the client's acquire waits for a notification, and a timer of the recipe may end that wait.
func (c clientState) listensWithTimer() bool {
	isRecipes := func(t client.Timer) bool { return !t.OfJob }
	return c.started && c.Proc.Phase == trace.Acquiring && c.Listening && slices.ContainsFunc(c.Timers, isRecipes)
}

// isPausing reports whether the client is in a pause, after which it may take the lock or wake a waiter.
func (c clientState) isPausing() bool { return c.started && c.Busy && !c.Listening }

// freesLockSilently reports whether the move can free the lock although no client releases it, so that nobody owes a wakeup.
func (mv move) freesLockSilently() bool { return mv.expiresRecord() || mv.kind == injectTakeover }

// recoveryTime returns how long a sound lock may stay idle after the moves. ZooKeeper repeats a notification that a fault has
// interrupted, but Redis does not. There, a timer is the only recovery, and may take as long as that from a holder's crash.
func (s *searcher) recoveryTime(path []move) time.Duration {
	switch {
	case serviceOf(s.plan).Sessions || faultsIn(path) == (Budget{}):
		return 0
	case !s.observed.sawLeases: // the timeout may be how a waiter takes over from a crashed holder
		return forever
	}
	return s.observed.longestLease + toleratedIdleTime
}

// confirmMissedWakeup records the run of a path and a waiter's acquire, if the simulator reproduces it.
func (s *searcher) confirmMissedWakeup(path []move, acquire *soloRun) {
	s.wakeupReplays++
	v := violation{kind: Stuck, client: acquire.client, symptom: rescued}
	f := s.reproduce(&counterexample{violation: v, path: append(path, acquire.path...), idleTime: acquire.listened}, s.options)
	if f == nil {
		s.sawLongIdleTime = s.sawLongIdleTime || acquire.listened > toleratedIdleTime
		s.tooCoarse = s.abstraction.WidenLoops && s.observed.sawWidenedLoop
		return
	}
	f.suffered.Budget = faultsIn(path)
	s.result.missedWakeup = f
	mayGrow := s.recipe.IgnoresDelays() && !f.idlesTooLong() // the state has only the first value of a backoff
	s.tooCoarse = s.tooCoarse || mayGrow
}

// idlesTooLong reports whether ce is a missed wakeup that counts as a bug. ce may be nil.
func (ce *Counterexample) idlesTooLong() bool { return ce != nil && ce.idleTime > toleratedIdleTime }

// worseWakeup returns the earlier of two missed wakeups, unless only the later one is a bug. Either may be nil.
func worseWakeup(earlier, later *Counterexample) *Counterexample {
	if earlier == nil || later.idlesTooLong() && !earlier.idlesTooLong() {
		return later
	}
	return earlier
}

// failOnMissedWakeup makes a long missed wakeup the bug of a search that has found no other.
func (out *LockVerdict) failOnMissedWakeup(p *scenarios.Plan) {
	if out.Mistake == nil && out.missedWakeup.idlesTooLong() {
		out.Mistake = out.missedWakeup
		out.Plan = p
		out.Complete = false
		out.Settled = 0
	}
}

// wakeupWarnings describes a missed wakeup that is too short to be a bug.
func (r *Result) wakeupWarnings() []string {
	if r.missedWakeup == nil || r.missedWakeup.idlesTooLong() {
		return nil
	}
	return []string{envMsg.T("warning.missed-wakeup", "violation", r.missedWakeup, "limit", toleratedIdleTime)}
}
