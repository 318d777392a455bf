package replays

import (
	"slices"
	"testing"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/realverdict"
	"lockstep/internal/check"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace"
)

func hasOutcome(v *realverdict.Comparison, kinds ...realverdict.ObservationKind) bool {
	return slices.ContainsFunc(v.Observations, func(o realverdict.Observation) bool { return slices.Contains(kinds, o.Kind) })
}

// isNamedBy reports whether a verdict has an outcome that fits the checker's violation.
func (s *subject) isNamedBy(v *realverdict.Comparison) bool {
	switch s.violation {
	case check.NoViolation:
		return true
	case check.TooManyHolders, check.NeedsFencing:
		return hasOutcome(v, realverdict.KindOf(findings.Exclusion))
	case check.LostUpdate:
		return hasOutcome(v, realverdict.KindOf(findings.LostUpdate))
	case check.Overtaken:
		return hasOutcome(v, realverdict.KindOf(findings.FIFO))
	case check.InvariantViolated:
		return hasOutcome(v, realverdict.KindOf(findings.Invariant), realverdict.KindOf(findings.UnrelatedZnode), realverdict.KindOf(findings.MissingZnode))
	case check.TooManyRequests:
		return hasOutcome(v, realverdict.KindOf(findings.Requests), realverdict.KindOf(findings.Herd), realverdict.KindOf(findings.Polling))
	case check.UnexpectedError, check.RuntimeError:
		return hasOutcome(v, realverdict.Failed, realverdict.KindOf(findings.TokenOrder))
	case check.Stuck:
		if s.endsInDeadlock() {
			return hasOutcome(v, realverdict.Stuck)
		}
		return hasOutcome(v, realverdict.Stuck, realverdict.Waiting, realverdict.KindOf(findings.Sharing), realverdict.KindOf(findings.LockedOut), realverdict.KindOf(findings.Wakeup))
	}
	return false
}

// endsInDeadlock reports whether a counterexample claims that nothing more can happen, and has no holder that could release.
func (s *subject) endsInDeadlock() bool {
	script := s.run.Plan.Script
	canRelease := func(p trace.Proc) bool { return p.IsHolder() && p.Phase == trace.Holding }
	return script[len(script)-1].Text == i18n.Area("check").English().T("run.end.deadlock") &&
		!slices.ContainsFunc(s.run.Trace.Head().Procs, canRelease)
}

// checkStuck tests a verdict's claim that nothing will wake some clients, by continuing the simulated run.
func checkStuck(t *testing.T, rec *scenarios.Recording, v *realverdict.Comparison) {
	i := slices.IndexFunc(v.Observations, func(o realverdict.Observation) bool { return o.Kind == realverdict.Stuck })
	if i < 0 || v.Observations[i].Idle != nil || rec.Stopped != nil {
		return
	}
	end := rec.Trace.Len()
	continued, err := rec.Branch(t.Context(), scenarios.ActAt(end, "wait 2m"), nil)
	if err != nil {
		t.Fatalf("continuing the run: %v\n%s", err, linkOf(rec))
	}
	c := continued.Trace.Cursor()
	for n := end; n < continued.Trace.Len(); n++ {
		e := c.At(n)
		acts := e.Kind == trace.Phase || e.Kind == trace.Send && e.Msg.Class == trace.Request
		if acts && slices.Contains(v.Observations[i].Clients, continued.Trace.Name(e.Node)) {
			t.Fatalf("the verdict is %q, but %s acts at event %d\n%s", v.Sentences(), continued.Trace.Name(e.Node), n, linkOf(continued))
		}
	}
}
