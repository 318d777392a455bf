package check

import (
	"context"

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
func (out *Outcome) tryReplacedParent(ctx context.Context, p *scenarios.Plan, o Options) (notes []string, _ error) {
	o.replaceParent = true
	o.findRescue = false
	o.Runs = -1 // random runs do not replace the parent
	for _, t := range p.Trials() {
		if !testsZooKeeperToken(t) {
			continue
		}
		trial, err := runTrialWithPlainNames(ctx, t, o)
		switch {
		case err != nil:
			return nil, err
		case trial.Mistake != nil:
			out.replacedParent = trial.Mistake
			out.replacedParent.needsReplacedParent = true
			return []string{replacedParentNote(trial)}, nil
		case !trial.Holds():
			notes = []string{undecidedParentNote(trial)} // a later trial may still decide
		}
	}
	return notes, nil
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

// replacedParentNote blames the token only if the account misjudged it in the failed trial.
func replacedParentNote(trial *Outcome) string {
	if f := trial.Mistake; f.Kind == LostUpdate || f.symptom == fencedOut {
		return gradeText.T("note.parent.token")
	}
	return gradeText.T("note.parent.lock")
}

func undecidedParentNote(trial *Outcome) string {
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
