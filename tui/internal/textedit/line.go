package textedit

import (
	"strings"
	"unicode/utf8"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/look"
	"lockstep/internal/text/mistake"
)

// A Line is a text field with one line.
type Line struct {
	buffer
	limit int // in runes
}

// NewLine returns a field with the cursor after the given text. The user cannot type more than limit runes into it.
func NewLine(text string, limit int) Line { return Line{buffer{text, len(text)}, limit} }

// String returns the text.
func (l *Line) String() string { return l.text }

// Split returns the text before and after the cursor.
func (l *Line) Split() (before, after string) { return l.text[:l.cursor], l.text[l.cursor:] }

// Set replaces the text, and puts the cursor between its two parts.
func (l *Line) Set(before, after string) { l.buffer = buffer{before + after, len(before)} }

var toSpaces = strings.NewReplacer("\n", " ", "\t", " ")

// Key handles a key, and reports whether the text changed.
func (l *Line) Key(k tea.KeyPressMsg) bool {
	if k.Text != "" {
		return l.Insert(k.Text)
	}
	before := l.text
	l.edit(k.String())
	return l.text != before
}

// Insert inserts as much of a text as fits at the cursor, and reports whether the text changed.
func (l *Line) Insert(text string) bool {
	runes := []rune(toSpaces.Replace(insertable(text)))
	room := max(0, l.limit-utf8.RuneCountInString(l.text))
	runes = runes[:min(len(runes), room)]
	l.insert(string(runes))
	return len(runes) > 0
}

// View draws the text around the cursor in at most w cells.
func (l *Line) View(style *look.Look, w int) string {
	before, after := l.Split()
	return style.Input(mistake.Visible(before), mistake.Visible(after), w)
}
