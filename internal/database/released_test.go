package database

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"

	"lockstep/internal/database/sqlclient"
)

type doFunc func(e *Engine, client, now int64, statement string, values ...any) (sqlclient.Result, error)

func doSQLite(e *Engine, client, now int64, statement string, values ...any) (sqlclient.Result, error) {
	step := e.Start(client, now, Statement{statement, values, Options{SQLiteOnly: true}})
	return step.Result, step.Err
}

// replay returns the result of each statement of a case, and then the committed rows.
func replay(table, setup, statements string, do doFunc) string {
	e, err := New(table)
	if err != nil {
		return "invalid table"
	}
	if setup != "" {
		do(e, 1, 1, setup)
	}
	var results []string
	for i, statement := range append(strings.Split(statements, " ;; "), "other: SELECT * FROM locks ORDER BY 1 NULLS FIRST") {
		client := int64(1)
		if rest, ok := strings.CutPrefix(statement, "other: "); ok {
			client, statement = 2, rest
		} else if rest, ok := strings.CutPrefix(statement, "third: "); ok {
			client, statement = 3, rest
		}
		statement, words, _ := strings.Cut(statement, " <- ")
		var values []any
		for word := range strings.FieldsSeq(words) {
			values = append(values, word)
		}
		r, err := do(e, client, int64(1000+i), statement, values...)
		_, invalid := Check(table, statement, len(values))
		result := fmt.Sprint(r.Changed)
		switch {
		case errors.Is(err, ErrBusy):
			result = "busy"
		case err != nil || invalid != nil:
			result = "error"
		case r.Columns != nil:
			for _, row := range r.Rows {
				for k, v := range row {
					row[k] = Literal(v)
				}
			}
			result = fmt.Sprint(r.Rows)
		}
		results = append(results, result)
	}
	return strings.Join(results, "; ")
}

func TestReleasedSQL(t *testing.T) { checkCases(t, "testdata/released.txt", false) }

// The SQLite dialect has none of the differences that the cases mark.
func TestSQLiteDialect(t *testing.T) {
	checkCases(t, "testdata/released.txt", true)
	checkCases(t, "testdata/released_locking.txt", true)
}

func checkCases(t *testing.T, file string, sqliteOnly bool) {
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	var table, setup string
	for line := range strings.SplitSeq(strings.TrimSpace(string(data)), "\n") {
		switch key, rest, _ := strings.Cut(line, " "); key {
		case "#":
		case "table:":
			table, setup = rest, ""
		case "setup:":
			setup = rest
		default:
			statements, want, _ := strings.Cut(line, " ==> ")
			want, now, differs := strings.Cut(want, " now: ")
			do := (*Engine).Do
			if sqliteOnly {
				do = doSQLite
			} else if differs {
				want = now
			}
			if got := replay(table, setup, statements, do); got != want {
				t.Errorf("%s: %s\n got %s\nwant %s", table, statements, got, want)
			}
		}
	}
}
