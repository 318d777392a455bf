package check

import (
	"strconv"
	"time"

	"lockstep/internal/check/store"
	"lockstep/trace"
)

// noteStaleReadings makes the check inconclusive if a client that waits for the given holder computes its lease from a
// reading of the server's clock that it took before the wait. The wait uses up part of such a lease. The model would
// miss this, because its clock does not advance during a wait. For the clients' clocks, see noteWallClock.
func (m *model) noteStaleReadings(w *world, holder int) {
	mayBeStale := w.server.ClockExposed() && !m.readsWallClock && !m.observed.keepsClockReading
	if w.inSoloRun || !mayBeStale || len(w.holds[holder]) == 0 {
		return
	}
	for i := range w.clients {
		if c := &w.clients[i]; i == holder || !c.started || c.Proc.Phase != trace.Acquiring {
			continue
		}
		q := w.timingQuery(move{access, uint8(i), uint16(holder)})
		q.other = w.clients[holder].State
		if _, compared := m.timingCache[q]; !compared {
			m.timingCache[q] = 0
			m.compareLeases(w, i, holder)
		}
	}
}

// compareLeases implements noteStaleReadings for one waiter, by comparing its leases with and without a wait.
func (m *model) compareLeases(w *world, waiter, holder int) {
	prompt := m.leasesAfterWait(w, waiter, holder, 0)
	for _, late := range m.leasesAfterWait(w, waiter, holder, time.Second) {
		for _, lease := range prompt {
			sameWrite := lease.name == late.name && lease.at == late.at
			if sameWrite && late.remaining < lease.remaining && !m.observed.keepsClockReading {
				m.observed.keepsClockReading = true
				m.noteUnmodelled(msg.T("unmodelled.stale-reading", "at", position(m.recipe, late.at)))
			}
		}
	}
}

// writtenLease describes a TTL or timestamp at the moment at which a request wrote it.
type writtenLease struct {
	name      string
	at        trace.SourcePos // position of the request
	remaining int64           // milliseconds until the stored time; negative for a time in the past
}

// leasesAfterWait advances the clock by wait, lets the waiter retry and fail, and has the holder release the lock. It
// returns the leases that the waiter then writes while it acquires the lock.
func (m *model) leasesAfterWait(from *world, waiter, holder int, wait time.Duration) (leases []writtenLease) {
	const retryMoves = 40 // enough for an attempt that starts after the wait
	s := m.newSoloRun(from, waiter)
	m.applyServerOp(s.state, store.Op{Kind: store.Advance, Arg: wait.Milliseconds()}, byServer)
	s.finishPhase(retryMoves, nil)
	if s.state.clients[waiter].Proc.Phase != trace.Acquiring {
		return nil
	}
	s = m.newSoloRun(s.state, holder)
	s.apply(s.state, move{kind: proceed, client: uint8(holder)})
	s.finishPhase(maxSoloMoves, nil)
	s = m.newSoloRun(s.state, waiter)
	s.finishPhase(2*retryMoves, func() {
		e := m.preview(s.state, waiter)
		for _, c := range e.Changes {
			end := c.ExpiresAt
			if c.Kind == store.Timestamp {
				end, _ = strconv.ParseInt(c.Value, 10, 64) // cannot fail: store.TrackLifetimes formatted the value
			}
			if c.Type != store.Removed && c.CanExpire() {
				leases = append(leases, writtenLease{c.Name, s.state.clients[waiter].Calls[0].At, end - e.To.Now()})
			}
		}
	})
	return leases
}

// finishPhase runs the client until it leaves its current phase or has no further move; see soloRun.next. If
// beforeServe is not nil, it is called before the server executes each request.
func (s *soloRun) finishPhase(maxMoves int, beforeServe func()) {
	c := &s.state.clients[s.client]
	for phase := c.Proc.Phase; c.Proc.Phase == phase; {
		mv, ok := s.next(maxMoves)
		if !ok {
			return
		}
		if mv.kind == serve && beforeServe != nil {
			beforeServe()
		}
		s.apply(s.state, mv)
	}
}
