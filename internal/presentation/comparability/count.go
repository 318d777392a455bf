package comparability

import (
	"slices"
	"strings"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/recap"
	"lockstep/scenarios"
	"lockstep/trace"
)

// countedKinds are the kinds of finding for which a [RunOutcome] has a count.
var countedKinds = []findings.Kind{findings.LostUpdate, findings.Exclusion, findings.Error, findings.Progress}

// OutcomeOf returns the outcome of a run. It reads every event that the trace has kept.
func OutcomeOf(p *scenarios.Plan, r *scenarios.Result, t *trace.Trace) RunOutcome {
	o := RunOutcome{
		Setting:        SettingOf(p, t),
		Acquisitions:   len(r.Acquired),
		Violations:     len(r.Violations),
		LateWrites:     r.Writes.Late,
		Lost:           int(r.Account.Lost),
		FailedAcquires: t.Summary().FailedAcquires,
	}
	for _, x := range r.Expectations {
		if !x.OK {
			o.FailedExpectations++
		}
	}
	report := (&scenarios.FinishedRun{Plan: p, Result: r, Trace: t}).Findings()
	o.IsDeadlock = report.EndsInDeadlock()
	for _, f := range report.Violations() {
		if o.other.count == 0 && !slices.Contains(countedKinds, f.Kind) {
			o.other = remark{strings.ReplaceAll(string(f.Kind), "-", "_"), 1, recap.Finding(t, f)}
		}
	}
	if t.Kept() {
		o.countGivingUp(t)
	}
	for _, client := range report.FinalStates(t) {
		o.countClient(client)
	}
	return o
}

// NeedsEvents reports whether the events of a run would tell more than a trace without them has: why a client waits, or
// why an attempt to acquire the lock has ended.
func (o RunOutcome) NeedsEvents() bool { return o.Waiting+o.Watching+o.FailedAcquires+o.Errors > 0 }

// countGivingUp tells the attempts that were given up from those that failed.
func (o *RunOutcome) countGivingUp(t *trace.Trace) {
	wasAcquiring := map[trace.Node]bool{}
	cursor := t.Cursor()
	for event, ok := cursor.Next(); ok; event, ok = cursor.Next() {
		if event.Kind != trace.Phase {
			continue
		}
		n := event.Node
		phase := cursor.State().Procs[n].Phase
		if fact.EndsInGivingUp(event) {
			o.GaveUp++
			isCountedAsFailed := wasAcquiring[n] && phase != trace.Holding // see [trace.Summary.FailedAcquires]
			if isCountedAsFailed {
				o.FailedAcquires--
			}
		}
		wasAcquiring[n] = phase == trace.Acquiring
	}
}

func (o *RunOutcome) countClient(c findings.FinalState) {
	switch {
	case c.Phase == trace.NotStarted:
	case c.Phase == trace.Done:
		o.Finished++
	case c.Phase == trace.Failed && !c.GaveUp:
		o.Errors++
	case c.Outlook == findings.Endless, c.Outlook == findings.Impaired: // its work is undone, whether or not the lock is to blame
		o.Stuck++
	case c.Outlook == findings.Queued:
		o.Queued++
	case c.Phase == trace.Acquiring:
		o.Waiting++
	case c.ThinksItHolds():
		o.Holding++
	case c.Blocked:
		o.Watching++
	default:
		o.Busy++
	}
}
