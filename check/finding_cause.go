package check

import (
	"strings"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/cause/fromtrace"
	"lockstep/internal/analysis/findings"
	"lockstep/internal/annotation/recipelog"
	"lockstep/internal/course/board"
	"lockstep/lock"
	"lockstep/trace"
	"lockstep/trace/story"
)

// Diagnosis returns the mistake that the counterexample shows, with its line. It returns nil if the run shows none, or if
// the lock does not use ZooKeeper. It is intended for Lockstep's own use.
func (f *Finding) Diagnosis() *cause.Diagnosis {
	if !serviceOf(f.Run.Plan).Tree {
		return nil
	}
	asides, _ := board.ReplayWithValues(f.Run)
	return f.diagnose(f.findCause(asides))
}

// diagnose adds the faulty line to a cause. It returns nil for an unknown cause.
func (f *Finding) diagnose(c cause.Cause) *cause.Diagnosis {
	if !c.IsKnown() {
		return nil
	}
	return &cause.Diagnosis{
		Cause:   c,
		Lock:    f.lockKinds(),
		Naming:  fromtrace.NamingOf(f.Run.Trace, c),
		Source:  quote(f.Run.Plan.Recipe, c.Line),
		Remarks: f.remarks(),
	}
}

// quote returns a line of a recipe's main file, or the zero value for the line 0.
func quote(r *lock.Recipe, number int) cause.Source {
	for _, line := range r.Listing() {
		if number > 0 && line.Number == number && line.File == r.Sources[0].File {
			at := r.Locate(trace.Spot{File: line.File, Line: int32(number)})
			return cause.Source{File: at.File, Line: int(at.Line), Code: strings.TrimSpace(line.Code)}
		}
	}
	return cause.Source{}
}

// findCause returns the cause of the violation, given the asides of its run.
func (f *Finding) findCause(asides []recipelog.Aside) cause.Cause {
	kind, hasCause := f.failureKind()
	if !hasCause || f.hasWrongSettings() {
		return cause.Cause{}
	}
	failure := fromtrace.Failure{Kind: kind, Client: f.client}
	if f.What == RuntimeError { // it halts the run, whichever client has it
		failure.Client = ""
	}
	if isAboutAccount := f.What == LostUpdate || f.symptom == fencedOut; f.ensembleCause != "" && !isAboutAccount {
		return cause.Cause{} // a stale read has misled the client, and the rules would blame what it did next
	}
	found := fromtrace.Find(f.Run.Trace, asides, failure)
	if found.Kind == cause.NoToken && f.Run.Plan.Mend.Solution != nil && !f.isAboutFencing() {
		return cause.Cause{} // the exercise has another answer
	}
	found.Line = f.learnerLine(found, asides)
	return found
}

// failureKind returns the violation in the terms of package findings, and reports whether it can have a cause. One that
// only fencing can make harmless has none, and nor has a broken goal of a scenario or an exercise.
func (f *Finding) failureKind() (findings.Kind, bool) {
	if f.symptom == unshared || f.symptom == unsharedLivelock {
		return "", false
	}
	bySymptom := map[symptom]findings.Kind{fencedOut: findings.TokenOrder, rescued: findings.Wakeup, herd: findings.Herd,
		polling: findings.Polling}
	if kind, ok := bySymptom[f.symptom]; ok {
		return kind, true
	}
	kind, ok := map[ViolationKind]findings.Kind{TooManyHolders: findings.Exclusion, Stuck: findings.Progress,
		UnexpectedError: findings.Error, RuntimeError: findings.RuntimeError, LostUpdate: findings.LostUpdate,
		Overtaken: findings.FIFO}[f.What]
	return kind, ok
}

// hasWrongSettings reports whether the holders may exceed the permits only because the recipe declares half of a semaphore,
// or has modes but no permits for them to share. Its code may then be right.
func (f *Finding) hasWrongSettings() bool {
	r := f.Run.Plan.Recipe
	hasPermits := r.Places > 1
	lacksPermits := !hasPermits && len(r.Modes()) > 0
	return f.What == TooManyHolders && (hasPermits != r.Defines("share") || lacksPermits)
}

// isAboutFencing reports whether the recipe, or the solution of its exercise, stores a fencing token.
func (f *Finding) isAboutFencing() bool {
	storesToken := func(r *lock.Recipe) bool { return r != nil && r.Mentions(".fence") }
	return storesToken(f.Run.Plan.Recipe) || storesToken(f.Run.Plan.Mend.Solution)
}

// tokenKeys holds the message with which the board of a Redis or SQL lock explains each mistake with a token.
var tokenKeys = map[cause.Kind]string{cause.NoToken: "token.none", cause.InvalidToken: "token.none",
	cause.NegativeToken: "token.negative", cause.FallingToken: "token.lower", cause.SharedToken: "token.shared"}

// explainToken words the cause of a Redis or SQL lock's failure for its board.
func explainToken(b *board.Run, c cause.Cause) string {
	key := tokenKeys[c.Kind]
	if detail := b.ExplainMissingToken(c.Client); key == "token.none" && detail != "" {
		return detail
	}
	return gradeText.T(key, "who", c.Client, "token", story.Token(c.Token))
}
