package shell

import (
	"strings"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
)

// maxInput is so large that a line that is cut off is still too long for the shell to execute.
const maxInput = 2*scenarios.MaxShellLine + 1

func (m *Model) handleKey(msg tea.KeyPressMsg) tea.Cmd {
	leaving := m.leaving
	m.notice, m.leaving = "", false
	action := keys.Shell.ActionOf(msg.String())
	if action == keys.Interrupt && m.isUnfinished() { // the app quits on a second Ctrl-C
		m.askToLeave(keys.Interrupt)
	}
	if m.tooSmall() { // the menu is not drawn
		m.menu.Close()
	}
	if cmd, used := m.menu.Key(msg, m.actions()); used {
		return cmd
	}
	isEmpty := m.input.String() == ""
	switch {
	case action == keys.Proceed:
		return m.submit()
	case action == keys.Help && isEmpty: // no command starts with that key
		m.help.Open()
	case action == keys.Complete && isEmpty:
		m.menu.Open()
	case action == keys.Complete:
		m.complete()
	case action == keys.Up:
		m.moveInHistory(-1)
	case action == keys.Down:
		m.moveInHistory(1)
	case action == keys.Back, action == keys.Leave && isEmpty:
		return m.leave(action, leaving)
	case msg.String() == keys.Suspend:
		return tea.Suspend
	default:
		m.input.Key(msg)
	}
	return nil
}

// leave closes the screen. If that would lose work and the user has not confirmed, it asks for the key again.
func (m *Model) leave(action keys.Action, confirmed bool) tea.Cmd {
	isRefused := action == keys.Back && m.isLastScreen // by the app
	if confirmed || isRefused || !m.Busy() {
		return send(Quit{})
	}
	m.askToLeave(action)
	return nil
}

func (m *Model) askToLeave(action keys.Action) {
	m.notice = messages.T("leave", "key", keys.InProse(keys.Shell.Key(action)))
	m.leaving = true
}

// hint runs the task's hint command, and leaves the prompt as it is.
func (m *Model) hint() tea.Cmd {
	if m.task == nil {
		return nil
	}
	m.scroll = 0
	m.queue = append(m.queue, execute("hint"))
	return m.startJob()
}

// interrupt cancels the running and waiting commands or, if there are none, clears the prompt.
func (m *Model) interrupt() {
	if !m.running() {
		m.setLine("")
		return
	}
	m.queue = nil
	if m.cancel != nil && !m.polling {
		m.cancel()
	}
}

func (m *Model) setLine(line string) { m.input.Set(line, "") }

// submit queues the line in the prompt.
func (m *Model) submit() tea.Cmd {
	line := m.input.String()
	m.setLine("")
	return m.run(line)
}

// run queues a line, and leaves the prompt as it is.
func (m *Model) run(line string) tea.Cmd { return m.runJob(line, execute(line)) }

// runJob queues the job that executes a line, unless the line is for the screen itself.
func (m *Model) runJob(line string, j job) tea.Cmd {
	m.scroll, m.recall = 0, len(m.history)
	switch word := strings.TrimSpace(line); {
	case m.Item != nil && (word == "next" || word == "" && m.progress.Solved):
		return send(course.Continue{})
	case word == "":
		return nil
	case word == "next" && m.nextTask() != "":
		return send(Next(m.nextTask()))
	}
	if n := len(m.history); n == 0 || m.history[n-1] != line {
		m.history, m.recall = append(m.history, line), n+1
	}
	m.queue = append(m.queue, j)
	return m.startJob()
}

// paste submits each complete line of the text, and leaves the rest in the prompt.
func (m *Model) paste(text string) tea.Cmd {
	m.notice, m.leaving = "", false
	m.menu.Close()
	var cmds []tea.Cmd
	lines := pastedLines(text)
	for i, line := range lines {
		m.input.Insert(line.command)
		if i < len(lines)-1 {
			command := m.input.String()
			m.setLine("")
			cmds = append(cmds, m.runJob(command, executePasted(line.prompt+command)))
		}
	}
	return tea.Batch(cmds...)
}

func (m *Model) moveInHistory(delta int) {
	if m.recall == len(m.history) {
		m.draft = m.input.String()
	}
	if m.recall = max(0, min(m.recall+delta, len(m.history))); m.recall < len(m.history) {
		m.setLine(m.history[m.recall])
	} else {
		m.setLine(m.draft)
	}
}

// complete extends the word before the cursor as far as all candidates agree. If that adds nothing, it lists them.
func (m *Model) complete() {
	if m.running() { // the session is not available
		return
	}
	before, after := m.input.Split()
	m.mu.Lock()
	completed, candidates := walkthrough.ShellCompletion(m.session, before)
	m.mu.Unlock()
	if candidates != nil {
		m.print(look.Faint, strings.Join(candidates, "  "))
		m.scroll = 0
	}
	m.input.Set(completed, after)
}
