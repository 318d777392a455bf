package recount

import (
	"lockstep/internal/fact"
	"lockstep/internal/service/traits"
	"lockstep/internal/status"
	"lockstep/trace"
	"lockstep/trace/story"
	"lockstep/trace/view"
)

// staleHolders returns a sentence about the clients that end the run unaware that they have lost a lock, or "".
func (r Run) staleHolders() string {
	r.cursor.Seek(r.cursor.Trace().Len())
	var stale []trace.Node
	for n, c := range status.All(r.cursor, view.At(r.cursor)) {
		if c.Kind == status.Stale {
			stale = append(stale, trace.Node(n))
		}
	}
	if stale == nil {
		return ""
	}
	return text.N("past.stale", len(stale), "who", r.names(stale))
}

// Blocker returns a sentence about why a client is stuck at the end of a run, or "" if the run shows no such reason.
func Blocker(t *trace.Trace) string {
	_, reason := BlockedClient(t)
	return reason
}

// BlockedClient is like [Blocker], but also returns the client.
func BlockedClient(t *trace.Trace) (trace.Node, string) {
	r := Run{cursor: t.Cursor()}
	r.cursor.Seek(t.Len())
	v, reasons := view.At(r.cursor), checkText.For(traits.Of(t).Messages)
	clients := status.All(r.cursor, v)
	for i, p := range v.State().Procs {
		n := trace.Node(i)
		if !p.WantsLock() || clients[n].Condition == status.Expired {
			continue
		}
		switch wait, cycle := v.Wait(n), v.Deadlock(n); {
		case len(cycle) > 1:
			return n, reasons.T("because.deadlock", "clients", r.names(cycle))
		case len(cycle) == 1:
			return n, reasons.T("because.own", "who", t.Name(n))
		case wait.Way == view.AwaitsCreation && !fact.WasDeleted(r.cursor, wait.On, t.Len()):
			return n, reasons.T("because.absent", "who", t.Name(n), "znode", story.ShortName(wait.On))
		case wait.Way == view.AwaitsCreation:
			return n, reasons.T("because.missed", "who", t.Name(n), "znode", story.ShortName(wait.On))
		case wait.Way == view.WatchesData && v.State().Znodes[trace.ZnodeKey{Server: v.Servers().Shown, Path: wait.On}].Version == 0:
			return n, reasons.T("because.unowned", "who", t.Name(n), "znode", story.ShortName(wait.On))
		}
		for _, claim := range v.BlockingClaims(n) {
			if owner := clients[claim.Owner]; claim.Former || !owner.Requests && !owner.Believes() && owner.Kind != status.Releasing {
				return n, reasons.T("because.left", "who", t.Name(n), "name", story.ShortName(claim.Name), "owner", t.Name(claim.Owner))
			}
		}
	}
	return trace.NoNode, ""
}
