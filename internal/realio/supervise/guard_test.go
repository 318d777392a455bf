//go:build unix

package supervise

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

func startSleeper(t *testing.T) *exec.Cmd {
	t.Helper()
	cmd := exec.Command("sleep", "600")
	if err := cmd.Start(); err != nil {
		t.Skipf("this test needs the sleep command: %v", err)
	}
	return cmd
}

func TestGuardKillsProcessesAndRemovesDir(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "it's a -directory; with $(odd) name")
	g, err := NewGuard(dir)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.Mkdir(filepath.Join(dir, "data"), 0o700); err != nil {
		t.Fatal(err)
	}
	one, two := startSleeper(t), startSleeper(t)
	for _, cmd := range []*exec.Cmd{one, two} {
		if err := g.add(cmd.Process.Pid); err != nil {
			t.Fatal(err)
		}
	}
	if err := two.Process.Signal(syscall.SIGSTOP); err != nil { // SIGKILL also kills a stopped process
		t.Fatal(err)
	}
	if err := g.Close(); err != nil {
		t.Fatal(err)
	}
	for _, cmd := range []*exec.Cmd{one, two} {
		cmd.Wait()
		if status := cmd.ProcessState.Sys().(syscall.WaitStatus); status.Signal() != syscall.SIGKILL {
			t.Errorf("a guarded process ended with %v, want SIGKILL", cmd.ProcessState)
		}
	}
	if _, err := os.Stat(dir); !os.IsNotExist(err) {
		t.Errorf("the directory still exists (%v)", err)
	}
}

func TestGuardSkipsRemovedProcess(t *testing.T) {
	g, err := NewGuard("")
	if err != nil {
		t.Fatal(err)
	}
	cmd := startSleeper(t)
	if err := g.add(cmd.Process.Pid); err != nil {
		t.Fatal(err)
	}
	g.remove(cmd.Process.Pid)
	if err := g.Close(); err != nil {
		t.Fatal(err)
	}
	cmd.Process.Signal(syscall.SIGTERM) // the process must still be alive
	cmd.Wait()
	if status := cmd.ProcessState.Sys().(syscall.WaitStatus); status.Signal() != syscall.SIGTERM {
		t.Errorf("an unregistered process ended with %v, want SIGTERM", cmd.ProcessState)
	}
}

// Close removes the directory even if the guard process has been killed.
func TestCloseRemovesDirAfterGuardKilled(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "servers")
	g, err := NewGuard(dir)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.Mkdir(filepath.Join(dir, "data"), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := g.cmd.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	if err := g.Close(); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(dir); !os.IsNotExist(err) {
		t.Errorf("the directory still exists (%v)", err)
	}
}

// A guard must not take over, and later remove, a directory that it did not create.
func TestNewGuardRejectsExistingDir(t *testing.T) {
	dir := t.TempDir()
	if _, err := NewGuard(dir); err == nil || !strings.Contains(err.Error(), dir) {
		t.Errorf("NewGuard on an existing directory: %v, want an error that names it", err)
	}
	if _, err := os.Stat(dir); err != nil {
		t.Error(err)
	}
}

func TestMissingShell(t *testing.T) {
	defer func(old string) { shell = old }(shell)
	shell = filepath.Join(t.TempDir(), "sh")
	if _, _, err := NewTempGuard("test-"); err == nil || !strings.Contains(err.Error(), "POSIX shell") || strings.Contains(err.Error(), "TMPDIR") {
		t.Errorf("got %v, want an error that names the shell and not TMPDIR", err)
	}
}
