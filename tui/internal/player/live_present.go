package player

import (
	"time"

	"lockstep/internal/presentation/pane"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A present is the moment that the panes show while the user waits at the last step of a live run. It lies after that step, so
// that heartbeats arrive and timeouts run down. It has its own cursor, because its time lies between events.
type present struct {
	cursor *trace.Cursor
	moment pane.Moment
}

// advancePresent moves the panes to the given wall-clock time, if the user has caught up with a scripted live run.
func (m *Model) advancePresent(wall time.Time) {
	b := m.tree.original()
	t := b.rec.Trace
	if !m.tree.isLive || b.rec.Captured() || t.Len() == 0 {
		return
	}
	now := m.runClock.Now(t.End(), wall)
	if _, concluded := b.rec.PlayedEvents(); b.atEnd() && !concluded {
		b.showPresent(t.Len(), now)
	}
}

// showPresent makes the panes show a time after the given number of events, until the user moves.
func (b *branch) showPresent(events int, now trace.Time) {
	if b.present == nil {
		b.present = &present{cursor: b.rec.Trace.Cursor()}
	}
	b.present.cursor.Seek(events)
	b.present.cursor.State().At = now
}

// inheritPresent keeps the picture that the user was watching. Otherwise a countdown would jump back when the next step appears.
func (b *branch) inheritPresent(old *branch) {
	if p := old.present; p != nil && b.eventCount() == old.eventCount() {
		b.showPresent(p.cursor.N(), p.cursor.State().At)
	}
}

// presentMoment returns the moment of the current branch's present, which must not be nil.
func (m *Model) presentMoment() *pane.Moment {
	b := m.currentBranch()
	return m.updateMoment(&b.present.moment, b.present.cursor, scenarios.Step{From: b.step.From, End: b.present.cursor.N()})
}
