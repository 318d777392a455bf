package textedit

import (
	"errors"
	"strings"
	"unicode/utf8"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/text/textfile"
)

// MaxSize limits the bytes in an [Area], so that an accidental paste cannot make every key slow. It is twice the size of
// the largest recipe.
const MaxSize = 128 << 10

// ErrTooLarge reports that a paste was refused, because the text would exceed [MaxSize].
var ErrTooLarge = errors.New("the text is too large")

// An Area is a text field for code. It numbers and wraps its lines, and indents them as Python does. The zero value is
// empty and ready to use.
type Area struct {
	buffer
	viewport

	afterEnter bool // the last key was Enter, so a line feed completes a pasted CR LF
}

// A Position is a line and a column in runes, which both count from 1.
type Position struct{ Line, Column int }

// CanHold reports whether an [Area] can show and edit text without changing it.
func CanHold(text string) bool {
	hasControls := strings.Map(dropControl, text) != text
	return len(text) <= MaxSize && utf8.ValidString(text) && !hasControls
}

// String returns the text.
func (a *Area) String() string { return a.text }

// Cursor returns the position of the cursor.
func (a *Area) Cursor() Position {
	return Position{1 + strings.Count(a.text[:a.cursor], "\n"), 1 + utf8.RuneCountInString(a.beforeCursor())}
}

// Set replaces the text, and moves the cursor as near to a position as the text allows.
func (a *Area) Set(text string, at Position) {
	lines := strings.SplitAfter(text, "\n")
	index := max(0, min(at.Line, len(lines))-1)
	line := []rune(strings.TrimSuffix(lines[index], "\n"))
	column := max(0, min(at.Column-1, len(line)))
	a.buffer = buffer{text, len(strings.Join(lines[:index], "")) + len(string(line[:column]))}
	a.hasGoal = false
}

// Key handles a key or a paste. The only error is [ErrTooLarge].
func (a *Area) Key(k tea.KeyMsg) error {
	name, afterEnter := k.String(), a.afterEnter
	a.afterEnter = name == "enter"
	if rows := a.rowsMoved(name); rows != 0 {
		a.moveByRows(rows)
		return nil
	}
	a.hasGoal = false
	if text, ok := typedText(k); ok {
		return a.insertIfRoom(textfile.ExpandTabs(text))
	}
	switch name {
	case "enter":
		if k.Paste { // the next line brings its own indentation
			return a.insertIfRoom("\n")
		}
		return a.insertIfRoom("\n" + indentAfter(a.beforeCursor()))
	case "ctrl+j": // a line feed, from a terminal that does not mark pastes
		if !afterEnter {
			return a.insertIfRoom("\n")
		}
	case "tab":
		return a.insertIfRoom(indentation)
	case "shift+tab":
		a.dedent()
	case "backspace":
		a.backspace()
	default:
		a.edit(name)
	}
	return nil
}

func (a *Area) insertIfRoom(text string) error {
	if len(a.text)+len(text) > MaxSize {
		return ErrTooLarge
	}
	a.insert(text)
	return nil
}
