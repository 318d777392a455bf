package findings

import (
	"cmp"
	"maps"
	"slices"

	"lockstep/internal/analysis/history"
	"lockstep/trace"
)

// Of judges a run. If its trace did not keep the events, the report has what follows from the trace's summary.
func Of(run Run) *Report { return OfIndexed(run, nil) }

// OfIndexed is like [Of] for a caller that already has the index of the trace. A nil index is built if a rule needs it.
func OfIndexed(run Run, index *history.Run) *Report {
	j := &judge{Run: run, summary: run.Trace.Summary(), last: run.Trace.Len() - 1, index: index}
	report := &Report{Timeouts: run.Timeouts}
	j.judgeWaits(report)
	rules := []func() []Finding{j.lostUpdate, j.overlaps, j.errors, j.invariants, j.notJudged}
	if j.Trace.Kept() {
		rules = append(rules, j.rejectedHolder, j.backgroundError, j.overtaking, j.excessRequests, j.needlessWakeup, j.rescue,
			j.changedUnrelated, j.missingZnode, j.leak)
		report.TaskFailures = j.taskError(true)
	}
	for _, rule := range rules {
		report.Findings = append(report.Findings, rule()...)
	}
	report.Findings = withoutEchoes(report.Findings)
	slices.SortStableFunc(report.Findings, compareFindings)
	if j.Trace.Kept() && (len(report.Waits) > 0 || len(report.All(Error)) > 0) {
		report.Leftover = j.leftover()
	}
	isOutsideTrace := func(s Stall) bool { return s.Event < 0 || s.Event > j.last } // as in a damaged file
	report.Stalls = slices.DeleteFunc(slices.Clone(j.Stalls), isOutsideTrace)
	report.Overholds = j.overholds()
	report.OverlapCause = j.causingOverhold(report)
	report.Ending = j.ending(report)
	report.NeedsEvents = !j.Trace.Kept() && j.mayHideFindings(report)
	return report
}

// compareFindings puts the violations first, and otherwise orders findings by severity and then by certainty.
func compareFindings(a, b Finding) int {
	certainty := rank(byCertainty, a.Status, b.Status)
	if a.Status == Violation || b.Status == Violation {
		return cmp.Or(certainty, rank(bySeverity, a.Kind, b.Kind))
	}
	return cmp.Or(rank(bySeverity, a.Kind, b.Kind), certainty)
}

func rank[T comparable](order []T, a, b T) int {
	return cmp.Compare(slices.Index(order, a), slices.Index(order, b))
}

// A judge applies the rules to one run. Each rule first consults the trace's summary, so that a long run in which nothing
// went wrong is not read.
type judge struct {
	Run
	summary *trace.Summary
	last    int          // the last event
	index   *history.Run // see history
}

// history returns the index of the trace, which must keep its events.
func (j *judge) history() *history.Run {
	if j.index == nil {
		j.index = history.Read(j.Trace)
	}
	return j.index
}

// names never returns nil, so that the clients of a finding are always a list in JSON.
func (j *judge) names(nodes ...trace.Node) []string {
	return append([]string{}, j.Trace.Names(nodes)...)
}

func (j *judge) isClient(n trace.Node) bool {
	return n != trace.NoNode && j.Trace.Nodes[n].Role == trace.Process
}

// violation returns a finding for which there is no excuse.
func (j *judge) violation(kind Kind, event int, clients ...trace.Node) Finding {
	return Finding{Kind: kind, Status: Violation, Event: event, Clients: j.names(clients...)}
}

func (j *judge) invariants() (all []Finding) {
	for _, text := range slices.Sorted(maps.Keys(j.FalseInvariants)) {
		if events := j.FalseInvariants[text]; j.From < events && events <= j.Trace.Len() {
			f := j.violation(Invariant, events-1)
			f.Text = text
			all = append(all, f)
		}
	}
	return all
}

func (j *judge) notJudged() []Finding {
	if j.Trace.Kept() || !j.needEvents() {
		return nil
	}
	return []Finding{{Kind: NotJudged, Status: Undecided, Event: j.last, Clients: j.names()}}
}

// mayHideFindings reports whether the events of a run could add to the report that its summary gives.
func (j *judge) mayHideFindings(r *Report) bool {
	return len(r.Findings) > 0 || len(r.Waits) > 0 || j.hasRejection() || j.AlwaysNeedsEvents()
}

// AlwaysNeedsEvents reports whether no summary can settle the judgment, however the run goes. It does not read the trace.
func (r *Run) AlwaysNeedsEvents() bool { return r.needEvents() || r.HasBackgroundTasks }

// withoutEchoes removes the findings that only repeat a more serious one.
func withoutEchoes(all []Finding) []Finding {
	causes := slices.DeleteFunc(slices.Clone(all), func(f Finding) bool { return f.Kind != TokenOrder && f.Kind != Exclusion })
	return slices.DeleteFunc(all, func(f Finding) bool {
		return slices.ContainsFunc(causes, func(cause Finding) bool { return f.echoes(cause) })
	})
}

func (f Finding) echoes(cause Finding) bool {
	switch {
	case f.Kind == Error && cause.Kind == TokenOrder: // the holder's job ends because the account has rejected it
		return cause.Status == Violation && f.During == trace.Holding && f.Client() == cause.Client() && f.Event > cause.Event
	case f.Kind == FIFO && cause.Kind == Exclusion: // the waiter enters in its turn, and the other should not be there at all
		return f.Event == cause.Event && cause.Status == Violation
	}
	return false
}
