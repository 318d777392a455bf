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
	awaitsWidth  bool // the terminal has yet to answer [measureLine]
}

// measureLine draws a line-drawing character at the start of the line, asks where that has left the cursor, and erases it.
const measureLine = "\r─" + ansi.RequestCursorPositionReport + "\r" + ansi.EraseLineRight

func (in *input) Init() tea.Cmd {
	// The terminal is in raw mode by now, and has no frame yet. A command might run after the first, and erase a line of it.
	if in.awaitsWidth {
		io.WriteString(os.Stdout, measureLine)
	}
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
		if msg.Code == tea.KeyF3 && msg.Mod != 0 { // the same sequence as a position in the first row
			return in.measured(int(msg.Mod))
		}
		return plainKey(msg)
	case tea.CursorPositionMsg:
		return in.measured(msg.X)
	}
	return msg
}

// measured returns the message for the answer to [measureLine], or nil if there is none. Only the first answer counts.
func (in *input) measured(cells int) tea.Msg {
	isFirst := in.awaitsWidth
	in.awaitsWidth = false
	if isFirst && cells == 2 {
		return WideLines{}
	}
	return nil
}
