//go:build platforms

package platforms

import (
	"net"
	"os"
	"os/exec"
	"strconv"
	"sync"
	"syscall"
	"testing"

	"lockstep/internal/realio/supervise"
	"lockstep/internal/repotest/tier"
)

// need returns the path of a program that "make long SUITE=platforms" installs.
func need(t *testing.T, program string) string {
	t.Helper()
	path, err := exec.LookPath(program)
	tier.Need(t, program, err)
	return path
}

func freePort(t *testing.T) string {
	t.Helper()
	ports, release, err := supervise.ReservePorts(1)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(release)
	return strconv.Itoa(ports[0])
}

// start starts a program whose files go to home. It returns a function that waits for the program to exit. The end of the
// test kills the program and its children.
func start(t *testing.T, home string, env []string, program string, args ...string) (wait func() error) {
	t.Helper()
	cmd := exec.Command(program, args...)
	cmd.Env = append([]string{"HOME=" + home, "TMPDIR=" + home, "PATH=" + os.Getenv("PATH"), "LANG=C.UTF-8"}, env...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	wait = sync.OnceValue(cmd.Wait)
	t.Cleanup(func() {
		syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL)
		wait()
	})
	return wait
}

// dial connects to a port of a program that is starting.
func dial(t *testing.T, port string) net.Conn {
	t.Helper()
	var conn net.Conn
	var err error
	connected := tier.Poll(func() bool {
		conn, err = net.Dial("tcp", "127.0.0.1:"+port)
		return err == nil
	})
	if !connected {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	return conn
}
