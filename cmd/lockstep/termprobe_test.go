//go:build unix

package main

import (
	"bufio"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/creack/pty"
)

func TestAnswers(t *testing.T) {
	const black = "\x1b]11;rgb:0000/0000/0000\x1b\\"
	for answers, want := range map[string]TerminalTraits{
		black + "\x1b[5;2R":               {KnownBackground: true},
		"\x1b]11;rgb:00/00/00\a\x1b[1;3R": {KnownBackground: true, WideLines: true},
		"\x1b[33;3R":                      {WideLines: true},
		"\x1b[3;2R":                       {},
		"\x1b[3;33R":                      {},
		"":                                {},
	} {
		if got := parse(answers); got != want {
			t.Errorf("%q: got %+v, want %+v", answers, got, want)
		}
	}
}

// writerFunc stands for the terminal's screen.
type writerFunc func()

func (f writerFunc) Write(p []byte) (int, error) { f(); return len(p), nil }

func TestExchangeLeavesLaterKeys(t *testing.T) {
	keyboard, tty, err := pty.Open()
	if err != nil {
		t.Fatal(err)
	}
	defer keyboard.Close()
	defer tty.Close()
	const answer = "\x1b[1;3R"
	screen := writerFunc(func() { io.WriteString(keyboard, answer+"q") })
	if got := exchange(tty, screen, time.Hour); got != answer {
		t.Errorf("got the answers %q, want %q", got, answer)
	}
	io.WriteString(keyboard, "\n")
	if key, _, err := bufio.NewReader(tty).ReadRune(); key != 'q' {
		t.Errorf("the next key is %q, want q; %v", key, err)
	}
	if got := exchange(tty, io.Discard, time.Millisecond); strings.Contains(got, "R") {
		t.Errorf("a silent terminal answers %q", got)
	}
}

func FuzzParse(f *testing.F) {
	f.Add("\x1b]11;rgb:00/00/00\a\x1b[1;3R")
	f.Fuzz(func(t *testing.T, answers string) {
		if got := parse(answers); got != (TerminalTraits{}) && !strings.Contains(answers, "\x1b") {
			t.Errorf("the keys %q count as %+v", answers, got)
		}
	})
}
