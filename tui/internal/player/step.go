package player

import (
	"sort"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/scenarios"
	"lockstep/trace"
)

// nextStep handles the key →. It advances to the end of the next step, or opens the summary after the last one. If a filter is set or a
// client is followed, it skips steps that do not match.
func nextStep(m *Model) tea.Cmd {
	filter := m.stepFilter()
	b := m.currentBranch()
	if m.predictions().questionIsDue() {
		return m.advance(b.step)
	}
	if b.atEnd() {
		return m.stepPastEnd()
	}
	index := filter.nextStop(b.steps.indexOf(b.eventCount()+1), 1)
	if filter.isSet() {
		n, ok := filter.search(b.eventCount(), 1)
		index = b.steps.indexOf(n)
		switch {
		case ok:
		case n >= b.playedEvents():
			return m.reportNoMatch("notice.nomore")
		default:
			m.notice = m.format("notice.nothing", "what", filter.label())
		}
	}
	return m.advance(b.shownStep(index))
}

// prevStep moves back to the end of the previous step, skipping steps as nextStep does.
func prevStep(m *Model) tea.Cmd {
	filter := m.stepFilter()
	b := m.currentBranch()
	m.autoplay.pause()
	index := filter.nextStop(b.stepIndex()-1, -1)
	if index < 0 {
		m.notice = m.format("notice.start")
		return nil
	}
	if filter.isSet() {
		n, ok := filter.search(b.steps.at(index).End, -1)
		index = b.steps.indexOf(n)
		switch {
		case ok:
		case n <= b.steps.start():
			return m.reportNoMatch("notice.noearlier")
		default:
			m.notice = m.format("notice.nothing", "what", filter.label())
		}
	}
	b.seekStep(index)
	return nil
}

// reportNoMatch pauses playback and shows a notice that no further step matches the filter.
func (m *Model) reportNoMatch(key string) tea.Cmd {
	m.autoplay.pause()
	m.notice = m.format(key, "what", m.stepFilter().label())
	return nil
}

// advance moves forward to the end of the given range of events. If the current step or one on the way has an unasked
// question, it halts there and asks it.
func (m *Model) advance(to scenarios.Step) tea.Cmd {
	b := m.currentBranch()
	if q, ok := m.predictions().questionBetween(b.step.From, to.End); ok {
		b.seekStep(b.rec.StepOf(b.rec.Questions[q].Event))
		m.autoplay.pause()
		m.overlay = m.predictions().ask(q)
		return nil
	}
	b.seek(to)
	return nil
}

// stepPastEnd handles a move past the last step.
func (m *Model) stepPastEnd() tea.Cmd {
	if m.currentBranch().awaitsMove() {
		return m.stepWhileIdle()
	}
	return m.showEnd()
}

// showEnd opens the summary, unless the run is still live.
func (m *Model) showEnd() tea.Cmd {
	if m.tree.showsLiveRun() {
		m.autoplay.pause()
		m.notice = m.format("notice.live")
		return nil
	}
	return m.openSummary()
}

// nextEvent advances to the next notable event, such as a message. A step without notable events is passed as a whole.
func nextEvent(m *Model) tea.Cmd {
	filter := m.stepFilter()
	b := m.currentBranch()
	m.autoplay.pause()
	if b.atEnd() {
		return m.stepPastEnd()
	}
	for n := b.eventCount() + 1; n < b.steps.end(); n++ {
		if from, ok := filter.eventStop(n); ok || n-b.eventCount() > walkthrough.MaxScannedEvents {
			return m.advance(scenarios.Step{From: from, End: n})
		}
	}
	if filter.isSet() {
		return m.reportNoMatch("notice.nomore")
	}
	return m.advance(scenarios.Step{From: b.eventCount(), End: b.steps.end()})
}

// prevEvent moves back to the previous notable event. A step without notable events is passed as a whole.
func prevEvent(m *Model) tea.Cmd {
	filter := m.stepFilter()
	b := m.currentBranch()
	m.autoplay.pause()
	if b.eventCount() <= b.steps.start() {
		m.notice = m.format("notice.start")
		return nil
	}
	for n := b.eventCount() - 1; n > b.steps.start(); n-- {
		if from, ok := filter.eventStop(n); ok || b.eventCount()-n > walkthrough.MaxScannedEvents {
			b.seek(scenarios.Step{From: from, End: n})
			return nil
		}
	}
	if filter.isSet() {
		return m.reportNoMatch("notice.noearlier")
	}
	b.seekStep(0)
	return nil
}

func seekFirst(m *Model) tea.Cmd {
	m.autoplay.pause()
	m.currentBranch().seekStep(0)
	return nil
}

func seekLast(m *Model) tea.Cmd {
	if playback.CanFinish(m.Recording()) {
		return m.playOut()
	}
	m.autoplay.pause()
	b := m.currentBranch()
	b.seekStep(b.steps.count() - 1)
	return m.showEnd()
}

// seekKeyEvent moves to the next step with a matching key event if dir is 1, or to the previous one if it is -1. If
// there is none, it shows notFound as a notice.
func (m *Model) seekKeyEvent(dir int, match func(trace.LandmarkKind) bool, notFound string) tea.Cmd {
	b := m.currentBranch()
	m.autoplay.pause()
	marks := b.rec.Trace.Summary().Landmarks
	i := sort.Search(len(marks), func(i int) bool { return marks[i].Event >= b.eventCount() })
	if dir < 0 {
		i--
	}
	for ; i >= 0 && i < len(marks) && marks[i].Event < b.playedEvents(); i += dir {
		index := b.rec.StepOf(marks[i].Event)
		to := b.steps.at(index)
		switch {
		case !match(marks[i].Kind) || index == 0:
		case dir > 0:
			return m.advance(to)
		case to.End < b.eventCount():
			b.seekStep(index)
			return nil
		}
	}
	m.notice = notFound
	return nil
}

func isAnyMark(trace.LandmarkKind) bool     { return true }
func isViolation(k trace.LandmarkKind) bool { return k == trace.ViolationMark }
func nextKeyEvent(m *Model) tea.Cmd {
	return m.seekKeyEvent(1, isAnyMark, m.format("notice.landmark.none"))
}
func prevKeyEvent(m *Model) tea.Cmd {
	return m.seekKeyEvent(-1, isAnyMark, m.format("notice.landmark.first"))
}
func nextViolation(m *Model) tea.Cmd {
	return m.seekKeyEvent(1, isViolation, m.currentBranch().noViolationNotice(m.look))
}

// noViolationNotice returns the notice for when no later violation exists. It describes the most recent violation, if
// any.
func (b *branch) noViolationNotice(l *look.Look) string {
	t := b.rec.Trace
	last := -1
	for i, v := range t.Summary().Violations {
		if v.Event < b.eventCount() {
			last = i
		}
	}
	if last < 0 && b.rec.Captured() {
		return format(l, "notice.violation.untold")
	}
	if last < 0 {
		return format(l, "notice.violation.never")
	}
	switch v := t.Summary().Violations[last]; {
	case v.To == trace.Forever:
		return format(l, "notice.violation.lasts", "from", v.From.String())
	case t.ExceedsPermits(b.cursor.State().Procs):
		return format(l, "notice.violation.until", "to", v.To.String())
	default:
		return format(l, "notice.violation.over", "to", v.To.String())
	}
}
