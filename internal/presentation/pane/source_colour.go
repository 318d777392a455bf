package pane

import (
	"cmp"
	"strings"

	"lockstep/internal/course/board"
	"lockstep/internal/presentation/look"
)

// spanRoles leaves green, amber, red and magenta to the status of clients.
var spanRoles = map[string]look.Role{"keyword": look.Title, "call": look.Voice, "comment": look.Faint}

// RoleOf returns the color of a span of code.
func RoleOf(span board.Span) look.Role { return spanRoles[span.Kind] }

// A codeStyle colors one line of code.
type codeStyle struct {
	role  look.Role    // of the text that has no color of its own
	spans []board.Span // of the line without its indentation; nil to give all of it the role
}

// paintRows colors the rows into which the line has been wrapped. They differ from the line only in their outer spaces.
func (s codeStyle) paintRows(l *look.Look, rows []string) []string {
	pending := s.spans // the first may have been painted in part
	done := 0
	for i, row := range rows {
		var painted strings.Builder
		for row != "" {
			for len(pending) > 0 && strings.TrimSpace(pending[0].Text[done:]) == "" {
				pending, done = pending[1:], 0
			}
			text := strings.TrimLeft(row, " ")
			painted.WriteString(row[:len(row)-len(text)])
			role, n := s.role, len(text)
			if len(pending) > 0 {
				rest := strings.TrimLeft(pending[0].Text[done:], " ")
				role, n = cmp.Or(RoleOf(pending[0]), s.role), min(n, len(rest))
				done = len(pending[0].Text) - len(rest) + n
			}
			painted.WriteString(l.Paint(role, text[:n]))
			row = text[n:]
		}
		rows[i] = painted.String()
	}
	return rows
}
