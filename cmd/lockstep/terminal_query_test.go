//go:build unix

package main

import (
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

// query matches the sequences that ask a terminal for a color, a position, a mode or its identity.
var query = regexp.MustCompile(`\x1b(\]\d+;\?|\[[?>=]?[\d;]*([ncu]|\$p|q))`)

// startAfterTyping starts the program once a line has been typed, which the shell reads after the program has exited.
func startAfterTyping(t *testing.T, typed string, args ...string) *terminal {
	const script = `read -r start; (exec -a lockstep "$0" "$@"); read -r rest; echo "left over: [$rest]"`
	self := programCommand(t).Path
	term := startInTerminal(t, exec.Command("bash", append([]string{"-c", script, self}, args...)...), 80, []string{"TERM=xterm-256color"})
	term.press("start\r" + typed)
	return term
}

func TestCommandWithoutScreenLeavesTerminalAlone(t *testing.T) {
	t.Parallel()
	for _, command := range []string{"--version", "list", "run herd", "check queue --crash 1"} {
		term := startAfterTyping(t, "next command\r", strings.Fields(command)...)
		term.wait("left over: [next command]")
		term.expectExit(0)
		if sent := query.FindString(term.written.String()); sent != "" {
			t.Errorf("%s sends the query %q", command, sent)
		}
	}
}

func TestLineModeReadsWhatWasTypedAhead(t *testing.T) {
	t.Parallel()
	term := startAfterTyping(t, "\rq\rnext command\r", "run", "queue", "--step", "--no-quiz")
	term.wait("c1 creates the sequential znode") // the second step
	term.wait("left over: [next command]")
	term.expectExit(0)
	if sent := query.FindString(term.written.String()); sent != "" {
		t.Errorf("line mode sends the query %q", sent)
	}
}

func TestScreenReadsWhatWasTypedAhead(t *testing.T) {
	t.Parallel()
	term := startAfterTyping(t, "/herd\r\r")
	term.wait("The herd")
	term.wait("step 1/")
	term.mu.Lock()
	defer term.mu.Unlock()
	if !query.MatchString(term.written.String()) {
		t.Error("the screen sends no query")
	}
}

// The answer arrives only after the first frame, and still counts. So the program has neither waited for it nor given up.
func TestFirstFrameDoesNotWaitForTerminal(t *testing.T) {
	t.Parallel()
	term := startTerminal(t, []string{"TERM=xterm-256color"}, "play", "queue")
	term.wait("╭ why")
	term.press("\x1b[5;3R")
	term.wait("+ why")
}
