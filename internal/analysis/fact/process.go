package fact

import (
	"slices"

	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// This file finds the changes in a process's phase, and the violations that acquisitions cause.

func (s *scanner) processChanges(e *trace.Event) {
	for p := range trace.ChangesOf[*trace.ProcChange](e.Changes) {
		if p.Old.Phase != p.New.Phase {
			s.phaseChange(e, p)
		}
		if p.Old.ConnState != p.New.ConnState && s.service.Sessions {
			s.sessionChange(e, p)
		}
	}
}

func (s *scanner) phaseChange(e *trace.Event, p *trace.ProcChange) {
	reason := Fact{Text: e.Text}
	if p.Old.Phase == trace.Releasing && p.New.Holds == "" && p.New.Phase != trace.Failed {
		s.releaseReturns(e, p)
	}
	switch p.New.Phase {
	case trace.Holding, trace.Idle:
		switch {
		case p.Acquires():
			s.acquisition(e, p.Node)
		case e.Text == "":
		case p.Old.Phase == trace.Acquiring:
			s.addSetback(e, AcquireFails)
			if c := s.end.ClaimOf(p.Node); c != nil && s.keys == nil && s.state.Procs[p.Node].Phase == trace.Idle {
				s.add(e, LeavesClaim, p.Node, Fact{Path: c.Name})
			}
		default:
			s.addSetback(e, CallFails)
		}
	case trace.Running:
		s.add(e, CallsFunction, p.Node, reason)
	case trace.Acquiring:
		s.add(e, RequestsLock, p.Node, Fact{})
	case trace.Releasing:
		s.add(e, s.releaseKind(e, p), p.Node, Fact{})
	case trace.Failed:
		s.add(e, FailsWithReason, p.Node, reason)
	case trace.Done:
		if c := s.end.ClaimOf(p.Node); c != nil && c.First && s.keys == nil && p.New.LatestHold.Lock != "" {
			s.add(e, FinishesWithClaim, p.Node, Fact{Path: c.Name})
		} else {
			s.add(e, Finishes, p.Node, Fact{})
		}
	}
}

// gaveUpReason is the value by which traces of every version record that a client gave up its wait. It is part of their
// format, and no message.
const gaveUpReason = "gave up waiting"

// EndsInGivingUp reports whether e records that a client has given up its wait for a lock.
func EndsInGivingUp(e *trace.Event) bool { return e.Kind == trace.Phase && e.Text == gaveUpReason }

// WithheldWriteReason is the text of the event in which a job skips its write because the recipe's "holds" has not confirmed
// the lock. Trace files store it, so it cannot be reworded.
const WithheldWriteReason = "it may have lost the lock, so it does not write"

// addSetback reports the error that a client survives in e as a fact of the given kind. Giving up is no error.
func (s *scanner) addSetback(e *trace.Event, kind *Kind) {
	if EndsInGivingUp(e) {
		s.add(e, GivesUp, e.Node, Fact{})
	} else {
		s.add(e, kind, e.Node, Fact{Text: e.Text})
	}
}

// IsGivingUp reports whether a client's call of acquire ends in giving up soon after an event, with no further wait.
func IsGivingUp(c *trace.Cursor, client trace.Node, event int) bool {
	for n := event + 1; n < min(c.Trace().Len(), event+maxLookback); n++ {
		if e := c.At(n); e.Node == client && (e.Kind == trace.Phase || e.Kind == trace.Wait) {
			return EndsInGivingUp(&e)
		}
	}
	return false
}

func (s *scanner) releaseKind(e *trace.Event, p *trace.ProcChange) *Kind {
	switch {
	case s.service.Sessions && s.before(e.N).State().Sessions[p.New.Session].State == trace.SessionTimeout:
		return ReleasesAfterExpiry
	case releasesNothing(p):
		return ReleasesNothing
	case s.state.Procs[p.Node].Phase == trace.Holding && p.New.Holds != "" && s.next(p.Node, e.N) == NoAction:
		return ReleasesOneHold
	case p.New.Holds.Contains(p.New.LatestHold.Lock) && p.New.ConnState == trace.Connected && s.keys == nil:
		return ReleasesOneHold
	case p.New.ConnState == trace.Disconnected && s.before(e.N).ClaimOf(p.Node) != nil:
		return ReleasesOffline
	}
	return ReleaseStarted
}

// releasesNothing reports whether a call of release names none of the process's holds.
func releasesNothing(p *trace.ProcChange) bool {
	return p.New.Holds != "" && p.New.Holds == p.Old.Holds
}

// releaseReturns marks the release that returns in e as completed if it has removed the process's claim. It reports a
// claim that remains after a release that has not even waited for a server.
func (s *scanner) releaseReturns(e *trace.Event, p *trace.ProcChange) {
	start := s.latest(p.Node, ReleaseStarted)
	if start == nil {
		return
	}
	hadLock := !s.before(start.Event).Stale(p.Node)
	returnsAtOnce := start.At == e.At && s.cause(e).Kind != trace.Recv
	switch c := s.after(e.N).ClaimOf(p.Node); {
	case c == nil:
		start.Completed = hadLock
	case c.First && !c.Former && returnsAtOnce:
		s.add(e, ReleaseIsEmpty, p.Node, Fact{Path: c.Name})
	}
}

// acquisition reports that process n acquires a lock in e, and on what grounds.
func (s *scanner) acquisition(e *trace.Event, n trace.Node) {
	grounds := s.latest(n, CreatesZnode, IsFirst)
	explained := grounds != nil && grounds.Event >= s.detailFrom
	if s.keys != nil {
		s.keys.acquired(e, n)
		explained = len(s.keys.masters) <= 1
	}
	p := s.state.Procs[n]
	over := !p.IsHolder() || p.Phase == trace.Releasing
	kind := HoldsWithReason
	f := Fact{Text: e.Text}
	switch {
	case s.keys == nil && e.Cause >= 0 && s.cause(e).Msg.Class == trace.Notice:
		kind = HoldsOnWakeup
		others := s.conflicting(e, n)
		then := s.after(e.N)
		if i := slices.IndexFunc(others, func(other trace.Node) bool { return other != n && then.HasLock(other) }); i >= 0 {
			kind = HoldsBeforeRelease
			f.Other = others[i]
		}
	case s.lacksGrant(e, n):
		kind = HoldsWithoutClaim
	case explained && over:
		kind = Held
	case explained:
		kind = NowHolds
	case over:
		kind = HeldWithReason
	}
	s.add(e, kind, n, f)
}

// lacksGrant reports whether the servers do not grant process n the lock that it acquires in e. The end of the step
// decides, except that a ZooKeeper client that no longer holds the lock by then is judged at e.
func (s *scanner) lacksGrant(e *trace.Event, n trace.Node) bool {
	lacksLock := func(v *view.View) bool { // the client may have lost only another lock that it holds
		return v.Stale(n) && v.Only(s.after(e.N).State().Procs[n].LatestHold.Lock).Stale(n)
	}
	if lacksLock(s.end) {
		return true
	}
	return s.keys == nil && lacksLock(s.after(e.N)) && !s.state.Procs[n].IsHolder()
}

// conflicting returns the holders of the lock that n acquires in e, in order of acquisition, if they exceed its permits.
func (s *scanner) conflicting(e *trace.Event, n trace.Node) []trace.Node {
	for _, v := range s.trace.Summary().Violations {
		persists := v.To == trace.Forever || v.To >= e.At
		switch {
		case v.Event == e.N:
			return v.Holders
		case v.Event < e.N && persists: // the client may be joining an overlap
			then := s.after(e.N)
			procs := then.Only(then.State().Procs[n].LatestHold.Lock).State().Procs
			if holders := s.trace.Conflicting(procs); slices.Contains(holders, n) {
				return append(slices.DeleteFunc(holders, func(holder trace.Node) bool { return holder == n }), n)
			}
		}
	}
	return nil
}

// violations reports each overlap of holders that starts in the examined events, and which of them have lost the lock
// without knowing.
func (s *scanner) violations() {
	overlaps := s.trace.Summary().Violations
	for i, v := range overlaps {
		isExamined := s.first <= v.Event && v.Event < s.cursor.N()
		isContinuation := isExamined && i > 0 && s.continues(overlaps[i-1], v)
		if !isExamined || isContinuation {
			continue
		}
		e := s.cursor.At(v.Event)
		for _, n := range v.Holders {
			then := s.after(e.N)
			switch {
			case then.HasLock(n), s.trace.Anonymous(): // without tokens, the run does not show whose key it is
			case s.keys != nil && !s.wasGranted(n, e.N):
				s.add(&e, UnawareOfNoClaim, n, Fact{})
			case s.keys != nil:
				s.add(&e, UnawareOfLoss, n, Fact{})
			case then.State().Procs[n].Reopening: // its library knows of the expiry
			case then.State().Sessions[then.State().Procs[n].Session].State == trace.SessionTimeout:
				s.add(&e, UnawareOfExpiry, n, Fact{})
			}
		}
		s.facts = append(s.facts, violation(s.cursor, e.N, v.Holders))
	}
}

// continues reports whether an overlap only adds a later holder to the hold that began the previous one.
func (s *scanner) continues(previous, v trace.Violation) bool {
	reacquires := func(l trace.Landmark) bool { return l.Kind == trace.AcquiredMark && l.Node == v.Holders[0] }
	return previous.Holders[0] == v.Holders[0] && !slices.ContainsFunc(landmarksIn(s.trace, previous.Event, v.Event+1), reacquires)
}

// wasGranted reports whether the servers granted process n the lock at its latest acquisition up to the given event.
func (s *scanner) wasGranted(n trace.Node, event int) bool {
	for _, l := range slices.Backward(landmarksIn(s.trace, 0, event+1)) {
		if l.Kind == trace.AcquiredMark && l.Node == n {
			return s.after(l.Event).HasLock(n)
		}
	}
	return false
}

// violation returns the fact that the acquisition in the given event makes the holders conflict.
func violation(c *trace.Cursor, event int, holders []trace.Node) Fact {
	e := c.At(event)
	kind := Violation
	f := Fact{Nodes: holders}
	for p := range trace.ChangesOf[*trace.ProcChange](e.Changes) {
		f.Path = p.New.LatestHold.Lock
		f.Total = c.Trace().Permits[p.New.LatestHold.Lock]
	}
	if f.Total > 1 && len(holders) > f.Total {
		kind = TooManyHolders
	}
	return at(&e, kind, trace.NoNode, f)
}
