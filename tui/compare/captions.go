package compare

import (
	"slices"

	"lockstep/internal/i18n"
	"lockstep/tui/internal/topology"
	"lockstep/tui/look"
)

// captionsWithin renders the lines that describe three pictures, in at most h lines. If space is short, it drops the legend,
// then the totals, then the faults and the outlooks, and at last the headlines.
func (m *Model) captionsWithin(columns []topology.Column, h int) []string {
	sentences := slices.Concat(m.drawHeadlines(columns, true), m.lineOf(columns, func(c topology.Column) string { return c.Faults }))
	totals := m.lineOf(columns, func(c topology.Column) string {
		if c.Totals == "" {
			return ""
		}
		return " " + m.look.Paint(look.Faint, c.Totals)
	})
	for _, lines := range [][]string{
		slices.Concat(sentences, totals, m.drawLegend(columns)),
		slices.Concat(sentences, totals),
		sentences,
		m.drawHeadlines(columns, false),
	} {
		if len(lines) <= h {
			return lines
		}
	}
	return nil
}

// lineOf returns one line with a text under each picture, or nil if all the texts are empty.
func (m *Model) lineOf(columns []topology.Column, text func(topology.Column) string) []string {
	if !slices.ContainsFunc(columns, func(c topology.Column) bool { return text(c) != "" }) {
		return nil
	}
	line := ""
	for i, c := range columns {
		line += m.look.Fit(text(c), m.columnsWidth(i, i+1))
	}
	return []string{line}
}

// drawLegend returns a line with the fullest of the pictures' legends that fits, or nil if there is none.
func (m *Model) drawLegend(columns []topology.Column) []string {
	fullest := ""
	for _, c := range columns {
		for _, form := range c.Legend {
			if w := look.Width(form); w > look.Width(fullest) && w <= m.w-2 {
				fullest = form
			}
		}
	}
	if fullest == "" {
		return nil
	}
	return []string{" " + m.look.Paint(look.Faint, fullest)}
}

// drawHeadlines renders the headlines under their pictures. Neighbors that have the same headline share it.
func (m *Model) drawHeadlines(columns []topology.Column, withOutlooks bool) []string {
	var blocks []block
	for from, to := 0, 0; from < len(columns); from = to {
		for to < len(columns) && columns[to].Headline == columns[from].Headline {
			to++
		}
		role := look.Title
		if columns[from].Alarm {
			role = look.Bad
		}
		b := m.textBlock(role, m.sharedHeadline(columns, from, to), from, to)
		if withOutlooks {
			b.lines = append(b.lines, m.drawOutlooks(columns, from, to)...)
		}
		blocks = append(blocks, b)
	}
	return m.joinBlocks(blocks)
}

// sharedHeadline returns the text for the columns in the range [from, to), which have the same headline.
func (m *Model) sharedHeadline(columns []topology.Column, from, to int) string {
	headline := columns[from].Headline
	switch {
	case headline == "":
		return ""
	case to-from == len(columns):
		return msg.T("headline.all", "headline", headline)
	case to-from > 1:
		names := []string{m.sides[from].paramValue(), m.sides[from+1].paramValue()}
		return msg.T("headline.both", "names", i18n.List(names), "headline", headline)
	case from > 0 && headline == columns[0].Headline:
		return msg.T("headline.same", "name", m.left.paramValue())
	}
	return headline
}

// drawOutlooks renders the outlooks of the columns in the range [from, to), and only once if they are all the same.
func (m *Model) drawOutlooks(columns []topology.Column, from, to int) []string {
	differs := func(c topology.Column) bool { return c.Outlook != columns[from].Outlook }
	if !slices.ContainsFunc(columns[from:to], differs) {
		return m.textBlock(look.Note, columns[from].Outlook, from, to).lines
	}
	var blocks []block
	for i := from; i < to; i++ {
		blocks = append(blocks, m.textBlock(look.Note, columns[i].Outlook, i, i+1))
	}
	return m.joinBlocks(blocks)
}

// A block holds the lines under one or more adjacent pictures.
type block struct {
	lines []string
	width int
}

// textBlock wraps a text to the columns in the range [from, to). An empty text has no lines.
func (m *Model) textBlock(role look.Role, text string, from, to int) block {
	b := block{width: m.columnsWidth(from, to)}
	if text != "" {
		b.lines = look.Indent(m.look.Wrap(role, m.look.Transliterate(text), b.width-2))
	}
	return b
}

// joinBlocks puts blocks side by side.
func (m *Model) joinBlocks(blocks []block) []string {
	h := 0
	for _, b := range blocks {
		h = max(h, len(b.lines))
	}
	var padded [][]string
	for _, b := range blocks {
		padded = append(padded, m.look.FitAll(b.lines, b.width, h))
	}
	return look.Beside(padded...)
}
