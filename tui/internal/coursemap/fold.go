package coursemap

import (
	"lockstep/internal/presentation/look"
	"lockstep/tui/internal/chrome"
)

func (m *Model) isFolded() bool { return chrome.Folds(m.w, m.h) }

// drawFoldedHome draws the chapters at the left, and the pitch and the shortcuts at the right.
func (s *sheet) drawFoldedHome() {
	right := &sheet{Model: s.Model, width: chrome.RightWidth(s.width), height: s.height}
	right.addPitch(len(shortcuts))
	right.add(right.shortcutList(right.room())...)
	left := s.courseMenu(chrome.LeftWidth(s.width))
	h := min(s.height, max(len(left), len(right.lines)))
	s.add(chrome.JoinColumns(s.look, left, right.lines, s.width, h)...)
}

// drawFoldedChapter draws the chapter's problem and its items at the left, and the selected item's text at the right.
func (s *sheet) drawFoldedChapter() {
	left := &sheet{Model: s.Model, width: chrome.LeftWidth(s.width), height: s.height}
	left.add(look.Indent(left.markdown(s.item.Chapter.Problem(), left.width-2))...)
	left.add(left.itemsBox(left.width, left.room())...)
	s.add(chrome.JoinColumns(s.look, left.lines, s.textBox(chrome.RightWidth(s.width), s.height), s.width, s.height)...)
}
