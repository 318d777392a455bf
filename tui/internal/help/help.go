// Package help implements the sheet that F1 opens on every screen. The sheet lies over the screen and leaves its state
// alone, so it can also be opened over a dialog or a text field. The package also has the menu of a screen's
// actions, for a screen on which the user types.
package help

import (
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/i18n"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/click"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/internal/scrollbox"
	"lockstep/tui/look"
)

var messages = i18n.Area("tui")

// A Sheet is the help of one screen. The zero value is closed.
type Sheet struct {
	isOpen bool
	box    scrollbox.Box
}

// Open opens the sheet at its top.
func (s *Sheet) Open() { *s = Sheet{isOpen: true} }

// IsOpen reports whether the sheet covers the screen.
func (s *Sheet) IsOpen() bool { return s.isOpen }

// Action returns the action that opens the sheet.
func (s *Sheet) Action() Action {
	return Action{Key: "?", Shortcut: "f1", Label: messages.T("key.help"), isCommon: true, Run: func() tea.Cmd {
		s.Open()
		return nil
	}}
}

const languageKey = "L"

// LanguageAction returns the action that switches the language.
func LanguageAction(l *look.Look) Action {
	hint := keybar.Language(l)
	return Action{Key: languageKey, Shortcut: hint.Key, Label: hint.Label, isCommon: true, Run: switchLanguage}
}

// switchLanguage needs no command, because the app notices the change and tells its screens.
func switchLanguage() tea.Cmd {
	i18n.Use(i18n.NextLanguage())
	return nil
}

// Update opens the sheet on F1. While it is open, it takes all keys and the mouse, and any key that does not scroll
// or switch the language closes it. Update reports whether it has used the message.
func (s *Sheet) Update(msg tea.Msg) bool {
	switch msg := msg.(type) {
	case tea.KeyMsg:
		switch {
		case msg.Type == tea.KeyCtrlC: // which must have its usual effect
			s.isOpen = false
		case s.isOpen && msg.String() == languageKey: // some screens have another use for this key
			switchLanguage()
			return true
		case s.isOpen:
			s.isOpen = s.box.Scroll(msg.String())
			return true
		case msg.Type == tea.KeyF1:
			s.Open()
			return true
		}
	case tea.MouseMsg:
		s.box.Scroll(click.WheelKey(msg))
		return s.isOpen
	}
	return false
}

// Over returns the lines of a screen that is w cells wide, with the sheet over them if it is open. text renders the
// screen's own help in lines of at most the given width; the keys that every screen has follow it.
func (s *Sheet) Over(l *look.Look, screen []string, w int, text func(w int) []string) []string {
	const maxWidth, minHeight = 92, 5
	if !s.isOpen || len(screen) == 0 {
		return screen
	}
	bar := keybar.Draw(l, w, look.KeyHint{Key: "↑/↓", Label: messages.T("key.scroll")}, keybar.Back())
	last := len(screen) - 1
	if len(screen) < minHeight {
		return append(click.Disable(screen[:last]), bar)
	}
	inner := max(1, min(w-4, maxWidth))
	lines := text(inner)
	if len(lines) > 0 {
		lines = append(lines, "")
	}
	lines = append(lines, l.Paint(look.Title, messages.T("help.everywhere")))
	lines = append(lines, Table(l, messages.T("help.common"), inner)...)
	body := screen[1:last]
	box := s.box.View(l, messages.T("help.title"), lines, w, len(body))
	return slices.Concat(screen[:1], chrome.CoverMiddle(l, body, box, w), []string{bar})
}

// Table renders a list of keys in lines of at most w cells. Each line of text has keys, two or more spaces, and what
// those keys do.
func Table(l *look.Look, text string, w int) (lines []string) {
	var keys, effects []string
	column := 0
	for row := range strings.SplitSeq(l.Transliterate(text), "\n") {
		key, effect, _ := strings.Cut(row, "  ")
		keys = append(keys, key)
		effects = append(effects, strings.TrimSpace(effect))
		column = max(column, look.Width(key)+2)
	}
	for i, key := range keys {
		for _, line := range look.Wrap(effects[i], max(2, w-column)) {
			lines = append(lines, l.Fit(l.Paint(look.Key, key), column)+line)
			key = ""
		}
	}
	return lines
}
