package compare

import (
	"slices"

	"lockstep/internal/course"
	"lockstep/tui/internal/topology"
)

// In a window of any size, a comparison of built-in lessons starts with its pictures and one text. A large window has them near its
// middle, and adds the sequence diagrams only at the user's request.

// isCalm reports whether the sequence diagrams are closed. Hiding the chart gives its lines to them.
func (m *Model) isCalm() bool { return m.showsLessonsAsPictures() && !m.expanded && !m.chartHidden }

func (m *Model) showsLessonsAsPictures() bool {
	isUsersScenario := func(s *side) bool { return !course.IsLesson(s.rec.Plan.Scenario) }
	return m.topologyVisible && !slices.ContainsFunc(m.sides, isUsersScenario)
}

// topMargin returns the number of blank lines above the pictures. It depends only on the window, so that no step moves them.
func (m *Model) topMargin() int {
	const usualHeight = 28 // of a run with lifelines, and the text
	if !m.isCalm() {
		return 0
	}
	return max(0, (m.bodyHeight()-usualHeight)/2)
}

// calmRunsHeight returns the number of lines that the runs fill if they have no sequence diagrams.
func (m *Model) calmRunsHeight() int {
	lifelines := 0
	for _, s := range m.sides {
		lifelines = max(lifelines, s.topology.StripHeight(s.rec, topology.UsualStripHeight))
	}
	return m.describedPictureHeight(m.runWidth()) + legendHeight + lifelines
}

// textTop returns the first line of the body that a text of h lines takes. The text follows the pictures if they have a margin, and is
// otherwise at the bottom.
func (m *Model) textTop(h int) int {
	lowest := max(borderHeight, m.bodyHeight()-h-len(m.noticeRows()))
	if m.topMargin() == 0 || m.showsBars() {
		return lowest
	}
	return min(lowest, m.topMargin()+m.calmRunsHeight())
}
