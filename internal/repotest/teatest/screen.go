package teatest

import (
	"bytes"
	"io"
	"regexp"
	"strings"
	"testing"

	"charm.land/cvt"
	"github.com/charmbracelet/x/ansi"
)

// A Screen emulates the terminal of a program, and keeps a transcript that a test can search. Bubble Tea writes only the
// cells that change, so its output need not contain a text that it shows.
type Screen struct {
	*cvt.Emulator
	transcript strings.Builder
	lines      []string // of the alternate screen, after the latest write
}

// NewScreen returns a screen that writes its answers to the program's queries to answers.
func NewScreen(t testing.TB, w, h int, answers io.Writer) *Screen {
	s := &Screen{Emulator: cvt.NewEmulator(w, h)}
	go func() {
		io.Copy(answers, s.Emulator)
		io.Copy(io.Discard, s.Emulator) // an unread answer would block Write
	}()
	t.Cleanup(func() { s.InputPipe().(io.Closer).Close() })
	return s
}

// Transcript returns what the program has written to the main screen and, in between, the plain text of each line of the
// alternate screen that a write has changed, after that write's operating system commands.
func (s *Screen) Transcript() string { return s.transcript.String() }

// Write interprets the program's output.
func (s *Screen) Write(p []byte) (int, error) {
	const leave = ansi.ResetModeAltScreenSaveCursor
	for i, part := range bytes.Split(p, []byte(leave)) { // so that the last frame is recorded before it disappears
		if i > 0 {
			s.write([]byte(leave))
		}
		before, after, enters := bytes.Cut(part, []byte(ansi.SetModeAltScreenSaveCursor))
		s.write(before)
		if enters {
			s.transcript.WriteString(ansi.SetModeAltScreenSaveCursor)
			s.write(append([]byte(ansi.SetModeAltScreenSaveCursor), after...))
		}
	}
	return len(p), nil
}

// commands matches the sequences that do not draw, such as the one that sets the clipboard.
var commands = regexp.MustCompile(`\x1b\][^\a]*\a`)

func (s *Screen) write(p []byte) {
	s.Emulator.Write(p)
	if !s.IsAltScreen() {
		s.lines = nil
		s.transcript.Write(p)
		return
	}
	s.transcript.Write(bytes.Join(commands.FindAll(p, -1), nil))
	lines := strings.Split(s.String(), "\n")
	for i, line := range lines {
		if i >= len(s.lines) || line != s.lines[i] {
			s.transcript.WriteString(line + "\n")
		}
	}
	s.lines = lines
}
