package fact

import "lockstep/trace"

// This file finds the causes that no change to a lock reveals: timers, retries and late heartbeats.

// causes adds such facts for e. They precede the other facts of e, which are their effects.
func (s *scanner) causes(e *trace.Event) {
	switch p := endOfWait(e); {
	case p != nil && s.timesOut(e, p):
		s.add(e, WaitTimesOut, e.Node, Fact{Span: e.At.Sub(p.Old.Since)})
	case s.keys != nil:
	case s.isRetry(e):
		s.add(e, RetriesRequest, e.Node, quoting(e))
	case s.isLateHeartbeat(e):
		s.add(e, LateHeartbeat, e.Peer, Fact{Time: e.At})
	case e.Kind == trace.Send && ProposesExpiry(s.cursor, e) && !s.reachesQuorum(s.before(e.N).State(), e.Node):
		s.add(e, ExpiresWithoutQuorum, e.Node, Fact{})
	}
}

// precedingHeartbeats adds the late heartbeats in the idle time just before the step, which belongs to no step.
func (s *scanner) precedingHeartbeats(from int) {
	start := s.cursor.At(min(from, s.cursor.N()-1))
	for n := from - 1; n >= max(0, from-maxLookback); n-- {
		e := s.cursor.At(n)
		isLockTraffic := e.Kind != trace.Lost && e.Msg.Class.IsLockTraffic()
		endsIdleTime := !e.Kind.HasMsg() || isLockTraffic
		if endsIdleTime {
			return
		}
		if s.isLateHeartbeat(&e) {
			s.add(&start, LateHeartbeat, e.Peer, Fact{Cause: n, Time: e.At})
		}
	}
}

// timesOut reports whether a process stops waiting for a notification in e, although nothing has reached it. Of a series
// of retries, only the last counts.
func (s *scanner) timesOut(e *trace.Event, p *trace.ProcChange) bool {
	waitsAgain := e.Msg.Again && s.lastWait[e.Node] >= e.N
	sends := e.Kind == trace.Send && !waitsAgain
	acts := e.Kind == trace.Phase || sends
	if !acts || p.Old.WaitOn == "" || e.Cause < 0 {
		return false
	}
	return s.cause(e).At < e.At && s.hasWaitedSinceCause(e)
}

// hasWaitedSinceCause reports whether a process began to wait after the cause of e, so that only a timer can have woken it. The
// times alone do not tell, because on a real clock every effect is later than its cause.
func (s *scanner) hasWaitedSinceCause(e *trace.Event) bool {
	for n := e.N - 1; n >= e.Cause; n-- {
		if past := s.cursor.At(n); past.Kind == trace.Wait && past.Node == e.Node {
			return true
		}
	}
	return false
}

// isRetry reports whether a client that has just reconnected sends its unanswered request again in e.
func (s *scanner) isRetry(e *trace.Event) bool {
	if !isSent(e, trace.Request) {
		return false
	}
	if cause := s.cause(e); cause.Kind != trace.SessionUpdate && cause.Msg.Class != trace.Opened {
		return false
	}
	for n := e.N - 1; n >= max(0, e.N-maxLookback); n-- {
		switch past := s.cursor.At(n); {
		case past.Node != e.Node:
		case isSent(&past, trace.Request):
			return past.At < e.At && past.Msg == e.Msg
		case isReceived(&past, trace.Reply), isSent(&past, trace.Open) && past.Msg.New:
			return false
		}
	}
	return false
}

// isLateHeartbeat reports whether a heartbeat that a fault has held up renews a session in e.
func (s *scanner) isLateHeartbeat(e *trace.Event) bool {
	renews := func(c *trace.SessionChange) bool { return c.New.Deadline > c.Old.Deadline }
	return isReceived(e, trace.Ping) && hasChange(e, renews) && s.wasSlow(e) && s.wasOvertaken(e)
}

// ProposesExpiry reports whether the message of e is a leader's proposal to expire a session. The leader proposes a
// client's request as soon as it arrives, so a proposal with an earlier cause comes from its timer.
func ProposesExpiry(c *trace.Cursor, e *trace.Event) bool {
	if e.Msg.Op != trace.Propose || e.Msg.Path != "" || e.Cause < 0 {
		return false
	}
	cause := c.At(e.Cause)
	if e.Kind != trace.Send {
		return ProposesExpiry(c, &cause)
	}
	return cause.At < e.At
}
