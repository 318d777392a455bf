package terminal

import (
	"io"
	"os"
	"time"

	tea "charm.land/bubbletea/v2"
	uv "github.com/charmbracelet/ultraviolet"
	"github.com/charmbracelet/x/ansi"
)

// input interprets what the terminal sends, before its model receives that.
type input struct {
	tea.Model
	lineBreaks   lineBreaks
	isConsoleKey bool // the next key completes a [consolePrefix]
}

// measureLine draws a line-drawing character at the start of the line, asks where that has left the cursor, and erases it.
const measureLine = "\r─" + ansi.RequestCursorPositionReport + "\r" + ansi.EraseLineRight

func (in *input) Init() tea.Cmd {
	// The terminal is in raw mode by now, and has no frame yet. A command might run after the first, and erase a line of it.
	io.WriteString(os.Stdout, measureLine)
	return tea.Batch(tea.RequestBackgroundColor, in.Model.Init())
}

func (in *input) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	var cmd tea.Cmd
	if msg = in.lineBreaks.interpret(in.interpret(msg), time.Now()); msg != nil {
		_, cmd = in.Model.Update(msg)
	}
	in.lineBreaks.idleSince = time.Now()
	return in, cmd
}

// interpret returns the message for the model, or nil if there is none.
func (in *input) interpret(msg tea.Msg) tea.Msg {
	switch msg := msg.(type) {
	case uv.UnknownCsiEvent:
		in.isConsoleKey = msg == consolePrefix
	case tea.KeyPressMsg:
		if in.isConsoleKey {
			in.isConsoleKey = false
			return consoleKey(msg)
		}
		if msg.Code == tea.KeyF3 { // a cursor position in the first row looks the same, and is reported as both
			return nil
		}
		return plainKey(msg)
	case tea.CursorPositionMsg:
		if msg.X == 2 {
			return WideLines{}
		}
	}
	return msg
}
