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
func (f *Finding) Diagnosis() *cause.Diagnosis {
	if !serviceOf(f.Run.Plan).Tree {
		return nil
	}
	if f.ensembleCause == staleRead && f.followsStaleRead() {
		return f.diagnose(f.staleReadCause())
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
		Claim:   cause.Claim(f.Run.Plan.Recipe.Claim()),
		Source:  quote(f.Run.Plan.Recipe, c.Line),
		Remarks: f.remarks(),
	}
}

// IsOwnCause reports whether the first line of the finding's explanation already names the mistake, as for a missed wakeup.
func (f *Finding) IsOwnCause() bool { return f.symptom == rescued }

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
func (f *Finding) findCause(asides []recipelog.Aside) cause.Cause {
	failure, ok := f.tracedFailure()
	if !ok || f.hasWrongSettings() || f.followsStaleRead() {
		return cause.Cause{}
	}
	found := fromtrace.Find(f.Run.Trace, asides, failure)
	if found.Kind == cause.NoToken && f.isSolvedWithoutToken() {
		return cause.Cause{}
	}
	if found.Kind == cause.DeletesInAcquire && f.mayTakeOverLease() {
		return cause.Cause{}
	}
	found.Line = f.learnerLine(found, asides)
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
func (f *Finding) tracedFailure() (fromtrace.Failure, bool) {
	kind, ok := kindOfSymptom[f.symptom]
	if !ok {
		kind = kindOfViolation[f.Kind]
	}
	failure := fromtrace.Failure{Kind: kind, Client: f.client}
	if f.Kind == RuntimeError { // it halts the run, whichever client has it
		failure.Client = ""
	}
	return failure, kind != ""
}

// followsStaleRead reports whether a lagging server has misled the client, so that the rules would blame what the client did next.
// A violation at the account still gets its cause.
func (f *Finding) followsStaleRead() bool {
	isAboutAccount := f.Kind == LostUpdate || f.symptom == fencedOut
	return f.ensembleCause != "" && !isAboutAccount
}

// isSolvedWithoutToken reports whether the recipe answers an exercise whose solution needs no fencing token. A missing token
// is not the learner's mistake then.
func (f *Finding) isSolvedWithoutToken() bool {
	return f.Run.Plan.Exercise.Solution != nil && !f.isAboutFencing()
}

// mayTakeOverLease reports whether the lock may keep a lease of its own in a persistent znode. Such a lock has to delete the znodes
// of other clients, whether or not their sessions are open.
func (f *Finding) mayTakeOverLease() bool {
	r := f.Run.Plan.Recipe
	return usesWallClock(f.Run.Plan) && !r.Mentions("EPHEMERAL", "EPHEMERAL_SEQUENTIAL")
}

// hasWrongSettings reports whether the holders may exceed the permits only because the recipe declares half of a semaphore,
// or has modes but no permits for them to share. Its code may then be right.
func (f *Finding) hasWrongSettings() bool {
	r := f.Run.Plan.Recipe
	hasPermits := r.Permits > 1
	lacksPermits := !hasPermits && len(r.Modes()) > 0
	return f.Kind == TooManyHolders && (hasPermits != r.Defines("share") || lacksPermits)
}

// isAboutFencing reports whether the recipe, or the solution of its exercise, stores a fencing token.
func (f *Finding) isAboutFencing() bool {
	storesToken := func(r *recipe.Recipe) bool { return r != nil && r.Mentions(".fence") }
	return storesToken(f.Run.Plan.Recipe) || storesToken(f.Run.Plan.Exercise.Solution)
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
