package findings

import (
	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// A client can go on after it has lost the lock. That alone breaks no promise, so it is not part of a [Report].

// IsLateWrite reports whether the account accepts a write in e from a holder that has lost the lock. The cursor must be
// just after e.
func IsLateWrite(c *trace.Cursor, e *trace.Event) bool {
	return fact.IsAcceptedWrite(e) && view.At(c).Stale(e.Peer)
}

// LateReleases returns the number of releases by holders that had already lost the lock. The trace must keep its events.
func LateReleases(t *trace.Trace) (n int) {
	j := &judge{Trace: t}
	c := t.Cursor()
	for _, l := range t.Summary().Landmarks {
		if l.Kind != trace.ReleasedMark {
			continue
		}
		c.Seek(l.Event)
		if j.hasLost(c, l.Node) {
			n++
		}
	}
	return n
}

// hasLost reports whether a holder has lost its lock at the cursor. Unlike [judge.lossOf], it does not ask who is to blame.
func (j *judge) hasLost(c *trace.Cursor, holder trace.Node) bool {
	v := view.At(c)
	claim := v.ClaimOf(holder)
	dependsOnConnection := claim != nil && claim.Open
	if dependsOnConnection && j.hasCrashedServer(c.State()) {
		return true
	}
	return v.Stale(holder)
}
