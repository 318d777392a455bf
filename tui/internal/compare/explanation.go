package compare

import (
	"slices"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/click"
)

// Minimum and maximum height of an explanation box, including its frame.
const minExplanationHeight, maxExplanationHeight = 4, 7

// drawExplanation renders the area below the sequence diagrams in place of a chart, in at most h lines. At the last step it shows
// the results table, if that fits. Otherwise it explains each run's current step. It returns nil if there is no room or
// nothing to show.
func (m *Model) drawExplanation(h int) []string {
	if m.atLastStep() {
		if lines := m.drawResults(h); lines != nil && len(lines) <= h {
			return lines
		}
	}
	if h < minExplanationHeight || m.textWidth() < sideBySideWidth {
		return nil
	}
	h = min(h, maxExplanationHeight)
	return m.columns(m.textWidth(), func(s *side, w int) []string { return m.drawRunExplanation(s, w, h) })
}

func (m *Model) drawRunExplanation(s *side, w, h int) []string {
	lines := pane.NewWhy().View(m.moment(s), w-4, h-2)
	return m.look.Box(m.withChartKey(m.format("why")), look.Indent(lines), w, h, false)
}

// drawResults renders a table of the runs' results. If the runs are variants of one lesson, its summary precedes
// the table, provided that both fit in h lines. drawResults returns nil if the table is too wide for the screen.
func (m *Model) drawResults(h int) []string {
	rows := [][]string{{""}}
	var results []*scenarios.Result
	for _, s := range m.sides {
		if _, concluded := s.rec.PlayedEvents(); concluded { // the figures then differ from those of the pictures
			rows[0][0] = m.format("results.whole")
		}
		rows[0] = append(rows[0], s.shortLabel())
		results = append(results, s.rec.Result)
	}
	for _, f := range m.figures(results, h-borderHeight-len(rows)) {
		rows = append(rows, append([]string{f.Label}, f.Values...))
	}
	var widths [1 + len(position{})]int
	for _, row := range rows {
		for i, cell := range row {
			widths[i] = max(widths[i], look.Width(cell)+2)
		}
	}
	w, needed := m.textWidth(), widths[0]+widths[1]+widths[2]+widths[3]+1
	if needed > w && m.chart == nil { // the results are the ending, so they may take both columns of a folded window
		w = m.w
	}
	if needed > w {
		return nil
	}
	var lines []string
	for i, row := range rows {
		line := " "
		for j, cell := range row {
			line += m.look.Fit(cell, widths[j])
		}
		line = strings.TrimRight(line, " ")
		switch {
		case i == 0:
			line = m.look.Paint(look.Faint, line)
		case slices.Min(row[1:]) != slices.Max(row[1:]):
			line = m.look.Paint(look.Fresh, line)
		}
		lines = append(lines, line)
	}
	if m.chart == nil { // otherwise the outcomes say it
		lines = append(lines, look.Indent(m.unrankedLines(w-4))...)
	}
	if !m.showsConclusion() {
		lines = append(lines, look.Indent(m.serversLines(w-4))...)
	}
	if m.narrates() { // otherwise the status lines have the scores
		for _, s := range m.sides {
			scores := look.Indent(m.namedScores(s, w-4))
			if len(lines)+len(scores)+borderHeight <= h {
				lines = append(lines, scores...)
			}
		}
	}
	title, card := m.format("outcome"), m.left.rec.Plan.Card
	areVariants := m.left.rec.Plan.Scenario.Name() == m.right.rec.Plan.Scenario.Name() && !slices.ContainsFunc(m.sides, (*side).leavesScript)
	if card.Term != "" && areVariants {
		summary := look.Indent(look.Wrap(i18n.Text(card.Means), chrome.ProseWidth(w-4)))
		if len(summary)+len(lines)+2 <= h {
			title, lines = strings.ToUpper(i18n.Text(card.Term)), append(summary, lines...)
		}
	}
	return m.look.Box(title, lines, w, len(lines)+2, false)
}

// figures returns the rows of the results. Messages precede the requests if the runs are ranked. The rows count notifications
// and messages between servers only if a run has some. The notifications give way if there would be more than room rows, because
// a table that is too tall is not shown.
func (m *Model) figures(results []*scenarios.Result, room int) []scenarios.Figure {
	notifications := scenarios.Figure{Label: m.format("notifications")}
	messages := scenarios.Figure{Label: m.format("messages")}
	for _, r := range results {
		notifications.Values = append(notifications.Values, story.Thousands(r.WatchEvents))
		messages.Values = append(messages.Values, story.Thousands(r.Messages))
	}
	figures := scenarios.GroupedFigures(results...)
	last := len(figures) - 1
	betweenServers := figures[last]
	figures = append(m.deadlockFigures(), figures[:last]...)
	if m.comparesCosts() {
		figures = slices.Insert(figures, len(figures)-1, messages)
	}
	afterRequests := len(figures)
	isNonzero := func(value string) bool { return value != "0" }
	if slices.ContainsFunc(betweenServers.Values, isNonzero) {
		figures = append(figures, betweenServers)
	}
	if slices.ContainsFunc(notifications.Values, isNonzero) && len(figures) < room {
		figures = slices.Insert(figures, afterRequests, notifications)
	}
	return figures
}

// deadlockFigures returns a row that says which runs end in a deadlock, unless none does or the outcomes say so.
func (m *Model) deadlockFigures() []scenarios.Figure {
	isDeadlocked := func(s *side) bool { return s.tally.outcome.IsDeadlock }
	if m.showsConclusion() || !m.isTallied() || !slices.ContainsFunc(m.sides, isDeadlocked) {
		return nil
	}
	row := scenarios.Figure{Label: m.format("deadlock")}
	for _, s := range m.sides {
		key := "deadlock.no"
		if isDeadlocked(s) {
			key = "deadlock.yes"
		}
		row.Values = append(row.Values, m.format(key))
	}
	return []scenarios.Figure{row}
}

// withChartKey adds the key for the chart to the title of a box, if the box hides a chart of comparable costs.
func (m *Model) withChartKey(title string) string {
	takesTurns := m.topologyVisible || m.h < minChartAndExplanationHeight
	if !m.comparesCosts() || !takesTurns {
		return title
	}
	return title + "  " + click.Key(m.look, keys.Comparison.Key(keys.Explain), m.format("chart.show"))
}
