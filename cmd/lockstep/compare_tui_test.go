//go:build unix

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestCompareTUI(t *testing.T) {
	t.Parallel()
	term := startTerminal(t, nil, "compare", "herd", "queue", "--tui", "--n", "2,5")
	term.wait("herd vs. queue")
	term.press("w")
	term.wait("messages (and requests) for n clients")
	term.press("n")
	term.wait("waiters will that")
	term.press("q")
	term.expectExit(0)
	term.checkRestored()

	term = startTerminal(t, nil, "compare", "herd", "queue", "--tui", "--n", "20000")
	term.wait("herd vs. queue")
	term.press(ctrlC) // interrupt while the chart is being computed
	if status := term.waitExit(); status != 0 {
		t.Errorf("Ctrl-C: exit status %d, want 0", status)
	}
	term.checkRestored()
}

func TestInterruptStepMode(t *testing.T) {
	t.Parallel()
	term := startTerminal(t, nil, "run", "queue", "--step")
	term.wait("5 clients request")
	term.press("\n")
	term.wait("c1 creates the")
	term.press(ctrlC)
	if status := term.waitExit(); status != 130 {
		t.Errorf("Ctrl-C: exit status %d, want 130", status)
	}
}

// Any two scenarios can be compared, but the chart appears only if both have a parameter n.
func TestCompareTUIWithoutChart(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "mine.yaml")
	scenario := "title: Mine\nchapter: Mine\ngoal: One alone.\nprocesses: 1\nlock: queue\nscript:\n  - start: all\n  - until: settled\n"
	if err := os.WriteFile(file, []byte(scenario), 0o666); err != nil {
		t.Fatal(err)
	}
	for _, c := range [][]string{{"crash-ephemeral", "session-expiry"}, {"queue", file}} {
		term := startTerminal(t, nil, "compare", c[0], c[1], "--tui", "--no-quiz") // without --no-quiz, the first lesson opens with a question
		term.wait(c[0] + " vs. ")
		term.press("q")
		if status := term.waitExit(); status != 0 {
			t.Errorf("%v: exit status %d, want 0", c, status)
		}
		if strings.Contains(term.screen.Transcript(), "for n clients") {
			t.Errorf("%v: got a chart, want none", c)
		}
	}
}

func TestCompareTUIPlaysRequestedSize(t *testing.T) {
	t.Parallel()
	for _, flags := range []string{"--n 20", "--n 30,20", "--set n=20 --n 2,3"} {
		term := startTerminal(t, nil, strings.Fields("compare herd queue --tui --no-quiz "+flags)...)
		term.wait("herd vs. queue")
		term.press("G")
		term.wait("420 in total")
		term.press("q")
		term.expectExit(0)
	}
}
