package reflow

import (
	"strings"

	"github.com/charmbracelet/x/ansi"
)

const ellipsis = "…"

// isCaret reports whether a line only points at a column of the line above it, as in an error message.
func isCaret(line string) bool { return strings.TrimLeft(line, " ") == "^" }

// clipExcerpt shortens a line of source to the w cells around its caret. If the line were wrapped, the caret would point
// at other text.
func clipExcerpt(source, caret string, w int) (string, string) {
	column := len(caret) - len("^")
	if keptBefore := w / 2; column > keptBefore+plainIndent {
		lead := strings.Repeat(" ", plainIndent) + ellipsis
		rest := ansi.TruncateLeft(source, column-keptBefore, "")
		removed := ansi.StringWidth(source) - ansi.StringWidth(rest) // a wide character is not cut in half
		source = lead + rest
		column += ansi.StringWidth(lead) - removed
	}
	return ansi.Truncate(source, w, ellipsis), strings.Repeat(" ", column) + "^"
}
