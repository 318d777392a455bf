package compare

import (
	"slices"

	"lockstep/internal/presentation/releasecost"
	"lockstep/tui/internal/barview"
	"lockstep/tui/look"
)

// The bars give up lines to the chart down to minBarsHeight, and to anything else down to fullBarsHeight.
const minBarsHeight, fullBarsHeight = 9, 16

// hasBars reports whether the summary has one bar for each release, in place of the pictures.
func (m *Model) hasBars() bool {
	return m.comparesCosts() && !slices.ContainsFunc(m.sides, func(s *side) bool { return !s.hasTrend })
}

func (m *Model) showsBars() bool { return m.hasBars() && m.showsSummary() }

// drawBars renders the bars of all runs on one scale, in h lines as wide as the window.
func (m *Model) drawBars(h int) []string {
	var runs []*releasecost.Run
	if m.isTallied() {
		for _, s := range m.sides {
			runs = append(runs, s.tally.bars)
		}
	}
	return m.columns(m.w, func(s *side, w int) []string {
		c := barview.Chart{Name: s.label}
		if m.isTallied() {
			c.Run = s.tally.bars
			c.Role = barRole(c.Run, runs)
			c.Hidden = m.unplayed(len(c.Run.Bars))
		}
		return c.Box(m.look, w, h, runs...)
	})
}

// barRole returns the color that the chart gives to the same total.
func barRole(r *releasecost.Run, runs []*releasecost.Run) look.Role {
	role := look.Holder
	for _, other := range runs {
		switch {
		case other.Total.Requests < r.Total.Requests:
			return look.Note
		case other != r && other.Total.Requests == r.Total.Requests:
			role = look.Faint
		}
	}
	return role
}
