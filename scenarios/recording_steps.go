package scenarios

import (
	"slices"
	"sort"

	"lockstep/internal/analysis/story"
	"lockstep/scenarios/internal/steps"
	"lockstep/trace"
)

// A Step is one step of a run as the learner sees it. It covers the events in [From, End) and shows the state after End
// events.
type Step struct {
	From, End int
	// NarrateFrom, if greater than From, is the number of the first event to narrate. The events before that one only repeat
	// an earlier step.
	NarrateFrom int
	// Repeaters lists the clients that act in this step if it only repeats earlier steps. These clients need not all do the
	// same thing. Repeaters is nil if the step shows something new or is narrated in full.
	Repeaters []trace.Node
	// Answers lists the questions that this step answers, as indexes into Recording.Questions.
	Answers []int
}

// Explain returns the full explanation of the step. The cursor must be at s.End.
func (s Step) Explain(t story.Narrator, c *trace.Cursor) string {
	return t.Step(c, s.From, s.NarrateFrom, s.Repeaters).String()
}

// Steps returns the steps of the run. The first step ends with the opening narration. Each later step is either one
// beat that shows something new, or a series of beats that only repeat earlier ones. ([Recording] defines
// beats.) If several clients take the same action at the same time, their actions form one step. A conclusion can end the
// steps before the run ends; see [Recording.PlayedEvents]. The result is cached.
func (r *Recording) Steps() []Step {
	if r.steps == nil {
		r.steps = r.findSteps()
	}
	return r.steps
}

// StepOf returns the index in [Recording.Steps] of the step that contains the event. For an event between two steps, it
// returns the earlier step.
func (r *Recording) StepOf(event int) int { return stepOf(r.Steps(), event) }

func stepOf(steps []Step, event int) int {
	return max(0, sort.Search(len(steps), func(i int) bool { return steps[i].From > event })-1)
}

func (r *Recording) findSteps() (allSteps []Step) {
	var script steps.Script
	for _, q := range r.Questions {
		script.Questions = append(script.Questions, q.Event)
	}
	moves := steps.Moves{Driving: r.drivingEvents()} // other moves keep the step numbers that released links refer to
	moves.Reports = r.Plan.openingReports()
	for _, m := range r.Moves {
		if m.lasts() {
			moves.Faults = append(moves.Faults, m.At)
		}
	}
	if r.Result != nil {
		script.Rounds = r.Result.rounds
		script.JoinsRepairs = r.Plan.Scenario.isLesson
	}
	script.End = r.findEnd()
	script.OmitsRest = script.End > 0 && r.mayEndAfter(script.End)
	r.isConcluded = script.OmitsRest
	for _, s := range steps.Group(r.Trace, r.Beats, r.retries, script, moves) {
		allSteps = append(allSteps, Step{From: s.From, End: s.End, NarrateFrom: s.NarrateFrom, Repeaters: s.Repeaters})
	}
	for i, q := range r.Questions {
		isOpen := q.RevealedAt == 0 && r.Result != nil && r.Result.isLive
		if q.Withdrawn || isOpen {
			continue
		}
		revealing := slices.IndexFunc(allSteps, func(s Step) bool { return q.RevealedAt > 0 && s.End > q.RevealedAt })
		if revealing < 0 {
			revealing = len(allSteps) - 1
		}
		for revealing-1 > stepOf(allSteps, q.Event) && r.onlyNarrates(allSteps[revealing]) {
			revealing-- // the previous step already shows the answer
		}
		allSteps[revealing].Answers = append(allSteps[revealing].Answers, i)
	}
	return allSteps
}

// onlyNarrates reports whether a step consists of the lesson's text alone.
func (r *Recording) onlyNarrates(s Step) bool {
	c := r.Trace.Cursor()
	for n := s.From; n < s.End; n++ {
		if c.At(n).Kind != trace.Say {
			return false
		}
	}
	return true
}

// Repeats reports whether e belongs to a retry or lease renewal that had no new outcome. That includes its messages and
// the closing of the connection that they used.
func (r *Recording) Repeats(e *trace.Event) bool { return r.retries.Repeats(r.Trace, e) }
