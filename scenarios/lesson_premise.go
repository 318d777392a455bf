package scenarios

import (
	"context"
	"slices"

	"lockstep/internal/record/label"
	"lockstep/scenarios/internal/yamltree"
	"lockstep/trace"
)

// A lesson's text describes the run that its author had in mind. Other parameters, a user's move or an edited lock can
// make it false. Such text is withdrawn: its event stays in the trace, because links refer to event and step numbers,
// but views describe the state of the run in its place.

// A premise holds the conditions under which the text of a step is true. Either may be nil.
type premise struct {
	when    *Expectation // checked when the step runs
	finally *Expectation // checked when the run has ended
}

// premiseKeys lists the keys that give a "say", "conclude" or "predict" step its premise.
var premiseKeys = []string{"when", "finally"}

// premise parses the premise among the fields of a step.
func (b *binder) premise(fields map[string]*yamltree.Node) premise {
	return premise{b.optionalCondition(fields["when"]), b.optionalCondition(fields["finally"])}
}

// optionalCondition compiles a condition on the results of a run. It returns nil if n is nil.
func (b *binder) optionalCondition(n *yamltree.Node) *Expectation {
	if n == nil {
		return nil
	}
	return b.expectation(n, b.results)
}

// holds reports whether e is nil or true for the results. A condition that cannot be evaluated does not hold.
func (e *Expectation) holds(results map[string]any) bool {
	if e == nil {
		return true
	}
	ok, _, err := e.Eval(results)
	return ok && err == nil
}

// A forecast is narration whose premise can be checked only when the run has ended.
type forecast struct {
	event     int
	condition *Expectation
}

// narrate adds the text of a "say", "conclude" or "predict" step to the trace, and withdraws it if its premise does not
// hold. It also records the question of a "predict" step, and answers the open questions after a "conclude" step.
func (r *scriptRunner) narrate(s *ScriptStep) {
	if r.observer != nil {
		r.observer.beginNarration()
		defer func() { r.observer.endNarration(r.questionsSoFar()) }()
	}
	t, text := r.backend.Trace(), s.narration()
	before := t.Len()
	r.do(s, func() error { r.backend.Say(text); return nil })
	event := findNarration(t, before)
	if s.premise.when != nil && !s.premise.when.holds(resultEnv(r.plan, r.result(), t)) {
		t.Withdraw(event)
	} else if s.premise.finally != nil {
		r.forecasts = append(r.forecasts, forecast{event, s.premise.finally})
	}
	if s.Kind == Predict {
		r.questionStates = append(r.questionStates, questionState{question: s.Predict, event: event, acquisitions: len(t.Summary().Acquired)})
	}
	if s.Concludes {
		r.answerQuestions()
	}
}

// narration returns the text that a "say", "conclude" or "predict" step adds to the trace.
func (s *ScriptStep) narration() string {
	if s.Kind == Predict {
		return label.Question.Add(s.Predict.Ask)
	}
	return s.Text
}

// findNarration returns the index of the Say event that was added after the first n events. On real servers, other
// events can be recorded along with it.
func findNarration(t *trace.Trace, n int) int {
	if t.Kept() && t.Len() > n+1 {
		for c := t.Cursor(); n < t.Len()-1 && c.At(n).Kind != trace.Say; {
			n++
		}
	}
	return n
}

// withdrawFalseText withdraws the forecasts that the final results contradict, and the questions that do not fit the
// run. The predictions must be parallel to r.questionStates.
func (r *scriptRunner) withdrawFalseText(predictions []Prediction, results map[string]any) {
	t, holds := r.backend.Trace(), map[*Expectation]bool{}
	for _, f := range r.forecasts {
		if _, known := holds[f.condition]; !known { // a "repeat" step can make the same forecast many times
			holds[f.condition] = f.condition.holds(results)
		}
		if !holds[f.condition] {
			t.Withdraw(f.event)
		}
	}
	for i, q := range r.questionStates {
		// If the user changed the run while the question was open, it asks about a run that did not happen.
		if r.mode.has(silent) && q.revealedAt == 0 || !q.question.offers(predictions[i].Answer) {
			t.Withdraw(q.event)
		}
		predictions[i].Withdrawn = t.Withdrawn(q.event)
	}
}

// offers reports whether the learner can give the answer: it is one of the choices, or there are none.
func (q *Question) offers(answer any) bool {
	return len(q.Choices) == 0 || slices.ContainsFunc(q.Choices, AskedQuestion{Question: q, Answer: answer}.IsCorrect)
}

// departsFromOriginal reports whether an edited lock has made the run differ from the one that the scenario describes.
func (r *Recording) departsFromOriginal(ctx context.Context) bool {
	p := r.Plan
	if slices.ContainsFunc(r.Moves, Move.isEditMarker) {
		// A saved scenario has no record of an edit to its lock, apart from the move that the edit added.
		addedByEdit := func(m Move) bool { return m.Kind == AdaptMove }
		return p.Scenario.editedLock != "" || !p.Scenario.isLesson && slices.ContainsFunc(r.Moves, addedByEdit)
	}
	generated := p.forChecker || len(p.Script) == 0 || p.Script[0].Pos == Pos{} // such as the script of a counterexample
	if generated || p.hasParts() || p.Scenario.unedited == nil || p.Lock != p.Scenario.editedLock {
		return false
	}
	unedited, err := p.Scenario.unedited.Bind(p.Values())
	if err != nil {
		return true
	}
	c := newRecorder(unedited, r.Seed, r.Moves, nil)
	c.maxEvents = r.Trace.Len()
	original, err := c.record(ctx)
	if err != nil {
		return true
	}
	_, differ := trace.Difference(original.Trace, r.Trace)
	return differ
}

// withdrawScriptText withdraws the card and all of the script's narration and questions. Even text that comes before the
// first difference may describe the original lock, or foretell what it does.
func (r *Recording) withdrawScriptText() {
	r.Result.diverged = true
	for _, a := range r.actions {
		if isText := a.step.Kind == Say || a.step.Kind == Predict; isText && a.step.Pos != (Pos{}) {
			r.Trace.Withdraw(a.eventsAfter - 1)
		}
	}
	for i := range r.Questions {
		r.Questions[i].Withdrawn = true
	}
	for i := range r.Result.Predictions {
		r.Result.Predictions[i].Withdrawn = true
	}
}
