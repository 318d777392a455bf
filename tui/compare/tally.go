package compare

import (
	"context"
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/presentation/outcome"
	"lockstep/internal/presentation/releasecost"
	"lockstep/scenarios"
)

// A tally holds what the summary needs to know about a whole run. Computing it reads every event, so that happens in the
// background.
type tally struct {
	outcome outcome.Outcome
	bars    *releasecost.Run
}

func tallyOf(ctx context.Context, rec *scenarios.Recording) (*tally, error) {
	bars, err := releasecost.Of(ctx, rec.Trace)
	if err != nil {
		return nil, err
	}
	return &tally{outcome.Of(rec.Plan, rec.Result, rec.Trace), bars}, nil
}

// A tallyMsg has the tally of each run of a comparison.
type tallyMsg map[*side]*tally

// tallyRuns returns a command that computes the tallies.
func (m *Model) tallyRuns() tea.Cmd {
	sides := m.sides
	return func() tea.Msg {
		tallies := tallyMsg{}
		for _, s := range sides {
			t, err := tallyOf(m.ctx, s.rec)
			if err != nil { // the user has left
				return nil
			}
			tallies[s] = t
		}
		return tallies
	}
}

func (m *Model) recordTallies(tallies tallyMsg) {
	for _, s := range m.sides {
		if t, ok := tallies[s]; ok {
			s.tally = t
		}
	}
}

func (m *Model) isTallied() bool { return m.left.tally != nil }

// comparesCosts reports whether the runs do the same work, and do it correctly. Until they are tallied, it goes by the number
// of acquisitions, which is enough to choose a layout but not to state a ratio.
func (m *Model) comparesCosts() bool {
	return m.chart != nil && !slices.ContainsFunc(m.sides, func(s *side) bool {
		if s.rec.Stopped != nil {
			return true
		}
		if m.isTallied() {
			return !s.tally.outcome.IsComparableTo(m.left.tally.outcome)
		}
		return len(s.rec.Result.Acquired) != len(m.left.rec.Result.Acquired)
	})
}
