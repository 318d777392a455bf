package overview

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// waiterCell says how the waiters would have learned of a release just before the outage. A client that polls is not waiting while
// its request is in flight, so the cell describes the holder's latest moment at which some client was.
func (r *run) waiterCell() Cell {
	c := r.before(r.outage.crash)
	for c.State().Procs[r.outage.holder].IsHolder() {
		if ways := r.describeWaits(c); len(ways) > 0 {
			return Cell{Text: i18n.JoinItems(ways...)}
		}
		c.Prev()
	}
	return Cell{Text: "-"}
}

// describeWaits returns the different ways in which clients are waiting.
func (r *run) describeWaits(c *trace.Cursor) (ways []string) {
	v := view.At(c)
	for n, p := range c.State().Procs {
		if !p.WantsLock() {
			continue
		}
		if way := r.describeWait(v.Wait(trace.Node(n)).Way); way != "" && !slices.Contains(ways, way) {
			ways = append(ways, way)
		}
	}
	return ways
}

// describeWait returns "" for a wait that a release might not end.
func (r *run) describeWait(way view.WaitKind) string {
	switch way {
	case view.Polls:
		return msg.T("waiter.polls")
	case view.Watches, view.WatchesChildren:
		return msg.T("waiter.notified")
	case view.Pops:
		return msg.T("waiter.blocks")
	case view.Listens:
		if servicetraits.Of(r.trace).Channels {
			return msg.T("waiter.notified")
		}
		return msg.T("waiter.blocks") // in a statement that needs a database lock
	}
	return ""
}

// lifetimeCell says what would have ended the holder's lock, had the holder crashed instead of the server.
func (r *run) lifetimeCell() Cell {
	claim := view.At(r.before(r.outage.crash)).ClaimOf(r.outage.holder)
	return Cell{Text: cmp.Or(r.describeLifetime(claim), "-")}
}

// describeLifetime returns "" if the server would not end the claim. Other clients might, which the claim does not show.
func (r *run) describeLifetime(claim *view.Claim) string {
	switch {
	case claim == nil:
		return ""
	case claim.Open:
		return msg.T("lifetime.connection")
	case claim.Ends == trace.Forever:
		return ""
	case claim.Leased:
		return r.text.T("lifetime.lease")
	}
	return msg.T("lifetime.session")
}
