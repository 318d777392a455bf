package fact

import (
	"slices"
	"time"

	"lockstep/trace"
)

// IsFormerSession reports whether a client has left a session behind: it has another one, or has restarted since it used that
// one. The argument client is its state just before or after the given event. Every view that says whose session expires must
// use this rule, because "its session" would be taken for the live one.
func IsFormerSession(t *trace.Trace, client trace.Proc, session int64, event int) bool {
	if client.Session != 0 {
		return client.Session != session
	}
	return wasLeftByRestart(t, session, event)
}

// wasLeftByRestart reports whether the process that used a session has restarted before an event.
func wasLeftByRestart(t *trace.Trace, session int64, event int) bool {
	forgetsSession := func(c *trace.ProcChange) bool { return c.Old.Session == session && c.New.Session != session }
	return slices.ContainsFunc(faultsIn(t.Cursor(), 0, event), func(f trace.Event) bool { return hasChange(&f, forgetsSession) })
}

// ExpiredSession returns the timeout of the session that expires in e, given the state just before or after e. It also
// reports whether that is a former session; see [IsFormerSession].
func ExpiredSession(t *trace.Trace, state *trace.State, e *trace.Event) (timeout time.Duration, former bool) {
	client := state.Procs[e.Peer]
	session := state.Sessions[client.Session]
	for c := range trace.ChangesOf[*trace.SessionChange](e.Changes) {
		session = c.New
		former = IsFormerSession(t, client, c.ID, e.N)
	}
	return timeoutOf(session), former
}

// ExpiresFormerSession reports whether an event expires a former session; see [IsFormerSession].
func ExpiresFormerSession(t *trace.Trace, event int) bool {
	if !t.Kept() {
		return false
	}
	c := t.Cursor()
	e := c.At(event)
	expiresClientSession := e.Kind == trace.Expired && e.Key == "" && e.Peer != trace.NoNode
	if !expiresClientSession {
		return false
	}
	c.Seek(event)
	_, former := ExpiredSession(t, c.State(), &e)
	return former
}
