package judge

import (
	"slices"
	"time"

	"lockstep/internal/analysis/cause"
	"lockstep/trace"
)

// This file decides whether two clients hold the lock, and why.

// longSilence is a wait for a notification that only a long hold or a very busy machine causes.
const longSilence = 2 * time.Second

// An overlap is a violation that stands unless one of its two clients says that it no longer holds the lock.
type overlap struct {
	Violation
	clients [2]*Client
}

// NeedsSurvey reports whether the holders must be asked if they still hold the lock.
func (s *State) NeedsSurvey() bool { return len(s.overlaps) > 0 }

// noteOverlap records that the acquire of c returns in e although the lock has a holder. watching tells whether c was
// still waiting for a notification.
func (s *State) noteOverlap(c, holder *Client, e Event, watching bool) {
	v := Violation{Property: Exclusion}
	v.Symptom, v.Reasons = s.diagnoseOverlap(c, holder)
	if v.Symptom == TwoHolders {
		v.order = s.compareOrders(c, holder)
	}
	if v.order == ordersDiffer && s.isPlain() { // sorting by name needs no fault to show
		v.Symptom = Misordered
		v.Reasons = nil
	}
	both := c.becauseOf(BothHold, holder, "")
	if v.blames(holder) {
		both = holder.becauseOf(FalseHolder, c, "")
	}
	ranOutOfPatience := watching && e.Silence >= longSilence
	if v.Symptom == TwoHolders && ranOutOfPatience {
		v.Triggers = AfterLongHold
		v.Reasons = append(v.Reasons, Reason{Cause: WaitedLong, Who: c.Index, Other: holder.Index, Time: e.Silence})
	}
	v.Reasons = slices.Concat(v.Reasons, []Reason{both})
	if s.layout.Holds {
		s.overlaps = append(s.overlaps, overlap{v, [2]*Client{c, holder}})
		return
	}
	if holder.Excused { // the fault may have made it step down, which only "holds" can show
		v.Reasons = append(v.Reasons, holder.because(AssumedHolder, ""))
	}
	s.report(v)
}

// blames reports whether the diagnosis of an overlap finds fault with the acquire of c. After a theft, it names the thief,
// whose acquire may have been sound.
func (v *Violation) blames(c *Client) bool {
	return v.Symptom != Theft && len(v.Reasons) > 0 && v.Reasons[0].Who == c.Index
}

// checkBeliefs decides the overlaps whose clients have answered. It also checks that c has stepped down after its expiry,
// if it has had as much time as the run was willing to give it.
func (s *State) checkBeliefs(c *Client, e Event) {
	s.overlaps = slices.DeleteFunc(s.overlaps, func(o overlap) bool { return s.decideOverlap(o, e.Beliefs) })
	timeIsUp := e.Took != 0
	if timeIsUp && c.Stale && e.Beliefs[c.Index] == Yes {
		s.checkStaleHolder(c, e)
	}
}

// decideOverlap reports the violation of an overlap if it stands. It returns false if the overlap needs another survey.
func (s *State) decideOverlap(o overlap, beliefs []Belief) (decided bool) {
	a, b := o.clients[0], o.clients[1]
	answers := []Belief{beliefs[a.Index], beliefs[b.Index]}
	steppedDown := slices.Contains(answers, No)
	bothHold := a.Holds() && b.Holds()
	switch {
	case steppedDown || !bothHold:
		return true
	case slices.Contains(answers, NotAsked):
		return false
	}
	s.report(o.Violation) // a client that cannot answer counts as a holder
	return true
}

// checkStaleHolder judges a client that still answers yes to "holds" long after its session has expired. That is a
// violation if it has a successor, and has been notified of the expiry or has been cut off all that time.
func (s *State) checkStaleHolder(c *Client, e Event) {
	for _, o := range s.Clients {
		isSuccessor := o.Holds() && e.Beliefs[o.Index] == Yes
		report := func(symptom Symptom, cause Cause) {
			reason := Reason{Cause: cause, Who: c.Index, Other: o.Index, Time: e.Took}
			s.report(Violation{Property: Exclusion, Symptom: symptom, Reasons: []Reason{reason}, Timed: true})
		}
		switch {
		case !isSuccessor:
		case c.Told:
			report(KeepsHolding, StillHolds)
		case c.IsCut:
			report(HoldsWhileCut, HoldsInPartition)
		default:
			s.Notes.Untold = true
		}
	}
}

// isPlain reports whether the run has no fault, and no sequence numbers that could be misread.
func (s *State) isPlain() bool { return s.faults == 0 && s.triggers&AfterHighSequence == 0 }

// compareOrders tells whether c may have entered because it sorts the queue by name.
func (s *State) compareOrders(c, holder *Client) order {
	mine, theirs := s.ClaimsOf(c), s.ClaimsOf(holder)
	if len(mine) == 0 || len(theirs) == 0 {
		return orderUnknown
	}
	a, b := s.describe(mine[0]), s.describe(theirs[0])
	if !a.IsSequential() || !b.IsSequential() {
		return orderUnknown
	}
	differ := cause.NamesMislead(a, b)
	if !differ && s.isPlain() {
		s.Evidence.IgnoresOrder = true
		s.known.IgnoresOrder = true
	}
	decidedFromList := c.listedLast && !c.polled
	switch {
	case s.known.IgnoresOrder && s.isPlain():
		return orderIrrelevant
	case differ && decidedFromList:
		return ordersDiffer
	}
	return orderUnknown
}

// diagnoseOverlap tells why c has acquired the lock although it has a holder. Either may be at fault, because a wrong
// success on a free lock shows only when the next client enters. There is no reason if it is unknown.
func (s *State) diagnoseOverlap(c, holder *Client) (Symptom, []Reason) {
	if s.robbedHolder || c.Robbed || holder.Robbed {
		return Theft, s.theft
	}
	if s.lostClaimWithSession(holder) {
		return DroppedSession, []Reason{holder.because(holder.droppedSession, "")}
	}
	if holder.deletedInHold != nil && !s.HasClaim(holder) {
		return OwnDeletion, holder.deletedInHold
	}
	for _, o := range []*Client{c, holder} {
		switch kind := s.mistakeOf(o); {
		case o.removedClaim != "" && !o.entry.hasClaim():
			return RemovedWaiter, []Reason{o.because(Removed, o.removedClaim)}
		case kind == cause.StaleState:
			return StaleState, []Reason{o.because(NoRequest, "")}
		case kind == cause.IgnoredLoss:
			return IgnoredLoss, []Reason{o.because(Unanswered, "")}
		case o.entry.followsBurst && !s.MayHaveClaim(o): // its library has given up and cleaned up
			return IgnoredLoss, []Reason{o.because(NoZnode, "")}
		case kind == cause.ExpiredWaiter && !o.entry.hasClaim(): // otherwise it has queued again
			return ExpiredWaiter, []Reason{o.because(ExpiredInAcquire, "")}
		}
	}
	for _, o := range []*Client{c, holder} { // the waiter that skips the queue may have returned first
		if s.mistakeOf(o).TakesChangeAsTurn() && s.mayHaveTrustedChange(o) {
			return NoRecheck, []Reason{o.because(Unchecked, "")}
		}
	}
	return TwoHolders, s.explainEntries(c, holder)
}

// lostClaimWithSession reports whether a holder has given up the session that owned its claim.
func (s *State) lostClaimWithSession(holder *Client) bool {
	return holder.droppedSession != "" && holder.entry.hasClaim() && !s.HasClaim(holder)
}

// mistakeOf returns the way in which c has entered, in case that was wrong.
func (s *State) mistakeOf(c *Client) cause.Kind { return cause.OfEntry(s.acquireOf(c)).Kind }

// mayHaveTrustedChange reports whether a change to the znode that c waited for can have misled it. That needs an owner that
// has left the queue without ever holding the lock. If the lock is known to look again when it is notified, then its wait
// has ended for another reason, such as a timeout at the same moment.
func (s *State) mayHaveTrustedChange(c *Client) bool {
	someoneLeft := s.triggers&(AfterCrash|AfterExpiry|AfterRemoval) != 0 || s.gaveUp
	mayTrustNotification := c.foundNone || !s.known.Rechecks
	return someoneLeft && mayTrustNotification
}

// noteRecheck records whether request m of c lists the queue because the znode that c watched has been deleted.
func (s *State) noteRecheck(c *Client, m trace.Msg) {
	followsDeletion := c.notified && c.lastRequest.Watch && s.znodes[c.lastRequest.Path] == nil
	if followsDeletion && m.Op == trace.GetChildren && c.Fault == 0 {
		s.Evidence.Rechecks = true
	}
}
