package history

import (
	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
)

// LastTimerWakeup returns the last event in [from, to] at which a waiting client acts although nothing has reached it,
// or [traceindex.Never]. Timers are not events, but a client reacts to a message at once, so only a timer explains such an action.
func (r *Run) LastTimerWakeup(client trace.Node, from, to int) int {
	for n := to; n >= from; n-- {
		e := r.Event(n)
		sendsRequest := e.Kind == trace.Send && e.Msg.Class == trace.Request
		acts := e.Node == client && (sendsRequest || e.Kind == trace.Phase)
		if acts && !r.reactsToMessage(&e) && r.StateAfter(n - 1).Procs[client].Waiting {
			return n
		}
	}
	return traceindex.Never
}

// reactsToMessage reports whether a client's action follows from a message that it has received at the same moment.
func (r *Run) reactsToMessage(action *trace.Event) bool {
	for n := action.Cause; n >= 0; {
		cause := r.Event(n)
		if cause.At != action.At || cause.Node != action.Node {
			return false
		}
		if cause.Kind == trace.Recv || cause.Kind == trace.SessionUpdate {
			return true
		}
		n = cause.Cause
	}
	return false
}

// LastWait returns the last event of an attempt at which its client begins to wait or goes on waiting, or [traceindex.Never].
func (r *Run) LastWait(a *traceindex.Attempt) int {
	for n := a.End - 1; n > a.Start; n-- {
		for _, change := range r.Event(n).Changes {
			if p, isProc := change.(*trace.ProcChange); isProc && p.Node == a.Client && p.New.Waiting {
				return n
			}
		}
	}
	return traceindex.Never
}
