package pane

import (
	"slices"

	"lockstep/internal/cells"
	"lockstep/tui/look"
)

// Why explains the current step in a few sentences: what happened, its cause and its effect.
type Why struct{}

// NewWhy returns a Why pane.
func NewWhy() *Why { return &Why{} }

// Name implements [Pane].
func (*Why) Name() string { return paneText.T("why.name") }

// Help implements [Pane].
func (*Why) Help() string { return paneText.T("why.help") }

// Text returns the explanation of the current step, regardless of the pane's size.
func (*Why) Text(m *Moment) string { return m.Reasons().String() }

// View draws the explanation. If it does not fit, the least important sentences are dropped.
func (*Why) View(m *Moment, w, h int) []string {
	var text string
	for n := len(m.Reasons()); n > 0; n-- {
		text = m.Reasons().Text(n)
		if len(look.Wrap(text, w)) <= h {
			break
		}
	}
	return m.Look.FitAll(m.paragraph(text, w, h), w, h)
}

// paragraph wraps text into at most h lines, provided that w and h are positive. Text that does not fit is elided after
// the last complete sentence, or within the first sentence if even that is too long.
func (m *Moment) paragraph(text string, w, h int) []string {
	lines := look.Wrap(text, w)
	if len(lines) <= h || h <= 0 || w <= 0 {
		return lines
	}
	ellipsis := " " + m.Look.Signs.Ellipsis
	for _, end := range slices.Backward(cells.SentenceEnds(text)) {
		if kept := look.Wrap(text[:end]+ellipsis, w); len(kept) <= h {
			return kept
		}
	}
	last := look.Wrap(lines[h-1], max(1, w-look.Width(ellipsis)))
	return append(lines[:h-1], last[0]+ellipsis)
}
