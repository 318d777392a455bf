package browser

import (
	"github.com/charmbracelet/bubbles/cursor"
	"github.com/charmbracelet/bubbles/textinput"
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/tui/look"
)

// input is a text field whose cursor is drawn as a bar, so that it is visible without colors.
type input struct{ field textinput.Model }

func newInput(text string) input {
	field := textinput.New()
	field.CharLimit = 4096
	field.Cursor.SetMode(cursor.CursorStatic)
	field.SetValue(text)
	field.Focus()
	return input{field}
}

func (i *input) String() string { return i.field.Value() }

// handleKey handles a key press and reports whether the text changed.
func (i *input) handleKey(msg tea.KeyMsg) bool {
	before := i.String()
	i.field, _ = i.field.Update(msg)
	return i.String() != before
}

// view draws the text around the cursor in at most w cells.
func (i *input) view(l *look.Look, w int) string { return l.Input(i.String(), i.field.Position(), w) }
