package player

import (
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/topology"
)

// This file says which rows the player can spare, for the rule of [chrome.Spread]. The answer depends on the window and on the
// open panes, so that no step or dialog shifts the picture.

const (
	gaps = 2 // above and below the lines that describe the picture

	// lifelineRows is what the usual lifelines add to a picture with gaps. Their frame takes the place of the second gap.
	lifelineRows = topology.UsualStripHeight + 1

	// Heights of the panes beneath the text, including their borders, in a window with gaps.
	leastPanesHeight = 10 // fits a short lock, or one function of a longer one
	roomyPanesHeight = 14 // fits acquire and release of the queue
)

// spacing returns the gaps and the longer arrows of the picture.
func (g geometry) spacing() chrome.Spacing {
	spare := g.rowsBeyondUsual() - lifelineRows // any move may add lifelines
	switch {
	case !g.keepsRowsForPanes():
		return chrome.Spread(spare, gaps)
	case !g.hasRoomForPanes(), g.gapsWouldDisplacePanes():
		return chrome.Spacing{}
	}
	return chrome.Spread(max(gaps, spare-roomyPanesHeight), gaps)
}

// gapsWouldDisplacePanes reports whether panes that the user wants fit beside the lifelines only without the gaps.
func (g geometry) gapsWouldDisplacePanes() bool {
	areWanted := !g.isCalm() || g.panes.asksForPanes()
	hasLifelines := g.panes.topology.StripHeight(g.branch.rec, topology.UsualStripHeight) > 0
	return areWanted && hasLifelines && g.rowsBeyondUsual()-gaps-lifelineRows < minPanesHeight
}

// rowsBeyondUsual returns the lines of the window that a picture without lifelines and the usual text leave.
func (g geometry) rowsBeyondUsual() int {
	return g.windowHeight - frameRows - topology.PaneHeight(g.w, topology.Boxed) - easyTextHeight
}

// keepsRowsForPanes reports whether other panes are open beneath the text, or were when the lesson started.
func (g geometry) keepsRowsForPanes() bool {
	if g.panes.zoomed {
		return false
	}
	return !g.isCalm() || g.panes.asksForPanes() || g.startsWithCode()
}

// hasRoomForPanes reports whether the window holds panes beneath the usual text and a picture with gaps.
func (g geometry) hasRoomForPanes() bool { return g.rowsBeyondUsual()-gaps >= leastPanesHeight }

// framedStripRows returns the lines that the lifelines add to a picture with gaps. They show more clients only in lines that
// neither the text nor the panes miss.
func (g geometry) framedStripRows(spacing chrome.Spacing) int {
	frame := topology.StripFrameHeight(spacing)
	unused := g.rowsBeyondUsual() - spacing.Arrows - spacing.Gap - frame
	if g.keepsRowsForPanes() {
		unused -= roomyPanesHeight
	}
	rows := g.panes.topology.StripHeight(g.branch.rec, max(topology.UsualStripHeight, unused))
	if rows == 0 {
		return 0
	}
	return rows + frame
}

// gapBelowPicture returns the blank lines with which a picture of width w ends.
func (g geometry) gapBelowPicture(w int) int {
	if g.addedStripRows(w) > 0 {
		return 0
	}
	return g.spacing().Gap
}
