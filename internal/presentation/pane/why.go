package pane

import (
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/cells"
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
		text = m.Look.Transliterate(m.Reasons().Text(n))
		if len(look.Wrap(text, w)) <= h {
			break
		}
	}
	return m.Look.FitAll(cells.WrapWithin(text, w, h, m.Look.Signs.Ellipsis), w, h)
}
