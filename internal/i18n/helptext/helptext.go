// Package helptext translates the help of a command. It is apart from package i18n, which zktest imports and which
// therefore must have no third-party dependencies.
package helptext

import (
	"regexp"
	"slices"
	"strings"

	"lockstep/internal/text/cells"
	"lockstep/internal/text/reflow"
)

// minTextWidth keeps a row readable in a terminal that has little room beside the first column.
const minTextWidth = 16

// helpRow matches the first column of a row in a table of commands, flags or values.
var helpRow = regexp.MustCompile(`^ +\S.*?  +`)

// Map applies f to each paragraph of a command's help and to the second column of each table row, and wraps the
// results to width cells if they differ or are too wide. Other indented lines, such as examples, are kept.
func Map(help string, f func(string) string, width int) string {
	var result []string
	for lines := strings.Split(help, "\n"); len(lines) > 0; {
		lead := helpRow.FindString(lines[0])
		margin := strings.Repeat(" ", cells.Width(lead))
		text := lines[0][len(lead):]
		if !startsWithWord(text) {
			result = append(result, lines[0])
			lines = lines[1:]
			continue
		}
		n := 1
		for ; n < len(lines); n++ {
			rest, ok := strings.CutPrefix(lines[n], margin)
			if !ok || !startsWithWord(rest) {
				break
			}
			text += " " + rest
		}
		isTooWide := func(line string) bool { return cells.Width(line) > width }
		if mapped := f(text); mapped == text && !slices.ContainsFunc(lines[:n], isTooWide) {
			result = append(result, lines[:n]...)
		} else {
			result = append(result, lead+strings.Join(reflow.Paragraphs(mapped, max(minTextWidth, width-len(margin))), "\n"+margin))
		}
		lines = lines[n:]
	}
	return strings.Join(result, "\n")
}

func startsWithWord(text string) bool { return text != "" && text[0] != ' ' }
