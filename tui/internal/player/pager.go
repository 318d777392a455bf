package player

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/text/keys"
	"lockstep/tui/internal/chrome"
)

// pager is an overlay that shows scrollable text.
type pager struct {
	baseOverlay
	title phrase
	// text renders the content at width w.
	text     func(w int) []string
	maxWidth int
	closeKey string // a key that opens the pager, and so also closes it; may be ""
	box      chrome.ScrollBox
}

func (*pager) screen() *keys.Screen { return keys.Pager }

func (p *pager) handleKey(_ host, k tea.KeyPressMsg) request {
	name := k.String()
	closes := slices.Contains([]keys.Action{keys.Back, keys.Leave, keys.Proceed}, keys.Pager.ActionOf(name))
	if !p.box.Scroll(name) && (closes || name == p.closeKey) {
		return dismiss{}
	}
	return nil
}

func (p *pager) view(from host, w, h int) []string {
	return p.box.View(from.currentLook(), p.title(), p.text(max(1, min(w-4, p.maxWidth))), w, h)
}
