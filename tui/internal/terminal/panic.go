package terminal

import (
	"fmt"
	"runtime/debug"

	tea "charm.land/bubbletea/v2"
)

// panicMsg reports a panic in the model or in one of its commands.
type panicMsg struct{ err error }

// recovering calls f, and returns a panicMsg if it panics. The program then shuts down cleanly and prints the panic
// after restoring the terminal. Bubble Tea also recovers from panics, but it prints them from another goroutine, so its
// report is lost if the program exits first.
func recovering(f func() tea.Msg) (msg tea.Msg) {
	defer func() {
		if r := recover(); r != nil {
			msg = panicMsg{fmt.Errorf("panic: %v\n\n%s", r, debug.Stack())}
		}
	}()
	return f()
}

// catchPanics wraps cmd, and the commands of any batch that it returns, in [recovering].
func catchPanics(cmd tea.Cmd) tea.Cmd {
	if cmd == nil {
		return nil
	}
	return func() tea.Msg {
		msg := recovering(cmd)
		if batch, ok := msg.(tea.BatchMsg); ok {
			for i := range batch {
				batch[i] = catchPanics(batch[i])
			}
		}
		return msg
	}
}
