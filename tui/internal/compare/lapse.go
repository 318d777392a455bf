package compare

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"lockstep/scenarios"
	"lockstep/tui/internal/lapse"
)

// growthTime is the time that the bars take to appear.
const growthTime = 2 * time.Second

// play goes to the next screen at once, and lets the pictures or the bars catch up. On the bars, it plays them again.
func (m *Model) play() tea.Cmd {
	from := m.position()
	if !m.showsBars() {
		m.step(1)
	}
	switch {
	case !m.topologyVisible:
		return nil
	case m.showsBars():
		return m.clock.Start(growthTime)
	}
	var longest time.Duration
	for i, s := range m.sides {
		s.span = lapse.Of(s.rec.Trace, s.eventsAt(from[i]), s.cursor.N())
		if s.span != nil {
			longest = max(longest, s.span.Duration())
		}
	}
	return m.clock.Start(longest)
}

// unplayed returns how many of a run's bars are still to appear.
func (m *Model) unplayed(bars int) int {
	if !m.clock.Running() {
		return 0
	}
	return bars - int(m.clock.Progress()*float64(bars+1))
}

// isCatchingUp reports whether a run's picture shows a moment on the way to its step.
func (m *Model) isCatchingUp(s *side) bool { return m.clock.Running() && s.span != nil }

// lapsedSide returns s at the moment that the time-lapse has reached.
func (m *Model) lapsedSide(s *side) *side {
	lapsed := *s
	cursor, from := s.span.Seek(m.clock.Progress())
	lapsed.cursor = cursor
	lapsed.shown = scenarios.Step{From: from, End: cursor.N()}
	return &lapsed
}
