package check

import (
	"slices"

	"lockstep/internal/check/store"
)

// A client may time out only because a lease that nobody uses has yet to end, as after the reply to its own SET is lost.
// That is a lock-out, but the lock recovers by itself. In an extra case of a survey, such a stall is only a warning.

// hasRunningLease reports whether w has a lease that will end, because no client renews it.
//
// That lease need not be the cause of a lock-out. If it is not, the lock-out outlasts it, and is found in a later state.
func (m *model) hasRunningLease(w *world) bool {
	return slices.ContainsFunc(w.server.Records, func(r store.Record) bool {
		return r.CanExpire() && r.Kind != store.Container && !m.isRenewed(w, r.Name)
	})
}

// isRenewed reports whether some client, running alone, would extend a record's lease without acquiring the lock.
func (m *model) isRenewed(w *world, name string) bool {
	for i := range w.clients {
		if w.history[i].writtenRecords.has(name) && m.newSoloRun(w, i).extends(name) {
			return true
		}
	}
	return false
}

func (s *soloRun) extends(name string) bool {
	for len(s.state.clients[s.client].Holds) == 0 {
		mv, ok := s.next(maxSoloMoves)
		if !ok {
			return false
		}
		changesLease := s.renews(mv, name) // or removes the record
		s.apply(s.state, mv)
		if changesLease {
			return store.Find(s.state.server.Records, name) >= 0
		}
	}
	return false
}

// isLeaseStall reports whether ce is a lock-out that the end of a lease would end. ce may be nil.
func (ce *Counterexample) isLeaseStall() bool { return ce != nil && ce.awaitsLease }
