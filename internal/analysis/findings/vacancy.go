package findings

import (
	"slices"
	"time"

	"lockstep/internal/analysis/view"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// MinVacancy is the shortest wait for a free lock that is worth reporting. A shorter one is just the pause between two retries.
const MinVacancy = time.Second

// A Vacancy is a time in which a client waited although no running client held the lock, and after which it acquired the lock.
type Vacancy struct {
	Length time.Duration // 0 if there was none
	// Crashed is the client whose crash began it and whose expiry ended it. It is NoNode unless exactly one crashed client was in
	// the waiter's way.
	Crashed trace.Node
	Expiry  int // the event of that expiry
	End     int // the event of the acquisition

	start int // an event
}

// handovers follows the events that can let a waiter have the lock.
type handovers struct {
	trace    *trace.Trace
	holders  int
	freed    trace.Event // the latest at which a client stopped being a holder
	crashes  map[trace.Node]trace.Event
	expiries []trace.Event // of crashed clients, since the latest acquire, release, crash or restart
}

func (h *handovers) noteCrashOrExpiry(e *trace.Event) {
	switch _, hasCrashed := h.crashes[e.Peer]; {
	case e.Kind == trace.Fault && e.Fault == fault.Crash:
		h.crashes[e.Node] = *e
		h.expiries = nil
	case e.Kind == trace.Fault && e.Fault == fault.Restart:
		delete(h.crashes, e.Node)
		h.expiries = nil
	case e.Kind == trace.Expired && hasCrashed:
		h.expiries = append(h.expiries, *e)
	}
}

func (h *handovers) noteChange(e *trace.Event, p *trace.ProcChange) {
	if p.Old.Holds != p.New.Holds {
		h.expiries = nil
	}
	switch {
	case endsHold(p):
		h.holders--
		h.freed = *e
	case p.New.IsHolder() && !p.Old.IsHolder():
		h.holders++
	}
}

// vacancyBefore returns the vacancy that ends when a waiter acquires the lock in an event.
func (h *handovers) vacancyBefore(acquisition *trace.Event, waiter *trace.ProcChange) Vacancy {
	const reactionTime = 5 * time.Second // after a longer time, the expiry does not explain the wait
	expiry := h.awaitedExpiry(waiter)
	switch {
	case expiry != nil && acquisition.At.Sub(expiry.At) < reactionTime: // this also covers one of several locks or permits
		crash := h.crashes[expiry.Peer]
		return Vacancy{Length: acquisition.At.Sub(crash.At), Crashed: crash.Node, Expiry: expiry.N, start: crash.N, End: acquisition.N}
	case h.holders == 0:
		since := max(h.freed.At, waiter.Old.Since)
		return Vacancy{Length: acquisition.At.Sub(since), Crashed: trace.NoNode, start: h.freed.N, End: acquisition.N}
	}
	return Vacancy{}
}

// awaitedExpiry returns the last expiry that removed a claim from a waiter's way. It returns nil if there is none, or if the claims
// of several crashed clients were in the way, because no one crash then explains the wait.
func (h *handovers) awaitedExpiry(waiter *trace.ProcChange) (awaited *trace.Event) {
	for _, e := range h.expiries {
		if e.At <= waiter.Old.Since || !h.wasInTheWay(&e, waiter.Node) {
			continue
		}
		if awaited != nil && awaited.Peer != e.Peer {
			return nil
		}
		awaited = &e
	}
	return awaited
}

// wasInTheWay reports whether, just before an expiry, its client had the lock that a waiter requested, or a claim that the waiter
// was queued behind.
func (h *handovers) wasInTheWay(expiry *trace.Event, waiter trace.Node) bool {
	c := h.trace.Cursor()
	c.Seek(expiry.N)
	v := view.At(c)
	requested := c.State().Procs[waiter].LatestHold.Lock
	isOwned := func(claim view.Claim) bool { return claim.Owner == expiry.Peer }
	hasLock := func(claim view.Claim) bool {
		return isOwned(claim) && claim.First && h.trace.LockOf(claim.Lock) == requested
	}
	return slices.ContainsFunc(v.Claims(), hasLock) || slices.ContainsFunc(v.BlockingClaims(waiter), isOwned)
}
