package check

import (
	"context"
	"slices"

	"lockstep/internal/check/store"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

// The server deletes a container znode once it is empty, and the next client creates it again. Curator keeps its locks
// in containers, so a token that comes from the parent, such as a sequence number, starts over there. The parents in
// exercises are persistent, so such a token is right. It gets a note, with a run in which the parent is replaced.

// tryReplacedParent repeats the trials of a right answer's token, and lets an operator replace the lock's empty parent
// once in each run. Those trials have passed without that, so it is the cause of any violation. The result is the note
// for the answer, or nil if the answer survives or issues no token.
func (out *LockVerdict) tryReplacedParent(ctx context.Context, p *scenarios.Plan, o Options) (notes []string, _ error) {
	isOther := func(t scenarios.Trial) bool { return !testsZooKeeperToken(t) }
	broken, undecided, err := findParentFailure(ctx, slices.DeleteFunc(p.Trials(), isOther), o)
	switch {
	case broken != nil:
		out.replacedParent = broken.Mistake
		out.replacedParent.needsReplacedParent = true
		return []string{replacedParentNote(broken)}, nil
	case undecided != nil:
		return []string{undecidedParentNote(undecided)}, nil
	}
	return nil, err
}

// findParentFailure returns the outcome of the first trial that fails if the parent is replaced, or else that of the last
// which is inconclusive.
func findParentFailure(ctx context.Context, trials []scenarios.Trial, o Options) (broken, undecided *LockVerdict, _ error) {
	o.replaceParent = true
	o.findRescue = false
	o.Runs = -1 // random runs do not replace the parent
	for _, t := range trials {
		out, err := runTrialWithPlainNames(ctx, t, o)
		switch {
		case err != nil:
			return nil, nil, err
		case out.Mistake != nil:
			return out, nil, nil
		case !out.Holds():
			undecided = out // a later trial may still decide
		}
	}
	return nil, undecided, nil
}

func testsZooKeeperToken(t scenarios.Trial) bool {
	if !serviceOf(t.Plan).Tree {
		return false
	}
	if t.Plan.Exercise.HasProperties() {
		return t.Property == scenarios.Fencing
	}
	return t.Plan.UsesAccount()
}

// blamesToken reports whether the account has misjudged a token in the finding's run.
func (ce *Counterexample) blamesToken() bool { return ce.Kind == LostUpdate || ce.symptom == fencedOut }

func replacedParentNote(trial *LockVerdict) string {
	if trial.Mistake.blamesToken() {
		return gradeText.T("note.parent.token")
	}
	return gradeText.T("note.parent.lock")
}

func undecidedParentNote(trial *LockVerdict) string {
	why := gradeText.T("note.parent.too-large")
	if len(trial.Doubts) > 0 {
		why = i18n.ErrorText(trial.Doubts[0])
	}
	return gradeText.T("note.parent.unknown", "why", why)
}

// canReplace reports whether an operator may replace r now. The answer chooses the parent of its znodes, so any znode
// qualifies that the server could delete if it were a container.
func (w *world) canReplace(r *store.Record) bool {
	return w.rules.replaceParent && !w.replacedParent && r.Emptied
}

// replaceParent deletes the znode with the given index, and creates it again. As with a container, no client loses the
// lock by this, not even the one that created the znode, and it explains no error.
func (m *model) replaceParent(w *world, record int) {
	e := m.server.Apply(w.server, store.Op{Kind: store.Replace, Arg: int64(record)})
	w.server = e.To
	w.replacedParent = true
	m.notify(w, e.Notifications)
}
