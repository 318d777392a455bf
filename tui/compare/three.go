package compare

import (
	"slices"

	"lockstep/tui/internal/topology"
	"lockstep/tui/look"
)

// Three pictures share the lines beneath them. From the top, the screen has the titles and the pictures, their captions, in a
// tall window their sequence diagrams, and one box that takes the remaining lines.

// isThreeWay reports whether a comparison has three runs instead of two.
func isThreeWay(sides []*side) bool { return len(sides) > 2 }

// showsThreePictures reports whether the screen shows three pictures of locks, which share their captions. It is
// false if any run is drawn as a tree of znodes, which has no caption.
func (m *Model) showsThreePictures() bool {
	isOutline := func(s *side) bool { return s.topology.IsOutline(s.rec) }
	return isThreeWay(m.sides) && m.topologyVisible && !slices.ContainsFunc(m.sides, isOutline)
}

// pictureColumns returns the picture of each run.
func (m *Model) pictureColumns() (columns []topology.Column) {
	for i, s := range m.sides {
		s.topology.Asking = m.prompt != nil
		s.topology.NoTotals = m.atLastStep() // the table has them
		columns = append(columns, s.topology.Column(m.moment(m.picturedSide(s)), m.columnsWidth(i, i+1), m.pictureSize()))
	}
	return columns
}

// drawThreePictures renders the pictures and their captions in h lines, and the sequence diagrams if there is room.
func (m *Model) drawThreePictures(h int) []string {
	columns := m.pictureColumns()
	var pictures [][]string
	for _, c := range columns {
		pictures = append(pictures, c.Picture)
	}
	titles := m.columns(func(s *side, w int) []string { return []string{m.pictureTitle(m.picturedSide(s), w)} })
	lines := slices.Concat(titles, look.Beside(pictures...))
	lines = append(lines, m.captionsWithin(columns, h-len(lines))...)
	if spare := h - len(lines); spare >= minSideHeight && m.fitsThreeDiagrams() {
		lines = append(lines, m.columns(func(s *side, w int) []string { return m.drawDiagram(m.picturedSide(s), w, spare) })...)
	}
	return m.look.FitAll(lines, m.w, h)
}

// heightBelowDiagrams is the usual height of the box beneath three sequence diagrams.
const heightBelowDiagrams = 10

// fitsThreeDiagrams reports whether the window has room for sequence diagrams beneath three pictures.
func (m *Model) fitsThreeDiagrams() bool {
	const usualCaptionsHeight = 5
	spare := m.h - 2 - titleHeight - int(m.pictureSize()) - usualCaptionsHeight - heightBelowDiagrams
	return spare >= minSideHeight && m.w/len(m.sides)-4 >= minDiagramWidth
}

// drawBelowCaptions renders the box with the question, the results or the narration. It takes the lines that it needs from the
// captions, and those that nothing else uses. The body argument is as for [Model.drawBottom].
func (m *Model) drawBelowCaptions(body int) []string {
	room := body - titleHeight - int(m.pictureSize())
	columns := m.pictureColumns()
	box := m.drawBox(columns, room)
	if box == nil {
		return nil
	}
	h := room - len(m.captionsWithin(columns, room-len(box)))
	if needed := max(len(box), heightBelowDiagrams); m.fitsThreeDiagrams() && h-needed >= minSideHeight {
		h = needed
	}
	blank := m.look.Box("", nil, m.w, 3, m.prompt != nil)[1]
	return slices.Insert(box, len(box)-1, slices.Repeat([]string{blank}, max(0, h-len(box)))...)
}

// drawBox renders the question, the results or the narration in at most h lines, or returns nil if the user has hidden it. The
// narration leaves room for the headlines, unless it would be elided and none of them is a warning.
func (m *Model) drawBox(columns []topology.Column, h int) []string {
	switch {
	case m.prompt != nil:
		return m.prompt.View(m.w, h)
	case m.chartHidden:
		return nil
	case m.atLastStep():
		if lines := m.drawResults(h); lines != nil && len(lines) <= h {
			return lines
		}
	}
	const frameHeight = 2
	lines, fits := m.narrateTogether(max(h-frameHeight-len(m.drawHeadlines(columns, false)), len(m.sides)+1))
	warns := slices.ContainsFunc(columns, func(c topology.Column) bool { return c.Alarm })
	if !fits && !warns {
		lines, _ = m.narrateTogether(h - frameHeight)
	}
	return m.look.Box(m.explanationTitle(), lines, m.w, len(lines)+frameHeight, false)
}
