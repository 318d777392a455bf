package judge

import (
	"slices"
	"time"

	"lockstep/internal/analysis/cause"
	"lockstep/trace"
	"lockstep/zk"
)

// This file tells an acquire that has run out of time from one that has failed, whatever the words of its error.

// shortestDeadline is the wait after which an error needs no word such as "timeout". It is a little under a second, so that
// a deadline of one second counts even if Lockstep has delayed a reply.
const shortestDeadline = 800 * time.Millisecond

// A wait describes how an acquire has waited for the lock, and what may have ended that.
type wait struct {
	requests  []request // each once
	hasBegun  bool      // the call has watched a znode, or has repeated a request
	metHolder bool      // another client has held the lock during the call
	notified  bool      // a notification has woken the call, and it has not gone back to waiting
	refusal   *refusal  // the call has not got past this request
}

// A refusal is a request that has found its znode, or the parent for a create, deleted.
type refusal struct {
	op      trace.Op
	path    string  // of the deleted znode
	deleter *Client // nil if the server has deleted it

	wasListed bool // the call had listed the children of the znode's parent
}

// noteDeletion records who has deleted a znode. The deletion of an empty container is the server's.
func (s *State) noteDeletion(c *Client, path string) {
	if slices.ContainsFunc(s.swept, func(r Reason) bool { return r.Path == path }) {
		c = nil
	}
	s.deleters[path] = c
}

// advanceWait records that the server has answered request m of the acquire of c.
func (s *State) advanceWait(c *Client, m trace.Msg) {
	if m.Op == trace.Delete { // the clean-up says nothing about why the wait has ended
		return
	}
	w := &c.wait
	q := request{c.Index, m.Op, m.Path}
	if slices.Contains(w.requests, q) {
		w.hasBegun = true
	} else {
		w.requests = append(w.requests, q)
	}
	switch refused := s.refusalOf(m); {
	case refused != nil && w.refusal == nil:
		refused.wasListed = slices.Contains(w.requests, request{c.Index, trace.GetChildren, zk.Parent(refused.path)})
		w.refusal = refused
	case refused == nil && w.refusal.isOvercomeBy(m):
		w.refusal = nil
	}
	if c.WaitsOn != "" || c.polled {
		w.hasBegun = true
		w.notified = false
		w.refusal = nil
	}
}

// refusalOf returns the refusal of a request that has just been served, or nil. The record has no replies, so it reads that
// from the znodes.
func (s *State) refusalOf(m trace.Msg) *refusal {
	path := m.Path
	switch {
	case m.Op == trace.Create:
		path = zk.Parent(path + "0") // the name of a sequential znode may be only its number
	case m.Op == trace.Exists && !m.Watch: // no is an ordinary answer
		return nil
	}
	deleter, wasDeleted := s.deleters[path]
	if !wasDeleted || s.znodes[path] != nil {
		return nil
	}
	return &refusal{op: m.Op, path: path, deleter: deleter}
}

// isOvercomeBy reports whether m, which was not refused, shows that the call has handled the refusal. Another request may
// belong to the clean-up. r may be nil.
func (r *refusal) isOvercomeBy(m trace.Msg) bool {
	return r != nil && (m.Op == r.op || m.Op == trace.Create)
}

// lostParent reports whether the call's create was refused because a client had deleted the parent.
func (w *wait) lostParent() bool {
	return w.refusal != nil && w.refusal.op == trace.Create && w.refusal.deleter != nil
}

// lostChild reports whether the call has listed a znode, which was deleted before the call read it.
func (w *wait) lostChild() bool {
	return w.refusal != nil && w.refusal.op == trace.Get && w.refusal.wasListed
}

// answersRefusal reports whether the error of c's acquire follows a request that the server has refused. A lock that polls
// with create expects its refusals.
func (s *State) answersRefusal(c *Client) bool {
	foundTaken := s.lastRequestOf(c).Outcome == cause.Taken
	return c.wait.refusal != nil || foundTaken && !c.wait.hasBegun
}

// hasRunOutOfTime reports whether the error in e is the lock's way to give up after a long acquire.
// Only a wait for another client that nothing but time can have ended shows that the lock has a deadline. That deadline can
// also pass just after a notification, as when two waiters have the same one, or during a delay by Lockstep or a busy machine.
// So the cause of such an error is left open, unless the lock is known to give up by itself.
func (s *State) hasRunOutOfTime(c *Client, e Event) bool {
	isLongAcquire := c.Phase == trace.Acquiring && e.Took >= shortestDeadline
	hasOtherCause := c.mayFail() || IsProgrammingError(e.Text) || c.wait.refusal != nil
	if !isLongAcquire || hasOtherCause {
		return false
	}
	if !s.hadReasonToWait(c) {
		return c.wasDelayed(e) && s.known.HasDeadline
	}
	if !c.wait.notified && e.Took-c.delay >= shortestDeadline {
		s.Evidence.HasDeadline = true
		s.known.HasDeadline = true
	}
	return s.known.HasDeadline
}

// hadReasonToWait reports whether the acquire of c has waited for something that was in its way.
func (s *State) hadReasonToWait(c *Client) bool {
	if !c.wait.hasBegun {
		return false
	}
	isInTheWay := func(o *Client) bool { return o != c && s.mayBeRecovering(o) }
	isLastChance := c.restedFor > 0 // checkLastChance names what is in its way
	return c.wait.metHolder || s.interruptedWinner || isLastChance || slices.ContainsFunc(s.Clients, isInTheWay)
}
