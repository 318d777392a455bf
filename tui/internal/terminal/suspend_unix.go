//go:build unix

package terminal

import (
	"errors"
	"io"
	"os"
	"os/signal"
	"syscall"

	tea "charm.land/bubbletea/v2"
	"golang.org/x/sys/unix"

	"lockstep/internal/realio/userio"
)

// catchStops makes the program restore the terminal before a SIGTSTP stops it, until release is called.
func catchStops(p *tea.Program) (release func()) {
	stops := make(chan os.Signal, 1)
	signal.Notify(stops, syscall.SIGTSTP)
	go func() {
		for range stops {
			s := newSuspension(os.Getpid())
			if userio.TerminalLent() { // the program is waiting for an editor, which restores the terminal itself
				s.Run() // without job control, the signal has no effect
				continue
			}
			p.Send(s)
		}
	}()
	return func() {
		signal.Stop(stops)
		close(stops)
	}
}

// replaceSuspend turns a request to suspend into a [suspension] that runs while the terminal is restored. Bubble Tea's own
// would wait for SIGCONT forever if there is no job control.
func replaceSuspend(_ tea.Model, msg tea.Msg) tea.Msg {
	if _, ok := msg.(tea.SuspendMsg); ok {
		msg = newSuspension(processGroup) // as Ctrl-Z does outside raw mode
	}
	s, ok := msg.(suspension)
	if !ok {
		return msg
	}
	return tea.Exec(s, func(err error) tea.Msg {
		if errors.Is(err, errNoJobControl) {
			return NotSuspended{}
		}
		return tea.ResumeMsg{}
	})()
}

var errNoJobControl = errors.New("no job control")

// processGroup is the process ID with which kill(2) addresses the caller's group.
const processGroup = 0

// A suspension is a [tea.ExecCommand] that stops a process or its group, and waits until it continues.
type suspension struct {
	pid     int
	resumed chan os.Signal // receives each SIGCONT since the request
}

func newSuspension(pid int) suspension {
	s := suspension{pid, make(chan os.Signal, 1)}
	signal.Notify(s.resumed, syscall.SIGCONT)
	return s
}

func (suspension) SetStdin(io.Reader)  {}
func (suspension) SetStdout(io.Writer) {}
func (suspension) SetStderr(io.Writer) {}

// Run stops with SIGSTOP, because a Go program that has caught SIGTSTP cannot restore its default action.
func (s suspension) Run() error {
	defer signal.Stop(s.resumed)
	if len(s.resumed) > 0 { // SIGCONT cancels a stop that is still pending
		return nil
	}
	if !hasJobControl() || syscall.Kill(s.pid, syscall.SIGSTOP) != nil {
		return errNoJobControl
	}
	<-s.resumed
	return nil
}

// hasJobControl reports whether a shell could resume the process. Such a shell gives each job a process group of its own,
// so a process in the group of the session's leader has none.
func hasJobControl() bool {
	session, sessionErr := unix.Getsid(0)
	group, groupErr := unix.Getpgid(0)
	return sessionErr == nil && groupErr == nil && session != group
}
