package main

import (
	"io"
	"os"
	"regexp"
	"runtime"
	"strings"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/charmbracelet/x/term"
	"github.com/muesli/cancelreader"
)

// This file finds out how the terminal displays text, as far as the terminal is willing to say.
//
// Bubble Tea asks for the background before Lockstep starts. A terminal that answers no query at all therefore delays every
// command by five seconds, unless TERM names a multiplexer.

// TerminalTraits describes a terminal. A field is false if the terminal has not said otherwise.
type TerminalTraits struct {
	// KnownBackground is set if Lip Gloss has detected the background. Otherwise it has only assumed a dark one.
	KnownBackground bool
	// WideLines is set if line-drawing characters take two cells, as in some terminals for East Asian text.
	WideLines bool
}

// probeTimeout is the longest wait for a terminal that does not answer. A later answer would be read as keys.
const probeTimeout = time.Second

// ProbeTerminal queries the terminal of the standard input and output.
func ProbeTerminal() TerminalTraits {
	name := os.Getenv("TERM")
	isMultiplexer := strings.HasPrefix(name, "tmux") || strings.HasPrefix(name, "screen")
	var traits TerminalTraits
	switch {
	case isMultiplexer, runtime.GOOS == "windows": // Lip Gloss does not query these either
	case name == "linux": // the console is black, and has no query for that
		traits.KnownBackground = true
	case term.IsTerminal(os.Stdout.Fd()):
		traits = parse(exchange(os.Stdin, os.Stdout, probeTimeout))
	}
	if strings.Contains(os.Getenv("COLORFGBG"), ";") { // rxvt and Konsole name their colors there
		traits.KnownBackground = true
	}
	return traits
}

// query asks for the background color, and then measures a line-drawing character at the start of the line. A terminal
// that lacks the first query ignores it, so the position also marks the end of the answers.
const query = ansi.RequestBackgroundColor + "\r─" + ansi.RequestCursorPositionReport + "\r" + ansi.EraseLineRight

var positionReport = regexp.MustCompile(`\x1b\[\d+;(\d+)R`)

// exchange sends the query, and returns what the terminal has answered before the timeout.
func exchange(in *os.File, out io.Writer, timeout time.Duration) string {
	state, err := term.MakeRaw(in.Fd())
	if err != nil {
		return ""
	}
	defer term.Restore(in.Fd(), state)
	reader, err := cancelreader.NewReader(in)
	if err != nil {
		return ""
	}
	defer reader.Close()
	defer time.AfterFunc(timeout, func() { reader.Cancel() }).Stop()

	io.WriteString(out, query)
	var answers []byte
	next := make([]byte, 1) // keys that follow the answers must stay unread
	for !positionReport.Match(answers) {
		if _, err := io.ReadFull(reader, next); err != nil {
			break
		}
		answers = append(answers, next[0])
	}
	return string(answers)
}

func parse(answers string) TerminalTraits {
	position := positionReport.FindStringSubmatch(answers)
	return TerminalTraits{
		KnownBackground: strings.Contains(answers, "\x1b]11;rgb:"),
		WideLines:       position != nil && position[1] == "3",
	}
}
