//go:build sqlite || (!js && !nosqlite)

package database

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/ncruces/go-sqlite3"

	"lockstep/internal/database/sqlclient"
	"lockstep/internal/database/sqlplan"
)

// verbatimConn is a connection that has the table exactly as the recipe defined it, and SQLite's own functions.
type verbatimConn struct {
	*connection
	storedColumns []int  // indexes of the columns that are not generated
	insert, dump  string // statements that load and read the rows; the row ID, if separate, is last
	autoincrement bool
	trusted       bool // false while a recipe's statement runs, which may not use PRAGMA
}

// volatileFunctions lists the functions whose results depend on the machine's clock, on randomness or on earlier use of
// the shared connection.
var volatileFunctions = strings.Fields(`random randomblob date time datetime julianday unixepoch strftime timediff
	current_date current_time last_insert_rowid changes total_changes`)

// openVerbatim opens a connection with the given table. It returns nil if SQLite rejects the definition.
func openVerbatim(definition string) *verbatimConn {
	if !sqlplan.IsDefinition(definition) {
		return nil
	}
	c, err := connect(&sqlplan.Table{})
	if err != nil {
		return nil
	}
	v := &verbatimConn{connection: c, trusted: true}
	now := c.adapt(functions["clock_timestamp"])
	err = errors.Join(
		c.CreateFunction("now", 0, sqlite3.INNOCUOUS, now),
		c.CreateFunction("current_timestamp", 0, sqlite3.INNOCUOUS, now),
		c.SetAuthorizer(v.authorize),
		c.Exec(fmt.Sprintf("PRAGMA temp_store = memory; PRAGMA max_page_count = %d; CREATE TABLE %s", maxPages, definition)),
		v.readSchema(),
	)
	if err != nil {
		c.close()
		return nil
	}
	c.Limit(sqlite3.LIMIT_LENGTH, maxValueBytes)
	return v
}

func (v *verbatimConn) authorize(action sqlite3.AuthorizerActionCode, _, name, _, _ string) sqlite3.AuthorizerReturnCode {
	isVolatileCall := action == sqlite3.AUTH_FUNCTION && slices.Contains(volatileFunctions, strings.ToLower(name))
	isUntrustedPragma := action == sqlite3.AUTH_PRAGMA && !v.trusted
	if isVolatileCall || isUntrustedPragma {
		return sqlite3.AUTH_DENY
	}
	return sqlite3.AUTH_OK
}

// readSchema reads the table's name and columns from SQLite, and builds the insert and dump statements.
func (v *verbatimConn) readSchema() error {
	t := v.table
	tables, err := v.run(context.Background(), "SELECT name FROM sqlite_schema WHERE type = 'table'")
	if len(tables.Rows) == 0 {
		return errors.Join(err, errors.ErrUnsupported)
	}
	t.Name = asText(tables.Rows[0][0])
	v.autoincrement = len(tables.Rows) > 1 // AUTOINCREMENT adds the table sqlite_sequence
	name := sqlplan.Quote(t.Name)
	columns, err := v.run(context.Background(), "PRAGMA table_xinfo("+name+")")
	if err != nil {
		return err
	}
	var names []string
	for i, info := range columns.Rows {
		column := asText(info[1])
		defaultValue := info[4]
		primary := info[5] != int64(0)
		generated := info[6] != int64(0)
		t.Columns = append(t.Columns, sqlplan.Column{Name: column})
		if primary {
			t.Keys = [][]int{append(slices.Concat(t.Keys...), i)}
		}
		if !generated {
			v.storedColumns = append(v.storedColumns, i)
			names = append(names, sqlplan.Quote(column))
		}
		if defaultValue != nil { // SQLite skips the authorizer for defaults, so vet them here
			if _, err := v.prepare("SELECT " + asText(defaultValue)); err != nil && !strings.Contains(err.Error(), "no such column") {
				return err
			}
		}
	}
	v.dump = "SELECT *, NULL FROM " + name
	if s, err := v.prepare("SELECT _rowid_ FROM " + name); err == nil && !slices.Contains(names, sqlplan.Quote(s.ColumnName(0))) {
		v.dump = "SELECT *, _rowid_ FROM " + name
		names = append(names, "_rowid_")
	}
	v.insert = "INSERT INTO " + name + " (" + strings.Join(names, ", ") + ") VALUES (?" + strings.Repeat(", ?", len(names)-1) + ")"
	_, err = v.prepare(v.insert)
	return err
}

func (ev *sqliteEvaluator) planVerbatim(statement string, values int) *sqlplan.Plan {
	ev.mu.Lock()
	defer ev.mu.Unlock()
	if ev.verbatim == nil {
		ev.verbatim = openVerbatim(ev.definition)
	}
	v := ev.verbatim
	if v == nil {
		return nil
	}
	p := v.plans[statement]
	if p == nil {
		if p = sqlplan.PlanVerbatim(statement); p == nil {
			return nil
		}
		if max(len(v.plans), len(v.prepared)) >= maxCachedPlans {
			v.clearCaches()
		}
		if _, err := v.prepare(p.Main.String()); err != nil {
			return nil
		}
		v.plans[statement] = p
	}
	if p.NumValues != values {
		return nil
	}
	return p
}

func (ev *sqliteEvaluator) evaluateVerbatim(x *execution, rows rowSet) (result sqlclient.Result, contents [][]any, err error) {
	ev.mu.Lock()
	defer ev.mu.Unlock()
	v := ev.verbatim
	v.current = x
	defer func() { v.current = nil }()
	if err = v.reload(rows, x.sequence); err == nil {
		result, err = v.runUntrusted(x, x.plan.Main.String())
	}
	if err == nil {
		var sequence int64
		if contents, sequence, err = v.contents(); err == nil && v.autoincrement && !x.reuseSerials {
			x.sequence = sequence
		}
	}
	switch {
	case errors.Is(err, sqlite3.CONSTRAINT_UNIQUE), errors.Is(err, sqlite3.CONSTRAINT_PRIMARYKEY), errors.Is(err, sqlite3.CONSTRAINT_ROWID):
		return result, nil, ErrDuplicate
	case errors.Is(err, sqlite3.MISMATCH), errors.Is(err, sqlite3.CONSTRAINT_DATATYPE):
		if _, reported := errors.AsType[Error](toRejection(x.fallbackCause)); reported {
			return result, nil, x.fallbackCause
		}
	}
	return result, contents, v.translateError(err, nil)
}

// reload replaces the table's rows and its highest AUTOINCREMENT value.
func (v *verbatimConn) reload(rows rowSet, sequence int64) error {
	err := v.Exec("PRAGMA ignore_check_constraints = 1") // reloading must not rerun a CHECK, which may read the clock
	do := func(query string, values ...any) {
		if err == nil {
			_, err = v.run(context.Background(), query, values...)
		}
	}
	do("DELETE FROM " + sqlplan.Quote(v.table.Name))
	if v.autoincrement {
		do("DELETE FROM sqlite_sequence")
		do("INSERT INTO sqlite_sequence VALUES (?, ?)", v.table.Name, sequence)
	}
	for _, r := range rows {
		var values []any
		for _, i := range v.storedColumns {
			values = append(values, r.values[i])
		}
		do(v.insert, append(values, r.id)...)
	}
	return errors.Join(err, v.Exec("PRAGMA ignore_check_constraints = 0"))
}

// runUntrusted runs a recipe's statement within the execution's budget.
func (v *verbatimConn) runUntrusted(x *execution, statement string) (sqlclient.Result, error) {
	before := v.TotalChanges()
	v.trusted = false
	result, err := v.run(budgetContext{context.Background(), &x.budget}, statement, x.Values...)
	v.trusted = true
	result.Changed = v.TotalChanges() - before
	return result, err
}

// contents returns the table's rows and its highest AUTOINCREMENT value.
func (v *verbatimConn) contents() (rows [][]any, sequence int64, err error) {
	table, err := v.run(context.Background(), v.dump)
	if err != nil || !v.autoincrement {
		return table.Rows, 0, err
	}
	sequences, err := v.run(context.Background(), "SELECT seq FROM sqlite_sequence")
	for _, values := range sequences.Rows {
		sequence = lastColumnInt(values)
	}
	return table.Rows, sequence, err
}
