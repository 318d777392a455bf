package playback

import (
	"slices"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/hindsight"
	"lockstep/scenarios"
	"lockstep/trace"
)

// On real servers, clients lose their connections one by one, and race for a lock in any order, so that each begins a step. Links
// count those steps, so they stay. But stepping stops only at the last of such a series, which describes all of it.

// IsPassedOver reports whether stepping skips the step with an index, because the next one describes it too.
func IsPassedOver(rec *scenarios.Recording, index int) bool {
	steps := rec.Steps()
	if index < 0 || index+1 >= len(steps) || !hindsight.Applies(rec.Trace) {
		return false
	}
	step, next := steps[index], steps[index+1]
	if onlyLosesConnections(rec.Trace, step) && onlyLosesConnections(rec.Trace, next) {
		return true
	}
	race := onlyRace(rec.Trace, step)
	return race != nil && race == onlyRace(rec.Trace, next)
}

// NextShown returns the first index from the given one on, in a direction, of a step that is not passed over.
func NextShown(rec *scenarios.Recording, index, direction int) int {
	for IsPassedOver(rec, index) {
		index += direction
	}
	return index
}

// Shown returns the events to show for the step with an index. They include those of the steps that were passed over before it,
// whose answers wait for the step at which stepping stops.
func Shown(rec *scenarios.Recording, index int) scenarios.Step {
	steps := rec.Steps()
	first := NextShown(rec, index-1, -1) + 1
	shown := steps[index]
	if first < index {
		shown = scenarios.Step{From: steps[first].From, End: steps[index].End}
		for _, step := range steps[first : index+1] {
			shown.Answers = append(shown.Answers, step.Answers...)
		}
	}
	if IsPassedOver(rec, index) {
		shown.Answers = nil
	}
	return shown
}

// Steps returns the steps of a run, each with the answers that [Shown] gives it.
func Steps(rec *scenarios.Recording) []scenarios.Step {
	if len(rec.Questions) == 0 || !hindsight.Applies(rec.Trace) {
		return rec.Steps()
	}
	steps := slices.Clone(rec.Steps())
	for i := range steps {
		steps[i].Answers = Shown(rec, i).Answers
	}
	return steps
}

// onlyRace returns the race that a step continues, or nil if there is none or the step has something else to tell.
func onlyRace(t *trace.Trace, step scenarios.Step) (race *fact.Race) {
	races, c := fact.RealRaces(t), t.Cursor()
	for n := step.From; n < step.End; n++ {
		switch e := c.At(n); {
		case races[n] == nil && isNews(&e):
			return nil
		case race == nil:
			race = races[n]
		}
	}
	if race == nil || race.Trigger >= step.From { // the notifications get a picture of their own
		return nil
	}
	return race
}

// isNews reports whether e starts something: narration, a fault or its effect, or an action of a client.
func isNews(e *trace.Event) bool {
	change, _ := fact.LastProcChange(e)
	switch e.Kind {
	case trace.Say, trace.Fault, trace.Expired, trace.Lost:
		return true
	case trace.Send:
		return e.Msg.Class == trace.Request || e.Msg.Class == trace.Access
	case trace.Phase:
		return change.New.Phase != trace.Idle && change.New.Phase != trace.Done
	case trace.SessionUpdate:
		return change.New.ConnState == trace.Disconnected || change.New.ConnState == trace.SessionExpired
	}
	return false
}

// connectionLosses lists the kinds of fact that report a lost connection, or warn of it.
var connectionLosses = []*fact.Kind{fact.ConnectionBreaks, fact.DroppedWithNoLeader, fact.ConnectionTimesOut, fact.HoldsDisconnected}

// onlyLosesConnections reports whether a step tells nothing but lost connections.
func onlyLosesConnections(t *trace.Trace, step scenarios.Step) bool {
	c := t.Cursor()
	if len(step.Answers) > 0 || !hasSessionUpdate(c, step) {
		return false
	}
	c.Seek(step.End)
	facts := fact.Select(fact.Step(c, step.From, step.From, nil))
	saysMore := func(f fact.Fact) bool { return !slices.Contains(connectionLosses, f.Kind) }
	return len(facts) > 0 && !slices.ContainsFunc(facts, saysMore)
}

// hasSessionUpdate is a cheap test that rules out most steps.
func hasSessionUpdate(c *trace.Cursor, step scenarios.Step) bool {
	return step.From < step.End && c.At(step.From).Kind == trace.SessionUpdate
}
