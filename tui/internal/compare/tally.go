package compare

import (
	"context"
	"slices"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/comparability"
	"lockstep/internal/presentation/releasecost"
	"lockstep/scenarios"
)

// A tally holds what the summary needs to know about a whole run. Computing it reads every event, so that happens in the
// background.
type tally struct {
	outcome comparability.RunOutcome
	hold    comparability.Hold
	bars    *releasecost.Run
}

func tallyOf(ctx context.Context, rec *scenarios.Recording) (*tally, error) {
	bars, err := releasecost.Of(ctx, rec.Trace)
	if err != nil {
		return nil, err
	}
	return &tally{comparability.OutcomeOf(rec.Plan, rec.Result, rec.Trace), comparability.HoldOf(rec.Plan, rec.Trace), bars}, nil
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

// recordTallies stores the tallies, except those of runs that a repetition has replaced meanwhile.
func (m *Model) recordTallies(tallies tallyMsg) {
	for _, s := range m.sides {
		if t, ok := tallies[s]; ok {
			s.tally = t
		}
	}
}

// isTallied reports whether every run has its tally. They all arrive in one message.
func (m *Model) isTallied() bool { return m.left.tally != nil }

// comparesCosts reports whether the comparison is about cost: it has a chart, and the costs of all runs can be compared.
func (m *Model) comparesCosts() bool {
	if m.chart == nil {
		return false
	}
	return !slices.ContainsFunc(m.sides[:], func(s *side) bool { return !m.isComparable(s) })
}

// isComparable reports whether a run may be ranked against the first one. Until the runs are tallied, it goes by the setting and the
// number of acquisitions, which is enough to choose a layout but not to state a ratio.
func (m *Model) isComparable(s *side) bool {
	switch {
	case s.rec.Stopped != nil, !s.setting.Matches(m.left.setting):
		return false
	case m.isTallied():
		return s.tally.outcome.IsComparableTo(m.left.tally.outcome)
	}
	return len(s.rec.Result.Acquired) == len(m.left.rec.Result.Acquired)
}

// differences returns the aspects in which the settings of the runs differ.
func (m *Model) differences() comparability.Differences {
	var settings []comparability.Setting
	for _, s := range m.sides {
		settings = append(settings, s.setting)
	}
	return comparability.DifferencesOf(settings)
}
