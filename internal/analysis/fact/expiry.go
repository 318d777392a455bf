package fact

import (
	"slices"

	"lockstep/internal/analysis/view"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// sessionExpiry reports why a server expires a session, and what becomes of the client's znodes.
func (s *scanner) sessionExpiry(e *trace.Event) {
	client := e.Peer
	if isUnusedSession(s.cursor, e) {
		s.unusedSession(e)
		return
	}
	timeout, former := ExpiredSession(s.trace, s.before(e.N).State(), e)
	f := Fact{Timeout: timeout, Other: e.Node}
	s.add(e, s.expiryKind(e, former, &f), client, f)

	deleted := DeletedZnodes(s.cursor, e)
	notified := s.notifiedBy(e)
	switch {
	case len(deleted) == 0:
		if !former && persistentClaim(s.after(e.N), client) != nil {
			s.add(e, ZnodeOutlivesSession, client, Fact{})
		}
	case len(notified) > 0:
		s.add(e, ExpiryNotifies, client, Fact{Paths: deleted, Nodes: notified})
	default:
		s.add(e, ExpiryDeletes, client, Fact{Paths: deleted, Then: s.nobodyNotified(e, deleted)})
	}
	switch {
	case !s.end.Stale(client):
	case slices.Contains(notified, client): // of the deletion, but not of the expiry
		s.add(e, StillBelieves, client, Fact{})
	default:
		s.add(e, ExpiryUnnoticed, client, Fact{})
	}
}

// expiryKind classifies an expiry by its cause, and sets f.Time to the moment from which the timeout ran. The cause of
// the event is the client's last message, unless the expiry was injected. It is then the fault or, in an ensemble, the
// message that commits it.
func (s *scanner) expiryKind(e *trace.Event, former bool, f *Fact) *Kind {
	last := s.cause(e)
	early := e.At.Sub(last.At) < f.Timeout
	followsFault := e.Cause < 0 || last.Kind == trace.Fault
	wasOrdered := early && ExpiryWasInjected(s.cursor, e) // in an ensemble, messages come between the fault and the expiry
	isForced := followsFault || wasOrdered
	switch {
	case isForced && former:
		return FormerExpiryForced
	case isForced:
		return ExpiryForced
	case former:
		return FormerSessionExpires
	case early:
		return HeartbeatTooLate
	case s.isReal && view.LifetimesOf(s.trace).FirstServerFault > e.N: // no election has interfered with the timeout
		f.Time = last.At
		return SessionTimesOut
	case s.servers.Replicated():
		return s.ensembleTimeoutKind(e, last, f)
	}
	return s.serverTimeoutKind(e, last, f)
}

// ensembleTimeoutKind is expiryKind for a session that times out in an ensemble. The event last is the cause of e. A new
// leader gives every session its full timeout again.
func (s *scanner) ensembleTimeoutKind(e, last *trace.Event, f *Fact) *Kind {
	for n := e.N - 1; n > max(last.N, e.N-maxScanned); n-- {
		past := s.cursor.At(n)
		elapsed := e.At.Sub(past.At)
		if elapsed > f.Timeout*3/2 { // the longest timeout, rounded up to a tick
			break
		}
		if elapsed >= f.Timeout && Elected(&past) != trace.NoNode {
			f.Time = past.At
			return TimesOutAfterVote
		}
	}
	if s.before(e.N).State().ServerRoles[e.Node].Kind != trace.Leading { // a new leader completes an earlier expiry
		return SessionEnded
	}
	return TimesOutAtLeader
}

// serverTimeoutKind is expiryKind for a session that times out on a single server. The event last is the cause of e.
func (s *scanner) serverTimeoutKind(e, last *trace.Event, f *Fact) *Kind {
	for _, past := range slices.Backward(faultsIn(s.cursor, last.N, e.N)) {
		f.Time = past.At
		switch {
		case past.Node != e.Node:
		case past.Fault == fault.Restart:
			return TimesOutAfterRestart
		case past.Fault == fault.Resume && past.At.Sub(last.At) > f.Timeout:
			return TimesOutAfterPause
		}
	}
	f.Time = last.At
	return SessionTimesOut
}

// ExpiryWasInjected reports whether a fault has ordered the client's session to expire since its previous expiry.
func ExpiryWasInjected(c *trace.Cursor, expiry *trace.Event) bool {
	return isExpiryOrdered(c, expiry.Peer, expiry.N)
}

// isExpiryOrdered reports whether a fault before an event orders a client's session to expire, and has yet to take effect.
func isExpiryOrdered(c *trace.Cursor, client trace.Node, event int) bool {
	since := previousExpiry(c.Trace(), client, event)
	ordersExpiry := func(e trace.Event) bool { return e.Node == client && e.Fault == fault.Expire }
	return slices.ContainsFunc(faultsIn(c, since+1, event), ordersExpiry)
}

// previousExpiry returns the index of a client's latest expiry before the given event, or -1.
func previousExpiry(t *trace.Trace, client trace.Node, event int) int {
	for _, l := range slices.Backward(landmarksIn(t, 0, event)) {
		if l.Kind == trace.ExpiryMark && l.Node == client {
			return l.Event
		}
	}
	return -1
}

// isUnusedSession reports whether the session that expires in e was opened for a client that never learned of it.
func isUnusedSession(c *trace.Cursor, e *trace.Event) bool {
	open := Origin(c, c.At(max(0, e.Cause)))
	if !isReceived(&open, trace.Open) || !open.Msg.New || open.Peer != e.Peer {
		return false
	}
	for session := range trace.ChangesOf[*trace.SessionChange](e.Changes) {
		for n := open.N + 1; n < e.N; n++ {
			if past := c.At(n); hasChange(&past, func(p *trace.ProcChange) bool { return p.New.Session == session.ID }) {
				return false
			}
		}
	}
	return true
}

// unusedSession reports the expiry of a session that the client never learned of. If the cause is a slow link, only the
// first of a series says so.
func (s *scanner) unusedSession(e *trace.Event) {
	previous := s.cursor.At(max(0, previousExpiry(s.trace, e.Peer, e.N)))
	f, slow := s.slowAttempt(e)
	if slow && previous.Kind == trace.Expired && isUnusedSession(s.cursor, &previous) {
		_, told := s.slowAttempt(&previous)
		slow = !told
	}
	if slow {
		s.add(e, ConnectsTooSlowly, e.Peer, f)
	} else {
		s.add(e, UnusedSessionExpires, e.Peer, Fact{})
	}
}

// slowAttempt reports whether the client stopped waiting for the session that expires in e before a reply could arrive.
// The fact holds the time that it waited, and the time of a round trip.
func (s *scanner) slowAttempt(e *trace.Event) (Fact, bool) {
	open := Origin(s.cursor, *s.cause(e))
	sent := s.cause(&open)
	for n := sent.N + 1; n < e.N; n++ {
		if past := s.cursor.At(n); isSent(&past, trace.Hangup) && past.Node == e.Peer {
			delay := s.before(n).State().Links[trace.NewLinkKey(open.Node, open.Peer)].Delay.Sub(0)
			f := Fact{Timeout: past.At.Sub(sent.At), Span: 2 * max(delay, open.At.Sub(sent.At))}
			gaveUp := f.Timeout > 0 && s.cause(&past).Kind != trace.Fault // otherwise no timer closed the connection
			return f, gaveUp && f.Timeout <= f.Span
		}
	}
	return Fact{}, false
}
