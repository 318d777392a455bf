package terminal

import (
	"fmt"
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"
)

// ErrStuck reports that the user interrupted a program that had stopped responding.
var ErrStuck = fmt.Errorf("%w: the screen had stopped responding", tea.ErrInterrupted)

const (
	// patience is how long the watchdog waits for the model before it looks at the keyboard again.
	patience = 500 * time.Millisecond
	// grace is how long a late model has to get to a Ctrl-C.
	grace = 2 * time.Second
)

// A watchdog runs a model on another goroutine, so that Ctrl-C and signals end the program even if the model hangs. In
// raw mode, Ctrl-C is only a key, and Bubble Tea reads no keys while it waits for Update.
//
// Normally the watchdog waits for each frame, and messages reach the model exactly as they would without it. While a
// frame is late, it queues them.
type watchdog struct {
	model tea.Model
	view  tea.View // the latest frame
	err   error    // why the watchdog ended the program, or nil

	queue    []tea.Msg // messages that the model has not finished with; it is working on the first
	finished int       // number of messages that it has finished with
	isLate   bool
}

// A frame is the model's response to a message.
type frame struct {
	cmd  tea.Cmd
	view tea.View
}

// A deadline ends the program unless the model has finished with this many messages.
type deadline struct{ finished int }

func (w *watchdog) Init() tea.Cmd {
	w.view = w.model.View()
	return catchPanics(w.model.Init())
}

func (w *watchdog) View() tea.View { return w.view }

func (w *watchdog) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	var cmds []tea.Cmd
	switch msg := msg.(type) {
	case panicMsg:
		return w, w.fail(msg.err)
	case deadline:
		if w.finished < msg.finished {
			return w, w.fail(ErrStuck)
		}
	case frame:
		cmds = append(cmds, w.accept(msg))
	default:
		w.queue = append(w.queue, msg)
	}
	for len(w.queue) > 0 && !w.isLate {
		cmds = append(cmds, w.deliver(w.queue[0]))
	}
	if i := slices.IndexFunc(w.queue, isInterrupt); i >= 0 {
		due := deadline{w.finished + i + 1}
		cmds = append(cmds, tea.Tick(grace, func(time.Time) tea.Msg { return due }))
	}
	return w, tea.Batch(cmds...)
}

// deliver passes a message to the model. If its frame is late, deliver returns a command that goes on waiting for it.
func (w *watchdog) deliver(msg tea.Msg) tea.Cmd {
	result := make(chan tea.Msg, 1)
	go func() {
		result <- recovering(func() tea.Msg {
			_, cmd := w.model.Update(msg)
			return frame{catchPanics(cmd), w.model.View()}
		})
	}()
	w.isLate = true
	select {
	case r := <-result:
		if f, ok := r.(frame); ok {
			return w.accept(f)
		}
		return func() tea.Msg { return r }
	case <-time.After(patience):
		return func() tea.Msg { return <-result }
	}
}

func (w *watchdog) accept(f frame) tea.Cmd {
	w.view = f.view
	w.queue = w.queue[1:]
	w.finished++
	w.isLate = false
	return f.cmd
}

func (w *watchdog) fail(err error) tea.Cmd {
	w.err = err
	return tea.Quit
}

func isInterrupt(msg tea.Msg) bool {
	key, ok := msg.(tea.KeyPressMsg)
	return ok && key.String() == "ctrl+c"
}
