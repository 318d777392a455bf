package history

import (
	"slices"
	"time"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
)

// An Expiry is the end of a session or a lease.
type Expiry struct {
	Event  int
	Client trace.Node // NoNode for a key that has no token
	// IsOfCrashed is set if the client had crashed, or restarted with a new session, so that no running code relied on the session or lease.
	IsOfCrashed bool

	at       trace.Time
	session  int64 // 0 for a lease
	inferred bool
}

// A Reopening is the event in which a client learns of its expiry, and starts to open a new session.
type Reopening struct {
	Event  int
	Client trace.Node
}

func (r *Run) addExpiry(e *trace.Event, client trace.Node, session int64) {
	x := Expiry{Event: e.N, Client: client, at: e.At, session: session, inferred: e.Inferred}
	if client != trace.NoNode {
		p := r.cursor.State().Procs[client]
		hasCrashed := r.Trace.Summary().Proc(client).Crashed >= 0
		isLeftByCrash := hasCrashed && session != 0 && fact.IsFormerSession(r.Trace, p, session, e.N)
		x.IsOfCrashed = p.Health == trace.Crashed || isLeftByCrash
	}
	r.Expiries = append(r.Expiries, x)
}

// inferenceLag is how much later than its first effect a trace of real servers may record an expiry. They report none, so it
// is inferred from what several connections observe.
const inferenceLag = 500 * time.Millisecond

// HasExpired reports whether the session or lease under which a client took the lock had expired by an event. The expiry of
// an earlier or later one says nothing about this acquisition.
func (r *Run) HasExpired(a *traceindex.Attempt, event int) bool {
	latest := r.Event(event).At.Add(inferenceLag)
	return slices.ContainsFunc(r.Expiries, func(x Expiry) bool {
		isItsSession := x.session != 0 && x.session == a.Session
		isItsLease := x.session == 0 && x.Client == a.Client && x.Event > a.Start
		isAnonymousLease := x.Client == trace.NoNode && x.Event > a.End // while it holds the lock, the key is its own
		isInTime := x.Event <= event || x.inferred && x.at <= latest
		return isInTime && (isItsSession || isItsLease || isAnonymousLease)
	})
}
