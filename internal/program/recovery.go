package program

import (
	"slices"
	"time"

	"lockstep/internal/program/judge"
	"lockstep/trace"
)

// This file orders the clients while one of them recovers from a fault. A retry does harm when the lock has changed hands in the
// meantime. Otherwise the scheduler takes a silent client for a blocked one, so a pause in the lock would hide that harm.

const (
	// pollsToSettle is how often a waiter must send one request to have polled twice without a change.
	pollsToSettle = 3

	// repeatsToSettle applies instead if the znodes keep changing, as they do if the waiters queue again for each poll.
	repeatsToSettle = 4 * judge.MinRepeats
)

// A recovery follows the victim of a fault. It has two parts:
//
//  1. While the victim is held back, the others go on until one has acquired the lock, or none can.
//  2. Then the holder keeps the lock until the victim has done what it does about the fault.
type recovery struct {
	victim     *client // nil if no client is recovering
	isHeldBack bool
	holderCall int // the callStep of the client that held the lock at the fault, or 0

	// retryBy limits the wait for the retry of a lost write, which may come from the background. It is zero once the victim has
	// sent a request, or if no write was lost.
	retryBy time.Time

	isQuestioned bool // the victim has answered "holds" during its partition
}

// followRecovery begins the recovery of a client that is about to have a fault. lost is the operation of the request that the
// fault fails, if it is known.
func (r *run) followRecovery(victim *client, lost trace.Op, holdsBack bool) {
	r.recovery = recovery{victim: victim, isHeldBack: holdsBack}
	if holder := r.holder(); holder != nil {
		r.recovery.holderCall = holder.callStep
	}
	if holdsBack && isWrite(lost) {
		r.recovery.retryBy = time.Now().Add(min(r.Hold, r.Patience))
	}
}

// isWrite reports whether an operation changes znodes, so that its client cannot tell what a lost request has done.
func isWrite(op trace.Op) bool {
	return op == trace.Create || op == trace.Delete || op == trace.Set || op == trace.Multi
}

// updateRecovery ends the part of the recovery that is complete, if any.
func (r *run) updateRecovery() {
	rec := &r.recovery
	c := rec.victim
	if c == nil {
		return
	}
	if len(c.requests) > 0 && c.next().Class != trace.Open {
		rec.retryBy = time.Time{}
	}
	if rec.isHeldBack && r.haveOthersHadTheirTurn() {
		rec.isHeldBack = false
		r.noteProgress() // the time without progress was Lockstep's doing
	}
	if !rec.isHeldBack && !c.IsCut && r.hasRecovered(c) {
		*rec = recovery{}
	}
}

// haveOthersHadTheirTurn reports whether the lock has a new holder, or cannot get one while the victim is held back.
func (r *run) haveOthersHadTheirTurn() bool {
	rec := &r.recovery
	isNewHolder := func(c *client) bool { return c.In(trace.Holding) && c.callStep != rec.holderCall }
	mayGetFurther := func(c *client) bool {
		switch {
		case c == rec.victim:
			return false
		case Schedule(r.possibleSteps(c)).hasAny(action.makesCall):
			return true
		case rec.victim.IsCut: // a waiter may be sitting out the holder's lease
			return c.Busy() && r.sinceProgress() <= r.patienceFor(c)
		}
		return !r.hasSettled(c)
	}
	return slices.ContainsFunc(r.clients, isNewHolder) || !slices.ContainsFunc(r.clients, mayGetFurther)
}

// hasRecovered reports whether the victim of a fault has finished handling it.
func (r *run) hasRecovered(c *client) bool {
	switch {
	case c.In(trace.Holding):
		return !c.Stale // otherwise its release is still to come
	case !c.Busy() && !c.Crashed:
		return !c.awaitsReply() && !time.Now().Before(r.recovery.retryBy)
	}
	return r.hasSettled(c)
}

// hasSettled reports whether the call of c, if any, has shown that it cannot get further until another client acts. Unlike
// [run.isAtRest], it outwaits any pause after which the lock would not count as stuck.
func (r *run) hasSettled(c *client) bool {
	switch {
	case !c.Busy(), c.mostPolls() >= pollsToSettle, c.repeats >= repeatsToSettle:
		return true
	case c.awaitsReply(), c.held(trace.Notice) > 0:
		return false
	}
	return c.WaitsOn != "" || r.silence(c) > max(r.patienceFor(c), toTicks(r.Patience))
}

func (r *run) haveAllSettled() bool {
	return !slices.ContainsFunc(r.clients, func(c *client) bool { return !r.hasSettled(c) })
}

// outwaitsPauses reports whether each holder keeps the lock until every waiter has looked at it again, however long that sleeps.
// In real time, that is too slow for all but a delete, which a waiter notices only when the lock changes hands.
func (s *strategy) outwaitsPauses(r *run) bool {
	if s.tour == nil {
		return r.host.isVirtual() && s.slowHolder && s.holdsRetries
	}
	return s.tour.fired && (r.host.isVirtual() || s.tour.probe.action == removal)
}

// mostPolls returns how often the client has sent its most frequent request since another client last changed a znode.
func (c *client) mostPolls() (most int) {
	for _, n := range c.polls {
		most = max(most, n)
	}
	return most
}

// defers reports whether the recovery keeps a step waiting.
func (rec *recovery) defers(st step) bool {
	switch {
	case rec.victim == nil:
		return false
	case st.client != rec.victim.Index:
		return !rec.isHeldBack && st.action == release
	case st.action == serve: // it may reconnect, or its library would give the attempt up
		return rec.isHeldBack && rec.victim.next().Class == trace.Request
	}
	return rec.isHeldBack && st.action.makesCall()
}
