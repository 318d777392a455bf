// Package help implements the help of every screen, as a sheet. The sheet lies over the screen and leaves its state
// alone, so it can also be opened over a dialog or a text field. The package also has the menu of a screen's
// actions, for a screen on which the user types.
package help

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/click"
	"lockstep/tui/internal/keybar"
)

var messages = i18n.Area("tui")

// A Sheet is the help of one screen. The zero value is closed.
type Sheet struct {
	isOpen bool
	box    chrome.ScrollBox
}

// Open opens the sheet at its top.
func (s *Sheet) Open() { *s = Sheet{isOpen: true} }

// IsOpen reports whether the sheet covers the screen.
func (s *Sheet) IsOpen() bool { return s.isOpen }

// Action returns the action that opens the sheet.
func (s *Sheet) Action() Action {
	return Action{Action: keys.Help, Run: func() tea.Cmd {
		s.Open()
		return nil
	}}
}

// LanguageAction returns the action that switches the language.
func LanguageAction(l *look.Look) Action {
	return Action{Action: keys.Language, Run: switchLanguage, label: keybar.Language(l).Label}
}

// switchLanguage needs no command, because the app notices the change and tells its screens.
func switchLanguage() tea.Cmd {
	i18n.Use(i18n.NextLanguage())
	return nil
}

// Update handles the keys of a screen that open the sheet and switch the language. While the sheet is open, it takes all keys
// and the mouse, and any key that does not scroll or switch the language closes it. Update reports whether it has used the
// message.
func (s *Sheet) Update(msg tea.Msg, screen *keys.Screen) bool {
	switch msg := msg.(type) {
	case tea.KeyPressMsg:
		return s.handleKey(msg.String(), screen)
	case tea.PasteMsg: // it belongs in the text beneath, and must not be lost
		s.isOpen = false
	case tea.MouseWheelMsg:
		s.box.Scroll(click.WheelKey(msg))
		return s.isOpen
	case tea.MouseMsg:
		return s.isOpen
	}
	return false
}

func (s *Sheet) handleKey(name string, screen *keys.Screen) bool {
	if s.isOpen {
		screen = keys.Pager
	}
	action, global := screen.ActionOf(name), keys.Everywhere.ActionOf(name)
	if screen.IsTyped {
		action = keys.None
	}
	switch {
	case global == keys.Interrupt: // which must have its usual effect
		s.isOpen = false
		return false
	case action == keys.Language:
		switchLanguage()
	case s.isOpen:
		s.isOpen = s.box.Scroll(name)
	case action == keys.Help, global == keys.Help:
		s.Open()
	default:
		return false
	}
	return true
}

// Over returns the lines of a screen that is w cells wide, with the sheet over them if it is open. The sheet starts with the
// twelve keys, unless the screen is typed. notes renders what follows them, in lines of at most the given width, and may be nil.
// The sheet omits the actions that are unavailable.
func (s *Sheet) Over(l *look.Look, lines []string, w int, screen *keys.Screen, notes func(w int) []string,
	unavailable ...keys.Action) []string {
	const maxWidth, minHeight = 92, 5
	if !s.isOpen || len(lines) == 0 {
		return lines
	}
	bar := keybar.Draw(l, w, keybar.Of(keys.Pager)...)
	last := len(lines) - 1
	if len(lines) < minHeight {
		return append(click.Disable(lines[:last]), bar)
	}
	inner := max(1, min(w-4, maxWidth))
	text := section(l, "core", coreRows(screen), inner)
	if notes != nil {
		text = slices.Concat(text, notes(inner), []string{""})
	}
	text = slices.Concat(text, section(l, "screen", ownRows(screen, unavailable...), inner),
		section(l, "everywhere", ownRows(keys.Everywhere), inner))
	body := lines[1:last]
	box := s.box.View(l, messages.T("help.title"), text[:len(text)-1], w, len(body))
	return slices.Concat(lines[:1], chrome.CoverMiddle(l, body, box, w), []string{bar})
}
