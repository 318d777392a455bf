package compare

import (
	"slices"

	"lockstep/internal/presentation/chart"
	"lockstep/internal/presentation/releasecost"
)

const (
	minBarsHeight  = 9  // the bars shrink this far to make room for the chart
	fullBarsHeight = 15 // and only this far for any other text
)

// hasBars reports whether the summary has one bar for each release, in place of the pictures.
func (m *Model) hasBars() bool {
	return m.comparesCosts() && !slices.ContainsFunc(m.sides, func(s *side) bool { return !s.hasTrend })
}

func (m *Model) showsBars() bool { return m.hasBars() && m.showsSummary() }

// drawBars renders the bars of all runs on one scale, in h lines as wide as the window.
func (m *Model) drawBars(h int) []string {
	var runs []*releasecost.Run
	var totals []int
	if m.isTallied() {
		for _, s := range m.sides {
			runs = append(runs, s.tally.bars)
			totals = append(totals, s.tally.bars.Total.Messages)
		}
	}
	return m.columns(m.w, func(s *side, w int) []string {
		c := chart.ReleaseBars{Name: s.label}
		if m.isTallied() {
			c.Run = s.tally.bars
			c.Role = chart.BarRole(totals, slices.Index(m.sides, s))
			c.Hidden = m.unplayed(len(c.Run.Bars))
		}
		return c.Box(m.look, w, h, runs...)
	})
}
