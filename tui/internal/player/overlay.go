package player

import (
	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/click"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/internal/topology"
)

// An overlay is a dialog that is drawn over the panes. While it is open, it receives the clicks and the keys, except for global
// keys such as the one that switches the language.
//
// An overlay never refers to Model. It reads the player through a [host], and changes it by returning a [request]. Each embeds
// [baseOverlay], and implements the methods in which it differs.
type overlay interface {
	// screen returns the overlay's keys.
	screen() *keys.Screen
	// keyHints returns the entries of the key bar, or nil for those that the screen lists.
	keyHints(host) []look.KeyHint
	// view renders the overlay, including its border, in at most h lines of equal width that are at most w cells wide.
	view(from host, w, h int) []string
	// replacesExplanation reports whether it is drawn in place of the explanation, so that the panes stay visible.
	replacesExplanation() bool
	// behind returns the overlay that closing it restores, or nil.
	behind() overlay

	handleKey(host, tea.KeyPressMsg) request
	handlePaste(from host, text string) request
	handleClick(host, pointer) request
	// handleHit handles a click on an item that the view has marked with package click.
	handleHit(click.Hit)
	// retranslate replaces any text that it has kept in the previous language.
	retranslate(host) request
}

// A host gives the overlays what they may know of the player. Model implements it in arguments.go.
type host interface {
	currentLook() *look.Look
	moveSource() moveSource
	workbench() workbench
	predictions() predictions
	narration() narration
	runEnd() runEnd
}

// A pointer is the place of a click.
type pointer struct {
	isOnOverlay bool
	x, y        int              // relative to the overlay's top-left corner
	target      *topology.Target // the node or link of the picture, if the overlay does not cover it; otherwise nil
}

// baseOverlay has the defaults of an overlay: it is centered, ignores pastes and clicks, and keeps no text.
type baseOverlay struct {
	previous overlay // to restore on closing, or nil
}

func (*baseOverlay) keyHints(host) []look.KeyHint      { return nil }
func (*baseOverlay) replacesExplanation() bool         { return false }
func (b *baseOverlay) behind() overlay                 { return b.previous }
func (*baseOverlay) handlePaste(host, string) request  { return nil }
func (*baseOverlay) handleClick(host, pointer) request { return nil }
func (*baseOverlay) handleHit(click.Hit)               {}
func (*baseOverlay) retranslate(host) request          { return nil }

// handleOverlayKey passes a key to the open overlay.
func (m *Model) handleOverlayKey(k tea.KeyPressMsg) tea.Cmd {
	return m.perform(m.overlay.handleKey(m, k))
}

// overlayHints returns the entries of the open overlay's key bar.
func (m *Model) overlayHints() []look.KeyHint {
	if hints := m.overlay.keyHints(m); hints != nil {
		return hints
	}
	return keybar.Of(m.overlay.screen())
}

// hasBottomOverlay reports whether an overlay has taken the place of the explanation.
func (m *Model) hasBottomOverlay() bool { return m.overlay != nil && m.overlay.replacesExplanation() }

// renderOverlay renders the open overlay and returns the position of its top-left corner.
func (m *Model) renderOverlay() (box []string, x, y int) {
	g := m.geometry()
	if g.isFolded() {
		return m.foldedOverlay()
	}
	bottom := m.h - 2 // leave the timeline and the key bar uncovered
	if m.hasBottomOverlay() {
		box = m.renderBottomOverlay()
		if m.hidesRun() {
			return box, 0, bottom + 1 - len(box)
		}
		box = chrome.Stretch(m.look, box, m.explanationHeight(), true)
		return box, 0, min(1+m.bodyHeight(), bottom-len(box))
	}
	if m.isEditing() || m.hidesRun() { // there is no timeline, or it means nothing to the code
		bottom++
	}
	box = m.overlay.view(m, m.w, bottom-1)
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
		return m.overlay.view(m, m.w, m.h-2-g.figureBottom())
	}
	return m.overlay.view(m, m.w, m.h-frameRows-minVisible)
}

// bottomOverlayHeight returns the height of the open overlay if it is at the bottom, and otherwise 0.
func (m *Model) bottomOverlayHeight() int {
	if !m.hasBottomOverlay() {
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
