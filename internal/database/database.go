package database

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/database/sqlplan"
)

// Statement holds the text of a SQL statement, the values for its placeholders, and the options for running it.
type Statement struct {
	Text   string
	Values []any
	Options
}

// Options change how a statement runs.
type Options struct {
	// NoWait makes a statement that would wait for a lock fail with ErrBusy instead. The statement is undone, and the
	// transaction stays usable.
	NoWait bool
	// Stepwise adds two points at which other sessions may run: after a statement has found a single row but before it
	// changes the row, and just before it autocommits. See [ProbesLocks].
	Stepwise bool
	// SQLite lets a statement fall back to running unchanged on SQLite. The fallback happens if the PostgreSQL model
	// does not support the statement, rejects one of its values, or would match or sort rows differently from SQLite.
	// See [Step.Dialect].
	SQLite bool
	// Strict refuses what the model can run but PostgreSQL rejects: SQLite's spellings, operands of the wrong type and
	// integers that are too large for their column. It excludes SQLite.
	Strict bool
	// SQLiteOnly runs the statement as SQLite would, with its locking and errors, and overrides the other options. It
	// must be the same for all statements of an engine.
	SQLiteOnly bool
}

var probePattern = regexp.MustCompile(`(?i)\bnowait\b|\bskip\s+locked\b|try_advisory|_timeout\s*(=|to\b)`)

// ProbesLocks reports whether text contains SQL that can encounter a lock without waiting for it. Only such SQL can
// observe the locks that a statement holds just before it autocommits.
func ProbesLocks(text string) bool { return probePattern.MatchString(text) }

// spacePattern matches a white space character or a SQL comment.
const spacePattern = `(?:\s|--[^\n]*|/\*.*?\*/)`

var verbPattern = regexp.MustCompile(`(?s)^` + spacePattern + `*(\w*)`)

// Verb returns the first keyword of a statement, in upper case.
func Verb(statement string) string {
	return strings.ToUpper(verbPattern.FindStringSubmatch(statement)[1])
}

// ReturnsRowCount reports whether a statement that begins with verb may change rows, and so has a count of changed
// rows. See [Verb].
func ReturnsRowCount(verb string) bool {
	return slices.Contains([]string{"INSERT", "REPLACE", "UPDATE", "DELETE", "WITH"}, verb)
}

// OneLine formats a statement on one line, without comments, and with the given values in place of its placeholders.
func OneLine(statement string, values ...any) string {
	return sqlplan.Inline(statement, literals(values))
}

func literals(values []any) []string {
	all := make([]string, len(values))
	for i, v := range values {
		all[i] = Literal(v)
	}
	return all
}

// Literal formats a value as a SQL literal.
func Literal(v any) string {
	switch v := v.(type) {
	case nil:
		return "NULL"
	case float64:
		return strconv.FormatFloat(v, 'f', -1, 64)
	case string:
		return "'" + strings.ReplaceAll(v, "'", "''") + "'"
	}
	return fmt.Sprint(v)
}

// Row is a row of the lock table. Its name is the value of its first column.
type Row struct {
	Name    string
	Columns []string // names of the remaining columns
	Values  []any
	Open    bool // written by a transaction that has not committed
	// Subject is normally the same as Name. If the first column is a serial and the table has unique keys, Subject is
	// instead the row's value in the first column of the last unique key.
	Subject string
	Holders []int64 // clients whose open transactions have written or locked the row
}
