package caveat

import (
	"slices"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/comparability"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

var otherLockText = i18n.Area("otherlock")

// describeOtherLock says that a run has another lock than its scenario, and which faults therefore differ.
func describeOtherLock(rec *scenarios.Recording) []string {
	name := rec.Plan.OtherLock()
	if name == "" {
		return nil
	}
	all := []string{otherLockText.T("notice", "lock", name)}
	if n := rec.Plan.Added.Replicas; n > 0 {
		all = append(all, otherLockText.T("replicas", "n", n))
	}
	if paths := rec.Plan.Added.Znodes; paths != nil {
		all = append(all, otherLockText.T("znodes", "paths", i18n.ListAll(paths)))
	}
	var skipped []string
	for _, step := range rec.LeftOut {
		if !slices.Contains(skipped, step.Text) {
			skipped = append(skipped, step.Text)
		}
	}
	if skipped != nil && rec.Stopped == nil { // an error has its own report
		all = append(all, otherLockText.T("skipped", "what", i18n.JoinItems(skipped...)))
	}
	if rec.Parent != nil && rec.Parent.Plan != rec.Plan {
		all = append(all, describeChangedRoles(rec.Parent.Trace, rec.Trace)...)
	}
	if flattersPolling(rec.Trace) {
		all = append(all, otherLockText.T("short_holds"))
	}
	return all
}

// flattersPolling reports whether waiters poll in a run without faults, in which the lock is held for less time than they leave
// it free. Most of them then succeed at their first retry, and the count of requests hides what polling costs.
func flattersPolling(t *trace.Trace) bool {
	sum := t.Summary()
	hasShortHolds := len(sum.Acquired) > 1 && comparability.TypicalHold(sum) < sum.Unheld
	usesNotifications := t.Head().Counts.Notices > 0
	return sum.Polled && hasShortHolds && !usesNotifications && !fact.HasFault(t)
}

// A faultTarget is a node at the moment of a fault.
type faultTarget struct {
	kind     fault.Kind
	node     string
	isHolder bool
}

// describeChangedRoles returns a sentence for each fault that hits a holder in only one of two runs.
func describeChangedRoles(before, after *trace.Trace) (all []string) {
	earlier := faultTargets(before)
	for _, target := range faultTargets(after) {
		i := slices.IndexFunc(earlier, func(t faultTarget) bool { return t.kind == target.kind && t.node == target.node })
		if i < 0 {
			continue
		}
		switch wasHolder := earlier[i].isHolder; {
		case target.isHolder && !wasHolder:
			all = append(all, otherLockText.T("role.holder", "fault", target.kind.String(), "client", target.node))
		case !target.isHolder && wasHolder:
			all = append(all, otherLockText.T("role.other", "fault", target.kind.String(), "client", target.node))
		}
		earlier = slices.Delete(earlier, i, i+1)
	}
	return slices.Compact(all)
}

func faultTargets(t *trace.Trace) (all []faultTarget) {
	events, before := t.Cursor(), t.Cursor()
	for e, ok := events.Next(); ok; e, ok = events.Next() {
		if e.Kind == trace.Fault && e.Node != trace.NoNode && !e.Fault.IsRecovery() {
			before.Seek(e.N)
			all = append(all, faultTarget{e.Fault, t.Name(e.Node), before.State().Procs[e.Node].IsHolder()})
		}
	}
	return all
}

// Title returns the title of a plan's run in the display language. A scenario's own title may describe the lock that has been
// replaced, so such a run is named after the scenario and its new lock.
func Title(p *scenarios.Plan) string {
	if name := p.OtherLock(); name != "" {
		return otherLockText.T("title", "scenario", p.Scenario.Name(), "lock", name)
	}
	return i18n.Text(p.Scenario.Title)
}
