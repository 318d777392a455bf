package check

import (
	"slices"
	"strconv"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

// Warned returns the run that shows the first warning of the verdict, or nil if no warning has a run.
func (r *Result) Warned() *Counterexample {
	for _, t := range r.trials {
		if t.finding != nil && t.severity == warns {
			return t.finding
		}
	}
	if r.wakeupWarnings() != nil {
		return r.missedWakeup
	}
	return nil
}

// warnings describes the behavior that is probably a bug, but does not fail the check.
func (out *LockVerdict) warnings() []string {
	return slices.Concat(out.useFindings(warns), out.wakeupWarnings(), out.tolerance.warnings())
}

// useFindings describes the findings of the given severity.
func (out *LockVerdict) useFindings(s severity) (all []string) {
	for _, t := range out.trials {
		if t.finding == nil || t.severity != s {
			continue
		}
		key := "found." + t.name
		if t.finding.Kind == NeedsFencing {
			key = "found.overlap"
		}
		all = append(all, envMsg.T(key, "use", useName(t.name), "bounds", t.bounds(out.Plan), "who", t.finding.client,
			"violation", t.finding, "crashes", t.faults[Crash]))
	}
	return all
}

// triedUses describes each use in which nothing was found, with its bounds.
func (out *LockVerdict) triedUses() (all []string) {
	for _, t := range out.trials {
		key := "tried.complete"
		if !t.isComplete {
			key = "tried.incomplete"
		}
		if t.finding == nil {
			all = append(all, envMsg.T(key, "use", useName(t.name), "bounds", t.bounds(out.Plan)))
		}
	}
	return all
}

// useLimits says how to continue the uses that ran out of states, if there are any.
func (out *LockVerdict) useLimits() []string {
	var names []string
	states := 0
	for _, t := range out.trials {
		if t.finding == nil && t.advisedStates > 0 {
			names = append(names, useName(t.name))
			states = max(states, t.advisedStates)
		}
	}
	if names == nil {
		return nil
	}
	return []string{envMsg.T("tried.limit", "cases", i18n.ListAll(names), "states", strconv.Itoa(states))}
}

// adviceOnClients names --clients if an error may only mean that the lock knows fewer clients by name than the check has chosen.
func (out *LockVerdict) adviceOnClients() []string {
	n := len(out.Plan.Processes)
	if out.Mistake == nil || !out.choseClients || n <= 2 { // no lock is written for one client
		return nil
	}
	isError := out.Mistake.Kind == RuntimeError || out.Mistake.Kind == UnexpectedError
	if !isError || !out.Plan.Recipe.Mentions(".name") {
		return nil
	}
	return []string{msg.T("bounds.named-clients", "clients", n, "fewer", n-1)}
}

func useName(name string) string { return envMsg.T("use."+name, "n", laterSequence) }

func (t *useTrial) bounds(p *scenarios.Plan) string {
	faults := msg.T("bounds.no-faults")
	if counts := faultCounts(p, t.faults[:]); counts != nil {
		faults = i18n.ListAll(counts)
	}
	return i18n.JoinClauses(msg.N("bounds.clients", t.clients), faults)
}
