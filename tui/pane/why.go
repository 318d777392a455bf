package pane

import (
	"slices"

	"lockstep/internal/cells"
	"lockstep/tui/look"
)

// Why says in a few sentences what the newest step was, what made it happen, and what comes of it.
type Why struct{}

func NewWhy() *Why { return &Why{} }

func (*Why) Name() string { return paneText.T("why.name") }
func (*Why) Help() string { return paneText.T("why.help") }

// mostReasons is how many sentences a step is explained in, at most.
const mostReasons = 4

// Whole is all that there is to say of a step.
func (*Why) Whole(m *Moment) string { return clean(m.Reasons().Text(mostReasons)) }

// View draws the sentences. Where there is no room for all, those that say least are left out.
func (*Why) View(m *Moment, w, h int) []string {
	var text string
	for most := mostReasons; most > 0; most-- {
		text = clean(m.Reasons().Text(most))
		if len(look.Wrap(text, w)) <= h {
			break
		}
	}
	return m.Look.FitAll(m.paragraph(text, w, h), w, h)
}

// paragraph breaks text into at most h lines. What has no room is left out from the end of a
// sentence on, or within the first if not even that has.
func (m *Moment) paragraph(text string, w, h int) []string {
	lines := look.Wrap(text, w)
	if len(lines) <= h || h <= 0 || w <= 0 {
		return lines
	}
	more := " " + m.Look.Signs.Ellipsis
	for _, end := range slices.Backward(cells.SentenceEnds(text)) {
		if kept := look.Wrap(text[:end]+more, w); len(kept) <= h {
			return kept
		}
	}
	last := look.Wrap(lines[h-1], max(1, w-look.Width(more)))
	return append(lines[:h-1], last[0]+more)
}
