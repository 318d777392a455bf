package challenge

import (
	"slices"

	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/topology"
)

func (m *Model) isFolded() bool { return chrome.Folds(m.w, m.h) }

// textWidth returns the width of the goal and of the texts that replace it. In a folded window they fit either column.
func (m *Model) textWidth() int {
	if m.isFolded() {
		return chrome.RightWidth(m.w)
	}
	return m.w
}

// storyRows fits the goal and the latest move, or a win and its explanation, in a column.
const storyRows = 4

func (m *Model) foldedLayout() layout {
	return layout{
		arrangement:  folded,
		size:         topology.SizeFor(m.h - headerRows - storyRows),
		menuWidth:    chrome.RightWidth(m.w),
		menuHeight:   m.gridRows() + frame,
		narrowIndent: true,
	}
}

// foldedView renders the picture and the story at the left, and the code and the menu at the right. If the story does not
// fit beneath the picture, it takes the place of the code.
func (m *Model) foldedView(lay layout, h int) []string {
	left := m.lockPicture(chrome.LeftWidth(m.w), lay).Lines()
	codeHeight := h - lay.menuHeight
	code, menu := m.framedCodeAndMenu(lay, codeHeight)
	if story := m.story(h - len(left)); len(left)+len(story) <= h {
		left = append(left, story...)
	} else {
		_, menu = m.framedCodeAndMenu(lay, 0)
		code = m.look.FitAll(m.story(codeHeight), lay.menuWidth, codeHeight)
	}
	return chrome.JoinColumns(m.look, left, append(code, menu...), m.w, h)
}

// foldedDepositsView renders the picture at the left, and the story above the menu at the right.
func (m *Model) foldedDepositsView(lay layout, h int) []string {
	w := chrome.RightWidth(m.w)
	storyHeight := h - lay.menuHeight
	right := append(m.look.FitAll(m.story(storyHeight), w, storyHeight), m.menuList(w, lay.menuHeight)...)
	return chrome.JoinColumns(m.look, m.depositsPicture(chrome.LeftWidth(m.w), h, lay.spacing), right, m.w, h)
}

// story renders the goal or the win, whatever its height, and then as much of the log as fits in h lines.
func (m *Model) story(h int) []string {
	top := m.headline()
	if m.showsWinningMove() {
		top = append(top, m.explanation()...)
	}
	room := max(0, h-len(top))
	log, overflow := m.logPane(m.textWidth(), room)
	if overflow != nil {
		return overflow
	}
	if len(log) > room {
		return top
	}
	return slices.Concat(top, log)
}
