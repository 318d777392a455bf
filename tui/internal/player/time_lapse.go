package player

import (
	tea "charm.land/bubbletea/v2"

	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/text/cells"
	"lockstep/scenarios"
	"lockstep/tui/internal/lapse"
)

// A timeLapse shows how playback got to the current step. Its other fields are valid only while the clock is running.
type timeLapse struct {
	clock  lapse.Clock
	branch *branch
	span   *lapse.Span
	moment pane.Moment
	before string // the explanation of the previous step
}

// startTimeLapse plays the events from the given one up to the user's position, if they are worth watching. It does nothing in a
// live run, whose recording is replaced as it grows. The explanation before stays until the step has a sentence of its own.
func (m *Model) startTimeLapse(from int, before string) tea.Cmd {
	b := m.currentBranch()
	m.lapse = timeLapse{branch: b, before: before}
	if m.tree.showsLiveRun() || m.tooSmall() || !m.geometry().showsPicture() {
		return nil
	}
	m.lapse.span = lapse.Of(b.rec.Trace, from, b.eventCount())
	if m.lapse.span == nil || !m.keepMotion() {
		return nil
	}
	return m.lapse.clock.Start(m.autoplay.timeLapseDuration(m.lapse.span))
}

// keepMotion limits the span to the parts in which more than the clock changes, and reports whether there are any. A summary
// shows an earlier step, and the picture would jump back to it. So the events before a summary are played only if it shows the bars.
func (m *Model) keepMotion() bool {
	if m.isSummaryOpen() {
		return m.showsReleaseBars()
	}
	r := m.layout()[0]
	return m.lapse.span.KeepMotion(func(progress float64) []string {
		return m.panes.topology.View(m.momentAt(progress), r.w, r.h)
	})
}

// sentencesAt returns the sentences of the current step whose events have happened at a fraction of the time-lapse.
func (m *Model) sentencesAt(progress float64) story.Reasons {
	now, reasons := m.momentAt(progress).N(), m.moment().Reasons()
	for i := range reasons {
		if event, _ := reasons.Source(i); event >= now {
			return reasons[:i]
		}
	}
	return reasons
}

// timeLapseText returns the text for the moment that the time-lapse has reached, in at most h lines of w cells. The result of a
// prediction waits for the end of the step.
func (m *Model) timeLapseText(w, h int) []string {
	text := m.sentencesAt(m.lapse.clock.Progress()).String()
	role := look.Normal
	if text == "" {
		text = m.lapse.before
		role = look.Faint
	}
	lines := cells.WrapWithin(m.look.Transliterate(text), w, h, m.look.Signs.Ellipsis)
	for i, line := range lines {
		lines[i] = m.look.Paint(role, line)
	}
	return lines
}

// inTimeLapse reports whether the panes have yet to reach the user's position.
func (m *Model) inTimeLapse() bool {
	return m.lapse.clock.Running() && m.lapse.branch == m.currentBranch()
}

// momentAt returns the moment at a fraction of the time-lapse.
func (m *Model) momentAt(progress float64) *pane.Moment {
	cursor, from := m.lapse.span.Seek(progress)
	return m.updateMoment(&m.lapse.moment, cursor, scenarios.Step{From: from, End: cursor.N()})
}
