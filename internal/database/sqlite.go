//go:build sqlite || (!js && !nosqlite)

package database

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"strings"
	"sync"

	"github.com/ncruces/go-sqlite3"

	"lockstep/internal/database/sqlclient"
	"lockstep/internal/database/sqlplan"
)

const (
	maxValueBytes      = 8000
	maxPatternBytes    = 50  // bounds the cost of LIKE, which SQLite counts as one instruction
	maxPages           = 256 // limits the rows that an INSERT proposes
	maxExpressionDepth = 150
	maxUnions          = 16
	maxCachedTables    = 8
	maxCachedPlans     = 200
)

// Available reports whether this build includes SQLite. Code that checks this constant lets the linker drop the
// [Engine] from builds without it.
const Available = true

// sqliteEvaluator evaluates queries for one table definition. Engines with the same definition share an evaluator for
// as long as it stays in the cache.
type sqliteEvaluator struct {
	mu sync.Mutex
	*connection
	definition string
	// modelErr is the reason why the PostgreSQL model does not support the table definition, or nil. If it is set, the
	// table exists only in the verbatim connection.
	modelErr error
}

// connection is an SQLite connection and its caches. SQLite's callbacks keep it reachable until it is closed, so it
// cannot have a cleanup function of its own. The cleanup of the enclosing sqliteEvaluator closes it.
type connection struct {
	*sqlite3.Conn
	table    *sqlplan.Table
	plans    map[string]*sqlplan.Plan
	prepared map[string]*sqlite3.Stmt
	loaded   map[string]rowSet // rows in each schema's copy of the table; no entry if they are unknown
	verbatim *verbatimConn     // opened on first use

	current *execution
	funcErr error // first error from a custom function in the current query
}

var (
	cacheMutex sync.Mutex
	cache      = map[string]*sqliteEvaluator{}
)

func openTable(definition string) (*sqlplan.Table, evaluator, error) {
	cacheMutex.Lock()
	defer cacheMutex.Unlock()
	if ev := cache[definition]; ev != nil {
		return ev.table, ev, nil
	}
	c, modelErr := openModel(definition)
	if modelErr != nil {
		v := openVerbatim(definition)
		if v == nil {
			return nil, nil, modelErr
		}
		var err error
		if c, err = openModel(""); err != nil {
			v.close()
			return nil, nil, err
		}
		c.table, c.verbatim = v.table, v
	}
	ev := &sqliteEvaluator{connection: c, definition: definition, modelErr: modelErr}
	runtime.AddCleanup(ev, (*connection).close, c)
	if len(cache) == maxCachedTables {
		clear(cache)
	}
	cache[definition] = ev
	return ev.table, ev, nil
}

func openModel(definition string) (*connection, error) {
	table, err := sqlplan.ParseTable(definition)
	if err != nil {
		return nil, err
	}
	c, err := connect(table)
	if err != nil {
		return nil, err
	}
	if err := c.configure(); err != nil {
		c.close()
		return nil, c.translateError(err, nil)
	}
	return c, nil
}

func connect(table *sqlplan.Table) (c *connection, err error) {
	c = &connection{table: table, plans: map[string]*sqlplan.Plan{}, prepared: map[string]*sqlite3.Stmt{}, loaded: map[string]rowSet{}}
	if c.Conn, err = sqlite3.Open(":memory:"); err != nil {
		return nil, err
	}
	c.Limit(sqlite3.LIMIT_LIKE_PATTERN_LENGTH, maxPatternBytes)
	c.Limit(sqlite3.LIMIT_EXPR_DEPTH, maxExpressionDepth)
	c.Limit(sqlite3.LIMIT_COMPOUND_SELECT, maxUnions)
	return c, nil
}

func (c *connection) configure() error {
	if err := c.defineFunctions(); err != nil {
		return err
	}
	var script strings.Builder
	script.WriteString("PRAGMA temp_store = memory;")
	for _, schema := range []string{sqlplan.Snapshot, sqlplan.Target, sqlplan.Proposed, sqlplan.Locked} {
		if schema != sqlplan.Snapshot {
			script.WriteString("ATTACH ':memory:' AS " + schema + ";")
		}
		if c.table.Name != "" {
			script.WriteString(c.table.Create(schema).String() + ";")
		}
	}
	fmt.Fprintf(&script, "PRAGMA %s.max_page_count = %d", sqlplan.Proposed, maxPages)
	if err := c.Exec(script.String()); err != nil {
		return err
	}
	c.Limit(sqlite3.LIMIT_LENGTH, maxValueBytes)
	if err := c.SetAuthorizer(c.authorize); err != nil || c.table.Name == "" {
		return err
	}
	_, err := c.prepare(c.table.Expressions().String())
	return err
}

func (c *connection) clearCaches() {
	for _, s := range c.prepared {
		s.Close()
	}
	clear(c.prepared)
	clear(c.plans)
}

func (c *connection) close() {
	if c.verbatim != nil {
		c.verbatim.close()
	}
	c.clearCaches()
	c.Close()
}

func (c *connection) prepare(query string) (s *sqlite3.Stmt, err error) {
	if s = c.prepared[query]; s == nil {
		if s, _, err = c.Prepare(query); err == nil {
			c.prepared[query] = s
		}
	}
	return s, err
}

func (ev *sqliteEvaluator) plan(statement string, values int) (p *sqlplan.Plan, err error) {
	ev.mu.Lock()
	defer ev.mu.Unlock()
	if p = ev.plans[statement]; p == nil {
		if p, err = ev.table.Plan(statement); err != nil {
			return nil, err
		}
		if ev.modelErr != nil && p.NumValues != values {
			return nil, valueCountError(p, values)
		}
		if e, ok := ev.modelErr.(*sqlplan.Error); ok && p.Main != nil && p.TableLock != sqlplan.NoLock {
			if _, err := ev.verbatim.prepare(statement); err != nil && !NeedsPostgres(statement) {
				return nil, ev.translateError(err, nil)
			}
			return nil, &sqlplan.Error{Message: "in the table definition, " + e.Message, Alternative: e.Alternative}
		}
		if max(len(ev.plans), len(ev.prepared)) >= maxCachedPlans {
			ev.clearCaches()
		}
		for _, q := range p.Queries() {
			if _, err := ev.prepare(q.String()); err != nil {
				return nil, ev.translateError(err, q)
			}
		}
		ev.plans[statement] = p
	}
	if p.NumValues != values {
		return nil, valueCountError(p, values)
	}
	return p, nil
}

func valueCountError(p *sqlplan.Plan, values int) error {
	return &sqlplan.Error{Message: fmt.Sprintf("wrong number of values: want %d, got %d", p.NumValues, values), Invalid: true}
}

func (ev *sqliteEvaluator) evaluate(x *execution, q sqlplan.Query, contents map[string]rowSet, result string) (sqlclient.Result, error) {
	ev.mu.Lock()
	defer ev.mu.Unlock()
	ev.current, ev.funcErr = x, nil
	defer func() { ev.current = nil }()
	query := q.String()
	for schema, rows := range contents {
		isImplied := schema == sqlplan.Snapshot && x.plan.ReadsSnapshot // an unqualified table name refers to the snapshot
		if !isImplied && !strings.Contains(query, ev.table.QualifiedName(schema)) {
			continue
		}
		if err := ev.load(schema, rows); err != nil {
			return sqlclient.Result{}, ev.translateError(err, nil)
		}
	}
	r, err := ev.run(budgetContext{context.Background(), &x.budget}, query, x.Values...)
	changed := ev.Changes()
	mayHaveWritten := changed > 0 || err != nil
	if result != "" && mayHaveWritten {
		delete(ev.loaded, result)
		if err == nil {
			r, err = ev.run(context.Background(), "SELECT *, _rowid_ FROM "+ev.table.QualifiedName(result))
			r.Changed = changed
		}
	}
	if ev.funcErr != nil {
		return r, ev.funcErr
	}
	return r, ev.translateError(err, q)
}

// load fills the table's copy in a schema with the given rows. If the copy already begins with some of those rows, load
// does not insert them again.
func (c *connection) load(schema string, rows rowSet) error {
	old, known := c.loaded[schema]
	same, lastKept := 0, int64(-1)
	for ; same < min(len(old), len(rows)) && old[same] == rows[same]; same++ {
		lastKept = rows[same].id
	}
	upToDate := known && same == len(old) && same == len(rows)
	if c.table.Name == "" || upToDate {
		return nil
	}
	delete(c.loaded, schema)
	deleteStale := "DELETE FROM " + c.table.QualifiedName(schema) + " WHERE _rowid_ NOT BETWEEN 0 AND ?"
	if _, err := c.run(context.Background(), deleteStale, lastKept); err != nil {
		return err
	}
	var insert strings.Builder
	insert.WriteString("INSERT INTO " + c.table.QualifiedName(schema) + " (")
	for _, column := range c.table.Columns {
		insert.WriteString(sqlplan.Quote(column.Name) + ", ")
	}
	insert.WriteString("_rowid_) VALUES (" + strings.Repeat("?, ", len(c.table.Columns)) + "?)")
	for _, r := range rows[same:] {
		if _, err := c.run(context.Background(), insert.String(), appendCopy(r.values, any(r.id))...); err != nil {
			return err
		}
	}
	c.loaded[schema] = rows
	return nil
}

// budgetContext is a context that is canceled after a number of calls of Err, so that the limit on a query does not
// depend on the clock.
type budgetContext struct {
	context.Context
	remaining *int
}

func (b budgetContext) Err() error {
	*b.remaining--
	if *b.remaining < 0 {
		return context.Canceled
	}
	return nil
}

func (c *connection) run(ctx context.Context, query string, values ...any) (r sqlclient.Result, err error) {
	s, err := c.prepare(query)
	if err != nil {
		return r, err
	}
	defer s.Reset()
	for i, v := range values[:min(len(values), s.BindCount())] {
		switch v := v.(type) {
		case string:
			err = s.BindText(i+1, v)
		case blob:
			err = s.BindBlob(i+1, []byte(v))
		case int64:
			err = s.BindInt64(i+1, v)
		case float64:
			err = s.BindFloat(i+1, v)
		default:
			err = s.BindNull(i + 1)
		}
		if err != nil {
			return r, err
		}
	}
	for i := range s.ColumnCount() {
		r.Columns = append(r.Columns, s.ColumnName(i))
	}
	s.Status(sqlite3.STMTSTATUS_VM_STEP, true) // reset the counter, so that interrupt checks do not depend on earlier runs
	defer c.SetInterrupt(c.SetInterrupt(ctx))
	for s.Step() {
		row := make([]any, len(r.Columns))
		for i := range row {
			if s.ColumnType(i) == sqlite3.BLOB {
				row[i] = blob(s.ColumnRawBlob(i))
			} else {
				row[i] = goValue(s.ColumnValue(i))
			}
		}
		r.Rows = append(r.Rows, row)
	}
	return r, s.Err()
}

func goValue(v sqlite3.Value) any {
	switch v.Type() {
	case sqlite3.NULL:
		return nil
	case sqlite3.INTEGER:
		return v.Int64()
	case sqlite3.FLOAT:
		return v.Float()
	}
	return v.Text()
}

// translateError converts an error that SQLite reported for a query into the engine's equivalent.
func (c *connection) translateError(err error, q sqlplan.Query) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, sqlite3.CONSTRAINT_NOTNULL):
		return errNotNull
	case errors.Is(err, sqlite3.CONSTRAINT_CHECK):
		return errCheck
	case errors.Is(err, sqlite3.INTERRUPT):
		return &sqlplan.Error{Message: "the statement exceeded the step limit"}
	}
	at := 0
	if e, ok := errors.AsType[*sqlite3.Error](err); ok && e.SQL() != "" {
		at = q.Origin(len(q.String()) - len(e.SQL()))
	}
	text := sqliteMessage(err)
	switch cause, name, _ := strings.Cut(text, ": "); {
	case cause == "no such function", cause == "not authorized to use function":
		return sqlplan.UnknownFunction(at, name)
	case cause == "no such table":
		return c.table.UnknownTable(at, name)
	case cause == "no such column":
		return &sqlplan.Error{Offset: at, Message: text, Invalid: true}
	case name == "syntax error":
		return sqlplan.NewSyntaxError(at, strings.Trim(strings.TrimPrefix(cause, "near "), `"`))
	}
	return &sqlplan.Error{Offset: at, Message: strings.ReplaceAll(text, "table "+sqlplan.Proposed+".", "table ")}
}
