package database

import (
	"cmp"
	"errors"
	"slices"

	"lockstep/internal/database/sqlclient"
	"lockstep/internal/database/sqlplan"
)

// Engine is a database with at most one table. It has no clock and never blocks: a statement runs in steps, and the
// caller decides when each is taken.
//
// Clones of an engine share its rows and the slices inside its sessions, so the engine replaces those instead of
// modifying them in place.
type Engine struct {
	table *sqlplan.Table
	sql   evaluator

	rows     rowSet     // committed rows
	sessions []*session // sorted by client; idle sessions are omitted
	queue    []int64    // the clients that wait for a lock, in order of arrival
	lastID   int64
	sequence int64

	reuseSerials bool
}

// evaluator plans and evaluates SQL on behalf of an [Engine]. It is implemented with SQLite.
type evaluator interface {
	plan(statement string, values int) (*sqlplan.Plan, error)
	// evaluate loads the copies of the table and then runs the query q. The contents map holds the rows to load, keyed
	// by schema; see [sqlplan.Snapshot]. The result argument is the name of a schema, or "". If it is set and the query
	// changes rows, evaluate returns all rows of the table in that schema, with their IDs in the last column.
	evaluate(x *execution, q sqlplan.Query, contents map[string]rowSet, result string) (sqlclient.Result, error)
	// planVerbatim returns a plan that runs the statement unchanged on SQLite. It returns nil if SQLite rejects the
	// table or the statement.
	planVerbatim(statement string, values int) *sqlplan.Plan
	// evaluateVerbatim runs a plan from planVerbatim on the given rows. It also returns the table's contents
	// afterwards.
	evaluateVerbatim(x *execution, rows rowSet) (sqlclient.Result, [][]any, error)
	// planSQLite returns the plan for a statement that has [Options.SQLiteOnly] set.
	planSQLite(statement string, values int) (*sqlplan.Plan, error)
	// evaluateSQLite runs a query or write that planSQLite has planned, given the table's rows and its highest
	// AUTOINCREMENT value. An ordinary SQL error, such as a constraint violation, is returned in the outcome rather
	// than as the error result.
	evaluateSQLite(x *execution, rows rowSet, sequence int64) (sqliteOutcome, error)
}

// New returns an empty database. The table is written as in CREATE TABLE, such as "locks (name TEXT PRIMARY KEY, owner TEXT)",
// or is empty for a database that has only advisory locks.
func New(table string) (*Engine, error) {
	t, sql, err := openTable(table)
	if !Available {
		return nil, err
	}
	return &Engine{table: t, sql: sql}, toRejection(err)
}

// Check validates a statement for the given table and number of values. If neither the model nor SQLite accepts the
// statement, it returns the error and its byte offset. It returns no error if the table definition itself is invalid.
func Check(table, statement string, values int) (at int, err error) {
	_, sql, err := openTable(table)
	if err != nil {
		return 0, nil
	}
	if _, err = sql.plan(statement, values); err != nil && sql.planVerbatim(statement, values) != nil {
		return 0, nil
	}
	if e, ok := err.(*sqlplan.Error); ok {
		at = e.Offset
	}
	return at, toRejection(err)
}

// Clone returns an independent copy.
func (e *Engine) Clone() *Engine {
	c := *e
	c.sessions, c.queue = slices.Clone(e.sessions), slices.Clone(e.queue)
	for i, s := range c.sessions {
		c.sessions[i] = new(*s)
	}
	return &c
}

// Step is the outcome of one step of a statement.
type Step struct {
	Done bool // if false, call [Engine.Resume] once the statement is not blocked
	sqlclient.Result
	Err error

	// Written identifies the rows that this step inserted or updated, by their [Row.Subject].
	Written []string
	// Clock is the earliest time that the statement has read from a SQL function such as now(), in milliseconds. It is
	// 0 if the statement has not read the time.
	Clock int64
	// Matched is the number of rows that an UPDATE or DELETE found in this step. It is set only for statements that may
	// take a shortcut: if they find a single row, they change it in the same step. As long as Matched never exceeds 1,
	// the shortcut does not hide any interleaving with other sessions.
	Matched   int
	UsesRowID bool   // the result may depend on row IDs, which [Engine.Fingerprint] leaves out
	Dialect   string // the reason why the statement fell back to SQLite's semantics, or ""
}

// Start takes the first step of a statement; now is the current time in milliseconds. The client's previous statement
// must be done.
func (e *Engine) Start(client, now int64, st Statement) Step {
	i, found := e.sessionIndex(client)
	if !found {
		e.sessions = slices.Insert(e.sessions, i, &session{client: client})
	}
	s := e.sessions[i]
	if s.status == txIdle {
		s.begin(now)
	}
	if st.SQLiteOnly {
		return e.runSQLite(s, now, st)
	}
	plan, err := e.sql.plan(st.Text, len(st.Values))
	s.statement = statement{Statement: st, plan: plan, started: now, initialState: s.txState}
	if err != nil && st.SQLite {
		e.fallBack(s, err)
	}
	if s.plan == nil {
		return e.finish(s, Step{Err: err})
	}
	if st.SQLite && s.plan.Kind == sqlplan.Begin {
		s.NoWait = true // as in SQLite, BEGIN IMMEDIATE fails instead of waiting
	}
	return e.Resume(client, now)
}

// A step ends with one of these errors if the statement is not done.
var (
	errPaused  = errors.New("paused")
	errBlocked = errors.New("blocked")
)

// Resume takes the next step of a client's statement. It does nothing if the client has no running statement or the
// statement is blocked.
func (e *Engine) Resume(client, now int64) Step {
	s := e.session(client)
	if s == nil || s.plan == nil || s.blocked() {
		return Step{}
	}
	x := e.newExecution(s, now)
	s.awaited, s.granted = lockRequest{}, false
	err := x.run()
	if s.SQLite && isDialectError(err) {
		e.fallBack(s, err)
		return e.Resume(client, now)
	}
	x.step.Clock = s.clock
	x.step.UsesRowID = s.plan.UsesRowID
	x.step.Dialect = s.fallbackReason()
	switch {
	case err == errBlocked && s.NoWait:
		err = ErrBusy
	case err == errBlocked:
		e.queue = append(e.queue, client)
		fallthrough
	case err == errPaused:
		e.grant()
		return x.step
	}
	x.step.Err = err
	return e.finish(s, x.step)
}

// Interrupt ends a client's blocked statement with an error, such as [ErrDeadlock]. It does nothing if the client is
// not blocked.
func (e *Engine) Interrupt(client int64, cause Error) Step {
	if s := e.session(client); s != nil && s.blocked() {
		return e.finish(s, Step{Err: cause})
	}
	return Step{}
}

func (e *Engine) finish(s *session, step Step) Step {
	switch {
	case step.Err == nil:
		step.Result = s.result
		if s.status == txImplicit {
			e.commit(s)
		}
	case s.status == txImplicit:
		s.rollback()
	case step.Err == ErrBusy: // only the statement is undone; see Options.NoWait
		s.txState = s.initialState
	default:
		s.abort()
	}
	step.Done = true
	step.Err = toRejection(step.Err)
	if step.Err != nil {
		step.Written = nil
	}
	s.statement = (statement{})
	if s.isStateless() {
		e.Disconnect(s.client)
	} else {
		e.grant()
	}
	return step
}

// Do runs a statement to completion; now is the current time in milliseconds. Do returns [ErrBusy] instead of waiting
// for a lock.
func (e *Engine) Do(client, now int64, statement string, values ...any) (sqlclient.Result, error) {
	step := e.Start(client, now, Statement{statement, values, Options{NoWait: true, SQLite: true}})
	for !step.Done {
		step = e.Resume(client, now)
	}
	return step.Result, step.Err
}

// Disconnect closes a client's connection, which rolls back its transaction and releases its locks.
func (e *Engine) Disconnect(client int64) {
	if i, found := e.sessionIndex(client); found {
		e.sessions = slices.Delete(e.sessions, i, i+1)
		e.grant()
	}
}

// Restart closes all connections. Committed rows are kept.
func (e *Engine) Restart() { e.sessions, e.queue = nil, nil }

func (e *Engine) sessionIndex(client int64) (int, bool) {
	return slices.BinarySearchFunc(e.sessions, client, func(s *session, client int64) int { return cmp.Compare(s.client, client) })
}

func (e *Engine) session(client int64) *session {
	if i, found := e.sessionIndex(client); found {
		return e.sessions[i]
	}
	return nil
}

// appendCopy is like append, but never writes to the backing array of s, which clones may share.
func appendCopy[S ~[]E, E any](s S, items ...E) S { return append(slices.Clip(s), items...) }
