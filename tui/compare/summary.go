package compare

import (
	"slices"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/caveat"
	"lockstep/internal/presentation/releasecost"
	"lockstep/trace"
	"lockstep/tui/look"
)

// A comparison ends on a summary, which is the last page of its last step. Above its text are the bars, or else each run's decisive
// picture. The text is the ratio of the costs if they can be compared, and otherwise the results or the outcomes.

// showsSummary reports whether the summary is on the screen.
func (m *Model) showsSummary() bool { return m.prompt == nil && m.narrates() && m.atLastPage() }

// summaryRoom returns the number of lines that the text of the summary may take.
func (m *Model) summaryRoom() int {
	if m.hasBars() {
		return m.bodyHeight() - minBarsHeight
	}
	return m.pageRoom()
}

// drawSummary renders the text of the summary. The chart and the results follow its conclusion where they fit whole.
func (m *Model) drawSummary() []string {
	room := m.summaryRoom()
	if m.chart == nil {
		limit := m.textRoom(titleHeight + int(m.pictureSize())) // the results may cover the pictures' captions
		if results := m.drawResults(room); results != nil && len(results) <= limit {
			return results
		}
	}
	var lines, chart []string
	if m.comparesCosts() {
		lines = m.ratioLines()
	} else {
		lines = m.drawOutcomes()
	}
	if m.summaryHasChart() {
		chart = m.drawChartBox(room)
	}
	room -= len(lines) + len(chart)
	if m.hasBars() {
		room -= fullBarsHeight - minBarsHeight
	}
	for _, extra := range [][]string{look.Indent(m.clockNote(m.left, m.textWidth()-2)), m.drawResults(room)} {
		if len(extra) <= room {
			lines = append(lines, extra...)
			room -= len(extra)
		}
	}
	return append(lines, chart...)
}

func (m *Model) summaryHasChart() bool {
	if !m.comparesCosts() || m.isFolded() {
		return false
	}
	return len(m.ratioLines())+len(m.chartLines())+borderHeight <= m.summaryRoom()
}

// ratioLines compares the totals. The lines are blank until all the bars are there.
func (m *Model) ratioLines() []string {
	w := m.textWidth()
	if m.hasBars() {
		w = m.w
	}
	var totals []releasecost.Total
	for _, s := range m.sides {
		cost := releasecost.Cost{Requests: s.rec.Result.Requests["total"], Notifications: s.rec.Result.WatchEvents}
		totals = append(totals, releasecost.Total{Name: s.label, Cost: cost})
	}
	text := i18n.JoinSentences(releasecost.Ratio(totals...))
	lines := look.Indent(m.look.Wrap(look.Title, m.look.Transliterate(text), w-2))
	if !m.isTallied() || m.clock.Running() {
		clear(lines)
	}
	return lines
}

// clockNote keeps the user from judging the locks by the times at which their runs end.
func (m *Model) clockNote(s *side, w int) []string {
	if !m.atLastStep() || !m.comparesCosts() || s.rec.Real() {
		return nil
	}
	return m.look.Wrap(look.Faint, m.format("clocks"), w)
}

// drawOutcomes renders a box that says how each run ends.
func (m *Model) drawOutcomes() []string {
	var lines []string
	for _, p := range m.paragraphs(m.describeOutcome) {
		lines = slices.Concat(lines, m.withName(p.name, p.lines))
	}
	for _, s := range m.sides {
		if note := caveat.UnseenRest(s.rec); note != "" {
			lines = append(m.look.Wrap(look.Faint, note, m.textWidth()-4), lines...)
			break
		}
	}
	return m.look.Box(m.withChartKey(m.format("outcomes")), look.Indent(lines), m.textWidth(), len(lines)+borderHeight, false)
}

func (m *Model) describeOutcome(s *side, w int) []string {
	if s.tally == nil {
		return m.wrap(releasecost.PendingLabel(), w)
	}
	text := m.look.Transliterate(s.outcomeText())
	switch {
	case s.tally.outcome.IsFlawed():
		return m.look.Wrap(look.Bad, m.look.Signs.Fault+" "+text, w)
	case s.tally.outcome.IsCompleted():
		return m.look.Wrap(look.Holder, m.look.Signs.Mend+" "+text, w)
	}
	return look.Wrap(text, w)
}

// outcomeText says how a run ends, and whether that is later than its picture.
func (s *side) outcomeText() string {
	switch o := s.tally.outcome; {
	case !s.endsAfterPicture():
		return o.Describe()
	case o.IsCompleted() && !o.HasObservations():
		return msg.N("outcome.completes", o.Acquisitions)
	default:
		return i18n.JoinSentences(msg.T("outcome.continues"), o.Describe())
	}
}

// endsAfterPicture reports whether a lock is acquired or released after the moment that the summary draws of a run. The picture then
// has holders or waiters that the outcome does not.
func (s *side) endsAfterPicture() bool {
	pictured := s.keyStep().cursor.N()
	return slices.ContainsFunc(s.rec.Trace.Summary().Landmarks, func(l trace.Landmark) bool {
		changesHands := l.Mark == trace.AcquiredMark || l.Mark == trace.ReleasedMark
		return changesHands && l.Event >= pictured
	})
}
