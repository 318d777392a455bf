package walkthrough

import (
	"slices"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/recap"
	"lockstep/internal/analysis/status"
	"lockstep/internal/check"
	"lockstep/internal/course/exercise"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/scenarios"
)

// AcquireFailure returns a warning if every attempt to acquire the lock failed with an error, and "" otherwise.
func AcquireFailure(r *scenarios.Result) string {
	if r.AcquireError == "" {
		return ""
	}
	return msg.T("outcome.errors", "error", i18n.Reason(r.AcquireError))
}

// runState returns the judgment of the run as far as it went.
func (e *End) runState() findings.RunState {
	r := e.Result
	return e.Findings().RunState(e.Trace, findings.Circumstances{
		UsesLock:          e.Plan.UsesLock(),
		IsExercise:        e.isExercise(),
		HasUserFaults:     e.hasInjectedFaults(),
		AllAcquiresFailed: r.AcquireError != "",
		KeptAllWrites:     r.Writes.Accepted > 0 && r.Account.Lost == 0,
	})
}

func (e *End) describe(state findings.RunState) string {
	overlaps := recap.Overlaps(e.Trace, e.Findings())
	switch state.Kind {
	case findings.Lockless:
		return e.jobOutcome()
	case findings.AcquiresFailed:
		return AcquireFailure(e.Result)
	case findings.Violated:
		worst := e.Findings().Violations()[0]
		if quotesError(worst) { // an error has no full stop, so no sentence can follow it
			return i18n.JoinSentences(overlaps, e.violationSentence(worst))
		}
		return i18n.JoinSentences(e.violationSentence(worst), overlaps)
	case findings.Overlapped:
		return overlaps
	case findings.StillHeld:
		return e.format("outcome.queued", "holders", i18n.List(state.Holders), "who", i18n.List(state.Waiting))
	case findings.LeftWaiting:
		return e.format("outcome.waits", "who", i18n.List(state.Waiting))
	case findings.JobsFailed:
		return e.format("outcome.errored", "who", i18n.List(state.Failed))
	case findings.Unused:
		return e.format("outcome.unused")
	case findings.HarmlessOverlap:
		return i18n.JoinSentences(overlaps, e.format("outcome.harmless"))
	}
	return e.format("outcome.holds")
}

// violationSentence describes a finding. Except for a deadlock, it omits what blocks a waiter, because the summary of the
// run that follows explains that.
func (e *End) violationSentence(f findings.Finding) string {
	if !recap.IsDeadlock(f) {
		f.Obstacle = status.Obstacle{}
	}
	return recap.Finding(e.Trace, f)
}

func quotesError(f findings.Finding) bool {
	return f.Kind == findings.Error || f.Kind == findings.RuntimeError
}

// Outcome returns the message with the given key, followed by a description of how the run ended. It has no pass or
// fail symbol, because one run is not a verdict on the lock.
func (e *End) Outcome(key string) pane.Part { return e.outcomePart(e.format(key)) }

func (e *End) outcomePart(introduction string) pane.Part {
	if e.Findings().Ending != nil {
		return e.endingPart(introduction)
	}
	state := e.runState()
	var safety string
	if state.WasSafe {
		safety = e.format("outcome.safe")
	}
	part := pane.Part{Text: i18n.JoinSentences(introduction, safety, e.describe(state))}
	if state.IsFailure {
		part.Role = look.Bad
	}
	return part
}

// isExercise reports whether the run's lock is the user's answer to an exercise.
func (e *End) isExercise() bool { return e.Edited() && e.Plan.Exercise.Ask != "" }

// hasInjectedFaults reports whether the user has injected any faults into the run, or made another move that can do harm.
func (e *End) hasInjectedFaults() bool {
	return e.Driven() || slices.ContainsFunc(e.Moves, scenarios.Move.IsFault)
}

// otherTrials names the properties of all trials but the first, whose bounds a passing grade reports. It returns "" if
// there are none.
func (e *End) otherTrials() string {
	var names []string
	for i, t := range e.Plan.Trials() {
		if name := gradeText.T("name." + string(t.Property)); i > 0 && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	if names == nil {
		return ""
	}
	return gradeText.T("also", "properties", i18n.JoinItems(names...))
}

var gradeText = i18n.Area("grade")

// NeedsFix reports whether the scenario asks the user to fix this run's lock.
func (e *End) NeedsFix() bool {
	return e.Plan.Exercise.Ask != "" && (e.Edited() || e.Plan.Recipe.Faulty || e.Plan.Repair() == nil)
}

// Solved reports whether the user's edit solves the exercise, given the result v of the check. It reports false if the
// check is inconclusive.
func (e *End) Solved(v *check.LockVerdict) bool {
	return e.isExercise() && e.Judge(v, nil).Result == exercise.Passed
}
