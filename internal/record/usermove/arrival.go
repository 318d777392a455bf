package usermove

import (
	"slices"

	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// IsArrival reports whether a client starts its job in e.
func IsArrival(e *trace.Event) bool {
	return slices.ContainsFunc(e.Changes, func(c trace.Change) bool {
		p, ok := c.(*trace.ProcChange)
		return ok && p.Node == e.Node && p.Old.Phase == trace.NotStarted && p.New.Phase != trace.NotStarted
	})
}

// arrivalThatLostRace returns the client that has arrived since the last release, while the lock was still free, and has then lost
// the race to create its znode. It returns NoNode if there is none, or if a fault or a second arrival was involved.
func arrivalThatLostRace(t *trace.Trace) trace.Node {
	release := -1
	for _, l := range t.Summary().Landmarks {
		if l.Kind == trace.ReleasedMark {
			release = l.Event
		}
	}
	if release < 0 {
		return trace.NoNode
	}
	arrived := trace.NoNode
	hasLost := false
	c := t.Cursor()
	for c.Seek(release); c.N() < t.Len(); {
		e, _ := c.Next()
		switch {
		case e.Kind == trace.Fault:
			return trace.NoNode
		case IsArrival(e):
			if arrived != trace.NoNode {
				return trace.NoNode
			}
			arrived = e.Node
			if isClaimedByContender(c) {
				return trace.NoNode
			}
		case e.Kind == trace.Recv && e.Node == arrived && e.Msg.Op == trace.Create && e.Msg.Err == "NodeExists":
			hasLost = true
		}
	}
	if !hasLost {
		return trace.NoNode
	}
	return arrived
}

// isClaimedByContender reports whether any client but one that is releasing has a claim at the cursor.
func isClaimedByContender(c *trace.Cursor) bool {
	return slices.ContainsFunc(view.At(c).Claims(), func(claim view.Claim) bool {
		return c.State().Procs[claim.Owner].Phase != trace.Releasing
	})
}
