package library

import (
	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course/progress"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
)

// An overlay is a dialog that is drawn over the screen and receives key presses in its place.
type overlay interface {
	handleKey(m *Model, msg tea.KeyPressMsg) tea.Cmd
	screen() *keys.Screen
	// view renders the dialog in at most w by h cells.
	view(m *Model, w, h int) []string
}

// A textDialog is an overlay that has a text field.
type textDialog interface {
	paste(text string)
}

// box frames lines in a box, and drops those that do not fit a height of h. The key bar names the dialog's keys.
func (m *Model) box(title string, lines []string, w, h int) []string {
	lines = look.Indent(lines[:min(len(lines), boxCapacity(h))])
	return m.look.Box(title, lines, w, len(lines)+2, true)
}

// boxCapacity returns the number of lines that fit in a box of h lines.
func boxCapacity(h int) int { return max(0, h-2) }

// resetDialog asks for confirmation before progress is reset.
type resetDialog struct{}

func (resetDialog) handleKey(m *Model, msg tea.KeyPressMsg) tea.Cmd {
	m.overlay = nil
	if keys.YesOrNo.ActionOf(msg.String()) != keys.Yes {
		return nil
	}
	if err := m.progress.Reset(); err != nil {
		m.showError(i18n.ErrorText(err))
		return nil
	}
	m.selectUnfinished(0)
	m.setNotice("reset.done")
	return nil
}

func (resetDialog) screen() *keys.Screen { return keys.YesOrNo }

func (resetDialog) view(m *Model, w, h int) []string {
	ask := messages.T("reset.ask")
	w = min(w, look.Width(ask)+4)
	return m.box(messages.T("reset"), look.Wrap(ask, w-4), w, h)
}

// errorDialog shows an error message.
type errorDialog struct{ text string }

func (errorDialog) handleKey(m *Model, _ tea.KeyPressMsg) tea.Cmd { m.overlay = nil; return nil }

func (errorDialog) screen() *keys.Screen { return keys.Notice }

func (d errorDialog) view(m *Model, w, h int) []string {
	return m.box(messages.T("failed"), m.errorLines(d.text, w-4), w, h)
}

// helpNotes explains the mouse, and the marks of progress.
func (m *Model) helpNotes(w int) []string {
	s := progressSymbols[m.isASCII()]
	marks := messages.T("help.progress", "new", s[progress.New], "opened", s[progress.Opened], "done", s[progress.Done],
		"mended", s[progress.Solved])
	return append(look.Wrap(messages.T("help.mouse"), w), marks)
}
