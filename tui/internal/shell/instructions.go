package shell

import (
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/scenarios"
)

// minOutputRows holds the fields of a stat and the sentence about the command's effect, at 80 columns.
const minOutputRows = 5

// taskText returns the text that explains the task's commands, or "".
func (m *Model) taskText() string {
	if m.task == nil || m.task.Text == "" {
		return ""
	}
	return i18n.Text(m.task.Text)
}

// pinnedInstructions renders the text of an unsolved task for a console of w by h cells, so that output cannot scroll it
// away. It returns nil if that would leave too few rows for the output. The text is then the start of the output.
func (m *Model) pinnedInstructions(w, h int) []string {
	text := m.taskText()
	if text == "" || m.progress.Solved {
		return nil
	}
	const margins, prompt = 2, 1
	lines := look.Indent(m.look.Wrap(look.Normal, m.look.Transliterate(text), w-margins))
	if h-len(lines)-frame-prompt < max(minOutputRows, m.answerLength) {
		return nil
	}
	return m.look.FitAll(lines, w, len(lines))
}

// answerLength returns the number of lines in an entry's notes. The learner has asked for them, as with help or solution,
// so they matter more than the instructions.
func answerLength(entry scenarios.ShellEntry) (n int) {
	for _, line := range entry.Brief().Lines {
		if line.Kind == scenarios.ShellNote {
			n += 1 + strings.Count(line.String(), "\n")
		}
	}
	return n
}
