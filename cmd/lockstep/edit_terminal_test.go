//go:build unix

package main

import (
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// startEditor plays a lesson and opens an external editor that runs the given shell script.
func startEditor(t *testing.T, script string) *terminal {
	t.Helper()
	editor := filepath.Join(t.TempDir(), "editor")
	if err := os.WriteFile(editor, []byte("#!/bin/sh\n"+script), 0o755); err != nil {
		t.Fatal(err)
	}
	term := startTerminal(t, []string{"VISUAL=", "EDITOR=" + editor + " --wait"}, "play", "predecessor-died", "--set", "fixed=true")
	term.wait("why")
	term.press("E")
	return term
}

// The editor controls the terminal while it runs. Afterwards the player takes it back and re-enables the mouse.
func TestExternalEditor(t *testing.T) {
	t.Parallel()
	term := startEditor(t, `echo "given $1"; sed 's/^            wait(departure)$/&; return "woken"/' "$2" >"$2.new" && mv "$2.new" "$2"`)
	term.wait("given --wait")
	term.wait("both hold the lock") // the verdict on the edit; it can replace the new run before that is drawn
	term.press("q")
	term.expectExit(0)
	term.checkRestored()
	if n := strings.Count(term.written.String(), "\x1b[?1002h"); n != 2 {
		t.Errorf("the mouse was enabled %d times, want 2", n)
	}
}

// Ctrl-C in the editor ends only the editor. A second Ctrl-C in the player ends the program.
func TestInterruptWhileEditing(t *testing.T) {
	t.Parallel()
	term := startEditor(t, "echo here; exec sleep 1000")
	term.wait("here")
	term.press(ctrlC)
	term.wait("failed")
	term.press("\x1b[C")
	term.wait(" why")
	term.press(ctrlC)
	term.expectExit(0)
	term.checkRestored()
}

// The built-in editor keeps a draft when a signal ends the program.
func TestDraftIsSavedOnSignal(t *testing.T) {
	t.Parallel()
	for _, s := range []syscall.Signal{syscall.SIGTERM, syscall.SIGHUP} {
		if signal.Ignored(s) { // SIGHUP under nohup
			continue
		}
		const code = "def acquire(my):\n    pass\n\ndef release(my):\n    pass\n"
		file := filepath.Join(t.TempDir(), "mine.star")
		if err := os.WriteFile(file, []byte(code), 0o644); err != nil {
			t.Fatal(err)
		}
		term := startTerminal(t, []string{"VISUAL=", "EDITOR="}, "play", file)
		term.wait("why")
		term.press("E")
		term.wait("ctrl+s")
		term.press("#unsaved")
		term.wait("#unsaved")
		term.cmd.Process.Signal(s)
		term.expectExit(128 + int(s))
		if draft, err := os.ReadFile(file + ".draft"); string(draft) != "#unsaved"+code {
			t.Errorf("%v: draft = %q, %v", s, draft, err)
		}
	}
}
