package coursemap

import (
	"slices"
	"strings"

	"lockstep/internal/cmdline"
	"lockstep/internal/course"
	"lockstep/tui/look"
	"lockstep/tui/player"
)

func (s *sheet) drawEnd() []look.KeyHint {
	s.add(s.look.Paint(look.Title, courseText.T("end.title")))
	s.addUnfinished(course.Items())
	s.add(s.markdown(courseText.T("end.production"))...)
	s.addCommand(s.finalRun())
	s.addCommand(courseText.T("end.next"), runnable(courseText.T("end.command")))
	s.add(s.markdown(courseText.T("end.library"))...)
	return []look.KeyHint{hint("enter", "library"), hint("y", "copy"), hint("m", "map")}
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
		return courseText.T("end.real"), courseText.T("end.real.command", "file", answer)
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

// addCommand appends a text and a command. The command has no margin, so that it still works when it is selected and pasted.
func (s *sheet) addCommand(text, command string) {
	s.add(s.markdown(text)...)
	for _, line := range cmdline.Current().Wrap(command, s.w) {
		s.lines = append(s.lines, s.look.Paint(look.Key, line))
	}
}
