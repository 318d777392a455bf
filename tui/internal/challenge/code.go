package challenge

import (
	"slices"
	"strings"

	"lockstep/internal/course/board"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/keytext"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/boardview"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/keybar"
)

// code returns the listing after the latest move or, after a win, the selected one.
func (m *Model) code() []board.Line {
	if m.hasWon() {
		return m.Position.Board.Listing(m.move)
	}
	return m.board.Code
}

// layOutCode renders the listing in rows of at most w cells.
func (m *Model) layOutCode(narrowIndent bool, w int) *boardview.Code {
	lines := m.code()
	if narrowIndent {
		lines = withNarrowIndent(lines)
	}
	return boardview.LayOut(m.look, lines, m.margin(), w)
}

// codeBox renders as much of the code as fits in w by h cells.
func (m *Model) codeBox(lay layout, w, h int) []string {
	rows, footer := m.visibleCode(m.layOutCode(lay.narrowIndent, w-frame), h-frame)
	return chrome.WithFooter(m.look, m.look.Box(messages.T("code"), rows, w, max(0, h), false), footer)
}

// visibleCode returns at most h rows of the code, and a footer that says that it continues, or "". The full code scrolls;
// otherwise the rows include each client's line.
func (m *Model) visibleCode(code *boardview.Code, h int) (rows []string, footer string) {
	h = max(0, h)
	hidden := max(0, len(code.Rows)-h)
	if m.fullCode {
		m.maxScroll = hidden
		m.scroll = min(m.scroll, hidden)
	}
	if hidden == 0 {
		return code.Rows, ""
	}
	continues := screenText.T("continues")
	if m.fullCode {
		return code.Rows[m.scroll : m.scroll+h], continues + m.scrollArrows()
	}
	showAll := keybar.Labelled(keys.Challenge, keys.Code, keytext.Label("show-all"))
	return code.Excerpt(h), i18n.WithLabel(continues, keybar.Hint(m.look, showAll))
}

// scrollArrows points to where the full code continues.
func (m *Model) scrollArrows() (arrows string) {
	if m.scroll > 0 {
		arrows += " ↑"
	}
	if m.scroll < m.maxScroll {
		arrows += " ↓"
	}
	return m.look.Transliterate(arrows)
}

// unframedCode renders the few rows of code that a small window has. They have no room for both the line at fault and the
// clients' lines, so the winning move shows the former, and the moves before it show the latter.
func (m *Model) unframedCode(listing *boardview.Code, h int) []string {
	lines := withNarrowIndent(m.code())
	fault := slices.IndexFunc(lines, func(l board.Line) bool { return l.AtFault })
	switch {
	case fault >= 0 && !m.showsWinningMove():
		lines[fault].AtFault = false
		lines[fault].Comment = ""
		listing = boardview.LayOut(m.look, lines, m.margin(), m.w)
	case fault >= 0 && h == 1: // the comment must share the row
		code := strings.TrimSpace(strings.TrimSuffix(lines[fault].String(), lines[fault].Comment))
		return []string{m.look.Transliterate(" "+code+"  ") + m.look.Paint(look.Bad, m.look.Transliterate(lines[fault].Comment))}
	}
	return listing.Excerpt(h)
}

// margin returns the width of the names of all clients, such as "c1,c2".
func (m *Model) margin() int { return len("c1,")*m.Challenge.Clients - 1 }

// codeWidth returns the width of a box in which no line of the code wraps.
func (m *Model) codeWidth(narrowIndent bool) int {
	lines := m.board.Code
	if narrowIndent {
		lines = withNarrowIndent(lines)
	}
	widest := 0
	for _, line := range lines {
		widest = max(widest, look.Width(line.String()))
	}
	return m.margin() + boardview.PointerWidth + widest + frame
}

func withNarrowIndent(lines []board.Line) []board.Line {
	lines = slices.Clone(lines)
	for i, line := range lines {
		first := line.Spans[0]
		indent := len(first.Text) - len(strings.TrimLeft(first.Text, " "))
		first.Text = first.Text[indent/2:]
		lines[i].Spans = append([]board.Span{first}, line.Spans[1:]...)
	}
	return lines
}
