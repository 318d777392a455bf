// Package terminal runs a Bubble Tea model in the terminal. It restores the terminal however the model ends: by quitting,
// by a signal, by a panic, or by an interrupt while it hangs.
package terminal

import (
	"cmp"
	"context"
	"io"
	"os"
	"runtime"
	"strings"
	"time"

	"github.com/atotto/clipboard"
	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"

	"lockstep/internal/text/termtext"
)

// Copy is the message that asks for a text to be copied to the clipboard.
type Copy string

// An Outcome says how a model's run ended.
type Outcome struct {
	Err error // nil if the model quit by itself
	// Abandoned is true if the model is stuck or has panicked. Another goroutine may still be using it.
	Abandoned bool
}

// Run runs a model until it quits or the context is canceled. The model's Update must change it in place. Signals must
// arrive through the context, apart from SIGTSTP. Its View must have passed through [termtext.Frame]. If it has a method
// that returns its [Caret], the cursor follows that.
//
// A command that the model runs with [tea.Exec] is offered a wrapper of standard output, and must use [os.Stdout] instead.
func Run(ctx context.Context, model tea.Model) Outcome {
	w := &watchdog{model: model}
	out := &output{File: os.Stdout}
	p := tea.NewProgram(&display{model: w, out: out}, tea.WithOutput(out), tea.WithContext(ctx), tea.WithAltScreen(),
		tea.WithMouseCellMotion(), tea.WithoutSignalHandler(), tea.WithFPS(1), tea.WithFilter(replaceSuspend))
	release := catchStops(p)
	defer release()
	_, err := p.Run()
	return Outcome{cmp.Or(w.err, err), w.isLate}
}

// display writes a model's view to the terminal as soon as it changes. This allows Bubble Tea's own renderer to run only
// once a second. Its default of 60 times a second would keep the CPU busy while the app is idle.
type display struct {
	model  tea.Model
	out    *output
	lines  []string // current contents of the terminal
	pastes pasteDetector
	ss3    ss3Decoder
}

func (d *display) Init() tea.Cmd { return d.model.Init() }

func (d *display) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	var cmds []tea.Cmd
	for _, msg := range d.ss3.decode(msg, time.Now()) {
		cmds = append(cmds, d.update(msg))
	}
	return d, tea.Batch(cmds...)
}

func (d *display) update(msg tea.Msg) tea.Cmd {
	msg = d.pastes.mark(msg, time.Now())
	if runtime.GOOS == "windows" {
		if msg = fromWindowsConsole(msg); msg == nil {
			return nil
		}
	}
	var restoreMouse tea.Cmd
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		d.lines = nil // forces a full redraw
	case tea.ResumeMsg, NotSuspended:
		d.lines = nil
		restoreMouse = tea.EnableMouseCellMotion // Bubble Tea restores the other modes
	case Copy:
		text := termtext.Escape(string(msg)) // it may be pasted into a terminal
		io.WriteString(d.out, ansi.SetSystemClipboard(text))
		if runtime.GOOS == "windows" { // its classic console ignores that sequence
			clipboard.WriteAll(text) // the app also prints the text at the end, in case this fails
		}
	}
	_, cmd := d.model.Update(msg)
	return tea.Batch(cmd, restoreMouse)
}

// View writes the changed lines to the terminal and returns the whole view.
func (d *display) View() string {
	lines := strings.Split(d.model.View(), "\n")
	var changed strings.Builder
	for i := range lines {
		lines[i] = withoutWrapping(lines[i])
		if i >= len(d.lines) || lines[i] != d.lines[i] {
			changed.WriteString(ansi.CursorPosition(1, i+1) + lines[i])
		}
	}
	d.lines = lines
	d.out.draw(changed.String(), caretOf(d.model))
	d.pastes.drawn(time.Now())
	return strings.Join(lines, "\n")
}

// withoutWrapping keeps a line from spilling into the next, if the terminal draws a character wider than expected. The
// mode is restored at once, so that it is right however the program ends or is suspended.
func withoutWrapping(line string) string {
	return ansi.ResetModeAutoWrap + line + ansi.SetModeAutoWrap
}

// NotSuspended is the message that follows a [tea.Suspend] that had no effect, because no shell could resume the program.
type NotSuspended struct{}
