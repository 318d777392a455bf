package browser

import (
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/tui/look"
	"lockstep/tui/progress"
)

// An overlay is a dialog that is drawn over the screen and receives key presses in its place.
type overlay interface {
	handleKey(m *Model, msg tea.KeyMsg) tea.Cmd
	// hintsMessageKey returns the catalogue key of the message that lists the dialog's keyboard shortcuts.
	hintsMessageKey() string
	// view renders the dialog in at most w by h cells.
	view(m *Model, w, h int) []string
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

func (resetDialog) handleKey(m *Model, msg tea.KeyMsg) tea.Cmd {
	m.overlay = nil
	if msg.String() != "y" && msg.String() != "Y" {
		return nil
	}
	if err := m.progress.Reset(); err != nil {
		m.showError(err.Error())
		return nil
	}
	m.selectUnfinished(0)
	m.setNotice("reset.done")
	return nil
}

func (resetDialog) hintsMessageKey() string { return "reset.keys" }

func (resetDialog) view(m *Model, w, h int) []string {
	ask := messages.T("reset.ask")
	w = min(w, look.Width(ask)+4)
	return m.box(messages.T("reset"), look.Wrap(ask, w-4), w, h)
}

// errorDialog shows an error message.
type errorDialog struct{ text string }

func (errorDialog) handleKey(m *Model, _ tea.KeyMsg) tea.Cmd { m.overlay = nil; return nil }

func (errorDialog) hintsMessageKey() string { return "failed.keys" }

func (d errorDialog) view(m *Model, w, h int) []string {
	return m.box(messages.T("failed"), m.errorLines(d.text, w-4), w, h)
}

// helpLines lists the keys.
func (m *Model) helpLines(w int) []string {
	const column = 11
	var lines []string
	for _, k := range []struct{ keys, label string }{
		{"enter", "help.enter"}, {"j k arrows", "help.choose"}, {"space J K", "help.page"}, {"/", "help.filter"},
		{"m", "help.map"}, {"r", "help.real"}, {"e", "help.params"}, {"o", "help.open"}, {"tab", "help.tab"},
		{"R", "help.reset"}, {"q esc", "help.quit"}, {"mouse", "help.mouse"},
	} {
		for i, line := range look.Wrap(messages.T(k.label), max(1, w-column)) {
			key := ""
			if i == 0 {
				key = k.keys
			}
			lines = append(lines, m.look.Paint(look.Key, m.look.Fit(key, column))+line)
		}
	}
	s := progressSymbols[m.isASCII()]
	return append(lines, m.look.Fit(s[progress.New], column)+
		messages.T("help.progress", "opened", s[progress.Opened], "done", s[progress.Done], "mended", s[progress.Solved]))
}
