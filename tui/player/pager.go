package player

import (
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/text/keys"
	"lockstep/tui/internal/chrome"
)

// pager is an overlay that shows scrollable text.
type pager struct {
	title phrase
	// text renders the content at width w.
	text     func(m *Model, w int) []string
	maxWidth int
	closeKey string  // a key that opens the pager, and so also closes it; may be ""
	previous overlay // overlay to restore on closing, or nil
	box      chrome.ScrollBox
}

func (*pager) screen() *keys.Screen { return keys.Pager }

func (p *pager) handleKey(m *Model, k tea.KeyMsg) tea.Cmd {
	name := k.String()
	closes := slices.Contains([]keys.Action{keys.Back, keys.Leave, keys.Proceed}, keys.Pager.ActionOf(name))
	if !p.box.Scroll(name) && (closes || name == p.closeKey) {
		m.overlay = p.previous
	}
	return nil
}

func (p *pager) view(m *Model, w, h int) []string {
	return p.box.View(m.look, p.title(), p.text(m, max(1, min(w-4, p.maxWidth))), w, h)
}
