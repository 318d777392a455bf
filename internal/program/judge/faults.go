package judge

import (
	"slices"

	"lockstep/trace"
)

// This file records what a fault does to a client.

func (s *State) inject(c *Client, e Event) {
	if e.Kind == Lapse && c.mustKeepSession() {
		c.noteDroppedSession(LapsedInHold)
	}
	if e.Kind == Lapse && e.Recovered { // it has gone on with another session
		return
	}
	s.faults++
	s.triggers |= triggerOf(c, e)
	s.noteRequest(c, e.Msg)
	if s.mayHaveWon(c) {
		s.interruptedWinner = true
	}
	if s.LockedOut == c { // the fault would excuse its last chance
		s.LockedOut = nil
	}
	c.Fault = e.Kind
	c.Excused = true
	c.lastRequest = trace.Msg{}
	c.listedLast = false
	if c.In(trace.Acquiring) && e.Msg.Class == trace.Request {
		c.unanswered = true
	}
	if c.In(trace.Releasing) && e.Kind.isConnectionLoss() {
		c.releaseLosses++
	}
	if e.Kind.isConnectionLoss() {
		c.connectionLosses++
	}
	c.hadOutage = c.hadOutage || e.Kind == Outage
	c.IsCut = c.IsCut || e.Kind == Partition
	c.isOffline = c.isOffline || e.Kind == Outage || e.Kind == Partition
	switch e.Kind {
	case Crash:
		if s.IsAssumedToExit(c) {
			s.noteAssumedExit(c)
		}
		c.Crashed = true
	case Expiry, Lapse:
		isOwnDoing := e.Kind == Lapse && c.mustKeepSession()
		c.Stale = s.mayHaveWon(c) && !isOwnDoing
		c.Expired = true
		c.Told = false
		c.lostWatch = c.awaitsNotification(e) && !e.KeepsWatch
		c.partlyExpired = e.Partial
	case Disconnect, Outage, Partition:
		c.interrupted = c.interrupted || c.awaitsNotification(e)
	case LostRequest:
		s.noteBurstLoss(c)
	case LostReply:
		c.repeatsDelete = c.In(trace.Releasing) && e.Msg.Op == trace.Delete
	}
	c.WaitsOn = ""
}

// noteDroppedSession records how c has given up a session, if it holds the lock.
func (c *Client) noteDroppedSession(how Cause) {
	if c.Holds() {
		c.droppedSession = how
	}
}

// mayHaveWon reports whether c holds the lock, or may have won it although its acquire has not returned.
func (s *State) mayHaveWon(c *Client) bool {
	if !c.In(trace.Acquiring) {
		return true
	}
	return s.MayHaveClaim(c) && !slices.ContainsFunc(s.Clients, s.excludesOthers)
}

// excludesOthers reports whether c holds the lock, so that no other client can have won it. If the program answers
// "holds", a holder without a claim may have stepped down.
func (s *State) excludesOthers(c *Client) bool {
	mayHaveSteppedDown := s.layout.Holds && !s.MayHaveClaim(c)
	return c.Holds() && !mayHaveSteppedDown
}

// removeClaim records that an operator deletes the claim of a waiter. Its connection and its watches are not affected.
func (s *State) removeClaim(c *Client, e Event) {
	s.faults++
	s.triggers |= AfterRemoval
	c.Fault = Removal
	c.Excused = true
	c.removedClaim = e.Path
}
