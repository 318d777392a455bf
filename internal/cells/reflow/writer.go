package reflow

import (
	"io"
	"os"
	"strings"
	"sync/atomic"

	"github.com/charmbracelet/x/term"

	"lockstep/internal/cells"
	"lockstep/internal/cells/termtext"
)

// Stdout and Stderr wrap the program's printed output, and pass it on to package termtext.
var (
	Stdout = NewWriter(termtext.Stdout, columnsOf(os.Stdout.Fd()))
	Stderr = NewWriter(termtext.Stderr, columnsOf(os.Stderr.Fd()))
)

// columnsOf returns a function that measures a terminal, whose window may be resized while the program runs.
func columnsOf(fd uintptr) func() int {
	if !term.IsTerminal(fd) {
		return func() int { return 0 }
	}
	return func() int {
		columns, _, err := term.GetSize(fd)
		if err != nil {
			return 0 // like a pipe, it has no width to fit
		}
		return columns
	}
}

// A Writer wraps lines to the width of a terminal. It takes each write to start a line, so that a prompt appears at once.
// A caller must therefore write a line in one piece. It is safe for concurrent use if the underlying writer is.
type Writer struct {
	to       io.Writer
	columns  func() int
	verbatim atomic.Bool
}

// NewWriter returns a Writer for a terminal that columns measures. If that returns 0, lines stay whole.
func NewWriter(to io.Writer, columns func() int) *Writer { return &Writer{to: to, columns: columns} }

// SetVerbatim turns wrapping off or on. Output in a format for programs, such as JSON, must not be wrapped.
func (w *Writer) SetVerbatim(verbatim bool) { w.verbatim.Store(verbatim) }

// Columns returns the width to which w wraps, or 0 if it does not.
func (w *Writer) Columns() int {
	if w.verbatim.Load() {
		return 0
	}
	return w.columns()
}

// Width returns the width for text that its caller lays out: usual, or less if the terminal is narrower.
func (w *Writer) Width(usual int) int {
	if columns := w.Columns(); columns > 0 {
		return min(usual, columns)
	}
	return usual
}

// Fits reports whether w would leave a line whole.
func (w *Writer) Fits(line string) bool {
	columns := w.Columns()
	return columns == 0 || cells.Width(line) <= columns
}

func (w *Writer) Write(p []byte) (int, error) {
	columns := w.Columns()
	if columns == 0 {
		return w.to.Write(p)
	}
	lines := strings.Split(string(p), "\n")
	for i, line := range lines {
		if len(line) > columns && cells.Width(line) > columns { // no character takes more cells than bytes
			lines[i] = strings.Join(Line(line, columns), "\n")
		}
	}
	if _, err := io.WriteString(w.to, strings.Join(lines, "\n")); err != nil {
		return 0, err
	}
	return len(p), nil
}
