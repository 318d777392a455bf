package database

import (
	"regexp"
	"slices"

	"lockstep/internal/database/sqlplan"
)

// usedSerials returns the integers that are in use in a column, including those of uncommitted rows and of rows about
// to be inserted. The result always includes 0.
func (e *Engine) usedSerials(column int) []int64 {
	rows, numbers := slices.Concat(e.rows, e.latestRows()), []int64{0}
	for _, s := range e.sessions {
		rows = append(rows, s.pendingRows...)
	}
	for _, r := range rows {
		n, _ := r.values[column].(int64)
		numbers = append(numbers, n)
	}
	return numbers
}

func (e *Engine) nextSerial(column int) (n int64) {
	if !e.reuseSerials {
		e.sequence++
		return e.sequence
	}
	for used := e.usedSerials(column); slices.Contains(used, n); {
		n++
	}
	return n
}

// ReuseSerials makes a serial column take the lowest free number, so that a loop of failed inserts has finitely many
// states. Statements for which [Engine.ReadsSerial] is true must not run afterwards.
func (e *Engine) ReuseSerials() { e.reuseSerials = true }

// ReadsSerial reports whether the SQL in text may depend on the value of a serial column.
func (e *Engine) ReadsSerial(text string) bool {
	return slices.ContainsFunc(e.table.Columns, func(c sqlplan.Column) bool { return c.Serial && mayUseColumn(text, c) })
}

// mayUseColumn reports whether the SQL in text names the column, or uses columns without naming them.
func mayUseColumn(text string, c sqlplan.Column) bool {
	return wildcardPattern.MatchString(text) || slices.ContainsFunc(identifierPattern.FindAllString(text, -1), c.HasName)
}

// Patterns for SQL that uses columns without naming them.
const (
	selectStar           = `(select|distinct|all|returning|[,.])\s*\*`
	insertWithoutColumns = `into\s+[^\s(]+(\s+as\s+\w+)?\s+(values|select)`
	naturalJoin          = `natural`
)

var (
	wildcardPattern   = regexp.MustCompile(`(?i)` + selectStar + `|` + insertWithoutColumns + `|` + naturalJoin)
	identifierPattern = regexp.MustCompile(`[\pL\w]+`)
)
