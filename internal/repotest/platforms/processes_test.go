//go:build platforms

package platforms

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"testing"
)

// A lingerer is a process that never exits by itself. Its connection closes when it is killed.
type lingerer struct {
	conn       net.Conn
	id, parent string // Windows process IDs
}

// startLingerers runs a command that ends with linger.exe, and returns that process and its child.
func (u *user) startLingerers(args ...string) (cmd *exec.Cmd, child, grandchild lingerer) {
	l, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	check(u.T, err)
	defer l.Close()
	check(u.T, l.SetDeadline(deadline(u.T)))
	accept := func() (p lingerer) {
		p.conn, err = l.Accept()
		check(u.T, err)
		u.Cleanup(func() { p.conn.Close() })
		check(u.T, p.conn.SetDeadline(deadline(u.T)))
		_, err = fmt.Fscanln(p.conn, &p.id, &p.parent)
		check(u.T, err)
		return p
	}
	cmd = u.command(append(args, l.Addr().String())...)
	check(u.T, cmd.Start())
	child = accept()
	fmt.Fprint(child.conn, "!") // lets it start the grandchild
	return cmd, child, accept()
}

// kill ends one process as the Task Manager does, without letting it clean up.
func (u *user) kill(id string) { u.expect(u.command("taskkill", "/F", "/PID", id), 0) }

func (p lingerer) awaitExit(t *testing.T) {
	t.Helper()
	if _, err := io.Copy(io.Discard, p.conn); errors.Is(err, os.ErrDeadlineExceeded) {
		t.Errorf("process %s is still running", p.id)
	}
}

func (p lingerer) isRunning() bool {
	fmt.Fprint(p.conn, "?")
	_, err := p.conn.Read(make([]byte, 1))
	return err == nil
}

func noProcessSurvives(u *user) {
	// Without Lockstep, the processes outlive their parent. Otherwise the cases below would prove nothing.
	cmd, child, grandchild := u.startLingerers(u.standin("explorer"), "linger.exe")
	u.kill(child.parent)
	cmd.Wait()
	for _, p := range []lingerer{child, grandchild} {
		if !p.isRunning() {
			u.Fatal("Wine itself ends the children of a process")
		}
		u.kill(p.id)
	}

	for name, end := range map[string]func(lockstep *exec.Cmd, child lingerer){
		"Lockstep is killed": func(_ *exec.Cmd, child lingerer) { u.kill(child.parent) },
		"Ctrl-C":             func(lockstep *exec.Cmd, _ lingerer) { check(u.T, lockstep.Process.Signal(os.Interrupt)) },
		"the program exits":  func(_ *exec.Cmd, child lingerer) { u.kill(child.id) },
	} {
		u.Log(name)
		cmd, child, grandchild := u.startLingerers(u.lockstep, "check", "--patience", "5m", "--", "linger.exe")
		end(cmd, child)
		u.Log(cmd.Wait())
		child.awaitExit(u.T)
		grandchild.awaitExit(u.T)
	}
}
