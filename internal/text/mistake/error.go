// Package mistake reports errors in scenario and recipe files.
//
// An [Error] has a position, a message and an optional spelling suggestion, and prints the source line with a caret.
// [Tidy] combines several errors, and [Nearest] finds suggestions.
package mistake

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"
)

// Error describes a problem in a file, or in a value supplied for a scenario parameter.
type Error struct {
	File         string
	Line, Column int    // 1-based; 0 if the error is about Param, or has no position
	Param        string // the parameter that was given an invalid value, or ""
	Found        string // description of the problem
	Expected     string // description of the valid input, or ""
	Suggestion   string // the likely intended spelling, or ""
	Source       string // text of the source line that contains the error
	NamesParam   bool   // Found names Param, so the position does not repeat it
}

// Message returns the text of the error without its position or source line.
func (e *Error) Message() string {
	text := e.Found + DidYouMean(e.Suggestion)
	if e.Expected != "" && e.Suggestion == "" {
		text += "; expected " + e.Expected
	}
	return text
}

// Error returns the position, the message and the source line:
//
//	herd.yaml:1:1: unknown key "titel" (did you mean title?)
//	  titel: The herd
//	  ^
func (e *Error) Error() string {
	var b strings.Builder
	switch {
	case e.Line > 0:
		fmt.Fprintf(&b, "%s:%d:%d: ", e.File, e.Line, e.Column)
	case e.Param == "", e.NamesParam:
		fmt.Fprintf(&b, "%s: ", e.File)
	default:
		fmt.Fprintf(&b, "%s: parameter %s: ", e.File, e.Param)
	}
	b.WriteString(e.Message())
	if e.Line > 0 {
		line, column := excerpt(e.Source, e.Column)
		before := []rune(line + strings.Repeat(" ", column))[:column-1]
		fmt.Fprintf(&b, "\n  %s\n  %s^", line, strings.Repeat(" ", ansi.StringWidth(string(before))))
	}
	return b.String()
}

// maxLineWidth is the maximum number of characters of a source line that an error shows.
const maxLineWidth = 100

// excerpt shortens a long line to the part around column. It returns that part and the column's position in it.
func excerpt(line string, column int) (string, int) {
	line = Visible(line)
	if utf8.RuneCountInString(line) <= maxLineWidth {
		return line, column
	}
	runes := []rune(line)
	from := max(0, min(column-maxLineWidth/2, len(runes)-maxLineWidth))
	to := min(from+maxLineWidth, len(runes))
	cut := string(runes[from:to])
	column -= from
	if from > 0 {
		cut, column = "…"+cut, column+1
	}
	if to < len(runes) {
		cut += "…"
	}
	return cut, column
}

// Visible replaces tabs with → and unprintable characters with U+FFFD, so that an error can safely quote its input.
func Visible(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\t':
			return '→'
		case !unicode.IsGraphic(r):
			return utf8.RuneError
		}
		return r
	}, text)
}

// Errors is a non-empty list of errors, sorted by position.
type Errors []*Error

func (e Errors) Error() string {
	lines := make([]string, len(e))
	for i, err := range e {
		lines[i] = err.Error()
	}
	return strings.Join(lines, "\n")
}

// Unwrap returns the errors in the list, for [errors.Is] and [errors.As].
func (e Errors) Unwrap() []error {
	list := make([]error, len(e))
	for i, err := range e {
		list[i] = err
	}
	return list
}

// maxErrors is the maximum number of errors that Tidy returns.
const maxErrors = 10

// Tidy sorts errors by position, keeps one per position, and returns the first ten as [Errors].
// It returns nil for an empty list.
func Tidy(list []*Error) error {
	if len(list) == 0 {
		return nil
	}
	byPosition := func(a, b *Error) int {
		return cmp.Or(strings.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line), cmp.Compare(a.Column, b.Column), strings.Compare(a.Param, b.Param))
	}
	slices.SortStableFunc(list, byPosition)
	list = slices.CompactFunc(list, func(a, b *Error) bool { return byPosition(a, b) == 0 })
	return Errors(list[:min(len(list), maxErrors)])
}
