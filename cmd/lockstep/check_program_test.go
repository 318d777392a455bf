//go:build unix

package main

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
)

// TestProgramDiesWithLockstep checks that a grandchild is killed, however Lockstep ends.
func TestProgramDiesWithLockstep(t *testing.T) {
	t.Parallel()
	for _, signal := range []os.Signal{syscall.SIGKILL, syscall.SIGTERM} {
		fifo := filepath.Join(t.TempDir(), "fifo")
		if err := syscall.Mkfifo(fifo, 0o600); err != nil {
			t.Fatal(err)
		}
		cmd := exec.CommandContext(t.Context(), "lockstep", "check", "--", "sh", "-c", `sleep 3600 >"$0" & wait`, fifo)
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		pipe, err := os.Open(fifo) // blocks until the grandchild has started
		if err != nil {
			t.Fatal(err)
		}
		cmd.Process.Signal(signal)
		if cmd.Wait() == nil {
			t.Errorf("lockstep succeeded after the signal %v", signal)
		}
		if _, err := io.ReadAll(pipe); err != nil { // blocks until the grandchild has exited
			t.Error(err)
		}
		pipe.Close()
	}
}
