package fact

import (
	"slices"

	"lockstep/internal/analysis/view"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// This file finds what a ZooKeeper client learns about its session, and when the session will expire.

// sessionChange reports a change in a client's view of its session.
func (s *scanner) sessionChange(e *trace.Event, p *trace.ProcChange) {
	timeout := Fact{Timeout: timeoutOf(s.state.Sessions[p.New.Session])}
	switch p.New.ConnState {
	case trace.Connected:
		switch reply := s.cause(e); {
		case p.Old.Reopening:
			s.add(e, OpensNewSession, p.Node, Fact{})
		case p.Old.ConnState == trace.Connecting || p.Old.Session != p.New.Session:
			s.add(e, OpensSession, p.Node, timeout)
		case s.sentWithoutQuorum(reply):
			s.add(e, ReconnectsNoQuorum, p.Node, Fact{Peer: reply.Peer})
		default:
			s.add(e, Reconnects, p.Node, Fact{})
		}
	case trace.Disconnected:
		switch hangup := s.cause(e); {
		case ClosedByClient(s.cursor, e):
			s.add(e, DropsConnection, p.Node, timeout)
		case hangup.Msg.Class != trace.Hangup:
			s.add(e, ConnectionTimesOut, p.Node, Fact{})
		case s.droppedForElection(e, hangup):
			s.add(e, DroppedWithNoLeader, p.Node, Fact{Peer: e.Peer})
		default:
			s.add(e, ConnectionBreaks, p.Node, Fact{})
		}
		// The warning describes the present, so it is left out if the client has reconnected or let go by the end of the step.
		if now := s.state.Procs[p.Node]; now.IsHolder() && now.ConnState == trace.Disconnected {
			s.add(e, HoldsDisconnected, p.Node, Fact{})
		}
	case trace.SessionExpired:
		s.add(e, s.expiredReplyKind(e, p), p.Node, Fact{Peer: s.cause(e).Peer})
		if p.New.Reopening {
			s.carriesOn(e, p)
		}
	}
}

// carriesOn reports what an expiry means for the code of a client whose library opens a new session.
func (s *scanner) carriesOn(e *trace.Event, p *trace.ProcChange) {
	if p.New.IsHolder() && s.state.Procs[p.Node].IsHolder() {
		s.add(e, HoldsAfterExpiry, p.Node, Fact{})
	}
	if p.Old.Waits() && view.IsZnode(p.Old.WaitOn) {
		s.add(e, WakesOnExpiry, p.Node, Fact{})
	}
}

// HasOutlivedSession reports whether a client's running process has carried on after an expiry before the cursor.
func HasOutlivedSession(c *trace.Cursor, client trace.Node) bool {
	if c.Trace().Summary().Proc(client).NotifiedOfExpiry < 0 { // the usual case, which needs no search
		return false
	}
	for _, l := range slices.Backward(landmarksIn(c.Trace(), 0, c.N())) {
		switch {
		case l.Node != client:
		case l.Kind == trace.CrashMark:
			return false
		case l.Kind == trace.LostMark:
			return StartsReopening(c.At(l.Event))
		}
	}
	return false
}

// StartsReopening reports whether a client learns of an expiry in e, and its library starts to open a new session.
func StartsReopening(e trace.Event) bool {
	return hasChange(&e, func(p *trace.ProcChange) bool { return p.New.Reopening && !p.Old.Reopening })
}

// sentWithoutQuorum reports whether a reply came from a server that could not reach a quorum when it sent it.
func (s *scanner) sentWithoutQuorum(reply *trace.Event) bool {
	if !s.servers.RolesKnown() || !s.isServer(reply.Peer) {
		return false
	}
	whenSent := s.before(max(0, reply.Cause)).State()
	return !s.reachesQuorum(whenSent, reply.Peer)
}

// droppedForElection reports whether the hangup that disconnects a client in e came from a server that has been looking
// for a leader since it hung up, and was not the direct effect of a fault.
func (s *scanner) droppedForElection(e, hangup *trace.Event) bool {
	sent := s.cause(hangup)
	if !s.servers.Replicated() || s.cause(sent).Kind == trace.Fault {
		return false
	}
	// A server changes its role after it has hung up on all its clients.
	last := sent.N
	for last+1 < e.N && s.cursor.At(last+1).Cause == sent.Cause {
		last++
	}
	isLooking := func(event int) bool { return s.after(event).Servers().Role(e.Peer) == trace.Looking }
	return isLooking(last) && isLooking(e.N)
}

// expiredReplyKind classifies a server's reply that a client's session has expired. The reply is the same for any
// session that cannot be resumed.
func (s *scanner) expiredReplyKind(e *trace.Event, p *trace.ProcChange) *Kind {
	then := s.before(e.N)
	expiry := s.cursor.At(max(0, previousExpiry(s.trace, p.Node, e.N)))
	hadLock := p.Old.Holds != "" || p.Old.Phase == trace.Releasing
	switch state := then.State().Sessions[p.Old.Session].State; {
	case state == trace.SessionOpen && s.servers.RolesKnown():
		// A leader refuses a session as soon as it proposes to end it, even if it has no quorum to commit that.
		return LearnsBeforeCommit
	case state == trace.SessionEnded:
		return LearnsOfClosing
	case persistentClaim(then, p.Node) != nil:
		return LearnsButKeepsZnode
	case p.New.Reopening: // only its library learns of it, which knows nothing of the lock
		return LearnedOfExpiry
	case then.ClaimOf(p.Node) != nil && p.Old.Phase != trace.Acquiring: // a znode of its previous session
		return LearnedOfExpiry
	case hadLock && len(DeletedZnodes(s.cursor, &expiry)) > 0: // a lock that is kept in a znode's data outlives the session
		return LearnsOfLostLock
	}
	return LearnedOfExpiry
}

// persistentClaim returns process n's claim on a lock if it is a persistent znode, and nil otherwise.
func persistentClaim(v *view.View, n trace.Node) *view.Claim {
	if c := v.ClaimOf(n); c != nil && c.Ends == trace.Forever && v.State().Procs[n].LatestHold.Lock != "" {
		return c
	}
	return nil
}

// sessionOutlook reports what a fault on a client means for its session.
func (s *scanner) sessionOutlook(e *trace.Event) {
	p := s.state.Procs[e.Node]
	canReconnect := e.Fault == fault.Heal && p.Health != trace.Crashed
	switch state := s.state.Sessions[p.Session].State; {
	case canReconnect && state == trace.SessionTimeout && p.ConnState != trace.SessionExpired:
		s.add(e, SessionAlreadyOver, e.Node, Fact{})
	case state != trace.SessionOpen || !s.servers.ExpiresSessions(s.state):
	case canReconnect:
		s.add(e, SessionSurvives, e.Node, Fact{})
	case stops(e) && s.isSilent(e.Node):
		s.deadline(e, e.Node)
	}
}

// deadline reports that the session of a silent client will expire, and what happens to its znodes if it has crashed. It gives
// no time, because that would compete with the picture's countdown.
func (s *scanner) deadline(e *trace.Event, n trace.Node) {
	p := s.state.Procs[n]
	session := s.state.Sessions[p.Session]
	if session.Deadline <= s.state.At { // the expiry is reported when it happens
		return
	}
	if isExpiryOrdered(s.cursor, n, s.cursor.N()) { // it will not wait for the timeout
		return
	}
	kind := SessionDeadline
	if s.servers.Replicated() {
		kind = QuorumDeadline
	}
	f := Fact{Timeout: timeoutOf(session)}
	if p.Health == trace.Crashed {
		f.Then = s.remainingZnodes(n)
	}
	s.add(e, kind, n, f)
}

// remainingZnodes returns the consequence that a crashed client's znodes remain, or nil if it has none.
func (s *scanner) remainingZnodes(n trace.Node) []Fact {
	ephemerals := 0
	for key, z := range s.state.Znodes {
		if key.Server == s.servers.Shown && z.Mode == trace.EphemeralZnode && z.Owner == s.state.Procs[n].Session {
			ephemerals++
		}
	}
	switch {
	case ephemerals > 0:
		return []Fact{{Kind: EphemeralsRemain, Count: ephemerals}}
	case persistentClaim(s.end, n) != nil:
		return []Fact{{Kind: PersistentRemains}}
	}
	return nil
}

// inFlight returns the Send events of the messages that are in transit at the end of the step, in no particular order.
func (s *scanner) inFlight() (sent []trace.Event) {
	for n := range s.state.InFlight {
		sent = append(sent, s.cursor.At(n))
	}
	return sent
}

// zooKeeperIdle reports that the sessions of silent clients will expire, or else that little happens.
func (s *scanner) zooKeeperIdle(last *trace.Event) {
	for i, p := range s.state.Procs {
		n := trace.Node(i)
		session := s.state.Sessions[p.Session]
		if session.State == trace.SessionOpen && s.isSilent(n) && s.servers.ExpiresSessions(s.state) {
			s.deadline(last, n)
		}
	}
	if len(s.facts) > 0 {
		return
	}
	kind := OnlyHeartbeats
	if slices.ContainsFunc(s.events, func(e trace.Event) bool { return ChangesData(&e) }) {
		kind = AppliesChange
	} else if slices.ContainsFunc(s.events, func(e trace.Event) bool { return !e.Msg.Class.Heartbeat() || e.Kind == trace.Lost }) {
		kind = NoZnodeChanges
	}
	s.add(last, kind, trace.NoNode, Fact{})
}
