package check

import (
	"cmp"
	"strings"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/cause/fromtrace"
	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/story"
	"lockstep/internal/course/board"
	"lockstep/internal/recipe"
	"lockstep/internal/record/recipelog"
	"lockstep/trace"
)

// Diagnosis returns the mistake that the counterexample shows, with its line. It returns nil if the run shows none, or if
// the lock does not use ZooKeeper.
func (ce *Counterexample) Diagnosis() *cause.Diagnosis {
	if !serviceOf(ce.Run.Plan).Tree {
		return nil
	}
	if ce.ensembleCause == staleRead && ce.followsStaleRead() {
		return ce.diagnose(ce.staleReadCause())
	}
	asides, _ := board.ReplayWithValues(ce.Run)
	return ce.diagnose(ce.findCause(asides))
}

// diagnose adds the faulty line to a cause. It returns nil for an unknown cause.
func (ce *Counterexample) diagnose(c cause.Cause) *cause.Diagnosis {
	if !c.IsKnown() {
		return nil
	}
	return &cause.Diagnosis{
		Cause:   c,
		Lock:    ce.lockKinds(),
		Naming:  fromtrace.NamingOf(ce.Run.Trace, c),
		Claim:   cause.Claim(ce.Run.Plan.Recipe.Claim()),
		Source:  quote(ce.Run.Plan.Recipe, c.Line),
		Remarks: ce.remarks(),
	}
}

// IsOwnCause reports whether the first line of the finding's explanation already names the mistake, as for a missed wakeup.
func (ce *Counterexample) IsOwnCause() bool { return ce.symptom == rescued }

// quote returns a line of a recipe's main file, or the zero value for the line 0.
func quote(r *recipe.Recipe, number int) cause.Source {
	if number == 0 {
		return cause.Source{}
	}
	return quoteSource(r, trace.SourcePos{File: r.Sources[0].File, Line: int32(number)})
}

// quoteSource is like quote, for a line of any of the recipe's files.
func quoteSource(r *recipe.Recipe, pos trace.SourcePos) cause.Source {
	for _, line := range r.Listing() {
		if pos.Line > 0 && line.Number == int(pos.Line) && line.File == pos.File {
			at := r.Locate(pos)
			return cause.Source{File: at.File, Line: int(at.Line), Code: strings.TrimSpace(line.Code)}
		}
	}
	return cause.Source{}
}

// findCause returns the cause of the violation, given the asides of its run. A false cause is worse than none, so it returns
// the unknown cause wherever the rules would blame the wrong line.
func (ce *Counterexample) findCause(asides []recipelog.Aside) cause.Cause {
	failure, ok := ce.tracedFailure()
	if !ok || ce.hasWrongSettings() || ce.followsStaleRead() {
		return cause.Cause{}
	}
	found := fromtrace.Find(ce.Run.Trace, asides, failure)
	if found.Kind == cause.NoToken && ce.isSolvedWithoutToken() {
		return cause.Cause{}
	}
	if found.Kind == cause.DeletesInAcquire && ce.mayTakeOverLease() {
		return cause.Cause{}
	}
	found.Line = ce.learnerLine(found, asides)
	return found
}

// These maps give a violation's kind in the terms of package findings. A symptom is more specific, so it takes precedence.
// The empty kind has no cause: neither has a violation that only fencing can make harmless, nor a broken goal of a scenario or
// an exercise.
var (
	kindOfSymptom = map[symptom]findings.Kind{
		fencedOut:        findings.TokenOrder,
		rescued:          findings.Wakeup,
		herd:             findings.Herd,
		polling:          findings.Polling,
		unshared:         "",
		unsharedLivelock: "",
	}
	kindOfViolation = map[ViolationKind]findings.Kind{
		TooManyHolders:  findings.Exclusion,
		Stuck:           findings.Progress,
		UnexpectedError: findings.Error,
		RuntimeError:    findings.RuntimeError,
		LostUpdate:      findings.LostUpdate,
		Overtaken:       findings.FIFO,
	}
)

// tracedFailure describes the violation to package fromtrace, and reports whether it can have a cause.
func (ce *Counterexample) tracedFailure() (fromtrace.Failure, bool) {
	kind, ok := kindOfSymptom[ce.symptom]
	if !ok {
		kind = kindOfViolation[ce.Kind]
	}
	failure := fromtrace.Failure{Kind: kind, Client: ce.client}
	if ce.Kind == RuntimeError { // it halts the run, whichever client has it
		failure.Client = ""
	}
	return failure, kind != ""
}

// followsStaleRead reports whether a lagging server has misled the client, so that the rules would blame what the client did next.
// A violation at the account still gets its cause.
func (ce *Counterexample) followsStaleRead() bool {
	isAboutAccount := ce.Kind == LostUpdate || ce.symptom == fencedOut
	return ce.ensembleCause != "" && !isAboutAccount
}

// isSolvedWithoutToken reports whether the recipe answers an exercise whose solution needs no fencing token. A missing token
// is not the learner's mistake then.
func (ce *Counterexample) isSolvedWithoutToken() bool {
	return ce.Run.Plan.Exercise.Solution != nil && !ce.isAboutFencing()
}

// mayTakeOverLease reports whether the lock may keep a lease of its own in a persistent znode. Such a lock has to delete the znodes
// of other clients, whether or not their sessions are open.
func (ce *Counterexample) mayTakeOverLease() bool {
	r := ce.Run.Plan.Recipe
	return usesWallClock(ce.Run.Plan) && !r.Mentions("EPHEMERAL", "EPHEMERAL_SEQUENTIAL")
}

// hasWrongSettings reports whether the holders may exceed the permits only because the recipe declares half of a semaphore,
// or has modes but no permits for them to share. Its code may then be right.
func (ce *Counterexample) hasWrongSettings() bool {
	r := ce.Run.Plan.Recipe
	hasPermits := r.Permits > 1
	lacksPermits := !hasPermits && len(r.Modes()) > 0
	return ce.Kind == TooManyHolders && (hasPermits != r.Defines("share") || lacksPermits)
}

// isAboutFencing reports whether the recipe, or the solution of its exercise, stores a fencing token.
func (ce *Counterexample) isAboutFencing() bool {
	storesToken := func(r *recipe.Recipe) bool { return r != nil && r.Mentions(".fence") }
	return storesToken(ce.Run.Plan.Recipe) || storesToken(ce.Run.Plan.Exercise.Solution)
}

// explainToken words a mistake with a token for the board of a Redis or SQL lock.
func explainToken(b *board.Run, c cause.Cause) string {
	args := []any{"who", c.Client, "token", story.Token(c.Token)}
	switch c.Kind {
	case cause.NegativeToken:
		return gradeText.T("token.negative", args...)
	case cause.FallingToken:
		return gradeText.T("token.lower", args...)
	case cause.SharedToken:
		return gradeText.T("token.shared", args...)
	}
	return cmp.Or(b.ExplainMissingToken(c.Client), gradeText.T("token.none", args...))
}
