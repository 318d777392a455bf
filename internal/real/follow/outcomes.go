package follow

import (
	"maps"
	"slices"

	"lockstep/internal/mirror/verdict"
	"lockstep/internal/ordered"
	"lockstep/scenarios"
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
			v.ReadsRoot = v.ReadsRoot || readsRoot(&e.Msg)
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

// outcomes returns what a real trace of a plan shows: its violations and its failed jobs, and without a violation also how the clients
// fared. violated holds the event count at which each invariant became false, and stuck may be nil.
func outcomes(p *scenarios.Plan, t *trace.Trace, violated map[string]int, stuck *verdict.Outcome) []verdict.Outcome {
	grave, failed := violations(t, violated), failures(t)
	if stuck != nil {
		grave = append(grave, *stuck)
	}
	switch {
	case len(grave) > 0:
		return slices.Concat(grave, failed)
	case !p.UsesLock():
		return append(failed, verdict.Outcome{Kind: verdict.Lockless})
	}
	var left []verdict.Outcome
	waiting := stillWaiting(t)
	if len(failed)+len(waiting) > 0 { // the znode may be the reason
		left = leftovers(t)
	}
	acquired := []verdict.Outcome{{Kind: verdict.Acquired, Clients: names(t, t.Summary().Acquired)}}
	return slices.Concat(overtaking(p, t), failed, acquired, waiting, left)
}

func violations(t *trace.Trace, violated map[string]int) (all []verdict.Outcome) {
	if overlaps := t.Summary().Violations; len(overlaps) > 0 {
		all = append(all, verdict.Outcome{Kind: verdict.Overlap, Clients: names(t, overlaps[0].Believers)})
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
	return all
}

// failures returns the jobs that ended with an error, with one outcome for each error. The first is often only the cause of the one
// that matters, so a list that is too long keeps its end.
func failures(t *trace.Trace) (all []verdict.Outcome) {
	const limit = 3
	c := t.Cursor()
	for n := range t.Len() {
		e := c.At(n)
		if e.Kind != trace.Phase || shapeOf(&e).phase != trace.Failed {
			continue
		}
		client := t.Name(e.Node)
		i := slices.IndexFunc(all, func(o verdict.Outcome) bool { return o.Text == e.Text })
		if i < 0 {
			all = append(all, verdict.Outcome{Kind: verdict.Failed, Clients: []string{client}, Text: e.Text})
		} else if !slices.Contains(all[i].Clients, client) {
			all[i].Clients = append(all[i].Clients, client)
		}
	}
	return all[max(0, len(all)-limit):]
}

func stillWaiting(t *trace.Trace) []verdict.Outcome {
	var waiting []string
	for n, p := range t.Head().Procs {
		if p.Phase == trace.Acquiring && p.Life != trace.Crashed {
			waiting = append(waiting, t.Name(trace.Node(n)))
		}
	}
	if len(waiting) == 0 {
		return nil
	}
	return []verdict.Outcome{{Kind: verdict.Waiting, Clients: waiting}}
}

// leftovers returns the first znode of a lock whose creator no longer uses the lock, if there is one that no expiry is about to delete.
func leftovers(t *trace.Trace) []verdict.Outcome {
	state := t.Head()
	znodes := newestZnodes(t, state)
	for _, path := range slices.Sorted(maps.Keys(znodes)) {
		z := znodes[path]
		if z.Maker == trace.NoNode || z.Children > 0 || t.EnclosingLock(path) == "" || isDoomed(state, z) {
			continue
		}
		maker := state.Procs[z.Maker]
		isInUse := maker.IsHolder() || slices.Contains([]trace.ProcPhase{trace.Acquiring, trace.Releasing, trace.Running}, maker.Phase)
		if maker.Life == trace.Crashed || !isInUse {
			return []verdict.Outcome{{Kind: verdict.Leftover, Clients: []string{t.Name(z.Maker)}, Text: path}}
		}
	}
	return nil
}

func names(t *trace.Trace, nodes []trace.Node) (all []string) {
	for _, n := range nodes {
		all = append(all, t.Name(n))
	}
	return all
}
