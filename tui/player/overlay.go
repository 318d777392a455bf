package player

import (
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/text/keys"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/look"
)

// An overlay is drawn over the panes and receives key presses while it is open, except for global keys
// such as the one that switches the language.
type overlay interface {
	// screen returns the overlay's keys.
	screen() *keys.Screen
}

// A dialog is an overlay that acts on the player directly. Every other overlay is a part, which returns a [request].
type dialog interface {
	overlay
	handleKey(m *Model, k tea.KeyMsg) tea.Cmd
	view(m *Model, w, h int) []string
}

var _ = []dialog{&summary{}, &feedback{}, &menu{}, &prompt{}, &confirmDialog{}, &job{}}

// handleOverlayKey passes a key to the open overlay.
func (m *Model) handleOverlayKey(k tea.KeyMsg) tea.Cmd {
	switch o := m.overlay.(type) {
	case *picker:
		return m.perform(o.handleKey(m.moveSource(), k))
	case *editor:
		return m.perform(o.handleKey(m.workbench(), k))
	case *verdictScreen:
		return m.perform(o.handleKey(m.workbench(), k))
	case *quizDialog:
		return m.perform(o.handleKey(m.predictions(), m.narration().opening() != "", k))
	case *pager:
		return m.perform(o.handleKey(k))
	}
	return m.overlay.(dialog).handleKey(m, k)
}

// overlayView renders the open overlay, including its border, in at most h lines of equal width that are at most w cells wide.
func (m *Model) overlayView(w, h int) []string {
	switch o := m.overlay.(type) {
	case *picker:
		return o.view(m.moveSource(), w, h)
	case *editor:
		return o.view(m.workbench(), w, h)
	case *verdictScreen:
		return o.view(m.workbench(), w, h)
	case *quizDialog:
		return o.View(w, h)
	case *pager:
		return o.view(m.look, w, h)
	}
	return m.overlay.(dialog).view(m, w, h)
}

// overlayHints returns the entries of the open overlay's key bar.
func (m *Model) overlayHints() []look.KeyHint {
	switch o := m.overlay.(type) {
	case *picker:
		return o.keyHints(m.injectsLive())
	case *editor:
		return o.keyHints(m.workbench())
	case *verdictScreen:
		return o.keyHints(m.workbench())
	case *feedback:
		return o.keyHints(m)
	case *summary:
		return o.keyHints(m)
	}
	return keybar.Of(m.overlay.screen())
}

// A bottomOverlay is drawn in place of the explanation, so that the panes it refers to stay visible.
type bottomOverlay interface{ isBottomOverlay() }

// renderOverlay renders the open overlay and returns the position of its top-left corner.
func (m *Model) renderOverlay() (box []string, x, y int) {
	g := m.geometry()
	if g.isFolded() {
		return m.foldedOverlay()
	}
	bottom := m.h - 2 // leave the timeline and the key bar uncovered
	if _, ok := m.overlay.(bottomOverlay); ok {
		box = m.renderBottomOverlay()
		if m.hidesRun() {
			return box, 0, bottom + 1 - len(box)
		}
		if m.panes.zoomed {
			return box, 0, bottom - len(box)
		}
		return box, 0, min(1+m.bodyHeight(), bottom-len(box))
	}
	if m.isEditing() || m.hidesRun() { // there is no timeline, or it means nothing to the code
		bottom++
	}
	box = m.overlayView(m.w, bottom-1)
	x, y = look.Middle(box, m.w, bottom-1)
	y++ // leave the header uncovered
	if g.showsPicture() && !m.isEditing() && len(box) <= bottom-g.figureBottom() {
		y = max(y, min(1+g.pictureHeight(m.w), bottom-len(box)))
	}
	return box, x, y
}

// hidesRun reports whether a verdict or an answer has taken the place of the panes and the timeline.
func (m *Model) hidesRun() bool { return m.visibleVerdict() != nil || m.showsAnswer() }

// renderBottomOverlay renders the overlay that replaces the explanation. The overlay may grow as long as the picture, or else a
// part of the panes, stays visible.
func (m *Model) renderBottomOverlay() []string {
	g := m.geometry()
	const minVisible = 4
	if g.showsPicture() {
		return m.overlayView(m.w, m.h-2-g.figureBottom())
	}
	return m.overlayView(m.w, m.h-frameRows-minVisible)
}

// bottomOverlayHeight returns the height of the open overlay if it is at the bottom, and otherwise 0.
func (m *Model) bottomOverlayHeight() int {
	if _, ok := m.overlay.(bottomOverlay); !ok {
		return 0
	}
	return len(m.renderBottomOverlay())
}

// textBox frames lines in a focused box of w cells.
func textBox(l *look.Look, title string, lines []string, w int) []string {
	return l.Box(title, look.Indent(lines), w, len(lines)+2, true)
}

// showsOverlay reports whether an overlay is on the screen. A question or a summary waits for the time-lapse that leads to it.
func (m *Model) showsOverlay() bool { return m.overlay != nil && !m.inTimeLapse() }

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
