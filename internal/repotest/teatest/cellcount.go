package teatest

import (
	"regexp"
	"strings"

	"github.com/rivo/uniseg"
)

// This file measures screens in tests. It shares no code with package cells or the ansi library, with which the
// screens measure themselves, so that a mistake there cannot hide itself.

var style = regexp.MustCompile(`\x1b\[[0-9;]*m`)

// Width returns the number of cells that a line takes. Sequences that set a text style take none.
func Width(line string) int { return uniseg.StringWidth(WithoutStyles(line)) }

// WithoutStyles removes the sequences that set a text style, but no others.
func WithoutStyles(line string) string {
	if !strings.Contains(line, "\x1b") {
		return line
	}
	return style.ReplaceAllString(line, "")
}
