package compare

import (
	"slices"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/caveat"
	"lockstep/internal/presentation/comparability"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/releasecost"
	"lockstep/scenarios"
	"lockstep/tui/internal/chrome"
)

// A comparison ends on a summary, which is the last page of its last step. Above its text are the bars, or else each run's decisive
// picture. The text is the ratio of the costs if they can be compared, and otherwise the results or the outcomes.

// showsSummary reports whether the summary is on the screen.
func (m *Model) showsSummary() bool { return m.prompt == nil && m.narrates() && m.atLastPage() }

// showsConclusion reports whether the ratio or the outcomes precede the results.
func (m *Model) showsConclusion() bool { return m.chart != nil && m.narrates() }

// summaryRoom returns the number of lines that the text of the summary may take.
func (m *Model) summaryRoom() int {
	if m.hasBars() {
		return m.bodyHeight() - minBarsHeight
	}
	if m.spacing().Gap > 0 { // the pictures keep their legends, and a notice finds a row
		return m.pageRoom() - legendHeight - 1
	}
	return m.pageRoom()
}

// drawSummary renders the text of the summary. The chart and the results follow its conclusion where they fit whole.
func (m *Model) drawSummary() []string {
	room := m.summaryRoom()
	if m.chart == nil {
		limit := m.textRoom(m.barePictureHeight()) // the results may cover the pictures' captions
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
	var labels []string
	var holds []comparability.Hold
	for _, s := range m.sides {
		var hold comparability.Hold
		if m.isTallied() {
			hold = s.tally.hold
		}
		totals = append(totals, releasecost.Total{Name: hold.Qualify(s.label), Cost: releasecost.CostOf(s.rec.Result)})
		labels = append(labels, s.label)
		holds = append(holds, hold)
	}
	headline, brief, full := releasecost.Ratio(totals...)
	notes := i18n.JoinSentences(comparability.LongerHoldNote(labels, holds), m.serversNote())
	lines := look.Indent(m.headlineAndDetails(headline, i18n.JoinSentences(brief, notes), i18n.JoinSentences(full, notes), w-2))
	if !m.isTallied() || m.clock.Running() {
		clear(lines)
	}
	return lines
}

// headlineAndDetails wraps a headline and its details to as few lines of w cells as possible. It prefers the full details to the
// brief ones, and a new line between the two texts.
func (m *Model) headlineAndDetails(headline, brief, full string, w int) []string {
	headline = m.look.Paint(look.Title, m.look.Transliterate(headline))
	brief, full = m.look.Transliterate(brief), m.look.Transliterate(full)
	forms := [][]string{
		chrome.WrapProse(headline+"\n"+full, w),
		chrome.WrapProse(headline+"\n"+brief, w),
		chrome.WrapProse(i18n.JoinSentences(headline, brief), w),
	}
	return slices.MinFunc(forms, func(a, b []string) int { return len(a) - len(b) })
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
			lines = append(m.look.Wrap(look.Faint, note, chrome.ProseWidth(m.textWidth()-4)), lines...)
			break
		}
	}
	lines = slices.Concat(m.unrankedLines(m.textWidth()-4), lines, m.serversLines(m.textWidth()-4))
	return m.look.Box(m.withChartKey(m.format("outcomes")), look.Indent(lines), m.textWidth(), len(lines)+borderHeight, false)
}

// serversNote names the versions of the real servers. It returns "" if none is known.
func (m *Model) serversNote() string {
	var results []*scenarios.Result
	for _, s := range m.sides {
		results = append(results, s.rec.Result)
	}
	return caveat.RealServers(results...)
}

func (m *Model) serversLines(w int) []string {
	note := m.serversNote()
	if note == "" {
		return nil
	}
	return m.look.Wrap(look.Faint, m.look.Transliterate(note), w)
}

// unrankedLines says in which aspects the settings of the runs differ. There are no lines if the runs are variants of one scenario,
// because their labels then name the difference.
func (m *Model) unrankedLines(w int) []string {
	differences := m.differences()
	if differences == nil || m.left.rec.Plan.Scenario.Name() == m.right.rec.Plan.Scenario.Name() {
		return nil
	}
	var counts []string
	for _, s := range m.sides {
		counts = append(counts, story.Thousands(s.rec.Result.Requests["total"]))
	}
	return m.look.Wrap(look.Faint, m.format("unranked", "what", differences.Names(), "counts", i18n.ListAll(counts)), chrome.ProseWidth(w))
}

func (m *Model) describeOutcome(s *side, w int) []string {
	w = chrome.ProseWidth(w)
	if s.tally == nil {
		return m.wrap(releasecost.PendingLabel(), w)
	}
	text := m.look.Transliterate(s.outcomeText())
	switch {
	case s.tally.outcome.IsFlawed():
		return m.look.Wrap(look.Bad, m.look.Signs.Fault+" "+text, w)
	case s.tally.outcome.IsCompleted():
		return m.look.Wrap(look.Holder, m.look.Signs.Recovery+" "+text, w)
	}
	return look.Wrap(text, w)
}
