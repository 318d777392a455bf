package judge

import (
	"strconv"

	"lockstep/internal/analysis/cause"
	"lockstep/trace"
)

// This file presents a client to package cause, which names its mistake. A program's code is hidden, and a client library
// sends requests of its own, so the evidence is only the last request and what followed it.

func (c *Client) name() string { return strconv.Itoa(c.Index) }

func (s *State) describe(path string) cause.Znode {
	z := s.znodes[path]
	return cause.Znode{Path: path, Creator: z.owner.name(), Ephemeral: z.mode == trace.EphemeralZnode}
}

// acquireOf returns what the run shows about the latest acquire of c.
func (s *State) acquireOf(c *Client) cause.Acquire {
	a := cause.Acquire{Client: c.name(), Expired: c.Fault == Expiry && c.Excused, HasTried: c.carriedOn != nil}
	for _, path := range s.ClaimsOf(c) {
		a.Own = append(a.Own, s.describe(path))
	}
	for _, path := range s.Claims() {
		if s.isForeignClaim(path, c) {
			a.Rivals = append(a.Rivals, s.describe(path))
		}
	}
	if c.acquireSent {
		a.Steps = append(a.Steps, s.lastRequestOf(c))
	}
	if c.notified {
		a.Steps = append(a.Steps, cause.Step{Action: cause.Wait, Outcome: cause.Notified})
	}
	return a
}

// lastRequestOf returns the last request of an acquire. The record has no replies, so its outcome is read from the znodes.
func (s *State) lastRequestOf(c *Client) cause.Step {
	m := c.lastRequest
	step := cause.Step{Op: m.Op, Path: m.Path, Outcome: cause.Succeeded, Existed: true}
	step.Watch = m.Watch || c.notified // an earlier request may have set the watch that has fired
	switch {
	case c.unanswered:
		step.Outcome = cause.Unanswered
	case m.Op == trace.Create && s.isForeignClaim(m.Path, c):
		step.Outcome = cause.Taken
	case s.missedDeletion(c):
		step.Outcome = cause.Missing
	}
	return step
}

// hasFallenSilent reports whether c has been silent for at least half of the time without progress. Otherwise it may be about
// to act on its latest reply or notification, as in a livelock, or in a deadlock in which a rival writes to the watched znode.
func (s *State) hasFallenSilent(c *Client) bool {
	return 2*c.silentFor >= max(s.sinceProgress, s.stall.length)
}

// waiterOf is like acquireOf for a client whose call does not return, and which has thus gone on to wait.
func (s *State) waiterOf(c *Client) cause.Acquire {
	a := s.acquireOf(c)
	if !c.notified {
		a.Steps = append(a.Steps, cause.Step{Action: cause.Wait})
	}
	polls := c.repeats > 0 && !c.mayBeTask
	if c.acquireSent && !polls && c.WaitsOn == "" && !s.missedDeletion(c) {
		a.Steps[0].Path = "" // its last request does not show what it waits for
	}
	a.HadTime = c.In(trace.Acquiring) && s.faults == 0 && s.hasFallenSilent(c)
	for i, z := range a.Own {
		// Retrying a sequential create leaves a second znode. Retrying a plain one finds the first, and mistakes it for a rival's.
		isFirstOfSeveral := i == 0 && len(a.Own) > 1
		a.Own[i].ReplyLost = isFirstOfSeveral || c.Fault != 0 && !z.IsSequential()
	}
	return a
}
