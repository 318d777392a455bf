package check

import (
	"slices"

	"lockstep/internal/analysis/findings"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A timer can hide a missed wakeup: the waiter would be stuck without it, so the lock is correct but may stand idle for
// as long as the timer runs. Such a run is a rescue.

// wakeup is the property that makes a rescue in any trial a failure instead of a note.
const wakeup scenarios.GoalProperty = "wakeup"

// maxPauseReplays limits the candidates with a plain pause that one search replays. A lock that pauses after every
// wakeup has many, and none of them is a rescue.
const maxPauseReplays = 8

// findRescue records a rescue if no client holds the lock in w, only a timer can make a client move, and that client
// then acquires the lock.
func (s *searcher) findRescue(state int, w *world, enabled []move) {
	if s.result.Rescue != nil || s.rescueReplays == maxReplays || !w.awaitsTimer(enabled) {
		return
	}
	for i := range w.clients {
		c := &w.clients[i]
		// Without watches, or after a fault, a plain pause is the usual way to try again.
		mayPause := !serviceOf(s.plan).Tree || w.sawFault || s.rescueReplays >= maxPauseReplays
		pausesNormally := mayPause && !c.Listening
		waitsWithTimer := c.started && c.Proc.Phase == trace.Acquiring && len(c.Timers) > 0
		if !waitsWithTimer || pausesNormally {
			continue
		}
		run := s.acquireAlone(w, i)
		if len(run.state.clients[i].Holds) == 0 {
			continue
		}
		path := s.graph.path(state)
		if slices.ContainsFunc(path, move.expiresRecord) {
			return // the end of a lease notifies nobody
		}
		s.rescueReplays++
		v := violation{kind: Stuck, client: i, symptom: rescued}
		f, _ := s.replay(&counterexample{violation: v, path: append(path, run.path...)}, s.options, pacing{})
		if f == nil {
			return
		}
		if missedWakeup := c.Listening || f.polls(); missedWakeup {
			s.result.Rescue = f
		}
		return
	}
}

// acquireAlone runs a waiter until its acquire ends or it is blocked. The job's timeout comes only when the client has
// nothing else to try.
func (m *model) acquireAlone(w *world, waiter int) *soloRun {
	run := m.newSoloRun(w, waiter)
	for c := &run.state.clients[waiter]; c.Proc.Phase == trace.Acquiring && !run.acquireFailed; {
		for k, t := range c.Timers {
			if t.OfJob {
				run.due[k] = forever
			}
		}
		before := run.now
		mv, ok := run.next(maxSoloMoves)
		if !ok {
			break
		}
		if c.Listening && mv.isTimer() {
			run.listened += run.now - before
		}
		run.apply(run.state, mv)
	}
	return run
}

// awaitsTimer reports whether no client holds the lock, and nothing but a timer is bound to happen. It disregards the
// clients that have not made a move, because they need not ever want the lock.
func (w *world) awaitsTimer(enabled []move) bool {
	for _, mv := range enabled {
		isAbsent := mv.hasClient() && !w.clients[mv.client].started
		if mv.kind != fire && !isAbsent && w.isObligatory(mv) {
			return false
		}
	}
	return !slices.ContainsFunc(w.clients, func(c clientState) bool { return len(c.Holds) > 0 })
}

func (r *Result) rescueNotes() []string {
	if r.Rescue == nil {
		return nil
	}
	return []string{gradeText.T("note.rescued", "who", r.Rescue.client)}
}

// polls reports whether a pause takes the place of a notification. One that follows a wakeup only makes a lock slow.
func (ce *Counterexample) polls() bool {
	first, ok := needlessWakeup(ce.Run)
	return ok && first.Kind == findings.Polling && first.Client() == ce.client
}
