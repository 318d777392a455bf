package challenge

import (
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/cells"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/topology"
)

// gameView renders the picture and the panes beneath it in h lines.
func (m *Model) gameView(lay layout, h int) []string {
	switch {
	case lay.arrangement == folded:
		return m.foldedView(lay, h)
	case lay.arrangement == deposits && m.isFolded():
		return m.foldedDepositsView(lay, h)
	case lay.arrangement == deposits:
		return m.depositsView(lay, h)
	}
	picture := m.lockPicture(m.w, lay).Lines()
	if lay.arrangement == beside {
		return append(picture, m.panesBeside(lay, h-len(picture))...)
	}
	return append(picture, m.panesStacked(lay, h-len(picture))...)
}

// depositsView renders the goal or the win, then the picture, and at the bottom the menu and the log.
func (m *Model) depositsView(lay layout, h int) []string {
	top := m.goal()
	if m.hasWon() {
		top = append(chrome.Band(m.look, m.Position.Verdict[0], m.w), m.explanation()...)
	}
	log, overflow := m.logBox(m.w-lay.menuWidth, lay.menuHeight)
	if overflow != nil {
		top = overflow
	}
	h -= lay.menuHeight
	if lay.spacing.Gap > 0 { // the picture then stays in its place
		top = m.look.FitAll(top, m.w, max(len(top), h-topology.DepositsHeight(lay.spacing)-lay.spacing.Gap))
	}
	picture := m.depositsPicture(m.w, max(0, h-len(top)-lay.spacing.Gap), lay.spacing)
	above := m.look.FitAll(append(top, picture...), m.w, h)
	return append(above, look.Beside(m.menuList(lay.menuWidth, lay.menuHeight), log)...)
}

// panesBeside renders the goal or the win above two columns. The explanation of a win takes its rows from the code.
func (m *Model) panesBeside(lay layout, h int) []string {
	goalRows, codeWidth := len(m.goal())+lay.spacing.Gap, m.w-lay.menuWidth
	h -= goalRows
	log, overflow := m.logBox(lay.menuWidth, h-lay.menuHeight)
	top := m.headline()
	if overflow != nil {
		top = overflow
	}
	var why []string
	if m.hasWon() {
		text := m.paragraph(look.Normal, m.Position.Board.Cause, codeWidth-frame)
		why = m.look.Box(screenText.T("why"), text, codeWidth, len(text)+frame, false)
	}
	left := append(m.codeBox(lay, codeWidth, h-len(why)), why...)
	right := append(m.menuList(lay.menuWidth, lay.menuHeight), log...)
	columns := look.Beside(m.look.FitAll(left, codeWidth, h), m.look.FitAll(right, lay.menuWidth, h))
	return append(m.look.FitAll(top, m.w, goalRows), columns...)
}

// panesStacked renders the goal or the win, the code, the menu and the log. Only the code gives up rows to a long text.
func (m *Model) panesStacked(lay layout, h int) []string {
	logHeight := min(lay.logHeight, h-lay.menuHeight-1) // an enlarged picture leaves at least a row for the goal
	log, overflow := m.stackedLog(logHeight, lay.arrangement == stacked)
	top := m.headline()
	switch {
	case overflow != nil:
		top = overflow
	case m.showsWinningMove(), m.hasWon() && lay.arrangement == stacked: // without frames, earlier moves need the rows
		top = append(top, m.explanation()...)
	}
	h -= lay.menuHeight + logHeight
	if m.movesUp(lay, logHeight, h) {
		top = m.latestMove(m.w)
		log = stackedLog{rows: m.statusOrGoal(logHeight)}
	}
	top = append(top, lay.spacing.Blank(m.look, m.w)...)
	codeHeight := max(0, h-len(top))
	var code, menu []string
	if lay.arrangement == stacked {
		code, menu = m.framedCodeAndMenu(lay, codeHeight)
	} else {
		code, menu = m.unframedCodeAndMenu(lay, codeHeight)
	}
	return append(m.look.FitAll(append(top, code...), m.w, h), log.below(m.look, menu)...)
}

// movesUp reports whether the latest move trades places with the goal, because the log would cut it. It then shares h rows
// with the code, which must keep each client's line.
func (m *Model) movesUp(lay layout, logHeight, h int) bool {
	status, move := len(m.status(m.w)), len(m.latestMove(m.w))
	if m.hasWon() || m.notice != "" || status > logHeight { // the goal's place is taken, or the user is reading the notice
		return false
	}
	codeRows := 0
	if lay.arrangement == stacked {
		codeRows++ // its title
	}
	for _, line := range m.board.Code {
		if line.Clients != nil {
			codeRows++
		}
	}
	return status+move > logHeight && move+codeRows <= h
}

// statusOrGoal renders the status or, if there is none, the goal if that fits in h lines.
func (m *Model) statusOrGoal(h int) []string {
	if status := m.status(m.w); status != nil || len(m.goal()) > h {
		return status
	}
	return m.goal()
}

// framedCodeAndMenu renders the code in h lines, and the menu, whose frame closes that of the code.
func (m *Model) framedCodeAndMenu(lay layout, h int) (code, menu []string) {
	l := m.look
	title, options := m.menuGrid(lay.menuWidth - frame)
	menu = l.Box(title, options, lay.menuWidth, lay.menuHeight, true)
	listing, rows := m.layOutCode(lay.narrowIndent, lay.menuWidth-frame), h-1
	if rows < 1 {
		return nil, menu
	}
	menu[0] = withEnds(l, menu[0], l.Signs.FromLeft, l.Signs.FromRight)
	visible, footer := m.visibleCode(listing, rows)
	divider := chrome.WithFooter(l, menu[:1], footer)
	return l.Box(messages.T("code"), visible, lay.menuWidth, rows+frame, false)[:h], append(divider, menu[1:]...)
}

// unframedCodeAndMenu renders the code in at most h lines, and the menu beneath a rule.
func (m *Model) unframedCodeAndMenu(lay layout, h int) (code, menu []string) {
	l := m.look
	title, options := m.menuGrid(m.w)
	listing := m.layOutCode(lay.narrowIndent, m.w)
	rule := withEnds(l, l.Box(title, nil, m.w, frame, true)[0], l.Signs.Horizontal, l.Signs.Horizontal)
	code, footer := m.visibleCode(listing, h)
	if !m.fullCode {
		code = m.unframedCode(listing, h)
	}
	return code, append(chrome.WithFooter(l, []string{rule}, footer), options...)
}

// withEnds replaces the corners of a box's top border.
func withEnds(l *look.Look, border, left, right string) string {
	return strings.Replace(strings.Replace(border, l.Signs.TopLeft, left, 1), l.Signs.TopRight, right, 1)
}

// headline renders the goal or, in one line, the win. A shorter form of the win leaves the damage to the picture.
func (m *Model) headline() []string {
	if !m.hasWon() {
		return m.goal()
	}
	p := m.Position
	if band := chrome.Band(m.look, p.Verdict[0], m.textWidth()); len(band) == 1 {
		return band
	}
	return chrome.Band(m.look, screenText.T("won.short", "n", len(p.Moves), "par", p.Par), m.textWidth())
}

func (m *Model) goal() []string { return m.sentences(look.Title, i18n.Text(m.Challenge.Goal)) }

func (m *Model) explanation() []string { return m.sentences(look.Normal, m.Position.Board.Cause) }

// sentences wraps a text to the window or its column. If it needs two lines anyway, it starts the second with the last sentence.
func (m *Model) sentences(role look.Role, text string) []string {
	lines, ends := m.paragraph(role, text, m.textWidth()), cells.SentenceEnds(text)
	if len(lines) != 2 || ends == nil {
		return lines
	}
	last := ends[len(ends)-1]
	split := append(m.paragraph(role, text[:last], m.textWidth()), m.paragraph(role, strings.TrimSpace(text[last:]), m.textWidth())...)
	if len(split) == len(lines) {
		return split
	}
	return lines
}

// paragraph wraps text to w cells, including a margin on each side.
func (m *Model) paragraph(role look.Role, text string, w int) []string {
	return look.Indent(m.look.Wrap(role, m.look.Transliterate(text), chrome.ProseWidth(w-2)))
}
