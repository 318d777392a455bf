package judge

import (
	"slices"

	"lockstep/internal/analysis/cause"
	"lockstep/trace"
)

// This file explains why a run cannot finish.

// maxExceptionLines limits the output that a violation quotes.
const maxExceptionLines = 16

// checkStall reports why a run has made no progress. It prefers the causes that a znode proves: a theft, and then a leftover.
func (s *State) checkStall(e Event) {
	s.checkTheft()
	if s.Violation != nil {
		return
	}
	busy := slices.DeleteFunc(slices.Clone(s.Clients), s.isBlameless)
	v := s.findLeftover(busy)
	if v == nil && len(busy) > 0 {
		v = s.findStuck(busy, e.Churn)
	}
	if v == nil {
		return
	}
	spins := func(c *Client) bool { return c.repeats > 2*MinRepeats }
	if e.Churn && slices.ContainsFunc(s.Clients, spins) {
		v.Reasons = append(v.Reasons, Reason{Cause: Livelock})
	}
	switch {
	case e.Took == 0:
	case len(busy) > 0:
		v.Reasons = append(v.Reasons, Reason{Cause: NoProgress, Time: e.Took})
	case slices.ContainsFunc(s.Clients, s.MayHaveKeptLock):
		v.Reasons = append(v.Reasons, Reason{Cause: Stayed, Time: e.Took})
	}
	v.addException(busy)
	v.Timed = true
	s.report(*v)
}

// isBlameless reports whether c is not to blame for a stall, because it has no call or waits for a holder.
func (s *State) isBlameless(c *Client) bool {
	waitsForHolder := c.In(trace.Acquiring) && slices.ContainsFunc(s.Clients, (*Client).Holds)
	return !c.Busy() || waitsForHolder
}

// addException quotes the first exception that one of the busy clients has printed during its call, if any.
func (v *Violation) addException(busy []*Client) {
	if i := slices.IndexFunc(busy, func(c *Client) bool { return c.exception != nil }); i >= 0 {
		v.Reasons = append(v.Reasons, busy[i].because(PrintedException, ""))
		v.Output = busy[i].exception[:min(len(busy[i].exception), maxExceptionLines)]
	}
}

// isLeftover reports whether a claim belongs to no call or hold that is in progress.
func (s *State) isLeftover(path string) bool {
	owner := s.znodes[path].owner
	return !owner.Active() || slices.Contains(owner.oldClaims, path)
}

// suspects returns the claims, starting with those that most likely block the busy clients. If the layout shows no claims,
// they are guesses, and may include znodes that are meant to stay.
func (s *State) suspects(busy []*Client) []string {
	var watched, fromAcquire, others []string
	for _, path := range s.Claims() {
		switch {
		case slices.ContainsFunc(busy, func(c *Client) bool { return c.hasWatched(path) }):
			watched = append(watched, path)
		case s.znodes[path].round > 0:
			fromAcquire = append(fromAcquire, path)
		default:
			others = append(others, path)
		}
	}
	return slices.Concat(watched, fromAcquire, others)
}

// findLeftover returns the violation of a znode that no call in progress has created, or nil.
func (s *State) findLeftover(busy []*Client) *Violation {
	for _, path := range s.suspects(busy) {
		z := s.znodes[path]
		owner := z.owner
		if z.mode == trace.TTLZnode {
			s.Undecided = true
			return nil
		}
		if !s.isLeftover(path) {
			continue
		}
		if owner.HadBurst && len(busy) == 0 { // no library can promise a cleanup without a connection, and this one harms nobody
			continue
		}
		v := &Violation{Property: Cleanup, Symptom: Orphan, errorKey: owner.failure.errorKey()}
		leftover := cause.Leftover{Znode: s.describe(path), SessionEnded: owner.Crashed || owner.Expired}
		if cause.OfLeftover(leftover).Kind == cause.Persistent {
			v.Symptom = Persistent
		}
		if owner.Phase == trace.Failed {
			v.Reasons = append(v.Reasons, owner.failure)
		}
		if z.unreleased {
			v.Reasons = append(v.Reasons, owner.because(EmptyRelease, ""))
		}
		if owner.round == 0 {
			v.Reasons = append(v.Reasons, withPosition(owner.because(CreatedInOpen, path), CreatePosition, z.position)...)
		} else {
			v.Reasons = append(v.Reasons, owner.because(LeftBehind, path))
		}
		if s.MayHaveKeptLock(owner) && z.mode == trace.EphemeralZnode {
			v.Reasons = append(v.Reasons, owner.because(KeptSession, ""))
		}
		if len(busy) > 0 {
			v.Reasons = append(v.Reasons, busy[0].because(Blocked, ""))
		}
		return v
	}
	return nil
}

// findStuck returns the violation of the client that most likely blocks the other busy ones.
func (s *State) findStuck(busy []*Client, churn bool) *Violation {
	stuck := func(c *Client, symptom Symptom, reasons ...Reason) *Violation {
		return &Violation{Property: Progress, Symptom: symptom, Reasons: append([]Reason{c.because(Blocked, "")}, reasons...)}
	}
	for _, c := range busy {
		switch found := cause.OfWait(s.waiterOf(c)); {
		case found.Kind == cause.WaitsForItself && len(s.ClaimsOf(c)) == 1:
			return stuck(c, SelfWait, c.because(OwnZnode, found.Znode))
		case found.Kind == cause.WaitsForItself, found.Kind == cause.SecondZnode, found.Kind.IsOrphan():
			return stuck(c, Orphan, c.because(OwnZnode, found.Znode))
		case c.watcherFailed():
			return stuck(c, WatcherFailed)
		case found.Kind == cause.WaitsForDeleted && (!churn || s.hasFallenSilent(c)): // in a livelock, any watch can fail
			return stuck(c, MissedWatch, c.because(Missed, found.Znode))
		case found.Kind == cause.IgnoredNotification:
			return stuck(c, LostWakeup, c.because(Ignored, ""))
		}
	}
	c := likelyBlocker(busy)
	if !c.In(trace.Acquiring) {
		return stuck(c, Stuck)
	}
	mine := s.ClaimsOf(c)
	hasOnlyClaim := len(mine) == 1 && len(s.Claims()) == 1
	isSilentSinceFault := c.Fault != 0 && c.lastRequest.Op == trace.NoOp
	switch {
	case c.lostWatch:
		return stuck(c, Stuck, c.because(LostWatch, ""))
	case c.interrupted && !c.notified:
		return stuck(c, Stuck, c.because(DisconnectedInWait, ""))
	case isSilentSinceFault: // it has not looked at the lock again, so it has not misjudged what it saw
		return stuck(c, Stuck)
	case hasOnlyClaim && !churn: // while znodes come and go, it may be alone only for a moment
		return stuck(c, Stuck, c.because(Alone, mine[0]))
	}
	return stuck(c, Stuck)
}

// likelyBlocker returns the first busy client that watches no znode, because the others may only be waiting their turn.
// If there is none, it returns the first.
func likelyBlocker(busy []*Client) *Client {
	for _, c := range busy {
		if c.WaitsOn == "" {
			return c
		}
	}
	return busy[0]
}

// watcherFailed reports whether the client's call has run a watcher and printed an exception, and now watches nothing.
// An exception after a fault does not count, because libraries log harmless ones then.
func (c *Client) watcherFailed() bool {
	raised := c.exception != nil && c.Fault == 0
	return raised && c.watched && c.WaitsOn == ""
}
