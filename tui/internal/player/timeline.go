package player

import "lockstep/internal/presentation/look"

// timelineLabel says that the timeline counts steps, unlike the lifelines, whose axis is in seconds.
func (m *Model) timelineLabel() string { return " " + m.format("title.timeline") }

// timelineView renders the timeline in w cells. It is blank beneath a summary, whose picture is not at the user's position.
func (m *Model) timelineView(w int) string {
	if m.showsSummary() {
		return m.look.Fit("", w)
	}
	label := m.timelineLabel()
	return m.look.Fit(m.look.Paint(look.Faint, label)+m.timeline.View(m.shownMoment(), w-look.Width(label)), w)
}

// seekTimeline moves to the step at column x of a timeline of w cells.
func (m *Model) seekTimeline(x, w int) {
	b, indent := m.currentBranch(), look.Width(m.timelineLabel())
	b.seekStep(b.steps.indexOf(m.timeline.At(m.moment(), w-indent, x-indent) + 1))
}
