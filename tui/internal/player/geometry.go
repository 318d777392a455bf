package player

import (
	"slices"

	"lockstep/internal/course"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/topology"
)

// A geometry computes the sizes of the picture, the text and the panes. It is valid until the branch moves to another step.
type geometry struct {
	w, h         int          // the size to draw in
	windowHeight int          // equals h, unless a notice has taken some of its lines
	item         *course.Item // may be nil
	panes        *paneSet
	branch       *branch // its steps have been scanned
	predictions  predictions

	hasOverlay        bool
	overlayHasColumns bool // it arranges them itself, as the editor and the verdict do
	hidesRun          bool // a verdict or an answer has taken the place of the panes
}

// Heights of the parts beneath the picture, including their borders.
const (
	minTextHeight  = 6  // of the explanation
	easyTextHeight = 9  // of the explanation, when lines are not scarce
	minPanesHeight = 8  // of the other panes
	minCodeHeight  = 13 // of the code, when the user has asked to read it

	minTextHeightBeneathCode = 4 // of the explanation, when the code replaces the picture or a pane is zoomed
)

// pictureSize returns the size of the picture. It depends only on the window and the zoom, so that no step, move or dialog changes it.
func (g geometry) pictureSize() topology.Size {
	const minDialogHeight = 8 // a question, or a menu that is worth scrolling
	spare := g.windowHeight - frameRows - topology.PaneHeight(g.w, topology.Boxed)
	if g.panes.zoomed || spare >= minDialogHeight { // the smallest window holds a boxed picture, if nothing else
		return topology.Boxed
	}
	return topology.Compact
}

// pictureHeight returns the height of the picture, the lines that describe it and the gap below them, at width w. An outline of
// znodes has no fixed size, so it may be taller.
func (g geometry) pictureHeight(w int) int {
	h := g.describedHeight(w)
	if g.panes.topology.IsOutline(g.branch.rec) {
		h = max(h, g.panes.topology.OutlineHeight(g.branch.rec, w, g.maxOutlineHeight(w), g.spacing()))
	}
	return h + g.addedStripRows(w) + g.gapBelowPicture(w)
}

// maxOutlineHeight gives an outline half of the window. That of a lesson may also take the rows that the usual text leaves.
func (g geometry) maxOutlineHeight(w int) int {
	body := g.windowHeight - frameRows
	if !g.isCalm() || g.panes.asksForPanes() || g.spacing().Gap == 0 {
		return body / 2
	}
	return max(body/2, body-easyTextHeight-g.addedStripRows(w)-g.gapBelowPicture(w))
}

// describedHeight returns the height of the picture of a lock with its headline and its legend, at width w.
func (g geometry) describedHeight(w int) int {
	return g.pictureSize().Spaced(g.spacing()) + g.panes.topology.CaptionHeight(g.branch.rec, w)
}

// addedStripRows returns the lines that the lifelines add to a picture of width w. In a window without gaps, they take the
// fewest that they need from the text.
func (g geometry) addedStripRows(w int) int {
	const legendHeight = 1 // which the lifelines replace if they must
	const fewest = topology.UsualStripHeight - legendHeight
	const tightTextHeight = 7
	if w < minWidth {
		return 0
	}
	if spacing := g.spacing(); spacing.Gap > 0 {
		return g.framedStripRows(spacing)
	}
	beneath := g.windowHeight - frameRows - topology.PaneHeight(w, g.pictureSize())
	spare := min(beneath-tightTextHeight, fewest)
	return max(0, min(spare, g.panes.topology.StripHeight(g.branch.rec, spare+legendHeight)))
}

// rowsBeneathPicture returns the number of lines between a picture of the full width and the timeline.
func (g geometry) rowsBeneathPicture() int { return g.h - frameRows - g.pictureHeight(g.w) }

// windowRowsBeneathPicture is like rowsBeneathPicture, but includes the lines of a notice, which must not rearrange the panes.
func (g geometry) windowRowsBeneathPicture() int {
	return g.windowHeight - frameRows - g.pictureHeight(g.w)
}

// figureBottom returns the first line of the screen that a dialog may cover. The lines that describe the picture may be
// covered, but the picture itself may not.
func (g geometry) figureBottom() int {
	if g.panes.topology.IsOutline(g.branch.rec) { // its last lines list the clients
		return g.pictureHeight(g.w) - g.addedStripRows(g.w) - g.gapBelowPicture(g.w)
	}
	return 1 + g.pictureSize().Spaced(g.spacing())
}

// showsPicture reports whether the picture is at the top of the screen.
func (g geometry) showsPicture() bool {
	if g.isFolded() && g.panes.focus != mainPane {
		return false
	}
	return g.laysOutPicture() && !g.hidesRun
}

// laysOutPicture reports whether the layout is built around the picture.
func (g geometry) laysOutPicture() bool {
	zoomsOtherPane := g.panes.zoomed && g.panes.focus != mainPane
	return g.panes.topologyVisible() && !g.codeReplacesPicture() && !zoomsOtherPane
}

// keepsTextHeight reports whether a short dialog leaves the panes as they are, instead of giving them its spare lines.
func (g geometry) keepsTextHeight() bool {
	return g.laysOutPicture() || g.hasSteadySidebar() && !g.codeReplacesPicture()
}

// codeReplacesPicture reports whether the user has asked for the code in a window that has no room for both.
func (g geometry) codeReplacesPicture() bool {
	if !g.panes.topologyVisible() || g.panes.focus != sourcePane {
		return false
	}
	if g.hasPanesBeside() {
		return g.w < sourceColumnWidth
	}
	if g.codeFitsBeneathText() {
		return false
	}
	// The code gives up a few lines to the lifelines, rather than replace the whole picture because of them.
	return g.windowRowsBeneathPicture()-g.textHeightBeneathPicture() < minCodeHeight-g.addedStripRows(g.w)
}

// hidesSidebar reports whether the course has hidden the side panes, and the user has opened none.
func (g geometry) hidesSidebar() bool {
	isOpened := func(p *paneState) bool { return p.opened }
	return g.item.Hides(course.Panes) && g.panes.focus == mainPane && !slices.ContainsFunc(g.panes.all[queuePane:], isOpened)
}

// hasPanesBeside reports whether the picture shares its lines with other panes. That happens only at the user's request, in
// a window that has no room for them beneath it.
func (g geometry) hasPanesBeside() bool {
	if !g.panes.asksForPanes() || g.panes.zoomed || g.codeFitsBeneathText() {
		return false
	}
	text := minTextHeight
	if g.hasSteadySidebar() { // a text that grew would move the panes beneath it
		text = g.longestTextHeight()
	}
	return g.windowRowsBeneathPicture() < text+minPanesHeight
}

// longestTextHeight returns the height that the run's longest explanation or question needs beneath the picture.
func (g geometry) longestTextHeight() int {
	lines := g.branch.explanations.maxLines(g.w - 4).all
	return max(lines+2, g.predictions.maxQuestionHeight(g.w, g.h), minTextHeight)
}

// wholeTextHeight returns the height at which the explanation has all of its text, with the blank lines between its paragraphs.
func (g geometry) wholeTextHeight() int {
	return max(g.longestTextHeight(), g.branch.explanations.maxLines(g.w-4).spaced+2)
}

// textHeightBeneathPicture returns the height that the run's longest explanation or question needs. It includes the remaining
// lines too, unless they can hold the other panes.
func (g geometry) textHeightBeneathPicture() int {
	need, rows := g.longestTextHeight(), g.rowsBeneathPicture()
	switch {
	case g.showsOnlyPicture():
		return rows
	case g.isCalm() && g.codeFitsBeneathText():
		return g.wholeTextHeight()
	case g.hasPanesBeside():
		return min(need, g.h-frameRows-g.pictureHeight(g.w-g.sidebarWidth()))
	case g.panes.asksForPanes():
		return min(need, rows-minPanesHeight)
	case g.windowRowsBeneathPicture()-need >= minPanesHeight:
		return need
	}
	return rows
}

// steadyHeight returns the height that the run's longest text needs, within the room that the main pane can spare. It
// is the same in every step.
func (g geometry) steadyHeight() int {
	if g.panes.zoomed {
		return g.zoomedTextHeight()
	}
	if g.panes.topologyVisible() {
		return g.textHeightBeneathPicture()
	}
	lines := g.branch.explanations.maxLines(g.w - 4).main
	need := lines + 2
	if g.hasSteadySidebar() {
		need = max(need, g.predictions.maxQuestionHeight(g.w, g.h))
	}
	room := g.h * 5 / 12 // the main pane keeps more than half of the window
	return max(g.leastTextHeight(), min(need, room))
}

// leastTextHeight returns the height of the explanation beneath the sequence diagram if every text is short.
func (g geometry) leastTextHeight() int {
	const lowWindow, mediumWindow = 22, 36
	switch {
	case g.h < lowWindow:
		return minTextHeight - 2
	case g.h < mediumWindow:
		return minTextHeight - 1
	}
	return minTextHeight
}

// isFolded reports whether the window has two columns, as in fold.go.
func (g geometry) isFolded() bool { return chrome.Folds(g.w, g.windowHeight) && !g.overlayHasColumns }

// leftWidth returns the width of a folded window's left column. A zoomed pane widens it, until a dialog needs the right one.
func (g geometry) leftWidth() int {
	if g.panes.zoomed && !g.hasOverlay {
		return g.w * 2 / 3
	}
	return chrome.LeftWidth(g.w)
}

// textWidth returns the width of the explanation, of the dialogs that replace it, and of the timeline. They all end at the
// right edge of the window.
func (g geometry) textWidth() int {
	if g.isFolded() {
		return g.w - g.leftWidth() - chrome.FoldGutter
	}
	return g.w
}

func (g geometry) headerWidth() int {
	if g.isFolded() {
		return g.leftWidth()
	}
	return g.w
}

// foldedPane returns the rectangle between the header and the key bar in the left column.
func (g geometry) foldedPane() rect { return rect{g.panes.focus, 0, 1, g.leftWidth(), g.h - 2} }

// fillsLeftColumn reports whether the picture is boxed, and so leaves the lifelines to the right column.
func (g geometry) fillsLeftColumn() bool {
	r := g.foldedPane()
	return r.h >= topology.PaneHeight(r.w, topology.Boxed)
}

// rightStripHeight returns the height of the lifelines at the top of the right column, if the text leaves them spare lines.
func (g geometry) rightStripHeight(spare int) int {
	const otherRows = 10 // the usual explanation, the timeline and the key bar
	if !g.showsPicture() || !g.fillsLeftColumn() || g.textWidth() < topology.MinStripWidth {
		return 0
	}
	return g.panes.topology.StripHeight(g.branch.rec, min(spare, g.h-otherRows))
}

// zoomedTextHeight returns the height of the explanation beneath a zoomed pane, unless a long step needs more.
func (g geometry) zoomedTextHeight() int {
	lines := g.branch.explanations.maxLines(g.w - 4).all
	return max(minTextHeightBeneathCode, min(lines+2, g.h/4))
}

// zoomedPictureHeight returns the height of the zoomed picture. An outline takes all the lines that the text leaves. In a window
// without gaps, the picture of a lock gains a line for its legend and the rest of its lifelines.
func (g geometry) zoomedPictureHeight() int {
	const legendRows = 1 // which otherwise gives way to the traffic
	own := g.pictureHeight(g.w)
	room := max(own, g.h-frameRows-g.steadyHeight())
	switch {
	case g.panes.topology.IsOutline(g.branch.rec):
		return room
	case g.spacing().Gap > 0:
		return own
	}
	return min(room, g.describedHeight(g.w)+legendRows+g.panes.topology.StripHeight(g.branch.rec, room))
}

func (g geometry) sidebarWidth() int { return max(28, min(g.w*2/5, 60)) }

// codeColumnWidth returns the width of the code's own column. Code has long lines.
func (g geometry) codeColumnWidth() int { return max(48, min(g.w*2/5, 88)) }

func (g geometry) sidebar() sidebar { return sidebar{g.panes, g.branch, g.hasSteadySidebar()} }

// A window is large if it has either of these dimensions.
const largeWidth, largeHeight = 100, 30

// hasSteadySidebar reports whether the side panes keep their places in every step. In a small window, they take turns instead. In a
// user's scenario, the narration decides when they open.
func (g geometry) hasSteadySidebar() bool {
	isLarge := g.w >= largeWidth || g.windowHeight >= largeHeight
	return isLarge && g.branch.isLesson()
}

// layoutPanes divides h lines, starting at line top, between the pane at the left and the other open panes. Beneath the
// picture, the source takes the place of the sequence diagram unless it can have a column of its own.
func (g geometry) layoutPanes(left, top, h int) []rect {
	if g.isCalm() {
		return g.layoutCalmCode(left, top, h)
	}
	if g.hidesSidebar() {
		return []rect{{left, 0, top, g.w, h}}
	}
	right := g.sidebarWidth()
	column := 0 // the width of the source's own column, if it has one
	switch {
	case !g.panes.isOpen(g.branch, sourcePane):
	case g.w >= sourceColumnWidth:
		column = g.codeColumnWidth()
		right = max(36, min(g.w/4, 60))
	case left == sequenceBeneath && g.panes.focus == sourcePane:
		return []rect{{sourcePane, 0, top, g.w, h}}
	case left == sequenceBeneath:
		left = sourcePane
	}
	leftWidth := g.w - right - column
	rects := []rect{{left, 0, top, leftWidth, h}}
	y := top
	for _, s := range g.sidebar().layout(h, column > 0 || left == sourcePane) {
		rects = append(rects, rect{s.pane, leftWidth, y, right, s.h})
		y += s.h
	}
	if column > 0 {
		rects = append(rects, rect{sourcePane, leftWidth + right, top, column, h})
	}
	return rects
}
