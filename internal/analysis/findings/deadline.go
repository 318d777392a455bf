package findings

import (
	"slices"

	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
)

// The rules of this file concern promises that must have been kept when the run ends.

// unshared detects a client that waits for holders with which it should share the lock. It may have to wait while any other
// client wants the lock.
func (j *judge) unshared(waits []Wait) []Finding {
	mustShare := func(n trace.Node) bool { return slices.Contains(j.Together, j.Trace.Name(n)) }
	holders := j.summary.Holders
	if len(holders) == 0 || len(waits) == 0 {
		return nil
	}
	for n, p := range j.Trace.Head().Procs {
		if (p.IsHolder() || isAcquiring(p)) && !mustShare(trace.Node(n)) {
			return nil
		}
	}
	for _, w := range waits {
		p := j.Trace.Head().Procs[w.Client]
		hasHadItsChance := j.Progress || j.IsFinal
		isHealthy := w.Outlook != Impaired && p.Health == trace.Alive && p.ConnState != trace.Disconnected
		if w.Phase == trace.Acquiring && !p.IsHolder() && isHealthy && hasHadItsChance {
			return []Finding{j.violation(Sharing, j.last, append([]trace.Node{w.Client}, holders...)...)}
		}
	}
	return nil
}

// lockOut finds the last client to have given up, if the run promises progress and that client has not tried again.
func (j *judge) lockOut() (found []Finding) {
	if !j.Progress {
		return nil
	}
	triedAgain := map[trace.Node]bool{}
	for _, a := range slices.Backward(j.history().Attempts) {
		isLastFailure := a.End >= j.From && !a.Acquired && !triedAgain[a.Client]
		triedAgain[a.Client] = true
		isLatest := found == nil || a.End > found[0].Event
		if !isLastFailure || !isLatest {
			continue
		}
		if f, isLockedOut := j.lockOutOf(a); isLockedOut {
			found = []Finding{f}
		}
	}
	return found
}

// lockOutOf judges a failed acquire. To give up is no fault of the lock while a holder that could release it keeps it.
func (j *judge) lockOutOf(a *traceindex.Attempt) (Finding, bool) {
	if !j.timedOut(a) && !j.endsBlockedRequest(a) {
		return Finding{}, false
	}
	h := j.history()
	state := h.StateAfter(a.End - 1)
	clients := []trace.Node{a.Client}
	for _, n := range state.Holders() {
		if state.Procs[n].Phase == trace.Holding {
			return Finding{}, false
		}
		if n != a.Client {
			clients = append(clients, n)
		}
	}
	f := j.violation(LockedOut, a.End, clients...)
	f.Text = h.Event(a.End).Text
	return f, true
}
