package follow

import (
	"lockstep/internal/mirror/verdict"
	"lockstep/trace"
)

// The client library stays simulated, and it has one known fault: if the connection breaks before the reply to a close, it
// reconnects, where real libraries stop. Released links replay with that behavior, so it cannot change. A verdict must not vouch for
// what follows from it.

// findLostClose returns the first point among a number of events at which that fault affects the lock, or nil. That is when the
// client still thinks that it holds the lock, or resumes a session that has znodes.
func findLostClose(t *trace.Trace, events int) *verdict.Difference {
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
		keepsBelief := p.View == trace.Disconnected && p.IsHolder()
		keepsZnodes := p.View == trace.Connected && ownsZnode(c.State(), p.Session)
		if keepsBelief || keepsZnodes {
			return &verdict.Difference{Kind: verdict.LostClose, Event: e.N, Client: t.Name(e.Node)}
		}
	}
	return nil
}

func ownsZnode(state *trace.State, session int64) bool {
	for _, z := range state.Znodes {
		if z.Owner == session {
			return true
		}
	}
	return false
}
