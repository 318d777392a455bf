package shell

import (
	"slices"
	"strings"

	"lockstep/internal/course/locklimits"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/scenarios"
	"lockstep/tui/internal/chrome"
)

// This file draws the frame with a task's goal, its current step and its text.

// minOutputRows holds the fields of a stat and the sentence about the command's effect, at 80 columns.
const minOutputRows = 5

// A taskFrame is one form of that frame.
type taskFrame struct {
	w       int
	isTight bool // it has no blank line, and its title is the goal if that fits
	hasText bool // otherwise the text is the start of the output
	isBare  bool // its title is the goal even if that has to be shortened
}

// taskText returns the text that explains the task's commands, or "".
func (m *Model) taskText() string {
	if m.task == nil || m.task.Text == "" {
		return ""
	}
	return i18n.Text(m.task.Text)
}

// taskContents renders the title and the lines of the frame at some progress.
func (m *Model) taskContents(f taskFrame, progress scenarios.TaskProgress) (title string, lines []string) {
	const maxShare = 5 // the goal and the step each take at most one part in so many of the window
	limit := func(lines []string) []string {
		return m.look.FitAll(lines, f.w-frame, min(len(lines), max(3, m.h/maxShare)))
	}
	title, goal := messages.T("task"), m.look.Transliterate(i18n.Text(m.task.Goal))
	switch {
	case f.isTight && look.Width(goal) <= f.w-inset:
		title = goal
	case f.isBare:
		title = m.look.Cut(goal, f.w-inset) // the command goal prints all of it
	default:
		lines = limit(look.Indent(m.look.Wrap(look.Title, goal, chrome.ProseWidth(f.w-inset))))
	}
	if summary := m.task.Summary(progress); progress.Solved {
		lines = append(lines, limit(chrome.Band(m.look, summary, f.w-frame))...)
	} else {
		lines = append(lines, limit(m.sentences(look.Voice, m.look.Signs.Point+" "+summary, f.w))...)
	}
	return title, lines
}

// sentences renders a text for a frame of w cells, with its commands standing out.
func (m *Model) sentences(role look.Role, text string, w int) []string {
	painted := m.commandFinder.paint(m.look, role, m.look.Transliterate(text))
	lines := chrome.WrapProse(painted, w-inset)
	for i, line := range lines {
		lines[i] = " " + strings.ReplaceAll(line, noBreakSpace, " ") // so that a copied command works
	}
	return lines
}

// textLines renders the task's text, if the frame has it.
func (m *Model) textLines(f taskFrame) []string {
	if !f.hasText || m.taskText() == "" {
		return nil
	}
	lines := m.sentences(look.Normal, m.taskText(), f.w)
	if f.isTight {
		return lines
	}
	return slices.Insert(lines, 0, "")
}

// taskHeight returns the height that the frame needs now.
func (m *Model) taskHeight(f taskFrame) int { return m.taskHeightAt(f, m.progress) }

func (m *Model) taskHeightAt(f taskFrame, progress scenarios.TaskProgress) int {
	_, lines := m.taskContents(f, progress)
	return frame + len(lines) + len(m.textLines(f))
}

// steadyTaskHeight returns the height that the frame needs for the longest step, or 0 in the sandbox.
func (m *Model) steadyTaskHeight(f taskFrame) int {
	if m.task == nil {
		return 0
	}
	h := m.taskHeightAt(f, scenarios.TaskProgress{Solved: true, Commands: m.task.Par})
	for step := range m.task.Steps {
		h = max(h, m.taskHeightAt(f, scenarios.TaskProgress{Steps: step}))
	}
	return h
}

// drawTask renders the frame in h lines. Any spare ones go above the text, which then stays in its place.
func (m *Model) drawTask(f taskFrame, h int) []string {
	title, lines := m.taskContents(f, m.progress)
	text := m.textLines(f)
	if len(text) > 0 {
		top := min(h, m.steadyTaskHeight(f)) - frame - len(text)
		lines = m.look.FitAll(lines, f.w-frame, max(len(lines), top))
	}
	return m.look.Box(title, append(lines, text...), f.w, h, false)
}

// neededConsoleHeight returns the height that the console needs before the task's text may take any.
func (m *Model) neededConsoleHeight() int {
	const prompt = 1
	rows := max(minOutputRows, m.answerLength)
	if m.progress.Solved && locklimits.OfTask(m.task) != nil { // the table of its limits matters more
		rows = max(rows, roomyConsoleHeight-frame-prompt)
	}
	return frame + rows + prompt
}

// answerLength returns the number of lines in an entry's notes. The learner has asked for them, as with help or solution,
// so they matter more than the task's text.
func answerLength(entry scenarios.ShellEntry) (n int) {
	for _, line := range entry.Brief().Lines {
		if line.Kind == scenarios.ShellNote {
			n += 1 + strings.Count(line.String(), "\n")
		}
	}
	return n
}
