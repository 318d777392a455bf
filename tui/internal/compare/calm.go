package compare

import (
	"slices"

	"lockstep/internal/course"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/topology"
)

// In a window of any size, a comparison of built-in lessons starts with its pictures and one text, which share the spare rows as
// [chrome.Spread] says. It adds the sequence diagrams only at the user's request.

// isCalm reports whether the sequence diagrams are closed. Hiding the chart gives its lines to them.
func (m *Model) isCalm() bool { return m.showsLessonsAsPictures() && !m.expanded && !m.chartHidden }

func (m *Model) showsLessonsAsPictures() bool {
	isUsersScenario := func(s *side) bool { return !course.IsLesson(s.rec.Plan.Scenario) }
	return m.topologyVisible && !slices.ContainsFunc(m.sides, isUsersScenario)
}

// spacing returns the gaps and the longer arrows of the pictures. No step changes it.
func (m *Model) spacing() chrome.Spacing {
	const gaps = 2           // above and below the lines that describe the pictures
	const summaryHeight = 14 // of the outcomes and the results, which may cover the lifelines
	const scoresHeight = 6   // of a wrong answer in each run
	if !m.isCalm() || m.isFolded() {
		return chrome.Spacing{}
	}
	picture := titleHeight + topology.PaneHeight(m.runWidth(), topology.Boxed) + m.usualStatusHeight()
	stepHeight := narrationHeight
	if m.hasLifelines() {
		stepHeight += topology.UsualStripHeight + 1 // their frame takes the place of the second gap
	}
	spare := m.bodyHeight() - picture - max(stepHeight, summaryHeight)
	if spare > gaps && !m.comparesCosts() { // the scores in the results matter more than longer arrows
		spare = max(gaps, spare-scoresHeight)
	}
	return chrome.Spread(spare, gaps)
}

// usualStatusHeight returns the number of status lines beneath a picture, unless one of them wraps.
func (m *Model) usualStatusHeight() (h int) {
	if m.comparesCosts() {
		h++
	}
	if m.hasTotalsLine() {
		h++
	}
	if m.hasRoundLines() {
		h += roundHeight
	}
	return h
}

func (m *Model) hasLifelines() bool {
	has := func(s *side) bool { return s.topology.StripHeight(s.rec, topology.UsualStripHeight) > 0 }
	return m.runWidth() >= topology.MinStripWidth && slices.ContainsFunc(m.sides, has)
}

// picturesHeight returns the number of lines that the runs fill if they have no sequence diagrams, including the gap below them.
func (m *Model) picturesHeight() int {
	h := m.picturesHeightWithoutLifelines()
	if m.hasLifelines() { // their frame takes the place of the gap
		h += topology.UsualStripHeight + max(0, topology.StripFrameHeight(m.spacing())-1)
	}
	return h
}

func (m *Model) picturesHeightWithoutLifelines() int {
	const gap = 1
	return m.describedPictureHeight(m.runWidth()) + legendHeight + gap
}

// textTop returns the first line of the body that a text of h lines takes.
func (m *Model) textTop(h int) int {
	if m.showsBars() {
		return m.lowestTextTop(h)
	}
	return m.textTopBeneathRuns(h)
}

func (m *Model) lowestTextTop(h int) int { return max(borderHeight, m.textBottom()-h) }

// textBottom returns the line of the body at which the notice or the key bar starts.
func (m *Model) textBottom() int { return m.bodyHeight() - len(m.noticeRows()) }

// textTopBeneathRuns is like textTop for a screen without bars. The text follows the pictures, unless sequence diagrams fill the
// lines above it.
func (m *Model) textTopBeneathRuns(h int) int {
	lowest := m.lowestTextTop(h)
	if !m.topologyVisible {
		return lowest
	}
	top := m.picturesHeight()
	if m.fitsDiagramBeneath(m.runWidth(), lowest-top) {
		return lowest
	}
	if cutsFrames := lowest < top && m.spacing().Gap > 0; cutsFrames { // so the text covers the lifelines altogether
		top = m.picturesHeightWithoutLifelines()
	}
	return min(lowest, top)
}

// pageHeight returns the height at which a page that needs h lines fills the window.
func (m *Model) pageHeight(h int) int {
	if m.isFolded() {
		return h
	}
	return max(h, m.textBottom()-m.textTopBeneathRuns(h))
}
