package terminal

import (
	"bytes"
	"io"
	"strings"
	"sync"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"
	"github.com/charmbracelet/x/term"

	"lockstep/internal/text/cells"
	"lockstep/internal/text/termtext"
)

// A Caret is the cell at which typed text appears. The terminal's cursor is kept there, because that is where an input
// method opens its window. Both numbers count from 1, and the zero value means that the view has no text field.
type Caret struct{ Column, Row int }

// ExtractCaret removes each [termtext.Caret] from the lines of a view, and returns the position of the last.
func ExtractCaret(lines []string) (caret Caret) {
	for i, line := range lines {
		if at := strings.LastIndex(line, termtext.Caret); at >= 0 {
			caret = Caret{Column: cells.Width(termtext.WithoutMarks(line[:at])) + 1, Row: i + 1}
			lines[i] = strings.ReplaceAll(line, termtext.Caret, "")
		}
	}
	return caret
}

// caretOf returns the caret of a model's latest view, if the model has a Caret method.
func caretOf(model tea.Model) Caret {
	if m, ok := model.(interface{ Caret() Caret }); ok {
		return m.Caret()
	}
	return Caret{}
}

// sequence returns the control sequence that moves the cursor to the caret, or "" if there is none.
func (c Caret) sequence() string {
	if c == (Caret{}) {
		return ""
	}
	return ansi.CursorPosition(c.Column, c.Row)
}

// An output wraps the terminal file that [display] and Bubble Tea's renderer share. It moves the cursor to the caret
// after each frame.
type output struct {
	term.File

	mu    sync.Mutex // the renderer has its own goroutine
	caret Caret
}

// draw writes the changes to a view, and moves the cursor to its caret.
func (o *output) draw(changes string, caret Caret) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if changes != "" || caret != o.caret {
		o.caret = caret
		io.WriteString(o.File, changes+caret.sequence())
	}
}

// Write writes p and, if p is a frame from the renderer, moves the cursor back to the caret. A frame starts at the top left
// and leaves the cursor on the last line. Other writes switch terminal modes and may come after the program has left its
// screen, so Write does not move the cursor after them.
func (o *output) Write(p []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	n, err := o.File.Write(p)
	if err == nil && bytes.HasPrefix(p, []byte(ansi.CursorHomePosition)) {
		_, err = io.WriteString(o.File, o.caret.sequence())
	}
	return n, err
}
