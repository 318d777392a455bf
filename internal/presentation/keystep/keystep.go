// Package keystep finds the step that the summary of a run is about. Most runs end with nothing left to see, so both front ends
// show that step above the summary.
package keystep

import (
	"slices"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/record/label"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

var msg = i18n.Area("keystep")

// A Step is a step of a run, and the reason for showing it.
type Step struct {
	Index  int            // in the run's Steps
	Events scenarios.Step // the step, or the part of it that the picture shows
	reason string         // key of the message that says what the step shows
	count  int            // of the clients that the message is about
	who    string         // the node that the message names, if any
}

// Caption says in a sentence which step the picture shows, and why.
func (s Step) Caption() string { return msg.T("caption", "step", s.Index+1, "what", s.what()) }

// Labels returns shorter forms of the caption, the longest first.
func (s Step) Labels() []string {
	return []string{msg.T("label", "step", s.Index+1, "what", s.what()), msg.T("label.short", "step", s.Index+1)}
}

func (s Step) what() string { return msg.N(s.reason, s.count, "who", s.who) }

// Of returns the moment that the run's verdict or ending is about or that the lesson's author has chosen, or else the step that best
// shows the run's most serious result.
func Of(rec *scenarios.Recording) Step {
	if rec.Result.Verdict != nil {
		return ofVerdict(rec)
	}
	return ofRun(rec)
}

func ofRun(rec *scenarios.Recording) Step {
	if ending := rec.Findings().Ending; ending != nil {
		return ofEnding(rec, ending)
	}
	if n, concluded := rec.PlayedEvents(); concluded && !isViolationOver(rec, n) {
		last := len(rec.Steps()) - 1
		return Step{Index: last, Events: rec.Steps()[last], reason: "conclusion"}
	}
	if card := rec.Plan.Card; card.ShowsConclusion && card.Describes(rec.Result) {
		if event, _ := rec.Conclusion(); event >= 0 { // the evidence may be gone by the end of its step
			return Step{Index: rec.StepOf(event), Events: scenarios.Step{From: event, End: event + 1}, reason: "conclusion"}
		}
	}
	step := mostSerious(rec)
	step.Events = playback.Shown(rec, step.Index)
	return step
}

// isViolationOver reports whether a lock has had too many holders in the first n events, but no longer has. A picture of that
// moment would hide the result, unless an account shows its consequence.
func isViolationOver(rec *scenarios.Recording, n int) bool {
	if len(rec.Trace.Summary().Violations) == 0 || rec.Plan.UsesAccount() {
		return false
	}
	c := rec.Trace.Cursor()
	c.Seek(n)
	return !rec.Trace.ExceedsPermits(c.State().Procs)
}

// mostSerious applies the rules. Among equal steps, it returns the earliest.
func mostSerious(rec *scenarios.Recording) Step {
	moments := candidates(rec)
	for _, r := range rules {
		best, most := moment{}, 0
		for _, m := range moments {
			if n := r.evidence(m); n > most {
				best, most = m, n
			}
		}
		if most > 0 {
			return Step{Index: best.index, reason: r.reason, count: most}.withSubject(rec.Trace, best)
		}
	}
	return Step{Index: len(rec.Steps()) - 1, reason: "end"}
}

// A moment is the end of a step.
type moment struct {
	*scene.Scene
	result *scenarios.Result
	index  int
	isLast bool
	marks  []trace.Landmark // the key events of the step, except for recoveries and delays, which change nothing yet

	sharers       int  // the most clients that hold one lock
	namesTerm     bool // it is the last step whose text has the term that the summary defines
	followsExpiry bool // a session or lease has expired by its end
	precedesMove  bool // the user has injected a fault or acted since
}

// maxLeadingSteps limits the steps that are examined one by one. It covers every built-in lesson.
const maxLeadingSteps = 100

// candidates returns the moments to choose from, in order: the first steps, the last one, and those that decide a long run's
// verdict.
func candidates(rec *scenarios.Recording) (all []moment) {
	steps, summary := rec.Steps(), rec.Trace.Summary()
	indexes := []int{len(steps) - 1}
	for i := range min(len(steps), maxLeadingSteps) {
		indexes = append(indexes, i)
	}
	if len(summary.Violations) > 0 {
		indexes = append(indexes, rec.StepOf(summary.Violations[0].Event))
	}
	slices.Sort(indexes)
	layout, cursor := scene.NewLayout(rec.Trace), rec.Trace.Cursor()
	changesNothing := func(l trace.Landmark) bool {
		e := cursor.At(l.Event)
		return e.Kind == trace.Fault && (rec.Trace.FaultOf(&e).Kind.IsRecovery() || e.Fault == fault.Delay)
	}
	firstExpiry := slices.IndexFunc(summary.Landmarks, func(l trace.Landmark) bool { return l.Kind == trace.ExpiryMark })
	termStep := -1
	for _, i := range indexes {
		if namesTerm(rec, cursor, steps[i]) {
			termStep = i
		}
	}
	for _, i := range slices.Compact(indexes) {
		step := steps[i]
		cursor.Seek(step.End)
		all = append(all, moment{
			Scene:         layout.At(cursor, step.From),
			result:        rec.Result,
			index:         i,
			isLast:        i == len(steps)-1,
			marks:         slices.DeleteFunc(marksBetween(summary.Landmarks, step.From, step.End), changesNothing),
			sharers:       countSharers(rec.Trace, cursor.State()),
			namesTerm:     i == termStep,
			followsExpiry: firstExpiry >= 0 && summary.Landmarks[firstExpiry].Event < step.End,
			precedesMove:  slices.ContainsFunc(rec.Moves, func(m scenarios.Move) bool { return m.Drives() && step.End <= m.At }),
		})
	}
	return all
}

// countSharers returns the largest number of clients that hold the same lock.
func countSharers(t *trace.Trace, state *trace.State) (most int) {
	holders := state.Holders()
	for lock := range t.Permits {
		most = max(most, count(holders, func(n trace.Node) bool { return state.Procs[n].Holds.Contains(lock) }))
	}
	return most
}

// namesTerm reports whether a step begins with a statement that has the term of the lesson's summary. After a move, the
// summary is about that move instead.
func namesTerm(rec *scenarios.Recording, c *trace.Cursor, step scenarios.Step) bool {
	term := rec.Plan.Card.Term
	if term == "" || len(rec.Moves) > 0 || step.From == step.End {
		return false
	}
	e := c.At(step.From)
	isQuestion := label.Question.Marks(e.Text)
	movesOn := c.At(step.End-1).At > e.At // the picture no longer shows what the statement describes
	if e.Kind != trace.Say || isQuestion || movesOn || rec.Trace.Withdrawn(e.N) {
		return false
	}
	return UsesTerm(e.Text, term, AfterSpace)
}

// marksBetween returns the key events with numbers in the range [from, to).
func marksBetween(all []trace.Landmark, from, to int) []trace.Landmark {
	compare := func(l trace.Landmark, event int) int { return l.Event - event }
	first, _ := slices.BinarySearchFunc(all, from, compare)
	end, _ := slices.BinarySearchFunc(all, to, compare)
	return slices.Clone(all[first:end])
}

// ofEnding returns the moment that the ending of a run is about. The picture stops there, because the rest of the step may
// remove the evidence.
func ofEnding(rec *scenarios.Recording, e *findings.Ending) Step {
	upTo := func(event int, reason string) Step {
		index := min(rec.StepOf(event), len(rec.Steps())-1)
		events := rec.Steps()[index]
		if event+1 < events.End {
			events = scenarios.Step{From: min(events.From, event), End: event + 1}
		}
		return Step{Index: index, Events: events, reason: reason}
	}
	switch {
	case e.Finding.Kind == findings.LostUpdate:
		return upTo(e.Finding.Event, "lost")
	case e.Finding.Kind == findings.Exclusion:
		return upTo(e.Finding.Event, "conflict")
	case e.Kind == findings.BlockedUntil:
		step := upTo(e.Stall.Event-1, "waiting")
		step.count = len(e.Stall.Waiters)
		return step
	case e.Stale != nil:
		return upTo(e.Stale.Event, "stale")
	case len(e.Successors) > 0:
		return upTo(e.Handover, "served")
	}
	return upTo(rec.Trace.Len()-1, "end")
}
