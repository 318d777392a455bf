package reflow

import (
	"regexp"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"lockstep/internal/text/cmdline"
)

// BreakCommand breaks a command into lines of at most width cells, which still work when they are pasted into the shell s.
// The character that continues a line is in the last column, because a space after it would end the command.
//
// The shells of Windows cannot continue a line within a quoted word. A word that is wider than a line is therefore split
// without that character, and has to be joined again.
func BreakCommand(s cmdline.Shell, command string, width int) []string {
	unit, continuation := posixCharacter, `\`
	switch s {
	case cmdline.Cmd:
		unit, continuation = windowsWord, "^"
	case cmdline.PowerShell, cmdline.WindowsPowerShell:
		unit, continuation = windowsWord, "`"
	}
	var lines []string
	line := ""
	for _, next := range unit.FindAllString(command, -1) {
		if line != "" && ansi.StringWidth(line+next) >= width {
			if s.OnWindows() {
				line += strings.Repeat(" ", max(0, width-1-ansi.StringWidth(line)))
			}
			lines = append(lines, line+continuation)
			line = ""
			if s == cmdline.Cmd && next[0] == '"' {
				line = " " // the caret also escapes the first character of the next line
			}
		}
		line += next
		for width > 2 && ansi.StringWidth(line) >= width {
			head := ansi.Truncate(line, width-1, "")
			lines = append(lines, head)
			line = line[len(head):]
		}
	}
	return append(lines, line)
}

// The units that a line break must not split.
var (
	posixCharacter = regexp.MustCompile(`\\?.`)                        // with its escape
	windowsWord    = regexp.MustCompile(`(?:"[^"]*"|'[^']*'|[^ ])+ *`) // with the spaces that follow
)
