package scenarios

import (
	"fmt"
	"slices"

	"lockstep/trace"
	"lockstep/trace/fault"
)

// A "start" step takes no time, so a fault in the next step finds a client that has not joined the queue. Authors rarely mean
// that. This file finds such steps.

// EarlySteps returns the steps that came directly after "start", and found a client that neither held the lock nor waited for
// it yet. Each is a fault or "release: holder", and its Targets name only that client. A scenario that was saved from a run
// has none, because it repeats that run on purpose.
func (r *Result) EarlySteps() []ScriptStep { return slices.Clone(r.earlySteps) }

// interruptingFaults keep a client from requesting the lock. The other faults wait for a request or only slow it down.
var interruptingFaults = []fault.Kind{fault.Crash, fault.Pause, fault.Cut, fault.Disconnect, fault.Expire, fault.Close}

// advancesWorld reports whether clients can make progress during a step of this kind.
func (k ScriptStepKind) advancesWorld() bool {
	return k == Until || k == Wait || k == Take || k == Fire || k == Skip
}

// startingClient returns the client for which step s, which is about to be performed, comes too early.
func (r *scriptRunner) startingClient(s *ScriptStep) (client string, ok bool) {
	var target string
	switch {
	case r.mode != 0: // the user's moves decide when the steps are performed
		return "", false
	case s.Kind == Inject && slices.Contains(interruptingFaults, s.Fault.Kind):
		target = s.Fault.Node
	case s.Kind == Release && slices.Contains(s.Targets, TheHolder):
		target = TheHolder
	default:
		return "", false
	}
	// A step for the holder or a server concerns every client, but only until the lock has been acquired.
	concernsAll := len(r.backend.Trace().Summary().Acquired) == 0 && !slices.Contains(r.plan.Processes, target)
	for _, name := range r.justStarted {
		if name != target && !concernsAll {
			continue
		}
		if p := r.proc(name); p.Phase == trace.Acquiring && p.Health == trace.Alive && !p.Waits() {
			return name, true
		}
	}
	return "", false
}

// performNotingEarly performs s, and records it if it comes too early. If such a step is impossible, the error
// names the remedy.
func (r *scriptRunner) performNotingEarly(s *ScriptStep) (bool, error) {
	client, isEarly := r.startingClient(s)
	more, err := r.perform(s)
	if !isEarly {
		return more, err
	}
	if err != nil {
		return more, fmt.Errorf(`%w; %s has only just started, so add "- until: settled" before this step`, err, client)
	}
	isRepeated := slices.ContainsFunc(r.earlySteps, func(early ScriptStep) bool { return early.Pos == s.Pos })
	if !isRepeated {
		early := *s
		early.Targets = []string{client}
		r.earlySteps = append(r.earlySteps, early)
	}
	return more, nil
}

// isSavedCopyOf reports whether the plan has the expectations that [Recording.Save] writes for a result.
func (p *Plan) isSavedCopyOf(result *Result) bool {
	for _, text := range resultExpectations(result) {
		if !slices.ContainsFunc(p.Expect, func(e Expectation) bool { return e.Text == text }) {
			return false
		}
	}
	return true
}
