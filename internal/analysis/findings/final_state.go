package findings

import (
	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/status"
	"lockstep/trace"
)

// A FinalState is the state of a client when a run ends.
type FinalState struct {
	status.Client
	Phase      trace.ProcPhase // NotStarted if it has crashed, because it then takes no part in the run
	Outlook    Outlook         // of its wait, or Open if it has none
	IsWatching bool            // it waits for a notification, and not only for a timer
	GaveUp     bool            // its phase is Failed only because it gave up an acquire
}

// IsRightfulHolder reports whether the client thinks that it holds a lock, and is not mistaken.
func (s FinalState) IsRightfulHolder() bool { return s.ThinksItHolds() && !s.IsStale() }

// FinalStates has an entry for each node of a trace.
type FinalStates []FinalState

// FinalStates decides the state of each client at the end of t, on which r reports. If t did not keep its events, the states
// show only what the clients themselves know.
func (r *Report) FinalStates(t *trace.Trace) (states FinalStates) {
	for n, client := range status.AtEnd(t) {
		p := t.Head().Procs[n]
		s := FinalState{Client: client, IsWatching: client.Blocked && p.WaitOn != ""}
		if client.Kind != status.Crashed {
			s.Phase = p.Phase
		}
		states = append(states, s)
	}
	for _, l := range t.Summary().Landmarks { // the last failure counts, because a restart undoes the others
		if l.Kind == trace.FailedMark && states[l.Node].Phase == trace.Failed {
			states[l.Node].GaveUp = mayHaveGivenUp(t, l.Event)
		}
	}
	for _, w := range r.Waits {
		states[w.Client].Outlook = w.Outlook
	}
	return states
}

// mayHaveGivenUp reports whether a job that ends at an event has given up. Without events, any failed acquire may be a timeout.
func mayHaveGivenUp(t *trace.Trace, event int) bool {
	if t.Kept() {
		return fact.EndsInGivingUp(new(t.Cursor().At(event)))
	}
	return t.Summary().FailedAcquires > 0
}

// Where returns the clients whose states match, in node order.
func (all FinalStates) Where(match func(FinalState) bool) (clients []trace.Node) {
	for n, s := range all {
		if match(s) {
			clients = append(clients, trace.Node(n))
		}
	}
	return clients
}

// In returns the clients that end the run in a phase, in node order.
func (all FinalStates) In(phase trace.ProcPhase) []trace.Node {
	return all.Where(func(s FinalState) bool { return s.Phase == phase })
}
