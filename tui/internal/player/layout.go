package player

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/text/cells"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/keybar"
)

// The minimum screen size, and the widths at which the layout shows more.
const (
	minWidth, minHeight = 60, 18
	wideHeaderWidth     = 100 // minimum width for the full header details
	sourceColumnWidth   = 140 // minimum width for showing the source pane in its own column
)

func (m *Model) tooSmall() bool { return !chrome.FitsFolded(m.w, m.h, minWidth, minHeight) }

// frameRows is the number of lines that the header, the timeline and the key bar take.
const frameRows = 3

// rect is the position and size of a pane on the screen.
type rect struct{ pane, x, y, w, h int }

// sequenceBeneath stands for the sequence diagram in a rect, if the main pane is the picture. It cannot have the focus.
const sequenceBeneath = numPanes

// bodyHeight returns the height of the panes between the header and the explanation. With the picture, it is the same in
// every step, and a taller dialog covers its last lines.
func (m *Model) bodyHeight() int {
	g := m.geometry()
	switch {
	case m.showsReleaseBars():
		return m.releaseBarsHeight()
	case !g.laysOutPicture():
		return m.h - frameRows - m.explanationHeight()
	case m.panes.zoomed:
		return g.zoomedPictureHeight()
	case g.hasPanesBeside():
		return m.h - frameRows - g.steadyHeight()
	}
	return g.pictureHeight(m.w)
}

// layout returns the rectangle of each visible pane, starting with the main or the zoomed one.
func (m *Model) layout() []rect {
	g := m.geometry()
	switch {
	case g.isFolded():
		return []rect{g.foldedPane()}
	case m.panes.zoomed:
		return m.layoutZoomed()
	case g.codeReplacesPicture():
		return []rect{{sourcePane, 0, 1, m.w, m.bodyHeight()}}
	case m.panes.topologyVisible():
		return m.layoutWithPicture()
	}
	return g.layoutPanes(mainPane, 1, m.bodyHeight())
}

// layoutZoomed gives the focused pane all the lines above the explanation. The picture of a lock cannot grow, so in a tall window
// the sequence diagram gets the lines that would stay blank.
func (m *Model) layoutZoomed() []rect {
	zoomed := rect{m.panes.focus, 0, 1, m.w, m.bodyHeight()}
	top := zoomed.y + zoomed.h + m.explanationHeight()
	if h := m.h - 2 - top; h > 0 {
		return []rect{zoomed, {sequenceBeneath, 0, top, m.w, h}}
	}
	return []rect{zoomed}
}

// View renders the screen at the size set by [Model.SetSize].
func (m *Model) View() string {
	return strings.Join(m.help.Over(m.look, m.lines(), m.w, m.screen(), m.helpNotes(), m.unavailableActions()...), "\n")
}

func (m *Model) lines() []string {
	if m.tooSmall() {
		return m.tooSmallView()
	}
	if m.geometry().isFolded() {
		return m.foldedLines()
	}
	notice := keybar.NoticeRows(m.look, m.notice, m.w, m.h)
	restore, hasOwnRows := m.leaveRowsToNotice()
	defer restore()
	lines := m.unfoldedLines()
	if !hasOwnRows {
		return keybar.WithNotice(m.look, lines, m.notice, m.w)
	}
	return slices.Concat(lines[:m.windowHeight-1-len(notice)], notice, lines[m.h-1:])
}

// leaveRowsToNotice reduces the height to draw in, so that the notice covers nothing but the timeline. It reports false if there is
// no notice, or the window cannot spare its rows.
func (m *Model) leaveRowsToNotice() (restore func(), ok bool) {
	rows := len(keybar.NoticeRows(m.look, m.notice, m.w, m.h))
	h := m.h - rows
	if hasTimeline := !m.isEditing() && !m.hidesRun(); hasTimeline {
		h++
	}
	if rows == 0 || h < minHeight {
		return func() {}, false
	}
	m.h = h
	return func() { m.h = m.windowHeight }, true
}

// unfoldedLines renders a window of one column, without the notice.
func (m *Model) unfoldedLines() []string {
	lines := []string{m.headerLine().view()}
	verdict := m.visibleVerdict()
	switch {
	case verdict != nil:
		lines = append(lines, verdict.view(m, m.w, m.h-2)...)
	case m.isEditing(): // the editor covers every line
		lines = append(lines, m.look.FitAll(nil, m.w, m.h-2)...)
	case m.showsAnswer():
		lines = append(lines, m.look.FitAll(m.lockFiles().answerView(m.w, m.h-2-m.bottomOverlayHeight()), m.w, m.h-2)...)
	default:
		lines = append(lines, m.runView()...)
	}
	if d, ok := m.overlay.(*confirmDialog); ok && d.previous != nil { // ask over the screen that the question is about
		m.overlay = d.previous
		lines = m.unfoldedLines()[:m.h-1]
		m.overlay = d
	}
	if m.showsOverlay() && m.overlay != overlay(verdict) {
		box, x, y := m.renderOverlay()
		g := m.geometry()
		coversPicture := g.showsPicture() && len(box) > 0 && y < g.figureBottom()
		if coversPicture && !m.isEditing() { // hide all of the picture instead of a part
			copy(lines[1:], m.look.FitAll(nil, m.w, m.bodyHeight()))
		}
		lines = chrome.Cover(m.look, lines, box, x, y, m.w)
	}
	if m.isEditing() { // the header names a key of the editor, and stays clickable
		lines[0] = m.headerLine().view()
	}
	return append(lines, m.keyBar())
}

// runView renders the panes, the explanation and the timeline.
func (m *Model) runView() []string {
	lines := m.look.FitAll(m.panesAndText(), m.w, m.h-frameRows)
	return append(lines, m.timelineView(m.w))
}

func (m *Model) panesAndText() []string {
	if m.showsReleaseBars() {
		return append(m.releaseBars(), m.explanationBox()...)
	}
	rects := m.layout()
	beneath := slices.IndexFunc(rects, func(r rect) bool { return r.y >= rects[0].y+rects[0].h })
	if beneath < 0 {
		beneath = len(rects)
	}
	above := m.cropForDialog(m.drawPanes(rects[:beneath]))
	return slices.Concat(above, m.explanationBox(), m.drawPanes(rects[beneath:]))
}

// cropForDialog removes those last lines of the panes that a tall dialog needs. Boxes keep their bottom borders.
func (m *Model) cropForDialog(lines []string) []string {
	room := m.h - frameRows - m.explanationHeight()
	if room >= len(lines) {
		return lines
	}
	if m.geometry().hasPanesBeside() {
		left := m.layout()[0].w
		borders := cells.TruncateLeft(lines[len(lines)-1], left)
		lines = look.OverlayAt(lines, []string{borders}, left, room-1, m.w)
	}
	return lines[:room]
}

// tooSmallView renders a message with the current and the minimum screen size. A question takes its place,
// because keys still answer it.
func (m *Model) tooSmallView() []string {
	if d, ok := m.overlay.(*confirmDialog); ok {
		return keybar.Plain(m.look, d.text(), m.overlayHints(), m.w, m.h)
	}
	now := m.format("small.now", "w", strconv.Itoa(m.w), "h", strconv.Itoa(m.h))
	needs := m.format("small.needs", "least_w", strconv.Itoa(minWidth), "least_h", strconv.Itoa(minHeight))
	return keybar.Plain(m.look, now+"\n"+needs, keybar.Exit(m.screen()), m.w, m.h)
}

// drawPanes renders rectangles that fill a band of the screen. They are ordered by column, and then from the top.
func (m *Model) drawPanes(rects []rect) []string {
	var columns [][]string
	for i, r := range rects {
		if i == 0 || r.x != rects[i-1].x {
			columns = append(columns, nil)
		}
		last := &columns[len(columns)-1]
		*last = append(*last, m.drawPane(r)...)
	}
	return look.Beside(columns...)
}

// drawPane renders a pane in a box, or the picture without one.
func (m *Model) drawPane(r rect) []string {
	if r.pane == mainPane && m.panes.topologyVisible() {
		return m.look.FitAll(m.drawPicture(r).Lines(), r.w, r.h)
	}
	p := m.panes.sequence
	if r.pane != sequenceBeneath {
		p = m.panes.all[r.pane].pane
	}
	title := p.Name()
	if r.pane == m.panes.focus { // mark the focus without relying on color
		title = m.look.Signs.Point + " " + title
	}
	moment := m.shownMoment()
	if r.pane == countsPane && m.showsSummary() { // the summary's counts are those of the end
		moment = m.moment()
	}
	code, isCode := p.(*pane.Source)
	if isCode {
		code.HidesComments = m.commentsWouldSpoil()
	}
	box := m.look.Box(title, p.View(moment, max(0, r.w-2), max(0, r.h-2)), r.w, r.h, r.pane == m.panes.focus)
	if isCode {
		from, to, all := code.VisibleRows()
		return chrome.WithFooter(m.look, box, strings.TrimSpace(chrome.RangeLabel(m.look, from, to, all)))
	}
	return box
}
