package fromtrace

import (
	"slices"
	"strings"

	"lockstep/internal/analysis/cause"
	"lockstep/trace"
)

// This file keeps the rules, which are those of a mutex, from misreading a semaphore or a read/write lock.

// shareOf returns the lock and the permits that an acquire asks for.
func (r *run) shareOf(c *call) trace.Hold { return r.StateAfter(c.start).Procs[c.client].LatestHold }

// mayHoldTogether reports whether the lock has enough permits for two acquires.
func (r *run) mayHoldTogether(a, b *call) bool {
	permits := r.Trace.Permits[r.shareOf(a).Lock]
	return permits > 1 && r.shareOf(a).Permits(permits)+r.shareOf(b).Permits(permits) <= permits
}

// changesMode reports whether the client of an acquire has also asked for another share of that lock by an event, as in a
// downgrade. The run does not show which of its znodes stands for which mode.
func (r *run) changesMode(c *call, event int) bool {
	share := r.shareOf(c)
	return slices.ContainsFunc(r.calls, func(other *call) bool {
		if other.client != c.client || other.Call != cause.InAcquire || other.start > event {
			return false
		}
		return r.shareOf(other).Lock == share.Lock && r.shareOf(other) != share
	})
}

// isOutOfTurn is like [cause.Acquire.IsOutOfTurn], but allows for permits. a is the entry of c, which holds the lock after
// the event.
func (r *run) isOutOfTurn(c *call, a cause.Acquire, event int) bool {
	switch {
	case !a.IsShared || !a.IsOutOfTurn():
		return a.IsOutOfTurn()
	case !slices.ContainsFunc(a.Own, func(z cause.Znode) bool { return !z.Former }):
		return !slices.ContainsFunc(c.steps, mayCountHolder)
	}
	procs := slices.Clone(r.StateAfter(event).Procs)
	for n := range procs {
		isAhead := func(z cause.Znode) bool {
			return z.Creator == r.Trace.Name(trace.Node(n)) && slices.ContainsFunc(a.Own, z.Precedes)
		}
		if trace.Node(n) != c.client && !slices.ContainsFunc(a.Rivals, isAhead) {
			procs[n].Holds = ""
		}
	}
	return slices.Contains(r.Trace.Conflicting(procs), c.client)
}

// mayCountHolder reports whether a step may record a holder in the data of a znode, so that it needs no znode of its own.
func mayCountHolder(s *step) bool {
	return s.Outcome == cause.Succeeded && (s.Op == trace.Set || s.Op == trace.Multi)
}

// isMisledByName reports whether a cause blames a reader for passing a writer whose znode is named like a reader's. The
// mistake may then be the writer's.
func (r *run) isMisledByName(found cause.Cause, c *call) bool {
	if found.Kind != cause.WrongTest && found.Kind != cause.Overlooked {
		return false
	}
	prefix := func(path string) string { return strings.TrimRight(path, "0123456789") }
	rival := r.acquireOf(r.Trace.Lookup(found.Other), c.end)
	return rival != nil && prefix(found.Own) == prefix(found.Znode) && r.mayHoldTogether(c, c) && !r.mayHoldTogether(c, rival)
}
