//go:build unix

package main

import (
	"bufio"
	"errors"
	"os/exec"
	"strings"
	"syscall"
	"testing"

	"lockstep/internal/zookeeper/fourletter"
)

// The server is ready as soon as it prints its address, and SIGINT stops it.
func TestServeStartsAndStops(t *testing.T) {
	t.Parallel()
	cmd, line := startProgram(t, "serve", "--listen", "127.0.0.1:0")
	if answer, err := fourletter.Query(t.Context(), line, "ruok"); answer != "imok" {
		t.Errorf("%s: %q, %v", line, answer, err)
	}
	signalAndWait(t, cmd, syscall.SIGINT, 130)
}

// The program forwards signals to the client command and exits with that command's status.
func TestSignalsAreForwarded(t *testing.T) {
	t.Parallel()
	cmd, _ := startProgram(t, "serve", "--", "sh", "-c", `trap 'exit 5' TERM; echo ready; while :; do sleep 0.02; done`)
	signalAndWait(t, cmd, syscall.SIGTERM, 5)
}

// startProgram starts the program and returns its first line of output.
func startProgram(t *testing.T, args ...string) (*exec.Cmd, string) {
	t.Helper()
	cmd := exec.Command("lockstep", args...)
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	var line string
	err = await(t, "the program's first line of output", func() (err error) {
		line, err = bufio.NewReader(out).ReadString('\n')
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return cmd, strings.TrimSpace(line)
}

func signalAndWait(t *testing.T, cmd *exec.Cmd, signal syscall.Signal, status int) {
	t.Helper()
	cmd.Process.Signal(signal)
	err := await(t, "the program to exit", cmd.Wait)
	if exitErr, ok := errors.AsType[*exec.ExitError](err); !ok || exitErr.ExitCode() != status {
		t.Errorf("after %v: %v, want exit status %d", signal, err, status)
	}
}
