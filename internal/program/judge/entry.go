package judge

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/cause"
)

// This file finds what is wrong with the way in which an acquire has succeeded.

// An entry describes a client at the moment when its acquire succeeded. It matters only if two clients later hold the lock.
type entry struct {
	flaw      Cause // what is wrong with the last thing that the call did, or ""
	path      string
	claims    []string
	undecided bool // an asynchronous request has not been served, and may yet create a claim
	closed    bool // see Client.closed

	followsBurst bool // this acquire has lost several requests in a row
}

// entryOf describes c, whose acquire succeeds in e.
func (s *State) entryOf(c *Client, e Event) entry {
	return entry{
		flaw:      s.entryFlaw(c, e),
		path:      c.lastRequest.Path,
		claims:    s.ClaimsOf(c),
		undecided: e.Queued,
		closed:    c.closed,

		followsBurst: c.attemptLosses.several(),
	}
}

// entryFlaw returns what is wrong with the last request of c, whatever has followed it.
func (s *State) entryFlaw(c *Client, e Event) Cause {
	if e.Queued { // the last request is asynchronous, and has not been served
		return ""
	}
	a := s.acquireOf(c)
	a.Steps = slices.DeleteFunc(a.Steps, func(step cause.Step) bool { return step.Action == cause.Wait })
	a.Expired = false
	switch kind := cause.OfEntry(a).Kind; {
	case kind == cause.NoRequest, kind == cause.StaleState:
		return NoRequest
	case c.Fault != 0: // a library may have sent requests or events of its own
		return ""
	case kind == cause.IgnoredRefusal:
		return CreateFailed
	case kind == cause.NoWait && !c.notified:
		return Unnotified
	}
	return ""
}

// explainEntries returns what is wrong with the entry of c or with that of the client before it, or nil.
func (s *State) explainEntries(c, holder *Client) []Reason {
	switch {
	case !s.acquireSent && c.entry.flaw == NoRequest:
		return []Reason{c.because(NoRequests, "")}
	case holder.enteredWithoutClaim(c):
		return holder.explainEntry()
	case c.enteredWithoutClaim(holder), c.entry.flaw != "":
		return c.explainEntry()
	case holder.entry.flaw != "" && !holder.entry.reusesClaim():
		return holder.explainEntry()
	}
	return nil
}

// enteredWithoutClaim reports whether c had no claim when it entered, although other had one. If neither had, the lock may
// use its claims only while it acquires.
func (c *Client) enteredWithoutClaim(other *Client) bool {
	return !c.entry.hasClaim() && !c.entry.undecided && other.entry.hasClaim()
}

func (e entry) hasClaim() bool { return len(e.claims) > 0 }

// reusesClaim reports whether the client has entered with a znode that it already had. A lock may keep it between holds.
func (e entry) reusesClaim() bool { return e.flaw == NoRequest && e.hasClaim() }

// explainEntry returns the reasons against a client that has entered with a flaw or without a claim.
func (c *Client) explainEntry() []Reason {
	reasons := []Reason{c.because(cmp.Or(c.entry.flaw, NoZnode), c.entry.path)}
	if c.entry.closed {
		reasons = append(reasons, c.because(ClosedSession, ""))
	}
	return reasons
}
