package findings

import (
	"slices"

	"lockstep/internal/analysis/history"
	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// StaleHolders lists the clients that thought they held a lock that they had lost. Without an overlap that breaks no promise, but
// only because no other client took the lock meanwhile.
type StaleHolders struct {
	Clients []string
	Event   int // one after which the first of them is stale
}

// staleHolders returns the clients whose holds end stale after the user's first move, or nil if there are none.
func (j *judge) staleHolders() *StaleHolders {
	var stale StaleHolders
	check := func(holder trace.Node, lastEvent int) {
		name := j.Trace.Name(holder)
		if slices.Contains(stale.Clients, name) || !j.isStaleAfter(holder, lastEvent) {
			return
		}
		if stale.Clients == nil {
			stale.Event = lastEvent
		}
		stale.Clients = append(stale.Clients, name)
	}
	c := j.Trace.Cursor()
	for n := j.PlayOut.FirstMove; n <= j.last; n++ {
		for p := range trace.ChangesOf[*trace.ProcChange](c.At(n).Changes) {
			if endsHold(p) {
				check(p.Node, n-1)
			}
		}
	}
	for _, holder := range j.summary.Holders {
		check(holder, j.last)
	}
	if stale.Clients == nil {
		return nil
	}
	return &stale
}

// endsHold reports whether a holder stops thinking that it holds a lock.
func endsHold(p *trace.ProcChange) bool { return p.Old.IsHolder() && !p.New.IsHolder() }

func (j *judge) isStaleAfter(holder trace.Node, event int) bool {
	if !j.canLoseLock(holder) { // in a long queue, a view for each holder would take longer than the run
		return false
	}
	c := j.history().After(event)
	return status.All(c, view.At(c))[holder].Kind == status.Stale
}

// canLoseLock reports whether a run has anything that can take a lock from a client. A key or row can be lost in many ways, but a
// znode only with its session, or if another client deletes it.
func (j *judge) canLoseLock(client trace.Node) bool {
	if !servicetraits.Of(j.Trace).Tree {
		return true
	}
	h := j.history()
	hasExpiry := slices.ContainsFunc(h.Expiries, func(x history.Expiry) bool { return x.Client == client })
	return hasExpiry || slices.ContainsFunc(h.Deletions, func(d history.Deletion) bool { return d.Owner == client })
}
