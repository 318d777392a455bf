package history

import (
	"slices"

	"lockstep/trace"
)

// This file finds where a run depends on the one known fault of the simulated ZooKeeper client library.
//
// If the connection breaks before the reply to a close, that library reconnects, where real libraries stop. Released links replay
// with that behavior, so it cannot change. Instead, a simulated run gets a note, and a real server's verdict stops there.

// A LostClose is the event at which a lost close affects the lock.
type LostClose struct {
	Event  int
	At     trace.Time
	Client string
}

// FindLostClose returns the first point among a number of events at which a client that has sent a close still thinks that it holds the
// lock, or resumes a session that has znodes. It returns nil if there is none, or if the trace does not keep its events.
func FindLostClose(t *trace.Trace, events int) *LostClose {
	if !t.Kept() || !hasDisconnection(t) { // most runs need not be read
		return nil
	}
	closing := map[int64]bool{} // the sessions whose client has sent a close
	c := t.Cursor()
	for c.N() < events {
		e, _ := c.Next()
		if e.Node == trace.NoNode {
			continue
		}
		p := c.State().Procs[e.Node]
		if e.Kind == trace.Send && e.Msg.Class == trace.Close {
			closing[p.Session] = true
		}
		if e.Kind != trace.SessionUpdate || !closing[p.Session] {
			continue
		}
		keepsBelief := p.ConnState == trace.Disconnected && p.IsHolder()
		keepsZnodes := p.ConnState == trace.Connected && ownsZnode(c.State(), p.Session)
		if keepsBelief || keepsZnodes {
			return &LostClose{e.N, e.At, t.Name(e.Node)}
		}
	}
	return nil
}

// hasDisconnection reports whether any client has lost its connection. It reads only the summary of the trace.
func hasDisconnection(t *trace.Trace) bool {
	return slices.ContainsFunc(t.Summary().Procs, func(p trace.ProcSummary) bool { return p.Disconnected >= 0 })
}

func ownsZnode(state *trace.State, session int64) bool {
	for _, z := range state.Znodes {
		if z.Owner == session {
			return true
		}
	}
	return false
}
