package player

import (
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/text/keys"
	"lockstep/tui/look"
)

// An overlay is a dialog that is drawn over the panes and receives key presses while it is open, except for global keys
// such as the one that switches the language.
type overlay interface {
	handleKey(m *Model, k tea.KeyMsg) tea.Cmd
	// view renders the overlay, including its border, in at most h lines of equal width that are at most w cells wide.
	view(m *Model, w, h int) []string
	// screen returns the overlay's keys.
	screen() *keys.Screen
}

// A hinter is an overlay whose key bar depends on the situation.
type hinter interface {
	keyHints(m *Model) []look.KeyHint
}

// A bottomOverlay is drawn in place of the explanation, so that the panes it refers to stay visible.
type bottomOverlay interface{ isBottomOverlay() }

// clickable is an overlay that handles clicks on its lines.
type clickable interface {
	// click handles a click on the given line of the most recent view.
	click(m *Model, line int) tea.Cmd
}

// renderOverlay renders the open overlay and returns the position of its top-left corner.
func (m *Model) renderOverlay() (box []string, x, y int) {
	if m.isFolded() {
		return m.foldedOverlay()
	}
	bottom := m.h - 2 // leave the timeline and the key bar uncovered
	if _, ok := m.overlay.(bottomOverlay); ok {
		box = m.renderBottomOverlay()
		if m.hidesRun() {
			return box, 0, bottom + 1 - len(box)
		}
		if m.zoomed {
			return box, 0, bottom - len(box)
		}
		return box, 0, min(1+m.bodyHeight(), bottom-len(box))
	}
	if m.isEditing() || m.hidesRun() { // there is no timeline, or it means nothing to the code
		bottom++
	}
	box = m.overlay.view(m, m.w, bottom-1)
	x, y = look.Middle(box, m.w, bottom-1)
	y++ // leave the header uncovered
	if m.showsPicture() && !m.isEditing() && len(box) <= bottom-m.figureBottom() {
		y = max(y, min(1+m.pictureHeight(m.w), bottom-len(box)))
	}
	return box, x, y
}

// hidesRun reports whether a verdict or an answer has taken the place of the panes and the timeline.
func (m *Model) hidesRun() bool { return m.visibleVerdict() != nil || m.showsAnswer() }

// renderBottomOverlay renders the overlay that replaces the explanation. The overlay may grow as long as the picture, or else a
// part of the panes, stays visible.
func (m *Model) renderBottomOverlay() []string {
	const minVisible = 4
	if m.showsPicture() {
		return m.overlay.view(m, m.w, m.h-2-m.figureBottom())
	}
	return m.overlay.view(m, m.w, m.h-frameRows-minVisible)
}

// bottomOverlayHeight returns the height of the open overlay if it is at the bottom, and otherwise 0.
func (m *Model) bottomOverlayHeight() int {
	if _, ok := m.overlay.(bottomOverlay); !ok {
		return 0
	}
	return len(m.renderBottomOverlay())
}

// fullWidthBox frames lines in a box that is as wide as the explanation.
func (m *Model) fullWidthBox(title string, lines []string) []string {
	return m.look.Box(title, m.inset(lines), m.textWidth(), len(lines)+2, true)
}

// closeOverlay closes the overlay and returns the focus to the panes.
func (m *Model) closeOverlay() { m.overlay = nil }

// behind returns the overlay that closing o restores, or nil.
func behind(o overlay) overlay {
	switch o := o.(type) {
	case *confirmDialog:
		return o.previous
	case *pager:
		return o.previous
	case *verdictScreen:
		return o.previous
	}
	return nil
}
