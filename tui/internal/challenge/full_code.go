package challenge

import (
	"slices"

	"lockstep/tui/internal/chrome"
)

// fullCodeView renders the game in h lines, with all of the code in place of the picture.
func (m *Model) fullCodeView(lay layout, h int) []string {
	switch {
	case m.isFolded():
		return m.foldedFullCode(h)
	case lay.arrangement == beside:
		return m.panesBeside(lay, h)
	}
	return m.stackedFullCode(h)
}

// foldedFullCode renders the code at the left, and the story above the menu at the right.
func (m *Model) foldedFullCode(h int) []string {
	lay := m.foldedLayout()
	_, menu := m.framedCodeAndMenu(lay, 0)
	storyHeight := h - len(menu)
	story := m.look.FitAll(m.story(storyHeight), lay.menuWidth, storyHeight)
	return chrome.JoinColumns(m.look, m.codeBox(lay, chrome.LeftWidth(m.w), h), append(story, menu...), m.w, h)
}

// stackedFullCode renders the goal or the win, the code, the menu and the log. The frames go before the code has to scroll,
// and the latest move is never cut.
func (m *Model) stackedFullCode(h int) []string {
	const (
		codeTitle, menuTitle = 1, 1
		roomyLogRows         = 3 // fit the longest move at 80 columns
	)
	lay := layout{arrangement: stacked, menuWidth: m.w, menuHeight: m.gridRows() + frame, narrowIndent: true}
	drawPanes := m.framedCodeAndMenu
	codeHeight := codeTitle + len(m.layOutCode(lay.narrowIndent, m.w-frame).Rows)
	top := m.headline()
	if m.showsWinningMove() {
		top = append(top, m.explanation()...)
	}
	h -= len(top)
	if codeHeight+lay.menuHeight+roomyLogRows > h {
		lay.arrangement = unframed
		lay.menuHeight = menuTitle + m.gridRows()
		drawPanes = m.unframedCodeAndMenu
		codeHeight = len(m.layOutCode(lay.narrowIndent, m.w).Rows)
	}
	h -= lay.menuHeight
	minLogHeight := max(moveRows, len(m.latestMove(m.w))+len(m.status(m.w)))
	codeHeight = max(1, min(codeHeight, h-minLogHeight))
	code, menu := drawPanes(lay, codeHeight)
	log, _ := m.stackedLog(h-codeHeight, lay.arrangement == stacked)
	return slices.Concat(top, code, log.below(m.look, menu))
}
