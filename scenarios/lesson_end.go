package scenarios

import (
	"slices"

	"lockstep/trace"
)

// A conclusion with "end: true" is the last step that the learner sees. The run still goes on, so its results do not depend on
// that key.

// endKey is the key with which a "conclude" step ends the lesson.
const endKey = "end"

// PlayedEvents returns the number of events that a learner can step through, and whether a conclusion ends the lesson there.
// Without such a conclusion, it returns the length of the trace.
func (r *Recording) PlayedEvents() (n int, concluded bool) {
	if stops := r.Stops(); r.isConcluded {
		return stops[len(stops)-1].N, true
	}
	return r.Trace.Len(), false
}

// findEnd returns the number of events up to and including the first conclusion that has "end: true" and applies to the run.
// It returns 0 if there is none.
func (r *Recording) findEnd() int {
	var texts []string
	for _, s := range r.Plan.Script {
		if s.endsLesson {
			texts = append(texts, s.Text)
		}
	}
	if len(texts) == 0 || r.Trace.Len() == 0 { // a live run starts without events
		return 0
	}
	c := r.Trace.Cursor()
	for _, n := range r.Beats { // each text starts a beat
		if e := c.At(n); e.Kind == trace.Say && !r.Trace.Withdrawn(n) && slices.Contains(texts, e.Text) {
			return n + 1
		}
	}
	return 0
}

// mayEndAfter reports whether the lesson may omit everything after its first n events.
func (r *Recording) mayEndAfter(n int) bool {
	violatesLater := slices.ContainsFunc(r.Trace.Summary().Violations, func(v trace.Overlap) bool { return v.Event >= n })
	asksLater := slices.ContainsFunc(r.Questions, func(q AskedQuestion) bool { return !q.Withdrawn && q.Event >= n })
	return r.ranAsWritten() && !violatesLater && !asksLater
}

// ranAsWritten reports whether this is the run that the author had in mind. Only there is the rest known to teach nothing.
func (r *Recording) ranAsWritten() bool {
	hasOwnLock := r.Plan.Scenario.editedLock == "" && r.Plan.OtherLock() == ""
	isUnchanged := len(r.Moves) == 0 && !r.Result.diverged
	return hasOwnLock && isUnchanged && r.Stopped == nil && r.Result.OK()
}
