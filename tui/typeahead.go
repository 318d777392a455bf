package tui

import tea "charm.land/bubbletea/v2"

// A screen that waits for a run keeps what the user types. When the wait ends, the app passes that to the screen that follows,
// which keeps it in turn if it has to wait too.

// An asker is a screen that can ask the user a question.
type asker interface{ IsAsking() bool }

// deliverTyped handles the input of the wait that has just ended, if any. It drops the rest at a question, which the user
// has not seen.
func (a *App) deliverTyped() tea.Cmd {
	typed := a.typed
	a.typed = nil
	if l, ok := a.top().(*livePlayer); ok && !l.AwaitsStep() {
		typed = append(l.typed.Take(), typed...)
	}
	var cmds []tea.Cmd
	for _, msg := range typed {
		if s, ok := a.top().(asker); ok && s.IsAsking() {
			break
		}
		if l, ok := a.top().(*livePlayer); ok && l.AwaitsStep() {
			l.typed.Keep(msg)
			continue
		}
		_, cmd := a.Update(msg)
		cmds = append(cmds, cmd)
	}
	return tea.Batch(cmds...)
}

// handleCourseKey passes a key to the course, and handles its request at once. As a message, that could arrive after the next
// keys, which are meant for the screen that it opens. The commands of the course only return a message, so they do not block.
func (a *App) handleCourseKey(k tea.KeyPressMsg) tea.Cmd {
	request := a.course.Update(k)
	if request == nil {
		return nil
	}
	return a.dispatch(request())
}
