package textedit

import (
	"errors"
	"strings"
	"unicode/utf8"

	tea "charm.land/bubbletea/v2"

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

// Key handles a key. The only error is [ErrTooLarge].
func (a *Area) Key(k tea.KeyPressMsg) error {
	if k.Text != "" {
		return a.Insert(k.Text)
	}
	name := k.String()
	if rows := a.rowsMoved(name); rows != 0 {
		a.moveByRows(rows)
		return nil
	}
	a.hasGoal = false
	switch name {
	case "enter":
		return a.Insert("\n" + indentAfter(a.beforeCursor()))
	case "tab":
		return a.Insert(indentation)
	case "shift+tab":
		a.dedent()
	case "backspace":
		a.backspace()
	default:
		a.edit(name)
	}
	return nil
}

// Insert inserts a text at the cursor, without indenting it. The only error is [ErrTooLarge].
func (a *Area) Insert(text string) error {
	a.hasGoal = false
	text = textfile.ExpandTabs(insertable(text))
	if len(a.text)+len(text) > MaxSize {
		return ErrTooLarge
	}
	a.insert(text)
	return nil
}
