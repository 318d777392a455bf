package judge

import (
	"slices"
	"time"

	"lockstep/trace"
)

// This file decides whether an acquire had a reason to give up. A holder, a fault and Lockstep's own delays are reasons.
// Other waiters alone are not, because a lock with a timeout would then end every stall before Lockstep could see it.
//
// If nothing but the waiters can be in the way, the timeout that ends it is a violation.
// Anything else, such as a leftover znode or a lease, may go away in time, so the client gets a last chance: Lockstep leaves
// the lock alone for the patience, and then calls acquire once more.

// noticeable is the shortest stall or delay that counts. A busy machine causes shorter ones.
const noticeable = 500 * time.Millisecond

// A stall is a period in which clients wait for a free lock, and no claim is created or deleted. Its lengths are on the
// program's clock, and exclude the time in which Lockstep holds a message back.
type stall struct {
	length    time.Duration
	spent     map[*Client]time.Duration // by the current call of each waiter
	looked    map[*Client]bool          // the waiter has read the lock again, and has found it unchanged
	diagnosis *Violation                // from before any waiter began to give up
}

func (s *State) endStall() {
	s.stall = stall{spent: map[*Client]time.Duration{}, looked: map[*Client]bool{}}
}

// tick advances the program's clock.
func (s *State) tick(e Event) {
	waiters := slices.DeleteFunc(slices.Clone(s.Clients), func(c *Client) bool { return !c.In(trace.Acquiring) })
	for _, c := range waiters {
		c.elapsed += e.Took
	}
	if !e.Queued {
		s.sinceProgress += e.Took
		for _, c := range waiters {
			c.silentFor += e.Took
		}
	}
	if !s.hasOnlyWaiters() {
		return
	}
	if e.Queued {
		for _, c := range waiters {
			c.heldBackFor += e.Took
		}
		return
	}
	s.stall.length += e.Took
	for _, c := range waiters {
		s.stall.spent[c] += e.Took
		c.idleFor = max(c.idleFor, s.stall.spent[c])
		c.sleptFor = max(c.sleptFor, s.stall.spent[c])
	}
	if s.stall.length < noticeable || slices.ContainsFunc(waiters, s.mayBeAsleep) {
		return
	}
	if s.stall.diagnosis == nil {
		s.stall.diagnosis = s.diagnoseWaiters(waiters)
	}
	for _, c := range waiters {
		if s.stall.spent[c] > c.stalledFor {
			c.stalledFor = s.stall.spent[c]
			c.stalledBy = s.stall.diagnosis
		}
	}
}

// hasOnlyWaiters reports whether nothing but another waiter can be in a waiter's way.
func (s *State) hasOnlyWaiters() bool {
	if s.isTaken() || s.interruptedWinner { // a lock may wait for the lease of a holder that has failed
		return false
	}
	return !slices.ContainsFunc(s.Clients, s.mayBeRecovering) && !s.anyClaim(s.isLeftover)
}

// isTaken reports whether some client holds the lock or is releasing it.
func (s *State) isTaken() bool {
	return slices.ContainsFunc(s.Clients, func(c *Client) bool { return c.In(trace.Holding) || c.In(trace.Releasing) })
}

// mayBeRecovering reports whether a fault of c may still keep the others waiting.
func (s *State) mayBeRecovering(c *Client) bool {
	hasPlace := c.Active() || s.MayHaveClaim(c)
	return c.Fault != 0 && hasPlace
}

// mayBeAsleep reports whether c belongs to a lock that polls, and may not yet have seen that the lock is free.
func (s *State) mayBeAsleep(c *Client) bool {
	return s.known.Sleeps && !c.usesWatches() && !s.stall.looked[c]
}

// usesWatches reports whether the client has set a watch, and so should not need a timer to notice a change.
func (c *Client) usesWatches() bool { return len(c.watches) > 0 || c.watched }

// noteSleep records that the acquire of c has succeeded. If a stall has thus ended without a watch, the lock polls.
func (s *State) noteSleep(c *Client) {
	if c.sleptFor >= noticeable && !c.usesWatches() {
		s.Evidence.Sleeps = true
		s.known.Sleeps = true
	}
}

// forgetSleeps records that a claim of owner has been deleted. The others may have waited for that, instead of sleeping.
func (s *State) forgetSleeps(owner *Client) {
	for _, c := range s.Clients {
		if c != owner {
			c.sleptFor = 0
		}
	}
}

// diagnoseWaiters returns the violation that stands if one of the waiters gives up.
func (s *State) diagnoseWaiters(waiters []*Client) *Violation {
	v := s.findStuck(waiters, false)
	v.Property = Availability
	v.Reasons = slices.DeleteFunc(withoutBlocked(v.Reasons), func(r Reason) bool {
		return r.Cause == Alone && !s.stall.looked[s.Clients[r.Who]] // it may never have seen that it is alone
	})
	if v.Symptom == Stuck || v.Symptom == WatcherFailed { // both say that the call never returns
		v.Symptom = Refusal
		for _, c := range waiters {
			if z := s.znodes[c.WaitsOn]; z != nil && z.owner != nil {
				v.Reasons = append(v.Reasons, c.becauseOf(Watched, z.owner, c.WaitsOn))
			}
		}
	}
	v.addException(waiters)
	return v
}

// withoutBlocked removes the statement that a call does not return.
func withoutBlocked(reasons []Reason) []Reason {
	return slices.DeleteFunc(reasons, func(r Reason) bool { return r.Cause == Blocked })
}

// hasMostlyStalled reports whether one stall has taken most of the client's acquire. Otherwise, a holder or Lockstep may
// have left it too little time.
func (c *Client) hasMostlyStalled() bool { return c.isMostOfAcquire(c.stalledFor) }

// isMostOfAcquire reports whether d is noticeable, and is more than half of the client's acquire so far.
func (c *Client) isMostOfAcquire(d time.Duration) bool { return d >= noticeable && 2*d > c.elapsed }

// wasDelayed reports whether Lockstep or a busy machine has used up most of an acquire that gives up in e. The program's
// clock falls behind on a busy machine, but the lock's own does not.
func (c *Client) wasDelayed(e Event) bool {
	if c.call == TryLong {
		return false
	}
	lost := max(c.delay, e.Took-c.elapsed)
	return lost >= noticeable && 2*lost > e.Took
}

// mayHaveTimedOut reports whether the time of an acquire that fails in e may have run out, with no fault to explain the error.
func (c *Client) mayHaveTimedOut(e Event) bool {
	delayedBesideRival := c.contended && c.delay > 0
	hasWaited := c.waitedForRival() || delayedBesideRival || c.wasDelayed(e) || c.hasMostlyStalled()
	return !c.mayFail() && (c.Timed || hasWaited)
}

// checkTimeout checks that the acquire of c, which gives up in e, had a reason to.
func (s *State) checkTimeout(c *Client, e Event) {
	switch {
	case c.mayFail():
	case c.hasMostlyStalled():
		s.reportTimeout(*c.stalledBy, c.because(GaveUpInStall, ""))
	case c.woken && !c.contended && !c.Timed:
		s.report(Violation{Property: Availability, Symptom: Refusal, Reasons: []Reason{c.because(Woken, "")}})
	case c.Timed || c.wasDelayed(e): // a short timeout can run out on any lock
	case c.restedFor > 0:
		s.checkLastChance(c)
	case !c.contended:
		s.report(Violation{Property: Availability, Symptom: Refusal, Reasons: []Reason{c.because(Refused, "")}})
	}
	if !c.Timed && !c.mayFail() {
		s.GaveUpInHold = s.GaveUpInHold || s.isTaken()
		s.IdleBeforeTimeout = max(s.IdleBeforeTimeout, c.idleFor)
		s.DelayedTimeout = s.DelayedTimeout || c.wasDelayed(e) || c.isMostOfAcquire(c.heldBackFor)
	}
	if !s.isTaken() && !c.mayFail() && !s.hadLastChance {
		s.LockedOut = c
	}
	if !s.isBlockedByLeftover() { // that znode is the cause, and the timeout only its effect
		s.gaveUp = true
	}
	s.setPhase(c, trace.Idle)
}

// isBlockedByLeftover reports whether the lock is free, but an earlier call has left a znode in it.
func (s *State) isBlockedByLeftover() bool {
	return !s.isTaken() && s.anyClaim(s.isLeftover)
}

// grantLastChance records that the lock has been left alone for the time in e, and that the next acquire is the last chance.
func (s *State) grantLastChance(e Event) {
	s.LockedOut = nil
	s.hadLastChance = true
	s.rest = e.Took
}

// checkLastChance reports why c has given up although it has had the lock to itself.
func (s *State) checkLastChance(c *Client) {
	v := s.findLeftover([]*Client{c})
	if v == nil {
		v = &Violation{Property: Availability, Symptom: Refusal}
	}
	v.Reasons = withoutBlocked(v.Reasons)
	s.reportTimeout(*v, Reason{Cause: GaveUpAgain, Who: c.Index, Time: c.restedFor})
}

// reportTimeout reports the violation of a stall, with the timeout that has ended it.
func (s *State) reportTimeout(v Violation, timeout Reason) {
	s.checkTheft()
	v.Reasons = slices.Concat(v.Reasons, []Reason{timeout})
	v.Timed = true
	s.report(v)
}

// hasWatched reports whether the client has a watch on the data of a znode, even one that it has abandoned.
func (c *Client) hasWatched(path string) bool {
	_, isSet := c.watches[watch{path: path}]
	return isSet
}
