//go:build unix

package main

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/creack/pty"

	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/tier"
)

// A terminal runs the program in a pseudo-terminal and collects its output.
type terminal struct {
	*testing.T
	file    *os.File
	cmd     *exec.Cmd
	mu      sync.Mutex
	updated chan struct{} // signalled on new output and when the terminal closes
	written bytes.Buffer
	screen  *teatest.Screen
	offset  int // offset in the screen's transcript up to which wait has matched
	closed  bool
}

// startTerminal runs the program in an 80x24 terminal.
func startTerminal(t *testing.T, env []string, args ...string) *terminal {
	t.Helper()
	return startInTerminal(t, programCommand(t, args...), 80, env)
}

// startInTerminal starts a command in a terminal with 24 rows, which answers no query.
func startInTerminal(t *testing.T, cmd *exec.Cmd, columns int, env []string) *terminal {
	t.Helper()
	cmd.Env = append(os.Environ(), "TERM=screen-256color", "LC_ALL=C.UTF-8", "XDG_CONFIG_HOME="+t.TempDir())
	cmd.Env = append(cmd.Env, env...)
	file, err := pty.StartWithSize(cmd, &pty.Winsize{Rows: 24, Cols: uint16(columns)})
	if err != nil {
		t.Fatal(err)
	}
	term := &terminal{T: t, file: file, cmd: cmd, updated: make(chan struct{}, 1)}
	term.screen = teatest.NewScreen(t, columns, 24, io.Discard)
	go term.readOutput()
	t.Cleanup(func() {
		cmd.Process.Kill()
		file.Close()
	})
	return term
}

func (t *terminal) readOutput() {
	buf := make([]byte, 4096)
	for {
		n, err := t.file.Read(buf)
		t.mu.Lock()
		t.written.Write(buf[:n])
		t.screen.Write(buf[:n])
		t.closed = t.closed || err != nil // the program has closed its end
		t.mu.Unlock()
		select {
		case t.updated <- struct{}{}:
		default:
		}
		if err != nil {
			return
		}
	}
}

// wait waits until want appears in the output after the previous match.
func (t *terminal) wait(want string) {
	t.Helper()
	timeout := waitTimeout(t.T)
	for {
		t.mu.Lock()
		all, closed := t.screen.Transcript(), t.closed
		t.mu.Unlock()
		if i := strings.Index(all[t.offset:], want); i >= 0 {
			t.offset += i + len(want)
			return
		}
		if closed {
			t.Fatalf("the program ended before it wrote %q; it wrote %q", want, all[t.offset:])
		}
		select {
		case <-t.updated:
		case <-timeout:
			t.Fatalf("timed out waiting for %q; got %q", want, all[t.offset:])
		}
	}
}

func (t *terminal) press(keys string) {
	t.Helper()
	if _, err := t.file.WriteString(keys); err != nil {
		t.Fatal(err)
	}
}

// expectExit waits for the program to exit and checks its exit status.
func (t *terminal) expectExit(want int) {
	t.Helper()
	if status := t.waitExit(); status != want {
		t.Errorf("exit status %d, want %d", status, want)
	}
}

// waitExit waits for the program to exit and returns its exit status.
func (t *terminal) waitExit() int {
	t.Helper()
	await(t.T, "the program to exit", t.cmd.Wait)
	timeout := waitTimeout(t.T)
	for {
		t.mu.Lock()
		closed := t.closed
		t.mu.Unlock()
		if closed {
			return t.cmd.ProcessState.ExitCode()
		}
		select {
		case <-t.updated:
		case <-timeout:
			t.Fatal("timed out waiting for the terminal to close")
		}
	}
}

// terminalModes lists the modes that the UI changes, with the sequences that enable and disable each.
var terminalModes = []struct{ what, on, off string }{
	{"the alternate screen", "\x1b[?1049h", "\x1b[?1049l"},
	{"the mouse", "\x1b[?1002h", "\x1b[?1002l"},
	{"SGR mouse encoding", "\x1b[?1006h", "\x1b[?1006l"},
	{"bracketed paste", "\x1b[?2004h", "\x1b[?2004l"},
	{"a hidden cursor", "\x1b[?25l", "\x1b[?25h"},
}

// checkRestored checks that each terminal mode was enabled and then disabled.
func (t *terminal) checkRestored() {
	t.Helper()
	all := t.written.String()
	for _, m := range terminalModes {
		on, off := strings.LastIndex(all, m.on), strings.LastIndex(all, m.off)
		if on < 0 || off < on {
			t.Errorf("%s: last switched on at %d, off at %d of %d", m.what, on, off, len(all))
		}
	}
}

const (
	arrowRight = "\x1b[C"
	ctrlC      = "\x03"
)

func TestTerminalScreens(t *testing.T) {
	t.Parallel()
	term := startTerminal(t, nil)
	term.wait("Start the course")
	term.press("m3" + arrowRight) // the first lesson of chapter 3
	term.wait("why")
	for step := 2; step <= 4; step++ {
		term.press(arrowRight)
		term.wait(fmt.Sprintf("step %d/", step))
	}
	term.press("q")
	term.wait("chapters")
	term.press("q")
	term.expectExit(0)
	term.checkRestored()
}

func TestPlayASCIIWithoutColour(t *testing.T) {
	t.Parallel()
	term := startTerminal(t, []string{"NO_COLOR=1"}, "play", "queue", "--ascii")
	term.wait("The queue")
	term.wait("why")
	term.press("q")
	term.expectExit(0)
	term.checkRestored()
	all := term.written.String()
	for _, r := range all {
		if r > 0x7e {
			t.Errorf("got non-ASCII %q despite --ascii", r)
			break
		}
	}
	if regexp.MustCompile(`\x1b\[([\d;]*;)?[39]\d[\d;]*m`).MatchString(all) {
		t.Error("got colours despite NO_COLOR")
	}
}

func TestTerminalRestoredOnExit(t *testing.T) {
	t.Parallel()
	term := startTerminal(t, nil)
	term.wait("Start the course")
	term.press(ctrlC)
	if status := term.waitExit(); status != 0 {
		t.Errorf("Ctrl-C: exit status %d, want 0", status)
	}
	term.checkRestored()

	for _, s := range []syscall.Signal{syscall.SIGINT, syscall.SIGQUIT, syscall.SIGTERM, syscall.SIGHUP} {
		if signal.Ignored(s) { // for example, SIGHUP under nohup; the program would ignore it too
			continue
		}
		term = startTerminal(t, nil, "play", "queue")
		term.wait("why")
		term.cmd.Process.Signal(s)
		term.cmd.Process.Signal(s) // timeout(1) also sends the signal twice
		if status := term.waitExit(); status != 128+int(s) {
			t.Errorf("%v: exit status %d, want %d", s, status, 128+int(s))
		}
		term.checkRestored()
	}
}

// A dumb terminal gets its own error message, rather than the one for redirected output.
func TestDumbTerminal(t *testing.T) {
	t.Parallel()
	term := startTerminal(t, []string{"TERM=dumb"}, "play", "queue")
	term.wait("terminal, but TERM is dumb; for plain text,")
	term.wait("run queue --step")
	term.expectExit(2)
}

// A single signal ends the program even while it is blocked writing to a full pipe.
func TestSignalWhilePrinting(t *testing.T) {
	t.Parallel()
	for _, format := range []string{"text", "events"} {
		cmd := programCommand(t, "run", "herd", "--set", "n=60", "--format", format) // prints more than a pipe can buffer
		out, err := cmd.StdoutPipe()
		if err == nil {
			err = cmd.Start()
		}
		if err == nil {
			_, err = io.ReadFull(out, make([]byte, 1<<13))
		}
		if err != nil {
			t.Fatal(err)
		}
		cmd.Process.Signal(syscall.SIGTERM)
		checkExitStatus(t, cmd, 143)
	}
}

// If its output cannot be written, step mode exits instead of waiting for input.
func TestStepModeExitsOnWriteError(t *testing.T) {
	t.Parallel()
	full, err := os.OpenFile("/dev/full", os.O_WRONLY, 0)
	if err != nil {
		t.Skipf("this system has no /dev/full to simulate a full disk: %v", err)
	}
	defer full.Close()
	cmd := programCommand(t, "run", "queue", "--step")
	cmd.Stdout = full
	if _, err := cmd.StdinPipe(); err != nil { // keep standard input open but silent
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	checkExitStatus(t, cmd, 2)
}

// programCommand returns a command that runs the test binary under the name lockstep, so that it acts as the program.
func programCommand(t *testing.T, args ...string) *exec.Cmd {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(self, args...)
	cmd.Args[0] = "lockstep"
	return cmd
}

// checkExitStatus waits for a started command to exit and checks its exit status.
func checkExitStatus(t *testing.T, cmd *exec.Cmd, want int) {
	t.Helper()
	await(t, "the program to exit", cmd.Wait)
	if status := cmd.ProcessState.ExitCode(); status != want {
		t.Errorf("%v: exit status %d, want %d", cmd.Args, status, want)
	}
}

// waitAtEnd is like wait, but keeps jumping to the end of a live run, which would otherwise wait for its reader. A question
// would stop it, so the program needs --no-quiz.
func (t *terminal) waitAtEnd(want string) {
	t.Helper()
	tier.Eventually(t.T, want, func() bool {
		t.mu.Lock()
		isOver := t.closed || strings.Contains(t.screen.Transcript()[t.offset:], want)
		t.mu.Unlock()
		if !isOver {
			t.press("G")
		}
		return isOver
	})
	t.wait(want)
}
