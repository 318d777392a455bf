package player

import (
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/tui/internal/keybar"
	"lockstep/tui/internal/scrollbox"
	"lockstep/tui/look"
)

// pager is an overlay that shows scrollable text.
type pager struct {
	title phrase
	// text renders the content at width w.
	text     func(m *Model, w int) []string
	maxWidth int
	closeKey string  // an additional key that closes the pager, usually the one that opened it
	previous overlay // overlay to restore on closing, or nil
	box      scrollbox.Box
}

func (p *pager) keyHints(m *Model) []look.KeyHint { return keybar.Parse(m.format("keys.page")) }

func (p *pager) handleKey(m *Model, k tea.KeyMsg) tea.Cmd {
	name := k.String()
	if !p.box.Scroll(name) && slices.Contains([]string{"esc", "q", "enter", p.closeKey}, name) {
		m.overlay = p.previous
	}
	return nil
}

func (p *pager) view(m *Model, w, h int) []string {
	return p.box.View(m.look, p.title(), p.text(m, max(1, min(w-4, p.maxWidth))), w, h)
}
