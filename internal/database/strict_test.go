package database_test

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"

	"lockstep/internal/database"
	"lockstep/internal/database/sqlplan"
)

const (
	strictTable = "locks (name TEXT PRIMARY KEY, owner TEXT, n INTEGER, ends TIMESTAMPTZ, b BOOLEAN, big BIGINT)"
	strictRows  = "INSERT INTO locks (name, owner, n, ends, b) VALUES ('a', 'x', 1, now(), true), ('b', NULL, NULL, NULL, NULL), ('C', 'y', 3, now(), false)"

	// PostgreSQL rejects the statements with either of these outcomes.
	invalid = "invalid" // the engine says so
	refused = "refused" // the engine does not run the statement, for whatever reason
)

// invalidTables lists definitions that the model supports and PostgreSQL rejects.
var invalidTables = []string{
	"locks (name TEXT PRIMARY KEY, owner)",
	"locks (name STRING PRIMARY KEY)",
	"locks (name TEXT, ends DATETIME)",
	"locks (name TEXT, user TEXT)",
	"locks (name TEXT, id INTEGER PRIMARY KEY AUTOINCREMENT)",
	"locks (name TEXT, taken BOOLEAN DEFAULT 0)",
	"locks (name TEXT, ends TIMESTAMPTZ NOT NULL DEFAULT 0)",
	"locks (name TEXT, taken BOOLEAN CHECK (taken IN (0, 1)))",
}

// strictStatements returns the statements in testdata/strict.txt, each with its outcome after strictRows.
func strictStatements(t *testing.T) (cases [][2]string) {
	data, err := os.ReadFile("testdata/strict.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(data)) {
		statement, want, _ := strings.Cut(strings.TrimSpace(line), " ==> ")
		cases = append(cases, [2]string{statement, want})
	}
	return cases
}

func newEngine(t *testing.T, table string) *database.Engine {
	engine, err := database.New(table)
	if err != nil {
		t.Fatal(err)
	}
	return engine
}

// outcomeOf runs a statement that does not wait, and formats its outcome as in testdata/strict.txt.
func outcomeOf(engine *database.Engine, o database.Options, statement string, values ...any) string {
	const client, now = 1, 1_800_000_000_000
	step := engine.Start(client, now, database.Statement{Text: statement, Values: values, Options: o})
	for !step.Done {
		step = engine.Resume(client, now)
	}
	_, isRejection := errors.AsType[database.Rejection](step.Err)
	sqlError, _ := errors.AsType[database.Error](step.Err)
	switch {
	case errors.Is(step.Err, errors.ErrUnsupported):
		return refused
	case isRejection:
		return invalid
	case sqlError.ErrorNames() != nil:
		return sqlError.ErrorNames()[1]
	case step.Rows == nil:
		return fmt.Sprint("#", step.Changed)
	}
	var columns []string
	for _, v := range step.Rows[0] {
		columns = append(columns, fmt.Sprint(v))
	}
	return strings.Join(columns, "|")
}

var strict = database.Options{Strict: true}

func TestStrictStatements(t *testing.T) {
	for _, c := range strictStatements(t) {
		statement, want := c[0], c[1]
		engine := newEngine(t, strictTable)
		outcomeOf(engine, strict, strictRows)
		got := outcomeOf(engine, strict, statement)
		if got == invalid && want == refused {
			continue
		}
		if got != want {
			t.Errorf("%s: got %s, want %s", statement, got, want)
		}
	}
}

func TestStrictTables(t *testing.T) {
	const insert = "INSERT INTO locks (name) VALUES ('a')"
	for _, table := range invalidTables {
		if got := outcomeOf(newEngine(t, table), strict, insert); got != invalid {
			t.Errorf("%s: got %s, want %s", table, got, invalid)
		}
		if got := outcomeOf(newEngine(t, table), database.Options{}, insert); got != "#1" {
			t.Errorf("%s without Strict: got %s, want #1", table, got)
		}
	}
}

func TestValueAsInterval(t *testing.T) {
	const added = "SELECT now() + ? = now() + interval '30 seconds'"
	for _, c := range []struct {
		options   database.Options
		statement string
		value     any
		want      string
	}{
		{strict, added, "30", "1"},
		{strict, added, "30000 ms", "1"},
		{strict, added, int64(30000), refused},
		{strict, "SELECT now() - ? < now()", "30 s", invalid},
		{strict, "SELECT ? * interval '1 millisecond' = interval '30 seconds'", int64(30000), "1"},
		{database.Options{}, added, "30", "1"},
		{database.Options{}, added, int64(30000), "1"},
	} {
		if got := outcomeOf(newEngine(t, ""), c.options, c.statement, c.value); got != c.want {
			t.Errorf("%s with %#v, %+v: got %s, want %s", c.statement, c.value, c.options, got, c.want)
		}
	}
}

func TestStringInDefaultIsInSeconds(t *testing.T) {
	engine := newEngine(t, "locks (name TEXT, ends TIMESTAMPTZ DEFAULT now() + '30' NOT NULL)")
	if got := outcomeOf(engine, strict, "INSERT INTO locks VALUES ('a') RETURNING extract(epoch from ends - now())"); got != "30" {
		t.Errorf("the lease is %s s, want 30", got)
	}
}

// PostgreSQL accepts the statements of testdata/sequences.txt, except for one with a string that is no number.
func TestValidStatementsHaveNoRejection(t *testing.T) {
	data, err := os.ReadFile("testdata/sequences.txt")
	if err != nil {
		t.Fatal(err)
	}
	for script := range strings.SplitSeq(string(data), "\n\n") {
		table, _ := sqlplan.ParseTable("locks (name TEXT PRIMARY KEY, owner TEXT UNIQUE, n INT)")
		for _, line := range strings.Split(script, "\n")[1:] {
			action, outcome, _ := strings.Cut(line, " ==> ")
			client, statement, _ := strings.Cut(action, ": ")
			if client == "table" {
				table, _ = sqlplan.ParseTable(statement)
			} else if p, err := table.Plan(statement); err == nil && p.Rejection != nil && outcome != "22P02" {
				t.Errorf("%s: %v", statement, p.Rejection)
			}
		}
	}
}
