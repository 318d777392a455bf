package scenarios

import (
	"fmt"
	"slices"

	"lockstep/internal/analysis/view"
	"lockstep/scenarios/internal/yamltree"
	"lockstep/trace"
)

// A conclusion with "end: true" is the last step that the learner sees. The run still continues, so its results do not depend on
// that key.

// endKey is the key with which a "conclude" step ends the lesson.
const endKey = "end"

func (s ScriptStep) ends() bool { return s.endsLesson }

// reportMisplacedEnd reports the field "end" of a step that is no conclusion.
func (b *binder) reportMisplacedEnd(step *yamltree.Node, end yamltree.Field) {
	if len(step.Fields) == 1 && end.Value.Text != "true" { // the author probably means the step "stop"
		b.reportUnknownStep(step, end)
		return
	}
	b.reportAt(end.Pos, `"end" belongs under a "conclude" step, without a "-" of its own; to end the run, use "stop"`, "")
}

// checkReachable reports a text that no learner would see, because an earlier step of its list always ends the lesson.
func (b *binder) checkReachable(steps []ScriptStep, end *yamltree.Node) {
	for _, s := range steps {
		if s.Kind == Say || s.Kind == Predict {
			found := fmt.Sprintf(`this text is never shown, because the lesson ends on line %d; remove the text or "end"`, end.Pos.Line)
			b.reportAt(yamltree.Pos(s.Pos), found, "")
			return
		}
		b.checkReachable(s.Do, end)
	}
}

// unconditionalEnd returns the "end" value of a step that ends the lesson whatever the parameters and the results, or nil.
func unconditionalEnd(step *yamltree.Node) (end *yamltree.Node) {
	for _, f := range step.Fields {
		if slices.Contains(premiseKeys, f.Key) {
			return nil
		}
		if f.Key == endKey && f.Value.Text == "true" {
			end = f.Value
		}
	}
	return end
}

// PlayedEvents returns the number of events that a learner can step through, and whether a conclusion ends the lesson there.
// Without such a conclusion, it returns the length of the trace.
func (r *Recording) PlayedEvents() (n int, concluded bool) {
	if slices.ContainsFunc(r.Plan.Script, ScriptStep.ends) { // finding the steps of a long run is slow
		if steps := r.Steps(); r.isConcluded {
			return steps[len(steps)-1].End, true
		}
	}
	return r.Trace.Len(), false
}

// findEnd returns the number of events up to and including the first conclusion that has "end: true" and applies to the run.
// It returns 0 if there is none.
func (r *Recording) findEnd() int {
	if !slices.ContainsFunc(r.Plan.Script, ScriptStep.ends) || r.Trace.Len() == 0 { // a live run starts without events
		return 0
	}
	// A stored trace does not say which step added an event, and several steps can have the same text.
	pending := map[string][]bool{}
	noteEnds(pending, r.Plan.Script)
	c := r.Trace.Cursor()
	for _, n := range r.Beats { // each text starts a beat
		e := c.At(n)
		if e.Kind != trace.Say || len(pending[e.Text]) == 0 {
			continue
		}
		if pending[e.Text][0] && !r.Trace.Withdrawn(n) {
			return n + 1
		}
		pending[e.Text] = pending[e.Text][1:]
	}
	return 0
}

// noteEnds records, for each time that the script shows a text, whether the lesson ends there.
func noteEnds(byText map[string][]bool, script []ScriptStep) {
	for _, s := range script {
		switch {
		case s.Kind == Say && !s.startsPart:
			byText[s.Text] = append(byText[s.Text], s.endsLesson)
		case s.Kind == Repeat:
			for range s.Count {
				noteEnds(byText, s.Do)
			}
		}
	}
}

// mayEndAfter reports whether the lesson may omit everything after its first n events.
func (r *Recording) mayEndAfter(n int) bool {
	violatesLater := slices.ContainsFunc(r.Trace.Summary().Violations, func(v trace.Violation) bool { return v.Event >= n })
	asksLater := slices.ContainsFunc(r.Questions, func(q AskedQuestion) bool { return !q.Withdrawn && q.Event >= n })
	return r.ranAsWritten() && !violatesLater && !asksLater && !r.losesMoneyAfter(n)
}

func (r *Recording) losesMoneyAfter(n int) bool {
	account := view.AccountAt(r.Trace, n)
	return account != nil && account.Lost() < r.Result.Account.Lost
}

// ranAsWritten reports whether this is the run that the author had in mind. In any other, something of interest may happen after
// the conclusion.
func (r *Recording) ranAsWritten() bool {
	hasOwnLock := r.Plan.Scenario.editedLock == "" && r.Plan.OtherLock() == ""
	isUnchanged := len(r.Moves) == 0 && !r.Result.diverged
	return hasOwnLock && isUnchanged && r.Stopped == nil && r.Result.OK()
}
