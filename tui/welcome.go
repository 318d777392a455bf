package tui

import (
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/tui/look"
)

var messages = i18n.Area("tui")

// welcomeScreen is shown to users who have not opened a lesson yet. A single key starts the first lesson or the
// first task.
type welcomeScreen struct {
	app  *App
	w, h int
}

func (s *welcomeScreen) Init() tea.Cmd    { return nil }
func (s *welcomeScreen) SetSize(w, h int) { s.w, s.h = w, h }

func (s *welcomeScreen) Update(msg tea.Msg) tea.Cmd {
	switch msg := msg.(type) {
	case tea.MouseMsg:
		if msg.Action == tea.MouseActionPress && msg.Button == tea.MouseButtonLeft {
			return s.startFirstLesson()
		}
	case tea.KeyMsg:
		switch msg.String() {
		case "right", "enter", " ":
			return s.startFirstLesson()
		case "t":
			s.app.pop()
			return s.app.openShell(scenarios.TaskNames()[0], ShellSaver(s.app.ctx, false))
		case "l", "esc":
			if s.app.browser != nil {
				s.app.browser.ShowPaths()
			}
			return s.app.pop()
		case "L":
			i18n.Use(i18n.NextLanguage())
		case "q":
			s.app.pop()
			return s.app.pop()
		}
	}
	return nil
}

// startFirstLesson loads and plays the first lesson.
func (s *welcomeScreen) startFirstLesson() tea.Cmd {
	first, err := scenarios.Lesson(scenarios.Names()[0])
	if err != nil {
		return nil
	}
	plan, err := first.Bind(nil)
	if err != nil {
		return nil
	}
	return s.app.loadNext(plan)
}

func (s *welcomeScreen) View() string {
	l := s.app.look
	const margin = 3
	w := max(1, min(s.w-2*margin, 64))
	lines := []string{"", " " + l.Paint(look.Title, messages.T("welcome.title")), ""}
	for _, key := range []string{"why", "how"} {
		for _, line := range look.Wrap(messages.T("welcome."+key), w) {
			lines = append(lines, strings.Repeat(" ", margin)+line)
		}
		lines = append(lines, "")
	}
	keys := strings.Repeat(" ", margin)
	for _, k := range [][2]string{{"→", "begin"}, {"l", "list"}, {"q", "leave"}} {
		keys += l.Paint(look.Key, l.Transliterate(k[0])) + "  " + messages.T("welcome."+k[1]) + "     "
	}
	indent := strings.Repeat(" ", margin)
	lines = append(lines, strings.TrimRight(keys, " "), indent+l.Paint(look.Key, "t")+"  "+messages.T("welcome.task"),
		"", indent+l.Paint(look.Key, "L")+"  "+s.otherLanguage(), "")
	for _, line := range l.Wrap(look.Faint, i18n.Credit(), w) {
		lines = append(lines, indent+line)
	}
	return strings.Join(l.FitAll(lines, s.w, s.h), "\n")
}

// otherLanguage returns the name of the language that the "L" key selects, or its language tag if the terminal is
// limited to ASCII.
func (s *welcomeScreen) otherLanguage() string {
	if s.app.opts.ASCII {
		return i18n.NextLanguage()
	}
	return i18n.LanguageName(i18n.NextLanguage())
}
