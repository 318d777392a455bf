package check

import (
	"context"
	"slices"

	"lockstep/scenarios"
	"lockstep/trace/fault"
)

// The clients of an exercise stop when their session expires, but those of most libraries continue in a new one. An answer
// that fails only then is right, and gets a note.

// newSessionStates limits each search of [LockVerdict.tryNewSession], which is breadth-first, so that it adds little to a grade's time.
const newSessionStates = 2000

// tryNewSession searches the runs in which one client continues after an expiry.
// The result is the note for a right answer, or nil if the search finds no failing run with an expiry.
func (out *LockVerdict) tryNewSession(ctx context.Context, p *scenarios.Plan, o Options) (notes []string, _ error) {
	if !needsNewSessionSearch(p) {
		return nil, nil
	}
	o.MostStates = min(o.MostStates, newSessionStates)
	p = Workload{NewSession: true}.Apply(p)
	f, err := findFailureAfter(ctx, Expiry, p, 2, o)
	if f == nil && err == nil { // a late delete needs a third client to show
		f, err = findFailureAfter(ctx, Expiry, p, 3, o)
	}
	if f == nil {
		return nil, err
	}
	out.newSessionFailure = f
	if f.Kind == TooManyHolders {
		return []string{gradeText.T("note.new-session.holders")}, nil
	}
	return []string{gradeText.T("note.new-session.lock")}, nil
}

// needsNewSessionSearch reports whether the exercise builds a whole lock in stages, and asks it to survive an expiry but not a
// new session. An exercise without stages repairs one bug in a given lock, whose other limits are not the learner's doing.
func needsNewSessionSearch(p *scenarios.Plan) bool {
	if p.Exercise.Combined == nil || p.Exercise.Stages == nil || !serviceOf(p).Sessions || p.World.NewSession {
		return false
	}
	return slices.ContainsFunc(p.Trials(), func(t scenarios.Trial) bool { return t.Plan.Exercise.Breaks[fault.Expire] > 0 })
}
