package follow

import (
	"maps"
	"slices"

	"lockstep/internal/mirror/verdict"
	"lockstep/internal/ordered"
	"lockstep/trace"
	"lockstep/trace/view"
)

// tally returns a verdict with the counts of a real trace.
func tally(t *trace.Trace) *verdict.Verdict {
	v := &verdict.Verdict{}
	c := t.Cursor()
	for n := range t.Len() {
		switch e := c.At(n); {
		case e.Kind == trace.Send && e.Msg.Class == trace.Reply:
			v.Replies++
		case e.Kind == trace.Send && e.Msg.Class == trace.Notice:
			v.Events++
		case e.Kind == trace.Expired:
			v.Expiries++
		case ordered.IsServerFault(t, &e):
			v.ServerFaults++
		}
	}
	return v
}

// outcomes returns what a real trace shows: its violations and its first failed job, or else how the clients fared. violated holds
// the event count at which each invariant became false, and stuck may be nil.
func outcomes(t *trace.Trace, violated map[string]int, stuck *verdict.Outcome, usesLock bool) (all []verdict.Outcome) {
	summary := t.Summary()
	if len(summary.Violations) > 0 {
		all = append(all, verdict.Outcome{Kind: verdict.Overlap, Clients: names(t, summary.Violations[0].Believers)})
	} else if holders := resourceOverlap(t); holders != nil {
		all = append(all, verdict.Outcome{Kind: verdict.Overlap, Clients: names(t, holders)})
	}
	if account := view.AccountAt(t, t.Len()); account != nil && account.Lost() > 0 {
		all = append(all, verdict.Outcome{Kind: verdict.LostUpdate})
	}
	for _, text := range slices.Sorted(maps.Keys(violated)) {
		if violated[text] <= t.Len() {
			all = append(all, verdict.Outcome{Kind: verdict.Invariant, Text: text})
		}
	}
	if stuck != nil {
		all = append(all, *stuck)
	}
	hasViolation := len(all) > 0
	if failure, found := firstFailure(t); found {
		all = append(all, failure)
	}
	if hasViolation {
		return all
	}
	if !usesLock {
		return append(all, verdict.Outcome{Kind: verdict.Lockless})
	}
	all = append(all, verdict.Outcome{Kind: verdict.Acquired, Clients: names(t, summary.Acquired)})
	var waiting []string
	for n, p := range t.Head().Procs {
		if p.Phase == trace.Acquiring && p.Life != trace.Crashed {
			waiting = append(waiting, t.Name(trace.Node(n)))
		}
	}
	if len(waiting) > 0 {
		all = append(all, verdict.Outcome{Kind: verdict.Waiting, Clients: waiting})
	}
	return all
}

// firstFailure returns the first job that ended with an error.
func firstFailure(t *trace.Trace) (verdict.Outcome, bool) {
	c := t.Cursor()
	for n := range t.Len() {
		if e := c.At(n); e.Kind == trace.Phase && shapeOf(&e).phase == trace.Failed {
			return verdict.Outcome{Kind: verdict.Failed, Clients: []string{t.Name(e.Node)}, Text: e.Text}, true
		}
	}
	return verdict.Outcome{}, false
}

func names(t *trace.Trace, nodes []trace.Node) (all []string) {
	for _, n := range nodes {
		all = append(all, t.Name(n))
	}
	return all
}
