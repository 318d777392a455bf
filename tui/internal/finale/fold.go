package finale

import (
	"slices"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/parttable"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/keybar"
)

// foldedRun renders h lines of a wide, low window: the picture at the left, and the outcomes so far at the right.
func (m *Model) foldedRun(h int) []string {
	const tableWidth = 70 // fits the names of the faults; its margin is the gutter
	left := min(chrome.LeftWidth(m.w), m.w-tableWidth)
	right := m.w - left
	picture := append(m.picture(left, h-1), " "+m.look.Cut(m.eventLine(), left-2))
	outcomes := append(m.paragraph(look.Normal, m.lock.String(), right), m.unframedTable(right, parttable.NoReasons)...)
	return look.Beside(m.look.FitAll(picture, left, h), m.look.FitAll(outcomes, right, h))
}

// lowConclusion renders the conclusion in h lines of a wide, low window. The reasons in the table need the full width, so
// the page scrolls, and starts with the verdict and its caveat.
func (m *Model) lowConclusion(h int) []string {
	origin := m.paragraph(look.Normal, m.lock.String(), m.w)
	lines := slices.Concat(m.meaning(m.w), m.unframedTable(m.w, parttable.ProblemReasons), origin, m.problemLines(m.w))
	rows := min(len(lines), h-1)
	m.scroll = min(m.scroll, len(lines)-rows)
	button := m.button(m.w)
	if rows < len(lines) {
		hint := keybar.Hint(m.look, keybar.For(keys.Pager, keys.Up))
		button += "  " + hint + chrome.RangeLabel(m.look, m.scroll, m.scroll+rows, len(lines))
	}
	return append(lines[m.scroll:m.scroll+rows], button)
}
