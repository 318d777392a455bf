package findings

import (
	"slices"

	"lockstep/internal/analysis/history"
	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/analysis/traceindex"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
	"lockstep/zk"
)

// overlaps finds the acquisitions after which too many clients think that they hold a lock. The trace's summary tells when
// that is, also without the events. It is excused if the holders that have not lost the lock would fit.
func (j *judge) overlaps() (all []Finding) {
	if len(j.summary.Violations) == 0 {
		return nil
	}
	if !j.Trace.Kept() {
		return []Finding{j.unexaminedOverlap(j.summary.Violations[0])}
	}
	for _, a := range j.history().Acquisitions {
		if a.End < j.From {
			continue
		}
		f, overlaps := j.overlapAt(a)
		if overlaps && !slices.ContainsFunc(all, func(g Finding) bool { return g.Status == f.Status && g.Excuse == f.Excuse }) {
			all = append(all, f)
		}
	}
	return all
}

// unexaminedOverlap judges an overlap without the events. Only a fault or an expiry could excuse it.
func (j *judge) unexaminedOverlap(o trace.Violation) Finding {
	f := j.violation(Exclusion, o.Event, o.Holders...)
	f.Resource = o.Resource
	if j.mayHaveExcuse(o.Event) {
		f.Status = Undecided
	}
	return f
}

// mayHaveExcuse reports whether a run has an operator or leases, or has had a fault or an expiry before an event.
func (j *judge) mayHaveExcuse(event int) bool {
	hasLeases := j.ReadsClock || !servicetraits.Of(j.Trace).Tree // one may end without a mark in the summary
	return j.Operators != nil || hasLeases || slices.ContainsFunc(j.summary.Landmarks, func(l trace.Landmark) bool {
		return l.Event <= event && (l.Kind == trace.FaultMark || l.Kind == trace.ExpiryMark)
	})
}

// overlapAt judges the holders of a lock just after an acquisition, and reports whether there are too many.
func (j *judge) overlapAt(a *traceindex.Attempt) (Finding, bool) {
	procs := slices.Clone(j.history().StateAfter(a.End).Procs)
	for n := range procs {
		procs[n].Holds = procs[n].Holds.Of(a.Hold.Lock)
	}
	holders := j.Trace.Conflicting(procs)
	i := slices.Index(holders, a.Client)
	if i < 0 {
		return Finding{}, false
	}
	holders = append(slices.Delete(holders, i, i+1), a.Client)
	f := j.violation(Exclusion, a.End, holders...)
	for _, o := range j.summary.Violations {
		if o.Event == a.End && len(holders) == 2 {
			f.Resource = o.Resource
		}
	}
	f = f.excusedBy(j.excuseOverlap(procs, holders, a.End))
	mayHaveLost := func(n trace.Node) bool { return j.mayHaveLostUnseen(n, a.End) }
	if f.Status == Violation && slices.ContainsFunc(holders, mayHaveLost) {
		f.Status = Undecided
	}
	return f, true
}

// mayHaveLostUnseen reports whether a holder may have lost the lock by an event in a way that leaves no evidence. A lease
// that the recipe keeps as a timestamp ends without an event, and a key without a token has no owner in the trace.
func (j *judge) mayHaveLostUnseen(holder trace.Node, event int) bool {
	a := j.history().AcquisitionOf(holder, event)
	if a == nil {
		return false
	}
	if j.mayHaveOutlivedStoredLease(a, event) {
		return true
	}
	return j.Trace.Anonymous() && j.canLoseRecord(a, event)
}

// excuseOverlap returns the reason why a holder has lost the lock, if the other holders fit. It clears those that have
// lost it in procs.
func (j *judge) excuseOverlap(procs []trace.Proc, holders []trace.Node, event int) (excuse Excuse) {
	for _, n := range holders {
		if loss := j.lossOf(n, event); loss != "" {
			procs[n] = trace.Proc{}
			excuse = loss
		}
	}
	if j.Trace.ExceedsPermits(procs) {
		return ""
	}
	return excuse
}

// lossOf returns the reason why a holder has lost the lock by an event through no fault of the recipe, or "" if it has not.
func (j *judge) lossOf(holder trace.Node, event int) Excuse {
	a := j.history().AcquisitionOf(holder, event)
	switch {
	case a == nil:
		return ""
	case j.lostToExpiry(a, event):
		return Expiry
	case j.lostToOperator(a, event):
		return Deletion
	case j.lostToFault(a, event):
		return Fault
	}
	return ""
}

// lostToOperator reports whether an operator has deleted a znode of an acquisition. That is no excuse for a waiter that
// has looked at the znode afterwards, and has taken the lock all the same.
func (j *judge) lostToOperator(a *traceindex.Attempt, event int) bool {
	return slices.ContainsFunc(j.history().Deletions, func(d history.Deletion) bool {
		isInTime := a.Start < d.Event && d.Event <= event
		return isInTime && d.Owner == a.Client && j.isByOperator(d) && !j.couldNotice(a, d)
	})
}

func (j *judge) isByOperator(d history.Deletion) bool {
	return d.By == trace.NoNode || slices.Contains(j.Operators, j.Trace.Name(d.By))
}

// couldNotice reports whether a server has executed a request of an acquire whose reply reveals a deletion.
func (j *judge) couldNotice(a *traceindex.Attempt, d history.Deletion) bool {
	for n := d.Event; n < a.End; n++ {
		e := j.history().Event(n)
		if e.Kind != trace.Recv || e.Msg.Class != trace.Request || e.Peer != a.Client {
			continue
		}
		listsParent := e.Msg.Op == trace.GetChildren && e.Msg.Path == zk.Parent(d.Path)
		namesZnode := e.Msg.Op != trace.Sync && e.Msg.Path == d.Path
		if listsParent || namesZnode {
			return true
		}
	}
	return false
}

// lostToFault reports whether the servers no longer have the key or row of an acquisition after a fault.
func (j *judge) lostToFault(a *traceindex.Attempt, event int) bool {
	if !j.canLoseRecord(a, event) {
		return false
	}
	c := j.history().After(event)
	return view.At(c).Stale(a.Client) || j.hasCrashedServer(c.State())
}

// canLoseRecord reports whether a fault during an acquisition can have removed its key or row, as a failover or a broken
// connection can. A znode survives those.
func (j *judge) canLoseRecord(a *traceindex.Attempt, event int) bool {
	return !servicetraits.Of(j.Trace).Tree && slices.ContainsFunc(j.history().Faults, func(e trace.Event) bool {
		strikesIt := e.Node == a.Client || !j.isClient(e.Node)
		return a.Start < e.N && e.N <= event && strikesIt
	})
}

// hasCrashedServer is needed because a trace keeps the state of a crashed server until it restarts.
func (j *judge) hasCrashedServer(state *trace.State) bool {
	for n, p := range state.Procs {
		if p.Health == trace.Crashed && j.Trace.Nodes[n].Role == trace.Server {
			return true
		}
	}
	return false
}
