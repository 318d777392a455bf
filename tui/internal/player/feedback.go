package player

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/keytext"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/text/cells"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/keybar"
)

// A paragraph is a piece of text with a style.
type paragraph = pane.Part

// feedback is an overlay with messages about the user's lock. It replaces the explanation until the next key press.
type feedback struct {
	baseOverlay
	text         func() []paragraph
	showsHints   bool // the hints that have been revealed follow the text
	endsWithHint bool // the last paragraph is a new hint, to which a long text scrolls
	top, maxTop  int  // the first visible line, and its limit in the latest view
}

func (m *Model) showFeedback(text func() []paragraph) { m.overlay = &feedback{text: text} }

func (m *Model) showProblem(text phrase) {
	m.showFeedback(func() []paragraph { return []paragraph{{Role: look.Bad, Text: text()}} })
}

func (f *feedback) paragraphs(t task) []paragraph {
	all := f.text()
	if f.showsHints {
		for _, hint := range t.revealedHints() {
			all = append(all, paragraph{Role: look.Voice, Text: hint})
		}
	}
	return all
}

func (*feedback) replacesExplanation() bool { return true }

func (*feedback) screen() *keys.Screen { return keys.Task }

func (f *feedback) keyHints(from host) []look.KeyHint {
	wb := from.workbench()
	edit := keybar.Labelled(keys.Task, keys.Edit, keytext.Label("edit-code"))
	var hints []look.KeyHint
	switch {
	case wb.awaitsGrade:
		hints = []look.KeyHint{edit}
	case wb.isCourseExercise():
		hints = append([]look.KeyHint{keybar.Labelled(keys.Task, keys.Proceed, edit.Label)}, wb.assistanceHints()...)
	default:
		proceed := keybar.Labelled(keys.Task, keys.Proceed, keytext.Label("continue"))
		hints = slices.Concat([]look.KeyHint{proceed}, wb.assistanceHints(), []look.KeyHint{edit})
	}
	return append(hints, keybar.Hints(keys.Task, keys.Help, keys.Leave)...)
}

func (f *feedback) handleKey(from host, k tea.KeyPressMsg) request {
	wb := from.workbench()
	if f.scroll(k.String()) {
		return nil
	}
	action := keys.Task.ActionOf(k.String())
	if r := wb.exerciseRequest(action); r != nil {
		return r
	}
	// An exercise hides its lesson, which most of the player's actions would uncover.
	uncoversLesson := !slices.Contains([]keys.Action{keys.Leave, keys.Edit, keys.Verify}, action)
	// A step would skip the explanation that the overlay covers.
	onlyCloses := slices.Contains([]keys.Action{keys.Proceed, keys.Back, keys.Next, keys.PageDown, keys.Play}, action)
	switch {
	case action == keys.Proceed && wb.awaitsGrade:
		return nil
	case action == keys.Proceed && wb.isCourseExercise():
		return inOrder{dismiss{}, playerAction(keys.Edit)}
	case action == keys.Hint && wb.branch.rec.Plan.Exercise.Ask != "":
		if wb.revealHint() != "" {
			f.showsHints = true
			f.endsWithHint = true
		}
		return nil
	case action == keys.Confirm && wb.showsAnswer:
		return wb.confirmCounterexample()
	case action == keys.Back && wb.showsAnswer:
		return leaveRun{}
	case uncoversLesson && wb.showsAnswer:
		return nil
	case onlyCloses:
		return dismiss{}
	}
	return inOrder{dismiss{}, playerAction(action)}
}

func (f *feedback) view(from host, w, h int) []string {
	wb := from.workbench()
	var lines []string
	if wb.awaitsGrade {
		lines = wb.look.Wrap(look.Faint, walkthrough.Format(wb.look, "verify.running"), w-4)
	}
	for _, p := range f.paragraphs(wb.task) {
		for _, line := range wrapWithSource(p.Text, chrome.ProseWidth(w-4)) {
			lines = append(lines, wb.look.Paint(p.Role, line))
		}
	}
	room := min(len(lines), max(0, h-2))
	f.maxTop = len(lines) - room
	top := min(f.top, f.maxTop)
	if f.endsWithHint {
		top = f.maxTop
	}
	box := textBox(wb.look, format(wb.look, "title.lock"), lines[top:top+room], w)
	return chrome.WithFooter(wb.look, box, strings.TrimSpace(chrome.RangeLabel(wb.look, top, top+room, len(lines))))
}

// scroll handles the arrow keys if the text is too long for its box, and reports whether it has.
func (f *feedback) scroll(key string) bool {
	action := keys.Pager.ActionOf(key)
	isArrow := action == keys.Up || action == keys.Down
	if f.maxTop == 0 || !isArrow {
		return false
	}
	if f.endsWithHint {
		f.top = f.maxTop
		f.endsWithHint = false
	}
	if action == keys.Up {
		f.top = max(0, f.top-1)
	} else {
		f.top = min(f.top+1, f.maxTop)
	}
	return true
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
