package player

import (
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"

	"lockstep/tui/internal/confirm"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/look"
	"lockstep/tui/pane"
	"lockstep/tui/told"
)

// A paragraph is a piece of text with a style.
type paragraph = pane.Part

// feedback is an overlay with messages about the user's lock. It replaces the explanation until the next key press.
type feedback struct {
	text         func() []paragraph
	showsHints   bool // the hints that have been revealed follow the text
	endsWithHint bool // the last paragraph is a hint, which must stay visible if the text is cut
}

func (m *Model) showFeedback(text func() []paragraph) { m.overlay = &feedback{text: text} }

func (m *Model) showProblem(text phrase) {
	m.showFeedback(func() []paragraph { return []paragraph{{Role: look.Bad, Text: text()}} })
}

func (f *feedback) paragraphs(m *Model) []paragraph {
	all := f.text()
	if f.showsHints {
		for _, hint := range m.revealedHints() {
			all = append(all, paragraph{Role: look.Voice, Text: hint})
		}
	}
	return all
}

func (*feedback) isBottomOverlay() {}

func (f *feedback) keyHints(m *Model) []look.KeyHint {
	edit, leave := m.format("keys.lock"), m.format("keys.leave")
	var help []string
	if m.nextHint() != "" && !m.solvesExercise(m.currentBranch()) {
		help = append(help, m.format("keys.hint"))
	}
	if m.report().HasSolution() {
		help = append(help, m.format("keys.solution"))
	}
	var enter string
	switch {
	case m.awaitsGrade():
		help = nil
	case m.isCourseExercise():
		enter, edit = m.format("keys.edit"), ""
	default:
		enter = m.format("keys.onward")
	}
	return keybar.Parse(slices.Concat([]string{enter}, help, []string{edit, leave})...)
}

func (f *feedback) handleKey(m *Model, k tea.KeyMsg) tea.Cmd {
	name := k.String()
	if cmd, ok := m.handleExerciseKey(name); ok {
		return cmd
	}
	asksForHint := name == "h" || name == "ctrl+g"
	switch {
	case name == "enter" && m.awaitsGrade():
		return nil
	case name == "enter" && m.isCourseExercise():
		m.closeOverlay()
		return editLock(m)
	case asksForHint && m.Recording().Plan.Mend.Ask != "":
		if m.revealHint() != "" {
			f.showsHints, f.endsWithHint = true, true
		}
		return nil
	case name == confirm.Key && m.showsAnswer():
		return m.confirmCounterexample()
	case name == "?":
		return openHelp(m)
	case name == "esc" && m.showsAnswer():
		return quit(m)
	case m.showsAnswer() && !slices.Contains([]string{"q", "E", "V"}, name): // any other key would uncover the lesson
		return nil
	case slices.Contains([]string{"enter", "esc", "right", " "}, name): // these keys only close the overlay, to reveal the explanation
	case m.actions[name] != nil:
		m.closeOverlay()
		return m.actions[name](m)
	}
	m.closeOverlay()
	return nil
}

func (f *feedback) view(m *Model, w, h int) []string {
	var lines []string
	if m.awaitsGrade() {
		lines = m.look.Wrap(look.Faint, told.Format(m.look, "verify.running"), w-4)
	}
	for _, p := range f.paragraphs(m) {
		for _, line := range wrapWithSource(p.Text, w-4) {
			lines = append(lines, m.look.Paint(p.Role, line))
		}
	}
	room := min(len(lines), max(0, h-2))
	if f.endsWithHint {
		lines = lines[len(lines)-room:]
	}
	return m.fullWidthBox(m.format("title.lock"), lines[:room])
}

// wrapWithSource wraps text to w cells, except for indented lines, which quote source code. If a source line is
// followed by a line that ends in a caret, both are shifted left as far as is needed to keep the caret visible.
func wrapWithSource(text string, w int) []string {
	var lines []string
	for line := range strings.SplitSeq(text, "\n") {
		if !strings.HasPrefix(line, "  ") {
			lines = append(lines, look.Wrap(line, w)...)
			continue
		}
		if !strings.Contains(text, "^") { // a command, whose path must be shown whole
			lines = append(lines, strings.Split(ansi.Hardwrap(line, w, true), "\n")...)
			continue
		}
		lines = append(lines, line)
		if n := len(lines); strings.HasSuffix(line, "^") && n > 1 {
			left := max(0, look.Width(line)-w)
			for i := range lines[n-2:] {
				shown := []rune(lines[n-2+i])
				lines[n-2+i] = string(shown[min(left, len(shown)):])
			}
		}
	}
	return lines
}
