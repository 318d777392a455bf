package overviewscreen

import (
	"slices"

	"lockstep/internal/text/keys"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/keybar"
)

// An aboutBox shows the lesson's text over the overview.
type aboutBox struct {
	text *chrome.LessonText
	box  chrome.ScrollBox
}

func (m *Model) openAbout() {
	m.about = &aboutBox{text: chrome.LessonTextOf(m.look, m.overview.Runs[0].Plan)}
}

// handleAboutKey scrolls or closes the text. The key that has opened it also closes it.
func (m *Model) handleAboutKey(key string) {
	closes := slices.Contains([]keys.Action{keys.Back, keys.Leave, keys.Proceed}, keys.Pager.ActionOf(key))
	if closes || keys.Overview.ActionOf(key) == keys.About {
		m.about = nil
		return
	}
	m.about.box.Scroll(key)
}

// aboutLines draws the text over the body of the screen, followed by its key bar.
func (m *Model) aboutLines(body []string) []string {
	const maxWidth = 88
	lines := m.about.text.Lines(min(m.w-4, maxWidth))
	box := m.about.box.View(m.look, chrome.LessonTextTitle(), lines[:len(lines)-1], m.w, len(body))
	return append(chrome.CoverMiddle(m.look, body, box, m.w), keybar.Draw(m.look, m.w, keybar.Of(keys.Pager)...))
}
