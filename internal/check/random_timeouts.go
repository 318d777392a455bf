package check

import (
	"time"

	"lockstep/internal/check/client"
	"lockstep/trace"
)

// A random run shows only one schedule, so it cannot tell whether a state is solvable; see lockout.go. It blames a
// timeout on the lock only if the run leaves no other explanation.

// noteContention must be called before each step of a random run, with the time of that step.
func (m *monitor) noteContention(until time.Duration) {
	busy := 0
	blocked := m.sawFault || m.sawTimestamps || m.longestLease() > 0
	for i, t := range m.trackers {
		switch {
		case t == nil:
		case m.proc(i).Health == trace.Crashed:
			blocked = blocked || serviceOf(m.plan).Sessions // its session may still be open
		case len(m.holds[i]) > 0:
			blocked = true
		case t.Busy():
			busy++
		}
	}
	if blocked || busy != 1 {
		m.lastContention = until
	}
}

// checkTimeout reports a violation if the event is a needless timeout of client i. A random run cannot ask what the
// waiter would do with more time, so this applies only to a long acquire that the recipe itself ends, and that had the
// lock to itself almost throughout.
func (m *monitor) checkTimeout(i int, e *client.Event) {
	const minWait = 10 * time.Second
	recipeTimedOut := e.Kind == client.CallTimedOut && e.Failure.Function == "acquire" && e.Failure.Explicit
	if m.lastContention == 0 || !recipeTimedOut {
		return
	}
	waited := m.now() - m.stopwatch.clients[i].acquireStart
	if free := m.now() - m.lastContention; free >= minWait && free >= waited/10*9 {
		m.report(m.lockOut(i, e))
	}
}
