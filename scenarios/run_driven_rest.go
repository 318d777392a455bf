package scenarios

import (
	"lockstep/internal/fact"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A driven run rests when it has become inactive. With leases, that is too late: a holder that only waits for the user would lose
// its lease, and so would each of its successors, as if the move had broken the lock. Such a run therefore rests at the last
// standstill before that expiry, which then happens only if the user lets time pass. It takes one run to find that point, and
// another to stop there.

// restState follows a driven run to its rest. Except for awaitedFailover, it applies to a service with leases, from the end of the
// last move.
type restState struct {
	awaitedFailover bool // the current wait has continued although the run was inactive; see [Simulation.isFailingOver]

	at int // the event count at which to rest, or 0 if that is not known

	standstill int        // the event count at which the run last settled after some activity, or 0
	active     trace.Time // the time of the latest activity up to then
	landmarks  int        // the number of key events that have been examined
	isBusy     bool       // there has been activity since the standstill
	isOverrun  bool       // the run has passed the point at which it should have rested, which is the standstill
}

// awaitsRest reports whether a driven run with leases has nothing left to do but play out.
func (r *runner) awaitsRest() bool {
	return r.mode.has(driven) && r.pc == len(r.code) && !r.ended && r.plan.service().Leases
}

// watchRest ends the run if it has reached p.rest.at. If that is not known, it looks for it, and sets p.rest.isOverrun on success.
func (p *Play) watchRest() {
	t, rest := p.Trace(), &p.rest
	if rest.at > 0 {
		if t.Len() >= rest.at {
			p.markPosition(&Step{Kind: Finish})
			p.wait, p.runner.ended = nil, true
		}
		return
	}
	summary := t.Summary()
	if rest.standstill == 0 {
		rest.landmarks, rest.isBusy = len(summary.Landmarks), true
	}
	for _, l := range summary.Landmarks[rest.landmarks:] {
		if l.Mark == trace.ExpiryMark && p.runner.onlyOutstays(l) {
			rest.isOverrun = true
			return
		}
		rest.isBusy = true
	}
	rest.landmarks = len(summary.Landmarks)
	rest.isBusy = rest.isBusy || summary.Active != rest.active
	if rest.isBusy && p.world.Settled() {
		rest.standstill, rest.active, rest.isBusy = t.Len(), summary.Active, false
	}
}

// onlyOutstays reports whether a lease has expired for no other reason than that its holder was not told to release. That is not
// so if a fault keeps the holder from its servers, if it has tried to renew the lease, or if a clock has jumped.
func (r *runner) onlyOutstays(expiry trace.Landmark) bool {
	t := r.backend.Trace()
	if expiry.Node == trace.NoNode {
		return false
	}
	holder := t.Head().Procs[expiry.Node]
	if !holder.IsHolder() || !r.simulation.awaitsOrder(t.Name(expiry.Node)) || isPartitioned(t.Head(), expiry.Node) {
		return false
	}
	c := t.Cursor()
	for n := expiry.Event; n >= 0; n-- {
		e := c.At(n)
		isOwn := e.Node == expiry.Node
		renews := isOwn && e.Kind == trace.Send && e.Msg.IsCommand()
		switch {
		case renews, e.Kind == trace.Fault && e.Fault == fault.JumpClock:
			return false
		case isOwn && fact.IsAcquisition(&e):
			return true
		}
	}
	return true
}

// isPartitioned reports whether any link of a node is cut.
func isPartitioned(state *trace.State, n trace.Node) bool {
	for key, link := range state.Links {
		if link.Cut && (key.A == n || key.B == n) {
			return true
		}
	}
	return false
}
