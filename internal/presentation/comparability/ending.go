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

// An ending holds the evidence on how the clients end a run. A trace without events gives only their phases.
type ending struct {
	trace    *trace.Trace
	outlooks map[trace.Node]findings.Outlook // of the clients that wait
	gaveUp   map[trace.Node]bool             // whether the client entered its latest phase by giving up
}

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
	report := (&scenarios.Recording{Plan: p, Result: r, Trace: t}).Findings()
	for _, f := range report.Violations() {
		if o.other.count == 0 && !slices.Contains(countedKinds, f.Kind) {
			o.other = remark{strings.ReplaceAll(string(f.Kind), "-", "_"), 1, recap.Finding(t, f)}
		}
	}
	e := ending{trace: t, outlooks: map[trace.Node]findings.Outlook{}}
	for _, w := range report.Waits {
		e.outlooks[w.Client] = w.Outlook
	}
	if t.Kept() {
		e.readEvents(&o)
	}
	for n, proc := range t.Head().Procs {
		isRunning := proc.Phase != trace.NotStarted && proc.Health != trace.Crashed
		if t.Nodes[n].Role == trace.Process && isRunning {
			e.countClient(&o, trace.Node(n))
		}
	}
	return o
}

// NeedsEvents reports whether the events of a run would tell more than a trace without them has: why a client waits, or
// why an attempt to acquire the lock has ended.
func (o RunOutcome) NeedsEvents() bool { return o.Waiting+o.Watching+o.FailedAcquires+o.Errors > 0 }

// readEvents tells the attempts that were given up from those that failed.
func (e *ending) readEvents(o *RunOutcome) {
	e.gaveUp = map[trace.Node]bool{}
	wasAcquiring := map[trace.Node]bool{}
	cursor := e.trace.Cursor()
	for event, ok := cursor.Next(); ok; event, ok = cursor.Next() {
		if event.Kind != trace.Phase {
			continue
		}
		n := event.Node
		phase := cursor.State().Procs[n].Phase
		e.gaveUp[n] = fact.EndsInGivingUp(event)
		if e.gaveUp[n] {
			o.GaveUp++
			isCountedAsFailed := wasAcquiring[n] && phase != trace.Holding // see [trace.Summary.FailedAcquires]
			if isCountedAsFailed {
				o.FailedAcquires--
			}
		}
		wasAcquiring[n] = phase == trace.Acquiring
	}
}

func (e *ending) countClient(o *RunOutcome, n trace.Node) {
	p := e.trace.Head().Procs[n]
	switch {
	case p.Phase == trace.Done:
		o.Finished++
	case p.Phase == trace.Failed && !e.mayHaveGivenUp(n):
		o.Errors++
	case e.outlooks[n] == findings.Endless, e.outlooks[n] == findings.Impaired:
		o.Stuck++
	case e.outlooks[n] == findings.Queued:
		o.Queued++
	case p.Phase == trace.Acquiring:
		o.Waiting++
	case p.IsHolder():
		o.Holding++
	case p.Waits():
		o.Watching++
	default:
		o.Busy++
	}
}

// mayHaveGivenUp reports whether a job may have ended with a timeout. The trace records that as a failure too.
func (e *ending) mayHaveGivenUp(n trace.Node) bool {
	if e.trace.Kept() {
		return e.gaveUp[n]
	}
	return e.trace.Summary().FailedAcquires > 0
}
