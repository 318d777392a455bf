package reflow

import (
	"io"
	"os"
	"strings"
	"sync/atomic"

	"github.com/charmbracelet/x/term"

	"lockstep/internal/text/termtext"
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

// Columns returns the width to which w wraps lines, or 0 if it does not.
func Columns(w io.Writer) int {
	if wrapper, ok := w.(interface{ Columns() int }); ok {
		return wrapper.Columns()
	}
	return 0
}

// A Writer wraps lines to the width of a terminal. It holds back the start of a line until the line ends or
// Flush is called. It is safe for concurrent use.
type Writer struct {
	*termtext.Holdback
	to       io.Writer
	columns  func() int
	verbatim atomic.Bool
}

// NewWriter returns a Writer for a terminal that columns measures. If that returns 0, lines stay whole.
func NewWriter(to io.Writer, columns func() int) *Writer {
	w := &Writer{to: to, columns: columns}
	w.Holdback = termtext.NewHoldback(w.completeLen, w.emit)
	return w
}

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

// completeLen returns the length of the text that can be written now. Wrapping needs whole lines.
func (w *Writer) completeLen(text string) int {
	if w.Columns() == 0 {
		return len(text)
	}
	return strings.LastIndexByte(text, '\n') + 1
}

func (w *Writer) emit(text string) error {
	if columns := w.Columns(); columns > 0 {
		text = fit(text, columns)
	}
	_, err := io.WriteString(w.to, text)
	return err
}

// FlushBefore returns a reader that flushes w before each read from in, so that a prompt appears before it is answered.
func (w *Writer) FlushBefore(in io.Reader) io.Reader { return promptedReader{in, w} }

type promptedReader struct {
	in      io.Reader
	prompts *Writer
}

func (r promptedReader) Read(p []byte) (int, error) {
	if err := r.prompts.Flush(); err != nil {
		return 0, err
	}
	return r.in.Read(p)
}
