package compare

import (
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"lockstep/internal/analysis/hindsight"
	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/keystep"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/topology"
)

// A run with a picture has no box. From the top, it has its title, the picture, the lines that describe the picture, its status
// lines and, in a tall window that is not calm, its sequence diagram.
const titleHeight = 1

// The legend is the first line that a picture gives up.
const legendHeight = 1

// pictureSize returns the size of the pictures. It depends only on the window and on the kind of comparison, so that no step or
// question changes it.
func (m *Model) pictureSize() topology.Size {
	if m.isFolded() {
		const statusHeight = 1
		return topology.SizeFor(m.bodyHeight() - titleHeight - topology.PaneHeight(m.runWidth(), 0) - statusHeight)
	}
	beneath := maxExplanationHeight + 1
	switch {
	case m.w < sideBySideWidth:
		beneath = narrationHeight
	case m.chart != nil:
		beneath = 1 + chartHeight // with the cost of a release
	}
	if m.h-2-beneath < titleHeight+topology.PaneHeight(m.runWidth(), topology.Boxed) {
		return topology.Compact
	}
	return topology.Boxed
}

// captionHeight returns the number of lines that describe a picture, including its legend.
func (m *Model) captionHeight() (h int) {
	for _, s := range m.sides {
		h = max(h, s.topology.CaptionHeight(s.rec, m.runWidth()))
	}
	return h
}

// hasTotalsLine reports whether the totals need a status line, because they do not fit in the title of the picture's frame.
func (m *Model) hasTotalsLine() bool {
	const minWidthForTitle = 50
	return m.chart == nil && !m.isFolded() && m.runWidth() < minWidthForTitle
}

// totalsLine renders the totals as the picture would, in at most w cells if possible.
func (m *Model) totalsLine(s *side, w int) string {
	c := &hindsight.State(s.cursor).Counts
	text := topologyMessages.T("counts", "requests", story.Thousands(c.Total()), "notifications", story.Thousands(c.Notices))
	if look.Width(text) > w {
		text = m.plural("requests", c.Total())
	}
	return m.look.Paint(look.Faint, text)
}

// minPictureRunHeight returns the number of lines that a run with a picture needs at width w. A question may cover everything
// beneath the picture.
func (m *Model) minPictureRunHeight(w int) int {
	if m.prompt != nil {
		return m.barePictureHeight()
	}
	return m.describedPictureHeight(w)
}

// barePictureHeight returns the height of a run's title and picture.
func (m *Model) barePictureHeight() int { return titleHeight + m.pictureSize().Spaced(m.spacing()) }

// describedPictureHeight returns the height of a run's title, picture, caption and status lines at width w.
func (m *Model) describedPictureHeight(w int) int {
	status := 0
	for _, s := range m.sides {
		status = max(status, len(m.statusLines(s, w-2)))
	}
	return m.barePictureHeight() + m.captionHeight() - legendHeight + status
}

// picturedSide returns s at the step that its picture shows. In the summary, that is the step that
// best shows the result, because the runs end with nothing left to see.
func (m *Model) picturedSide(s *side) *side {
	if m.isCatchingUp(s) {
		return m.lapsedSide(s)
	}
	if !m.showsSummary() {
		return s
	}
	return s.keyStep()
}

// keyStep returns a copy of s at the step that its summary is about.
func (s *side) keyStep() *side {
	if s.atKeyStep == nil {
		key := *s
		key.told = nil
		key.isKeyStep = true
		step := keystep.Of(s.rec)
		key.index = step.Index
		key.shown = step.Events
		key.cursor = s.rec.Trace.Cursor()
		key.cursor.Seek(step.Events.End)
		s.atKeyStep = &key
	}
	return s.atKeyStep
}

// drawPictureRun renders a run with its picture in h lines of w cells. If they are too few, the status lines take the place of
// the lines that describe the picture.
func (m *Model) drawPictureRun(s *side, w, h int) []string {
	pictured := m.picturedSide(s)
	s.topology.Spacing = m.spacing()
	s.topology.Asking = m.prompt != nil || slices.ContainsFunc(m.sides, (*side).hasQuestionAhead)
	s.topology.NoTotals = !m.showsTotals() || m.hasTotalsLine() || pictured.isKeyStep
	status := m.statusLines(pictured, w-2)
	if verdicts := m.verdicts(s, w-2); len(status) > h-m.barePictureHeight() && len(verdicts) > 0 && !m.narrates() {
		status = verdicts
	}
	picture := m.drawPicture(s, m.moment(pictured), w, h-titleHeight-len(status))
	lines := slices.Concat([]string{m.pictureTitle(pictured, w)}, picture, look.Indent(status))
	lines = append(lines, m.drawLifelines(s, pictured, w, h-len(lines))...)
	if spare := h - len(lines); m.fitsDiagramBeneath(w, spare) {
		lines = append(lines, m.drawDiagram(pictured, w, spare)...)
	}
	return m.look.FitAll(lines, w, h)
}

// drawPicture renders a run's picture, and as much of its caption and its legend as fits in h lines. It marks a caption that is cut.
func (m *Model) drawPicture(s *side, at *pane.Moment, w, h int) []string {
	size := m.pictureSize()
	bare := size.Spaced(m.spacing())
	full := bare + m.captionHeight()
	h = max(bare, min(h, full))
	captionEnd := full - legendHeight
	if size == topology.Compact && (h < captionEnd || m.isFolded()) { // the picture then shortens the caption itself
		return s.topology.View(at, w, h)
	}
	lines := s.topology.View(at, w, full)
	cutsCaption := bare < h && h < captionEnd && strings.TrimSpace(ansi.Strip(lines[h])) != ""
	if cutsCaption {
		lines[h-1] = chrome.MarkCut(m.look, strings.TrimRight(lines[h-1], " "), w)
	}
	return lines[:h]
}

// fitsDiagramBeneath reports whether a sequence diagram takes the w by h cells beneath a picture.
func (m *Model) fitsDiagramBeneath(w, h int) bool {
	return !m.isCalm() && h >= minSideHeight && w-4 >= minDiagramWidth
}

// drawLifelines renders the lifelines of s at the moment of its picture, in at most room lines. It returns nil if the run has
// none, or they do not fit.
func (m *Model) drawLifelines(s, pictured *side, w, room int) []string {
	h := s.topology.StripHeight(s.rec, min(room, topology.UsualStripHeight))
	if h == 0 || w < topology.MinStripWidth {
		return nil
	}
	return s.topology.Strip(m.moment(pictured), w, min(room, h+topology.StripFrameHeight(m.spacing())))
}

// pictureTitle renders the line of w cells above a run's picture.
func (m *Model) pictureTitle(s *side, w int) string {
	return m.look.Fit(" "+m.look.Paint(look.Title, m.title(s, w-2)), w)
}

// drawDiagram renders a run's sequence diagram in a box of h lines of w cells. The text beneath it poses the questions, one at a time.
func (m *Model) drawDiagram(s *side, w, h int) []string {
	moment := m.moment(s)
	moment.NoQuestions = true
	return m.look.Box(s.sequence.Name(), s.sequence.View(moment, w-2, h-2), w, h, false)
}
