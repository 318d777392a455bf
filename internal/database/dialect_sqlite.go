//go:build sqlite || (!js && !nosqlite)

package database

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"strings"

	"github.com/ncruces/go-sqlite3"

	"lockstep/internal/database/sqlplan"
)

var rowIDPattern = regexp.MustCompile(`(?i)\b(rowid|_rowid_|oid)\b`)

// sqlitePlanPrefix distinguishes the cache keys of planSQLite from those of planVerbatim. No valid statement begins
// with it.
const sqlitePlanPrefix = "\x00"

func (ev *sqliteEvaluator) planSQLite(statement string, values int) (p *sqlplan.Plan, err error) {
	ev.mu.Lock()
	defer ev.mu.Unlock()
	if ev.verbatim == nil {
		ev.verbatim = openVerbatim(ev.definition)
	}
	v := ev.verbatim
	if v == nil {
		return nil, sqliteDialectError("the table definition is missing or invalid")
	}
	if p = v.plans[sqlitePlanPrefix+statement]; p == nil {
		if max(len(v.plans), len(v.prepared)) >= maxCachedPlans {
			v.clearCaches()
		}
		if p, err = v.planSQLite(statement); err != nil {
			return nil, err
		}
		v.plans[sqlitePlanPrefix+statement] = p
	}
	if p.NumValues != values {
		return nil, valueCountError(p, values)
	}
	return p, nil
}

func (v *verbatimConn) planSQLite(statement string) (*sqlplan.Plan, error) {
	p := sqlplan.PlanVerbatim(statement)
	if p == nil {
		control, err := v.table.Plan(statement)
		if err != nil || !control.Kind.ControlsTransaction() {
			return nil, sqliteDialectError("expected one query, write or transaction statement, within the size limits")
		}
		p = control
	}
	s, err := v.prepare(statement)
	if err != nil {
		return nil, sqliteDialectError(sqliteMessage(err))
	}
	if p.Kind != sqlplan.Verbatim {
		return p, nil
	}
	// A query that does not use the table, such as SELECT now(), takes no lock.
	program, err := v.run(context.Background(), "EXPLAIN "+statement)
	lock := sqlplan.NoLock
	for _, instruction := range program.Rows {
		if instruction[1] == "Transaction" {
			lock = p.TableLock
		}
	}
	plan := &sqlplan.Plan{
		Kind:      p.Kind,
		NumValues: s.BindCount(),
		TableLock: lock,
		UsesRowID: rowIDPattern.MatchString(statement),
	}
	return plan, v.translateError(err, nil)
}

func sqliteDialectError(cause string) error {
	return &sqlplan.Error{Message: cause + " (the dialect is SQLite)", Invalid: true}
}

func (ev *sqliteEvaluator) evaluateSQLite(x *execution, rows rowSet, sequence int64) (out sqliteOutcome, err error) {
	ev.mu.Lock()
	defer ev.mu.Unlock()
	v := ev.verbatim
	v.current = x
	defer func() { v.current = nil }()
	// Run the statement inside a transaction, in order to detect whether a conflict clause such as "OR ROLLBACK" rolls
	// it back.
	if err := cmp.Or(v.reload(rows, sequence), v.Exec("BEGIN")); err != nil {
		v.Exec("ROLLBACK")
		return out, v.translateError(err, nil)
	}
	out.Result, out.err = v.runUntrusted(x, x.Text)
	out.rolledBack = v.GetAutocommit()
	if !out.rolledBack {
		defer v.Exec("ROLLBACK")
	}
	if errors.Is(out.err, sqlite3.INTERRUPT) {
		return out, v.translateError(out.err, nil)
	} else if out.err != nil {
		out.err = Error(sqliteMessage(out.err))
	}
	if out.contents, out.sequence, err = v.contents(); err == nil {
		err = v.formatFractions(out.Rows)
	}
	return out, v.translateError(err, nil)
}

// formatFractions replaces each float64 in rows that has no exact int64 equivalent with the text that SQLite converts
// it to.
func (v *verbatimConn) formatFractions(rows [][]any) error {
	for _, row := range rows {
		for i, value := range normalizeValues(row) {
			if _, fraction := value.(float64); fraction {
				text, err := v.run(context.Background(), "SELECT CAST(? AS TEXT)", value)
				if err != nil {
					return err
				}
				row[i] = text.Rows[0][0]
			}
		}
	}
	return nil
}

// sqliteMessage returns the text of an error from SQLite, without the driver's prefixes.
func sqliteMessage(err error) string {
	return strings.TrimPrefix(strings.TrimPrefix(err.Error(), "sqlite3: "), "SQL logic error: ")
}
