package database

import (
	"errors"
	"regexp"
	"slices"

	"lockstep/internal/database/sqlclient"
	"lockstep/internal/database/sqlplan"
)

// Patterns for the syntax that PostgreSQL accepts and SQLite does not.
const (
	postgresFunction  = `\bpg_\w+\s*\(`
	postgresStatement = `^\s*(lock\s+table\s+\S+\s*(in\s|nowait|;|$)|start\s+transaction|set\s.*_timeout)`
	postgresRowLock   = `\sfor\s+(update|share|no\s+key)\b`
	postgresTime      = `\binterval\s*'|\b(clock_timestamp|make_interval|extract)\s*\(`
	postgresQuery     = `\b(select|insert|update|delete)\s.*(` + postgresRowLock + `|` + postgresTime + `)`
)

var postgresOnly = regexp.MustCompile(`(?is)` + postgresFunction + `|` + postgresStatement + `|` + postgresQuery)

// NeedsPostgres reports whether text contains locking or time syntax that PostgreSQL accepts and SQLite does not.
func NeedsPostgres(text string) bool { return postgresOnly.MatchString(text) }

// These errors make a statement that has [Options.SQLite] set fall back to SQLite. They are never returned to a client.
var (
	errRowID     = errors.New("rowid")
	errNullOrder = errors.New("ORDER BY on NULL values")
	errLike      = errors.New("LIKE with different case or a backslash")
)

// checkDialect returns an error if the statement must fall back to SQLite because it uses row IDs or sorts rows that
// contain NULL. It checks only statements that have [Options.SQLite] set.
func (x *execution) checkDialect() error {
	if !x.SQLite {
		return nil
	}
	if x.plan.UsesRowID {
		return errRowID
	}
	for _, column := range x.plan.SortedColumns {
		isNull := func(r *row) bool { return r.values[column] == nil }
		if rows := x.visibleRows(); len(rows) > 1 && slices.ContainsFunc(rows, isNull) {
			return errNullOrder
		}
	}
	return nil
}

// isDialectError reports whether an error from the PostgreSQL model is a reason to run the statement verbatim on SQLite
// instead.
func isDialectError(err error) bool {
	switch e := err.(type) {
	case *sqlplan.Error:
		isUnsupported := e.Alternative != ""
		return isUnsupported && !e.Misread
	case Error: // SQLite may accept a value that PostgreSQL rejects
		c, _ := e.condition()
		return e == errNotNull || c.isDataError()
	}
	return err == errRowID || err == errNullOrder || err == errLike
}

// fallBack undoes the session's statement and prepares to run it verbatim on SQLite. If SQLite does not accept the
// statement, the session keeps its current plan.
func (e *Engine) fallBack(s *session, cause error) {
	s.txState = s.initialState
	s.SQLite = false // a statement falls back at most once
	s.statement = statement{
		Statement:       s.Statement,
		plan:            s.plan,
		started:         s.started,
		initialState:    s.initialState,
		advisoryResults: s.advisoryResults, // a call that has taken effect must not be repeated
	}
	if plan := e.sql.planVerbatim(s.Text, len(s.Values)); plan != nil {
		s.plan, s.fallbackCause = plan, cause
	}
}

// fallbackReason returns the reason why the statement fell back to SQLite, or "".
func (s *statement) fallbackReason() string {
	if e, ok := s.fallbackCause.(*sqlplan.Error); ok {
		return e.Message
	} else if s.fallbackCause != nil {
		return s.fallbackCause.Error()
	}
	return ""
}

// tableMode returns the mode of the table lock that the session's statement needs. A verbatim write normally locks the
// table exclusively. If the transaction already holds ROW EXCLUSIVE, a verbatim statement keeps that mode, because an
// upgrade would deadlock with writers that are waiting for the transaction's rows.
func (s *session) tableMode() sqlplan.Mode {
	if s.plan.Kind == sqlplan.Verbatim && s.holds(lockRequest{mode: sqlplan.RowExclusive}) {
		return sqlplan.RowExclusive
	}
	return s.plan.TableLock
}

// runVerbatim runs a statement unchanged on all visible rows, in one step. If the statement blocks on a row, it runs
// again from the start when it resumes.
func (x *execution) runVerbatim() error {
	before := x.visibleRows()
	result, contents, err := x.sql.evaluateVerbatim(x, before)
	if err != nil {
		return err
	}
	return x.applyVerbatim(before, result, contents)
}

// applyVerbatim records the result of a statement that ran verbatim, and writes the rows that it changed. It finds
// those rows by comparing the table's old rows (before) with its new rows (contents).
func (x *execution) applyVerbatim(before rowSet, result sqlclient.Result, contents [][]any) (err error) {
	writes := x.writes
	switch {
	case len(result.Rows) > maxResultRows:
		return limitError(maxResultRows, "rows")
	case len(contents) > maxTableRows:
		return limitError(maxTableRows, "rows in the table")
	case result.Changed > 0:
		err = x.replaceRows(before, x.assignIDs(before, contents))
	}
	if err != nil {
		x.writes, x.writtenIDs, x.step.Written = writes, nil, nil
		return err
	}
	for i, values := range result.Rows {
		result.Rows[i] = normalizeValues(values)
	}
	x.result = result
	return nil
}

// assignIDs converts SQLite's rows to row versions. A row without a rowid in its last column is identified by its
// primary key.
func (x *execution) assignIDs(before rowSet, contents [][]any) (after rowSet) {
	ids, latest := map[string]int64{}, x.latestRows()
	for _, r := range before {
		if len(r.keys) > 0 {
			ids[r.keys[0]] = r.id
		}
	}
	for _, values := range contents {
		x.lastID = max(x.lastID, lastColumnInt(values))
	}
	for _, values := range contents {
		last := len(values) - 1
		r := &row{id: lastColumnInt(values), values: values[:last], keys: x.uniqueKeys(values)}
		if values[last] == nil && len(r.keys) > 0 {
			r.id = ids[r.keys[0]]
		}
		// SQLite saw only the rows visible to this session, so it may have chosen the ID of another session's new row.
		usedByOtherSession := before.find(r.id) == nil && latest.find(r.id) != nil
		if r.id <= 0 || after.find(r.id) != nil || usedByOtherSession {
			x.lastID++
			r.id = x.lastID
		}
		i, _ := after.index(r.id)
		after = slices.Insert(after, i, r)
	}
	return after
}

// replaceRows writes the differences between the table's old rows (before) and its new rows (after). It deletes the old
// versions first, so that the new ones can reuse their unique keys.
func (x *execution) replaceRows(before, after rowSet) (err error) {
	missing := func(r *row, from rowSet) bool {
		other := from.find(r.id)
		return other == nil || !slices.Equal(normalizeValues(r.values), normalizeValues(other.values))
	}
	for _, r := range before {
		if err == nil && missing(r, after) {
			err = x.deleteRow(r)
		}
	}
	for _, r := range after {
		if err == nil && missing(r, before) {
			err = x.store(&row{}, r)
		}
	}
	return err
}
