package compare

import (
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/tui/look"
	"lockstep/tui/pane"
)

// leastExplained is how many lines an explanation needs with its frame, and mostExplained how many it takes.
const leastExplained, mostExplained = 4, 7

// explained draws what stands below two runs that have no chart: why the newest step of each happened, and at the
// end of both what came of them. It takes at most h lines.
func (m *Model) explained(h int) []string {
	if m.over() {
		if lines := m.outcomes(h); lines != nil && len(lines) <= h {
			return lines
		}
	}
	if len(m.sides) > 2 || m.topology && m.w < besideWidth {
		return m.narration(h)
	}
	if h < leastExplained || m.w < besideWidth {
		return nil
	}
	h = min(h, mostExplained)
	return m.columns(func(s *side, w int) []string { return m.reasons(s, w, h) })
}

// narration explains the runs in one box of at most h lines. Runs that did not advance in this step are left out.
func (m *Model) narration(h int) []string {
	var moved []*side
	indent := 0
	for i, s := range m.sides {
		if m.place == 0 || m.pairs[m.place-1][i] != s.at {
			moved = append(moved, s)
		}
		indent = min(max(indent, look.Width(s.value())+2), m.w/3)
	}
	h = min(h, max(mostExplained+1, m.h/4))
	w, each := m.w-4-indent, (h-2)/len(moved)
	var lines []string
	for _, s := range moved {
		var text []string
		if len(m.sides) > 2 {
			if text = m.verdicts(s, w); len(text) > each {
				text = s.quiz.Results(m.look, w)
			}
		}
		if m.topology && each > len(text) { // a sequence diagram includes the narration
			text = append(pane.NewWhy().View(m.moment(s), w, each-len(text)), text...)
		}
		name := s.value()
		for _, line := range text {
			if strings.TrimSpace(line) != "" {
				lines, name = append(lines, " "+m.look.Fit(m.look.Paint(look.Title, name), indent)+line), ""
			}
		}
	}
	if !m.topology && len(lines) == 0 {
		return nil
	}
	return m.look.Box(m.say("why"), lines, m.w, h, false)
}

func (m *Model) reasons(s *side, w, h int) []string {
	lines := pane.NewWhy().View(m.moment(s), w-4, h-2)
	for i := range lines {
		lines[i] = " " + lines[i]
	}
	return m.look.Box(m.say("why"), lines, w, h, false)
}

// outcomes puts the figures of both runs side by side, below what the lesson has taught if both are the same one's; nothing
// where they have no room.
func (m *Model) outcomes(h int) []string {
	rows := [][]string{{""}}
	var results []*scenarios.Result
	for _, s := range m.sides {
		name := s.short()
		if len(m.sides) > 2 {
			name = s.value()
		}
		rows[0], results = append(rows[0], name), append(results, s.rec.Result)
	}
	for _, f := range scenarios.Figures(results...) {
		rows = append(rows, append([]string{f.Label}, f.Values...))
	}
	var widths [1 + len(position{})]int
	for _, row := range rows {
		for i, cell := range row {
			widths[i] = max(widths[i], look.Width(cell)+2)
		}
	}
	if widths[0]+widths[1]+widths[2]+widths[3] > m.w-1 {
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
	if len(m.sides) > 2 {
		for _, s := range m.sides {
			name := " " + s.value() + ": "
			if scores := s.quiz.Results(m.look, m.w-3-look.Width(name)); len(scores) == 1 && len(lines)+3 <= h {
				lines = append(lines, name+scores[0])
			}
		}
	}
	title, card := m.say("outcome"), m.left.rec.Plan.Card
	if card.Term != "" && m.left.rec.Plan.Scenario.Name() == m.right.rec.Plan.Scenario.Name() {
		var taught []string
		for _, line := range look.Wrap(i18n.Text(card.Means), m.w-4) {
			taught = append(taught, " "+line)
		}
		if len(taught)+len(lines)+2 <= h {
			title, lines = strings.ToUpper(i18n.Text(card.Term)), append(taught, lines...)
		}
	}
	return m.look.Box(title, lines, m.w, len(lines)+2, false)
}
