package check

import (
	"slices"

	"lockstep/internal/check/client"
	"lockstep/internal/check/store"
	"lockstep/scenarios"
)

// Reduction: one clock.
//
// Invariant: every client reads the server's clock, which does not advance during a wait. Without Expiry faults, it
// also does not advance while a request carries a fresh reading.
//
// Weakens: a PASS assumes that the clocks agree, and that such a request is not delayed. A recipe that keeps a reading
// could measure the time that the model omits, so noteWallClock and noteStaleReadings make its check inconclusive.
//
// Tests: TestKeptClockReadingsAreInconclusive.

// noteWallClock makes the check inconclusive if transition t uses wall_clock() in a way that the model cannot
// represent.
//
// Clients read the server's clock, which advances only when a stored timestamp ages. That is sufficient for a reading
// that is sent to the server or compared with a stored timestamp. A reading that the client keeps in a variable could
// also measure elapsed time or distinguish two clients, which the model would miss. To detect such a reading,
// noteWallClock repeats the transition a millisecond earlier and compares the variables.
func (m *model) noteWallClock(i int, from *client.State, in client.Input, t *client.Transition) {
	if m.observed.clockRead == nil {
		m.observed.clockRead = t.ClockRead
	}
	if m.instantTimestamps && from.SendsTimestamp && t.To.SendsTimestamp { // the clock might never be able to advance
		m.noteUnmodelled(msg.T("unmodelled.stamps", "at", position(m.recipe, *t.ClockRead)))
	}
	if m.observed.keepsClockReading {
		return
	}
	if !serviceOf(m.plan).Leases { // only keys and rows are searched for timestamps
		m.noteOperation("wall_clock()", *t.ClockRead)
	}
	in.Now--
	earlier := m.automata[i].Step(from, in)
	m.observed.keepsClockReading = !slices.Equal(earlier.To.Variables, t.To.Variables)
	if m.observed.keepsClockReading {
		m.noteUnmodelled(msg.T("unmodelled.wall-clock", "at", position(m.recipe, *t.ClockRead)))
	}
}

// noteStoredTimestamp records that the server has a timestamp. If a recipe has stored it in a znode, the search can prove
// nothing whatever else the recipe changes. That reason then replaces the others, whose advice would lead to no verdict.
func (m *model) noteStoredTimestamp() {
	m.observed.sawTimestamps = true
	if m.observed.storesTimeInZnode || m.observed.clockRead == nil || serviceOf(m.plan).Leases {
		return
	}
	m.observed.storesTimeInZnode = true
	m.observed.unmodelledReasons = []string{msg.T("unmodelled.stored-time", "at", position(m.recipe, *m.observed.clockRead))}
}

// blocksClockAdvance reports whether a move must be suppressed because it would advance the clock while a pending
// request carries a fresh reading of it. Delaying that request would use up part of a lease, which is allowed only if
// the budget includes Expiry faults. A suppressed move has no effect but stays enabled, so that a cycle that never
// takes it still counts as unfair.
func (m *model) blocksClockAdvance(w *world, mv move) bool {
	if !m.instantTimestamps {
		return false
	}
	expiresTimestamp := mv.kind == expireRecord && w.server.Records[mv.arg].Kind == store.Timestamp
	advances := mv.kind == advanceClock || expiresTimestamp
	sendsTimestamp := func(c clientState) bool { return c.started && c.SendsTimestamp }
	return advances && slices.ContainsFunc(w.clients, sendsTimestamp)
}

// clockFrozen reports whether the recipe reads a clock that never advances. This happens if the model has recognized no
// stored timestamp. A cycle of states may then be an ordinary wait for time to pass.
func (m *model) clockFrozen() bool { return m.observed.clockRead != nil && !m.observed.sawTimestamps }

// postponeStarts restarts each client that has not made a move yet, so that it reads the current time. This matches a
// replay, which starts each client at its first move.
func (m *model) postponeStarts(w *world) {
	for i := range w.clients {
		if c := &w.clients[i]; !c.started && !c.Finished {
			c.State = m.automata[i].States[0]
			m.applyInput(w, i, client.Input{Kind: client.Start})
		}
	}
}

func usesWallClock(p *scenarios.Plan) bool {
	_, uses := p.Recipe.Uses("wall_clock")
	return uses
}
