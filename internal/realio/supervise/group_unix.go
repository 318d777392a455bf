//go:build unix

package supervise

import (
	"errors"
	"io"
	"os"
	"os/exec"
	"sync"
)

// A Group is a child and its descendants, all of which the guard kills when this process exits.
type Group struct {
	Stdin io.WriteCloser

	cmd    *exec.Cmd
	mu     sync.Mutex
	exited bool // the group's ID may have been reused
	done   chan struct{}
}

// groupScript waits until the guard knows the process ID, raises the limit on open files, and executes the command.
const groupScript = `read -r go || exit; ulimit -n "$(ulimit -Hn)" 2>/dev/null; exec "$@"`

// StartGroup runs a command in the current directory and in a new process group. When the command exits, the rest of
// the group is killed.
func (g *Guard) StartGroup(command []string, stdout, stderr *os.File) (*Group, error) {
	p := &Group{cmd: exec.Command(shell, append([]string{"-c", groupScript, "sh"}, command...)...), done: make(chan struct{})}
	p.cmd.Stdout, p.cmd.Stderr = stdout, stderr
	Detach(p.cmd)
	var err error
	if p.Stdin, err = p.cmd.StdinPipe(); err != nil {
		return nil, err
	}
	if err := p.cmd.Start(); err != nil {
		return nil, err
	}
	target := -p.cmd.Process.Pid // to kill(1), a negative ID is a process group
	if err = g.add(target); err == nil {
		_, err = io.WriteString(p.Stdin, "go\n")
	}
	go func() {
		p.cmd.Wait() // Wait reports the status
		p.mu.Lock()
		killGroup(p.cmd.Process.Pid)
		p.exited = true
		p.mu.Unlock()
		g.remove(target)
		close(p.done)
	}()
	if err != nil {
		p.Kill()
		return nil, errors.Join(ErrExited, err)
	}
	return p, nil
}

// Wait waits for the command to exit and returns its status.
func (p *Group) Wait() *os.ProcessState {
	<-p.done
	return p.cmd.ProcessState
}

// Kill sends SIGKILL to the group and waits for the command to exit.
func (p *Group) Kill() {
	p.mu.Lock()
	if !p.exited {
		killGroup(p.cmd.Process.Pid)
	}
	p.mu.Unlock()
	<-p.done
}
