package scenarios

import (
	"slices"
	"time"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A healthy holder releases only when the script, the user or the move "finish" orders it to. If that order comes too late, the holder
// loses its lease through no fault of the lock. A driven run prevents most such losses by stopping once it is idle. It cannot stop any
// earlier, because released links count its events.
//
// A holdWatch therefore only observes the remaining losses. recording_overhold.go decides which of them Lockstep has caused.

// reactionTime is the time within which the loss of a lock counts as the effect of a clock jump, or of a race with its acquisition.
const reactionTime = time.Second

// A lapse is the end of the lease of healthy holders that wait for an order, and do not renew it.
type lapse struct {
	findings.Overhold
	isDriven bool // the script had stopped
	step     Pos  // where the script was waiting otherwise
}

// An idleHold is a hold whose client waits for an order.
type idleHold struct {
	since int // the number of events at which it began to wait
	// settledAt is the number of events at which the run first settled after the latest action. Until isSettled is set, it is the
	// first step boundary after that action.
	settledAt int
	isSettled bool
}

// A holdWatch finds the lapses of a simulated run, up to its first overlap.
type holdWatch struct {
	stepped     *steppedRun
	cursor      *trace.Cursor
	storesLease bool // the recipe may keep its lease as a timestamp, whose end shows only when another client takes the lock over

	events, actions int // the numbers that have been examined
	holds           map[trace.Node]*idleHold
	lapses          []lapse
	isOver          bool
}

// mayHaveLease reports whether a holder of the plan's lock can lose it just by keeping it for too long.
func (p *Plan) mayHaveLease() bool {
	if !p.UsesLock() {
		return false
	}
	return p.service().Leases || readsClock(p.Recipe)
}

func newHoldWatch(stepped *steppedRun) *holdWatch {
	plan := stepped.runner.plan
	if !plan.mayHaveLease() {
		return &holdWatch{isOver: true}
	}
	return &holdWatch{stepped: stepped, cursor: stepped.Trace().Cursor(), storesLease: readsClock(plan.Recipe), holds: map[trace.Node]*idleHold{}}
}

// observe must be called at each step boundary.
func (w *holdWatch) observe() {
	if w.isOver {
		return
	}
	t := w.stepped.Trace()
	hasActed := w.stepped.whatIf.made+len(w.stepped.simClock.log.actions) != w.actions
	if len(w.holds) > 0 && !hasActed && !w.isUsersWait() {
		w.examineStep()
	}
	w.events = t.Len()
	w.actions = w.stepped.whatIf.made + len(w.stepped.simClock.log.actions)
	w.updateHolds(hasActed)
	w.isOver = len(t.Summary().Violations) > 0
}

// isUsersWait reports whether time passes because the user has asked for that.
func (w *holdWatch) isUsersWait() bool {
	r, wait := w.stepped.runner, w.stepped.wait
	isTimed := wait != nil && wait.step != nil && wait.step.Kind == Wait
	return isTimed && r.mode.has(driven) && !r.finishing.isActive
}

func (w *holdWatch) updateHolds(hasActed bool) {
	t, simulation := w.stepped.Trace(), w.stepped.simulation
	isIdle := func(n trace.Node) bool { return t.Head().Procs[n].IsHolder() && simulation.world.AwaitsOrder(n, GoOn) }
	for n := range w.holds {
		if !isIdle(n) {
			delete(w.holds, n)
		}
	}
	for _, n := range t.Summary().Holders {
		if !isIdle(n) {
			continue
		}
		h := w.holds[n]
		if h == nil {
			h = &idleHold{since: t.Len(), settledAt: t.Len()}
			w.holds[n] = h
		}
		if hasActed {
			h.settledAt = t.Len()
			h.isSettled = false
		}
		if !h.isSettled && simulation.Settled() {
			h.settledAt = t.Len()
			h.isSettled = true
		}
	}
}

// examineStep notes a lapse among the events of the latest simulator step.
func (w *holdWatch) examineStep() {
	t := w.stepped.Trace()
	taker := trace.NoNode // the waiter whose request the server is processing
	for n := w.events; n < t.Len(); n++ {
		e := w.cursor.At(n)
		if e.Kind == trace.Recv && e.Msg.Class == trace.Request && t.Head().Procs[e.Peer].WantsLock() {
			taker = e.Peer
		}
		expires := servicetraits.ExpiresOwnedKey(&e) || fact.IsTokenlessExpiry(t, &e)
		if expires {
			taker = trace.NoNode // the server has ended the lease, whichever request made it look
		}
		takesOver := w.storesLease && taker != trace.NoNode && replacesData(&e)
		mayEndLease := expires || takesOver
		if mayEndLease && w.noteLapse(&e, taker) {
			return
		}
	}
}

// replacesData reports whether an event may overwrite or delete a key, a row or a znode.
func replacesData(e *trace.Event) bool {
	return slices.ContainsFunc(e.Changes, func(c trace.Change) bool {
		if key, isKey := c.(*trace.KeyChange); isKey {
			return key.Old.Kind != trace.NoKey
		}
		_, isZnode := c.(*trace.ZnodeChange)
		return isZnode
	})
}

// noteLapse reports whether an expiry, or the request of a taker, is a lapse. It is not if any holder is paused or partitioned, because
// that holder would have lost its lease anyway.
func (w *holdWatch) noteLapse(e *trace.Event, taker trace.Node) bool {
	t, r := w.stepped.Trace(), w.stepped.runner
	if slices.ContainsFunc(t.Summary().Holders, w.isImpaired) || w.followsClockJump(e) {
		return false
	}
	l := lapse{IdleFrom: e.N, Event: e.N, isDriven: r.mode.has(driven)}
	for _, n := range t.Summary().Holders {
		h := w.holds[n]
		if h == nil {
			continue
		}
		if taker != trace.NoNode && !w.needsLongHold(n, taker, e) { // an earlier release would not have prevented it
			continue
		}
		if w.losesLock(n, h, e) && !w.hasRenewed(n, h.since) {
			l.Clients = append(l.Clients, t.Name(n))
			l.IdleFrom = min(l.IdleFrom, h.settledAt)
		}
	}
	if l.Clients == nil {
		return false
	}
	if wait := w.stepped.wait; wait != nil && wait.step != nil {
		l.step = wait.step.Pos
	}
	w.lapses = append(w.lapses, l)
	return true
}

// isImpaired reports whether a client is paused, or cannot reach a majority of the servers that grant the lock.
func (w *holdWatch) isImpaired(client trace.Node) bool {
	t := w.stepped.Trace()
	if !w.stepped.runner.isHealthy(t.Name(client)) {
		return true
	}
	masters := view.Masters(t.Head())
	cut := 0
	for _, master := range masters {
		if t.Head().Links[trace.NewLinkKey(client, master)].Partitioned {
			cut++
		}
	}
	return cut > 0 && 2*cut >= len(masters)
}

// losesLock reports whether the servers granted a holder its lock before the step of an event, and no longer do. An earlier loss
// counts too once the holder has been idle for a whole lease, because it would have lost the lock by then without any fault.
func (w *holdWatch) losesLock(holder trace.Node, h *idleHold, e *trace.Event) bool {
	t := w.stepped.Trace()
	if t.Anonymous() || fact.IsTokenlessExpiry(t, e) { // the key has no owner in the trace, so it counts for every holder
		return true
	}
	isStaleAfter := func(events int) bool {
		c := t.Cursor()
		c.Seek(events)
		return view.At(c).Stale(holder)
	}
	hasIdledForLease := e.At.Sub(w.cursor.At(h.since-1).At) >= w.stepped.simulation.Timing().Timeout
	if !isStaleAfter(t.Len()) {
		return false
	}
	return hasIdledForLease || !isStaleAfter(w.events)
}

// hasRenewed reports whether a holder has sent a request to a server while it waited for an order.
func (w *holdWatch) hasRenewed(holder trace.Node, since int) bool {
	t := w.stepped.Trace()
	for n := since; n < t.Len(); n++ {
		e := w.cursor.At(n)
		if e.Node == holder && e.Kind == trace.Send && e.Msg.Class == trace.Request && t.Nodes[e.Peer].Role == trace.Server {
			return true
		}
	}
	return false
}

// followsClockJump reports whether the clock of an event's server has just jumped.
func (w *holdWatch) followsClockJump(e *trace.Event) bool {
	return slices.ContainsFunc(w.clockJumps(e.Node), func(jump trace.Event) bool { return e.At.Sub(jump.At) < reactionTime })
}

// needsLongHold reports whether a taker could replace a holder's stored lease only because time had passed. That is not so if the
// hold has just begun, or if the taker's clock has jumped over the rest of the lease.
func (w *holdWatch) needsLongHold(holder, taker trace.Node, e *trace.Event) bool {
	lease := w.stepped.simulation.Timing().Timeout
	since := w.stepped.Trace().Head().Procs[holder].Since
	if e.At.Sub(since) < min(reactionTime, lease/2) {
		return false
	}
	var ahead time.Duration
	for _, jump := range w.clockJumps(taker) {
		ahead += jump.By
		if max(0, jump.At.Sub(since))+ahead >= lease {
			return false
		}
	}
	return true
}

func (w *holdWatch) clockJumps(node trace.Node) (jumps []trace.Event) {
	for _, l := range w.stepped.Trace().Summary().Landmarks {
		if l.Kind != trace.FaultMark || l.Node != node {
			continue
		}
		if e := w.cursor.At(l.Event); e.Fault == fault.JumpClock {
			jumps = append(jumps, e)
		}
	}
	return jumps
}
