//go:build unix

package terminal

import (
	"errors"
	"io"
	"os"
	"os/signal"
	"syscall"
	"time"

	tea "github.com/charmbracelet/bubbletea"
)

// replaceSuspend replaces Bubble Tea's suspension, which waits for SIGCONT forever. Without job control, the kernel
// discards SIGTSTP, and nothing sends SIGCONT.
func replaceSuspend(_ tea.Model, msg tea.Msg) tea.Msg {
	if _, ok := msg.(tea.SuspendMsg); !ok {
		return msg
	}
	return tea.Exec(suspension{}, func(err error) tea.Msg {
		if errors.Is(err, errNoJobControl) {
			return NotSuspended{}
		}
		return tea.ResumeMsg{}
	})()
}

var errNoJobControl = errors.New("no job control")

// A suspension is a [tea.ExecCommand] that stops the process group, as Ctrl-Z does outside raw mode.
type suspension struct{}

func (suspension) SetStdin(io.Reader)  {}
func (suspension) SetStdout(io.Writer) {}
func (suspension) SetStderr(io.Writer) {}

func (suspension) Run() error {
	resumed := make(chan os.Signal, 1)
	signal.Notify(resumed, syscall.SIGCONT)
	defer signal.Stop(resumed)
	if err := syscall.Kill(0, syscall.SIGTSTP); err != nil {
		return errNoJobControl
	}
	// Timers run on while the process is stopped, so a single one would race with SIGCONT. Many short ones count only
	// the time for which the process runs.
	const waits, wait = 25, 20 * time.Millisecond
	for range waits {
		select {
		case <-resumed:
			return nil
		case <-time.After(wait):
		}
	}
	return errNoJobControl
}
