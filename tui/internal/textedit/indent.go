package textedit

import (
	"slices"
	"strings"
)

// indentation is one level.
const indentation = "    "

func leadingSpaces(line string) int { return len(line) - len(strings.TrimLeft(line, " ")) }

// indentAfter returns the indentation for the line that follows the given one.
func indentAfter(line string) string {
	indent := line[:leadingSpaces(line)]
	code, _, _ := strings.Cut(line, " #")
	statement, _, _ := strings.Cut(strings.TrimSpace(code), " ")
	switch {
	case strings.HasSuffix(strings.TrimRight(code, " "), ":"):
		indent += indentation
	case slices.Contains([]string{"return", "break", "continue", "pass"}, statement): // nothing in the block can follow
		indent = strings.TrimSuffix(indent, indentation)
	}
	return indent
}

// excess returns the number of spaces that must be deleted to reach the previous level.
func excess(spaces int) int { return min(spaces, (spaces-1)%len(indentation)+1) }

// backspace deletes back to the previous level if only spaces precede the cursor, and otherwise one character.
func (a *Area) backspace() {
	if left := a.beforeCursor(); left != "" && leadingSpaces(left) == len(left) {
		a.replaceTo(a.cursor-excess(len(left)), "")
		return
	}
	a.edit("backspace")
}

// dedent moves the current line to the previous level.
func (a *Area) dedent() {
	start := a.lineStart()
	n := excess(leadingSpaces(a.text[start:]))
	a.text = a.text[:start] + a.text[start+n:]
	a.cursor = max(start, a.cursor-n)
}
