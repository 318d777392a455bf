package supervise

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"syscall"
	"time"
)

// ErrExited reports a process that exited before it was ready, usually because its port was taken.
var ErrExited = errors.New("exited during startup")

// A Process is a child that its guard kills when this process exits.
type Process struct {
	cmd     *exec.Cmd
	logPath string
	done    chan struct{}
}

// PID returns the process ID.
func (p *Process) PID() int { return p.cmd.Process.Pid }

// Alive reports whether the process is running or paused.
func (p *Process) Alive() bool {
	select {
	case <-p.done:
		return false
	default:
		return true
	}
}

// Kill sends SIGKILL and waits for the process to exit.
func (p *Process) Kill() {
	p.cmd.Process.Kill() // fails only if it has already exited
	<-p.done
}

// Terminate sends SIGTERM and waits for the process to exit. It returns an error if that takes more than 20 seconds.
func (p *Process) Terminate() error {
	p.cmd.Process.Signal(syscall.SIGTERM) // fails only if it has already exited
	select {
	case <-p.done:
		return nil
	case <-time.After(20 * time.Second):
		return p.WithLog(errors.New("did not exit after SIGTERM"))
	}
}

// SetPaused sends SIGSTOP if paused is true, and SIGCONT otherwise.
func (p *Process) SetPaused(paused bool) error {
	if paused {
		return p.cmd.Process.Signal(sigStop)
	}
	return p.cmd.Process.Signal(sigContinue)
}

// Await polls until ready returns true. It fails if the process exits or ctx ends first.
func (p *Process) Await(ctx context.Context, ready func() bool) error {
	for !ready() {
		select {
		case <-p.done:
			return p.WithLog(ErrExited)
		case <-ctx.Done():
			return p.WithLog(fmt.Errorf("not ready: %w", context.Cause(ctx)))
		case <-time.After(25 * time.Millisecond):
		}
	}
	return nil
}

// WithLog wraps err and appends the last 2000 bytes of the process's log.
func (p *Process) WithLog(err error) error {
	log, _ := os.ReadFile(p.logPath) // err is still useful without the log
	log = bytes.ReplaceAll(log, []byte("\r\n"), []byte("\n"))
	tail := bytes.TrimSpace(log[max(0, len(log)-2000):])
	return fmt.Errorf("%w; last lines of its log:\n  %s", err, bytes.ReplaceAll(tail, []byte("\n"), []byte("\n  ")))
}
