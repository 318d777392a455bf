package coursemap

import (
	"fmt"
	"slices"
	"strings"

	"lockstep/internal/cmdline"
	"lockstep/internal/course"
	"lockstep/tui/look"
	"lockstep/tui/player"
)

// drawEnd draws the ending. The next steps always fit; the recap and then the heading follow if there is room.
func (s *sheet) drawEnd() {
	const maxWidth = 92
	s.width = min(s.width, maxWidth)
	steps := s.nextSteps()
	recap := s.recapBox()
	if len(recap)+len(steps) >= s.room() {
		recap = nil
	}
	all := course.Items()
	score := fmt.Sprintf("%d/%d", s.countFinished(all), len(all))
	s.addHeading(look.Holder, score, courseText.T("end.title"), s.skipped(all, "course.end.complete"), len(recap)+len(steps))
	s.add(recap...)
	s.addGap(len(steps) + 1)
	s.add(steps...)
	s.addGap(0)
}

// recapBox renders one line on each chapter.
func (s *sheet) recapBox() []string {
	var lines []string
	for _, c := range course.Chapters() {
		lead := fmt.Sprintf("%s %d  ", s.mark(s.countFinished(c.Items) == len(c.Items)), c.Number)
		for _, line := range s.markdown(messages.T("course.recap."+c.Name), s.width-inset-look.Width(lead)) {
			lines = append(lines, lead+line)
			lead = strings.Repeat(" ", look.Width(lead))
		}
	}
	return s.box(messages.T("course.recap"), lines, s.width, len(lines)+frame, false)
}

func (s *sheet) nextSteps() []string {
	return slices.Concat(s.command(s.finalRun()), s.command(messages.T("course.end.write"), runnable(courseText.T("end.command"))),
		s.paragraph(look.Faint, messages.T("course.end.production")))
}

// finalRun describes a command that runs the last lock that the user has written, or else the queue lock. It uses real
// servers, except on Windows, where Lockstep cannot start them.
func (m *Model) finalRun() (text, command string) {
	shell, answer := cmdline.Current(), m.lastAnswer()
	switch {
	case shell.OnWindows() && answer != "":
		return messages.T("course.windows.own", "shell", shell.String()), runnable("lockstep run " + answer)
	case shell.OnWindows():
		return messages.T("course.windows.queue", "shell", shell.String()), runnable("lockstep run queue")
	case answer != "":
		return messages.T("course.real.own"), courseText.T("end.real.command", "file", answer)
	}
	return messages.T("course.real.queue"), courseText.T("end.real.command", "file", "queue")
}

// lastAnswer returns the quoted path of the last lock that the user has written, or "" if there is none.
func (m *Model) lastAnswer() string {
	for _, it := range slices.Backward(course.Items()) {
		if file := player.AnswerPath(m.locks, it.Name); it.Kind == course.Write && m.Finished(it) && file != "" {
			return file
		}
	}
	return ""
}

// runnable adapts a command that starts with "lockstep" to Windows, where a program that was started by a double click
// is usually not on the PATH.
func runnable(command string) string {
	shell := cmdline.Current()
	if !shell.OnWindows() {
		return command
	}
	return shell.Invocation("") + strings.TrimPrefix(command, "lockstep")
}

// command renders a text and a command. The command has no frame, and a long one no margin, so that it still works when
// it is selected and pasted.
func (s *sheet) command(text, command string) []string {
	const margin = "   "
	lines := look.Indent(s.markdown(text, s.width-2))
	if look.Width(margin+command) <= s.width {
		return append(lines, margin+s.look.Paint(look.Focus, command))
	}
	s.width = s.w // which keeps the page from being centered
	for _, line := range cmdline.Current().Wrap(command, s.w) {
		lines = append(lines, s.look.Paint(look.Focus, line))
	}
	return lines
}
