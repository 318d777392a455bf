package replays

import (
	"slices"
	"testing"

	"lockstep/check"
	"lockstep/internal/aside"
	"lockstep/internal/i18n"
	"lockstep/internal/mirror/verdict"
	"lockstep/scenarios"
	"lockstep/trace"
)

func hasOutcome(v *verdict.Verdict, kinds ...verdict.OutcomeKind) bool {
	return slices.ContainsFunc(v.Outcomes, func(o verdict.Outcome) bool { return slices.Contains(kinds, o.Kind) })
}

// isNamedBy reports whether a verdict has an outcome that fits the checker's violation.
func (s *subject) isNamedBy(v *verdict.Verdict) bool {
	switch s.violation {
	case check.NoViolation:
		return true
	case check.TooManyHolders, check.NeedsFencing:
		return hasOutcome(v, verdict.Overlap)
	case check.LostUpdate:
		return hasOutcome(v, verdict.LostUpdate)
	case check.Overtaken:
		return hasOutcome(v, verdict.Overtook)
	case check.InvariantViolated:
		return hasOutcome(v, verdict.Invariant)
	case check.UnexpectedError, check.RuntimeError:
		return hasOutcome(v, verdict.Failed)
	case check.Stuck:
		if s.endsInDeadlock() {
			return hasOutcome(v, verdict.Stuck)
		}
		return hasOutcome(v, verdict.Stuck, verdict.Waiting, verdict.Failed) // the client polls, waits for a sharer or times out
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

// isEvidentIn reports whether a real run that agrees with the simulator shows a violation for which a verdict has no outcome.
// Most are of an exercise's own rules, which the saved scenario lacks. The package comment lists them.
func (s *subject) isEvidentIn(confirmed *scenarios.Recording) bool {
	hasAside := func(matches func(aside.Aside) bool) bool { return slices.ContainsFunc(confirmed.Trace.Asides, matches) }
	switch s.violation {
	case check.TooManyRequests: // the number of requests, which agree
		return true
	case check.InvariantViolated: // a rule about the znodes, which agree
		return len(s.run.Plan.Always) == 0
	case check.TooManyHolders: // the answer gives itself more permits than the exercise allows
		return s.isGraded && confirmed.Result.MaxHolders > 1
	case check.UnexpectedError: // a background task fails, and the job goes on
		return hasAside(func(a aside.Aside) bool { return a.Kind == aside.Return && a.Function == "background" && a.Text != "" })
	case check.Stuck: // only a timer wakes the waiter
		return s.isGraded && !s.endsInDeadlock() && hasAside(func(a aside.Aside) bool { return a.Kind == aside.WaitTimeout || a.Kind == aside.PauseEnd })
	}
	return false
}

// checkStuck tests a verdict's claim that nothing will wake some clients, by continuing the simulated run.
func checkStuck(t *testing.T, rec *scenarios.Recording, v *verdict.Verdict) {
	i := slices.IndexFunc(v.Outcomes, func(o verdict.Outcome) bool { return o.Kind == verdict.Stuck })
	if i < 0 || v.Outcomes[i].Idle != nil || rec.Stopped != nil {
		return
	}
	end := rec.Trace.Len()
	continued, err := rec.Branch(t.Context(), scenarios.Move{At: end, Act: "wait 2m", Drives: true}, nil)
	if err != nil {
		t.Fatalf("continuing the run: %v\n%s", err, linkOf(rec))
	}
	c := continued.Trace.Cursor()
	for n := end; n < continued.Trace.Len(); n++ {
		e := c.At(n)
		acts := e.Kind == trace.Phase || e.Kind == trace.Send && e.Msg.Class == trace.Request
		if acts && slices.Contains(v.Outcomes[i].Clients, continued.Trace.Name(e.Node)) {
			t.Fatalf("the verdict is %q, but %s acts at event %d\n%s", v.Sentences(), continued.Trace.Name(e.Node), n, linkOf(continued))
		}
	}
}
