package judge

import (
	"slices"
	"time"

	"lockstep/trace"
	"lockstep/zk"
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
	v.Symptom, v.Reasons = s.diagnoseOverlap(c, holder, e)
	if v.Symptom == TwoHolders {
		v.order = s.compareOrders(c, holder)
	}
	if v.order == ordersDiffer && s.isPlain() { // sorting by name needs no fault to show
		v.Symptom, v.Reasons = Misordered, nil
	}
	if v.Symptom == TwoHolders && watching && e.Silence >= longSilence {
		v.Triggers = AfterLongHold
		v.Reasons = append(v.Reasons, Reason{Cause: WaitedLong, Who: c.Index, Other: holder.Index, Time: e.Silence})
	}
	v.Reasons = slices.Concat(v.Reasons, []Reason{c.becauseOf(BothHold, holder, "")})
	if s.layout.Holds {
		s.overlaps = append(s.overlaps, overlap{v, [2]*Client{c, holder}})
	} else {
		s.report(v)
	}
}

// checkBeliefs decides the overlaps whose clients have answered. It also checks that c has stepped down after its expiry,
// if it has had as much time as the run was willing to give it.
func (s *State) checkBeliefs(c *Client, e Event) {
	s.overlaps = slices.DeleteFunc(s.overlaps, func(o overlap) bool {
		answers := []Belief{e.Beliefs[o.clients[0].Index], e.Beliefs[o.clients[1].Index]}
		switch {
		case slices.Contains(answers, No) || !o.clients[0].Holds() || !o.clients[1].Holds():
		case slices.Contains(answers, NotAsked):
			return false
		default:
			s.report(o.Violation)
		}
		return true
	})
	for _, o := range s.Clients {
		switch bothHold := c.Stale && e.Beliefs[c.Index] == Yes && o.Holds() && e.Beliefs[o.Index] == Yes; {
		case !bothHold || e.Took == 0:
		case !c.Told:
			s.Notes.Untold = true
		default:
			reason := Reason{Cause: StillHolds, Who: c.Index, Other: o.Index, Time: e.Took}
			s.report(Violation{Property: Exclusion, Symptom: KeepsHolding, Reasons: []Reason{reason}, Timed: true})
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
	a, b := mine[0], theirs[0]
	if zk.SequenceNumber(a) == "" || zk.SequenceNumber(b) == "" {
		return orderUnknown
	}
	differ := (a < b) != (zk.SequenceNumber(a) < zk.SequenceNumber(b))
	if !differ && s.isPlain() {
		s.Evidence.IgnoresOrder, s.known.IgnoresOrder = true, true
	}
	switch {
	case s.known.IgnoresOrder && s.isPlain():
		return orderIrrelevant
	case differ && c.lastRequest.Op == trace.GetChildren && !c.polled:
		return ordersDiffer
	}
	return orderUnknown
}

// diagnoseOverlap tells why c has acquired the lock although it has a holder. There is no reason if it is unknown.
func (s *State) diagnoseOverlap(c, holder *Client, e Event) (Symptom, []Reason) {
	if s.robbedHolder || c.Robbed || holder.Robbed {
		return Theft, s.theft
	}
	for _, o := range []*Client{c, holder} {
		switch {
		case o.carriedOn != nil && o.lastRequest.Op == trace.NoOp && !o.unanswered && len(s.ClaimsOf(o)) == 0:
			return StaleState, []Reason{o.because(NoRequest, "")}
		case o.unanswered:
			return IgnoredLoss, []Reason{o.because(Unanswered, "")}
		case o.burstLosses > 1 && !s.MayHaveClaim(o): // its library has given up and cleaned up
			return IgnoredLoss, []Reason{o.because(NoZnode, "")}
		case o.Fault == Expiry && o.Excused && len(s.ClaimsOf(o)) == 0:
			return ExpiredWaiter, []Reason{o.because(ExpiredInAcquire, "")}
		}
	}
	departed := s.triggers&(AfterCrash|AfterExpiry) != 0 || s.gaveUp
	for _, o := range []*Client{c, holder} { // the waiter that skips the queue may have returned first
		if departed && (o.notified || s.missedDeletion(o)) {
			return NoRecheck, []Reason{o.because(Unchecked, "")}
		}
	}
	if cause := s.faultyEntry(c, e); cause != "" {
		return TwoHolders, []Reason{c.because(cause, c.lastRequest.Path)}
	}
	return TwoHolders, nil
}

// faultyEntry returns what is wrong with the last thing that c did before its acquire succeeded, or "".
func (s *State) faultyEntry(c *Client, e Event) Cause {
	switch last, z := c.lastRequest, s.znodes[c.lastRequest.Path]; {
	case c.Fault != 0: // a library may have sent requests or events of its own
	case e.Queued: // the last request is asynchronous, and has not been served
	case !s.acquireSent:
		return NoRequests
	case last.Op == trace.NoOp:
		return NoRequest
	case z == nil || !z.isClaim || z.owner == c:
	case last.Op == trace.Create:
		return CreateFailed
	case last.Watch && !c.notified:
		return Unnotified
	}
	return ""
}
