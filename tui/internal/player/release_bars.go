package player

import (
	"context"
	"sort"
	"sync/atomic"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/chart"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/releasecost"
	"lockstep/trace"
)

// maxInlineBarEvents is the length of the longest run whose bars can be computed between a key and its screen.
const maxInlineBarEvents = 100_000

// releaseCosts holds the bars of a branch. Background work stores them itself, because its message would be lost if another
// screen were in front.
type releaseCosts struct {
	requested bool
	run       atomic.Pointer[releasecost.Run] // nil until computed
}

// releaseCostsReady only causes a redraw.
type releaseCostsReady struct{}

func (c *releaseCosts) compute(ctx context.Context, t *trace.Trace) {
	if run, err := releasecost.Of(ctx, t); err == nil { // otherwise the program is exiting
		c.run.Store(run)
	}
}

// requestReleaseCosts computes the bars once the summary is open or playback is heading for it. For a long run, it returns the
// command that does so.
func (m *Model) requestReleaseCosts() tea.Cmd {
	b, ctx := m.currentBranch(), m.opts.Context
	areNeeded := m.autoplay.isOn || m.isSummaryOpen()
	if !areNeeded || b.costs.requested || m.tree.showsLiveRun() || !releasecost.Summarizes(b.rec) {
		return nil
	}
	b.costs.requested = true
	t := b.rec.Trace
	if t.Len() <= maxInlineBarEvents {
		b.costs.compute(ctx, t)
		return nil
	}
	return func() tea.Msg {
		b.costs.compute(ctx, t)
		return releaseCostsReady{}
	}
}

// releaseBarsHeight returns the number of lines of the bars, which leave room for the summary.
func (m *Model) releaseBarsHeight() int {
	return m.h - frameRows - max(minTextHeight, m.bottomOverlayHeight())
}

// showsReleaseBars reports whether the bars are the summary's picture. That takes a tall window, in which the user has asked for
// no other pane.
func (m *Model) showsReleaseBars() bool {
	g := m.geometry()
	if !m.currentBranch().costs.requested || !m.isSummaryOpen() || m.currentBranch().isConfirmed() {
		return false
	}
	hasDefaultLayout := g.showsPicture() && !g.isFolded() && !m.panes.zoomed && !m.panes.asksForPanes()
	return hasDefaultLayout && g.rowsBeneathPicture() >= minTextHeight+chart.MinBarsHeight
}

// releaseBars renders one bar for each release that has been played.
func (m *Model) releaseBars() []string {
	chart := chart.ReleaseBars{Run: m.currentBranch().costs.run.Load(), Role: look.Note}
	if chart.Run == nil {
		return chart.Box(m.look, m.w, m.releaseBarsHeight())
	}
	if m.inTimeLapse() {
		bars, now := chart.Run.Bars, m.shownMoment().N()
		played := sort.Search(len(bars), func(i int) bool { return bars[i].Event >= now })
		chart.Hidden = len(bars) - played
	}
	return chart.Box(m.look, m.w, m.releaseBarsHeight(), chart.Run.Reference())
}
