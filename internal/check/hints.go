package check

import (
	"path"
	"slices"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/cause/fromtrace"
	"lockstep/internal/analysis/fact"
	"lockstep/internal/recipe"
	"lockstep/scenarios"
	"lockstep/trace"
)

// Hint returns advice on a common mistake with the recipe language, if the trace of a failed run shows one. Otherwise
// it returns "".
func Hint(p *scenarios.Plan, t *trace.Trace) string {
	if hint := settingsHint(p.Recipe, t); hint != "" {
		return hint
	}
	failed := slices.ContainsFunc(t.Head().Procs, func(p trace.Proc) bool { return p.Phase == trace.Failed || p.WantsLock() })
	wentWrong := failed || len(t.Summary().Violations) > 0
	if !t.Kept() || !wentWrong {
		return ""
	}
	type znode struct {
		creator trace.Node
		name    string
	}
	parents := map[znode]string{}
	phases := make([]trace.ProcPhase, len(t.Nodes))
	type request struct {
		op         trace.Op
		path, text string
	}
	sent := make([][]request, len(t.Nodes)) // by each client, in its current phase
	waited := false                         // some client has waited, or has repeated a request
	faults := false                         // some fault has occurred
	started := map[trace.Node]bool{}        // clients that have requested the lock
	c := t.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		switch m := &e.Msg; {
		case e.Kind == trace.Wait:
			waited = true
		case e.Kind == trace.Send && m.Class == trace.Request && !waited:
			r := request{m.Op, m.Path, m.Text}
			waited = slices.Contains(sent[e.Node], r)
			sent[e.Node] = append(sent[e.Node], r)
		case e.Kind == trace.Fault:
			faults = true
		case e.Kind == trace.Phase:
			before, phase := phases[e.Node], c.State().Procs[e.Node].Phase
			phases[e.Node] = phase
			sent[e.Node] = nil
			if phase == trace.Acquiring {
				started[e.Node] = true
			}
			failedAtOnce := before == trace.Acquiring && phase == trace.Failed && !waited
			contended := !faults && len(started) > 1
			if failedAtOnce && contended && isRefusal(p.Recipe, t, e.Text) {
				return msg.T("hint.try-lock")
			}
		case !serviceOf(p).Tree || e.Kind != trace.Recv || m.Class != trace.Reply:
		case m.Op == trace.Create && m.Err == "":
			parents[znode{e.Node, path.Base(m.Text)}] = path.Dir(m.Path)
		case m.Err != "":
			name := path.Base(m.Path)
			if parent := parents[znode{e.Node, name}]; parent != "" && parent != path.Dir(m.Path) {
				return msg.T("hint.nested", "name", name, "created", path.Join(parent, name), "used", m.Path)
			}
		}
	}
	return ""
}

// settingsHint returns advice if a run may have too many holders only because the recipe does not declare who shares the lock.
func settingsHint(r *recipe.Recipe, t *trace.Trace) string {
	switch {
	case len(t.Summary().Violations) == 0, declaresSharing(r):
		return ""
	case len(r.Modes()) > 0 && !fact.HasFault(t): // a fault can give any lock two holders
		return msg.T("hint.modes")
	case len(r.Modes()) == 0 && r.Permits > 1:
		return msg.T("hint.share", "places", r.Permits)
	}
	return ""
}

// reusedNameHint returns advice if a client has deleted the znode that replaced its own. That has no cause, because no check
// before the delete can prevent it.
func (ce *Counterexample) reusedNameHint() string {
	switch {
	case ce.NeedsQueue():
		return msg.T("hint.one-znode")
	case ce.Kind != TooManyHolders, !serviceOf(ce.Run.Plan).Tree, !fromtrace.DeletesReusedName(ce.Run.Trace):
		return ""
	case ce.lockKinds() == cause.OneZnode:
		return msg.T("hint.one-znode")
	}
	return msg.T("hint.fixed-names")
}

// NeedsQueue reports whether an operator's delete has broken a lock in one znode. No repair within that design helps, so the
// user should learn of it before fixing anything else.
func (ce *Counterexample) NeedsQueue() bool {
	return ce.suffered.Budget[Deletion] > 0 && ce.Kind == TooManyHolders && ce.lockKinds() == cause.OneZnode
}

// isRefusal reports whether the error of an acquire is the recipe's way to say that another client has the lock.
func isRefusal(r *recipe.Recipe, t *trace.Trace, message string) bool {
	wasHeld := t.Summary().MaxHolders > 0
	if recipe.ReturnedFalse(message) { // a counterexample can end before the rival's acquire returns
		return wasHeld || slices.ContainsFunc(t.Head().Procs, func(p trace.Proc) bool { return p.WantsLock() })
	}
	return wasHeld && r.FailsWith(message) // without a holder, "fail" may be an assertion
}
