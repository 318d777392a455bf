//go:build unix

package main

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
)

// pythonCase puts a program of internal/program/testdata/cases beside a new adapter. It returns a Python that has kazoo,
// and a function that runs a command line in that directory.
func pythonCase(t *testing.T, file string) (python string, run func(line string) (output string, status int)) {
	hasKazoo := func(python string) error { return exec.Command(python, "-c", "import kazoo").Run() }
	python = "python3"
	if hasKazoo(python) != nil {
		python = "/usr/bin/python3" // Debian's Python, in case another is first on the PATH
	}
	tier.Need(t, "kazoo", hasKazoo(python))
	dir := t.TempDir()
	if err := exec.Command("cp", "../../internal/program/testdata/cases/"+file, dir).Run(); err != nil {
		t.Fatal(err)
	}
	run = func(line string) (output string, status int) {
		cmd := exec.CommandContext(t.Context(), "sh", "-c", line)
		cmd.Dir = dir
		text, _ := cmd.Output() // the status tells of an error
		return strings.TrimSpace(string(text)), cmd.ProcessState.ExitCode()
	}
	run("lockstep new --for python")
	return python, run
}

// The chosen faults pass a waiter that hangs after a disconnection, so the report must lead to the check that finds it.
func TestProgramCheckLeadsToOmittedFault(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	python, run := pythonCase(t, "waiter-event.py")
	const faults = "--crash 1 --expiry 1 --lost-request 1 --lost-reply 1"
	report, status := run("lockstep check " + faults + " --runs 16 --patience 3s --hold 0s -- " + python + " waiter-event.py deleted-only")
	next := strings.TrimSpace(report[strings.LastIndex(report, "\n")+1:])
	if status != 0 || !strings.HasPrefix(next, "lockstep check --all-faults --patience 3s --hold 0s -- ") {
		t.Fatalf("got the status %d, want 0 and a command for the omitted faults:\n%s", status, report)
	}
	report, status = run(next)
	if status != exitCheckFailed || !strings.Contains(report, "a call never returns") || strings.Contains(report, "is the only one") {
		t.Errorf("%s: got the status %d, want a stuck call that is not blamed on how the lock wins:\n%s", next, status, report)
	}
}

// The lock's release closes its session, so without the flag each client would have one round.
func TestProgramCheckObeysRounds(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	python, run := pythonCase(t, "second-use.py")
	report, status := run("lockstep check --rounds 2 --crash 0 --runs 12 --hold 0s -- " + python + " second-use.py")
	if status != exitCheckFailed || !strings.Contains(report, "two clients hold the lock") || !strings.Contains(report, "--rounds 2 -- ") {
		t.Errorf("got the status %d, want two holders and a replay with the same rounds:\n%s", status, report)
	}
}

// With one address, go-zookeeper hides the lock's bug, so the check must lead to the edit that reveals it.
func TestProgramCheckAsksForThreeAddresses(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	lock, err := os.ReadFile("../../internal/program/testdata/ticket/lock.go")
	if err != nil {
		t.Fatal(err)
	}
	p := newProject(t, "", "--for go")
	p.write("lockcheck/main.go", string(lock))
	p.run(0, "go build -o ticket ./lockcheck")
	report := p.run(exitInvalidInput, "lockstep check --expiry 1 --hold 0s -- ./ticket never+one-address 2>&1")
	if !strings.Contains(report, "zk.Connect([]string{address, address, address}") {
		t.Errorf("the report does not name the edit:\n%s", report)
	}
	p.run(exitCheckFailed, "lockstep check --expiry 1 --hold 0s -- ./ticket never")
}
