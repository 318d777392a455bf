package screenlaws

import (
	"fmt"
	"slices"

	"lockstep/scenarios"
	"lockstep/trace"
)

// ErrWhileRecording is like [Err] for the newest step of a run, as it was at each critical moment while the run was being
// recorded. It looks only at the moments after the events with the given numbers, and returns the first violation.
func ErrWhileRecording(rec *scenarios.Recording, events []int) error {
	growing := trace.New(true)
	growing.Permits = rec.Trace.Permits
	for _, n := range rec.Trace.Nodes {
		growing.AddNode(n.Name, n.Role)
	}
	c := rec.Trace.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		copied := *e
		copied.Changes = nil
		growing.Add(&copied)
		for _, change := range e.Changes {
			growing.Apply(change)
		}
		if !mayOutrunEvidence(e) || !slices.Contains(events, e.N) {
			continue
		}
		soFar := scenarios.NewRecording(rec.Plan, rec.Result, growing.Snapshot())
		soFar.Questions = slices.DeleteFunc(slices.Clone(rec.Questions), func(q scenarios.AskedQuestion) bool { return q.Event > e.N })
		if err := errFrom(soFar, len(soFar.Steps())-1); err != nil {
			return fmt.Errorf("after %d events: %w", growing.Len(), err)
		}
	}
	return nil
}

// mayOutrunEvidence reports whether e is one of several events that show a write or an election, so that a run which ends with it
// may lack the others. Each check reads the whole run, so the other events would take too long.
func mayOutrunEvidence(e *trace.Event) bool {
	switch {
	case e.Kind == trace.Fault, e.Kind == trace.Expired, e.Kind == trace.SessionUpdate, e.Msg.Class == trace.Notice:
		return true
	case e.Kind == trace.Recv && e.Msg.Class == trace.Opened:
		return true
	}
	return slices.ContainsFunc(e.Changes, func(change trace.Change) bool {
		switch change.(type) {
		case *trace.ZnodeChange, *trace.ServerStatusChange, *trace.ServerRoleChange:
			return true
		}
		return false
	})
}
