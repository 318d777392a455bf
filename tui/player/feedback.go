package player

import (
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/presentation/keytext"
	"lockstep/internal/text/cells"
	"lockstep/internal/text/keys"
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
		for _, hint := range m.task().revealedHints() {
			all = append(all, paragraph{Role: look.Voice, Text: hint})
		}
	}
	return all
}

func (*feedback) isBottomOverlay() {}

func (*feedback) screen() *keys.Screen { return keys.Task }

func (f *feedback) keyHints(m *Model) []look.KeyHint {
	t := m.task()
	edit := keybar.Labelled(keys.Task, keys.Edit, keytext.Label("edit-code"))
	var hints []look.KeyHint
	switch {
	case m.awaitsGrade():
		hints = []look.KeyHint{edit}
	case t.isCourseExercise():
		hints = append([]look.KeyHint{keybar.Labelled(keys.Task, keys.Proceed, edit.Label)}, t.assistanceHints()...)
	default:
		proceed := keybar.Labelled(keys.Task, keys.Proceed, keytext.Label("continue"))
		hints = slices.Concat([]look.KeyHint{proceed}, t.assistanceHints(), []look.KeyHint{edit})
	}
	return append(hints, keybar.Hints(keys.Task, keys.Help, keys.Leave)...)
}

func (f *feedback) handleKey(m *Model, k tea.KeyMsg) tea.Cmd {
	action := keys.Task.ActionOf(k.String())
	if r := m.workbench().exerciseRequest(action); r != nil {
		return m.perform(r)
	}
	// An exercise hides its lesson, which most of the player's actions would uncover.
	uncoversLesson := !slices.Contains([]keys.Action{keys.Leave, keys.Edit, keys.Verify}, action)
	// A step would skip the explanation that the overlay covers.
	onlyCloses := slices.Contains([]keys.Action{keys.Proceed, keys.Back, keys.Next, keys.PageDown, keys.Play}, action)
	switch {
	case action == keys.Proceed && m.awaitsGrade():
		return nil
	case action == keys.Proceed && m.task().isCourseExercise():
		m.closeOverlay()
		return editLock(m)
	case action == keys.Hint && m.Recording().Plan.Mend.Ask != "":
		if m.task().revealHint() != "" {
			f.showsHints, f.endsWithHint = true, true
		}
		return nil
	case action == keys.Confirm && m.showsAnswer():
		return m.perform(m.task().confirmCounterexample())
	case action == keys.Back && m.showsAnswer():
		return goBack(m)
	case uncoversLesson && m.showsAnswer():
		return nil
	case !onlyCloses && m.actions[action] != nil:
		m.closeOverlay()
		return m.actions[action](m)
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
	return textBox(m.look, m.format("title.lock"), lines[:room], w)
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
			lines = append(lines, cells.Split(line, w)...)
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
