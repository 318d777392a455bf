package recipe

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/database"
	"lockstep/internal/database/sqlclient"
	"lockstep/internal/recipe/instrument"
	"lockstep/internal/record/recipelog"
	"lockstep/zk"
)

func defineDatabaseBuiltins(table map[string]starlark.Value) {
	paramKinds["parameter"] = paramKind{"a string, a number, True, False or None", func(v starlark.Value) bool {
		return isStringOrNumber(v) || isBool(v) || v == starlark.None
	}}
	paramKinds["wait"] = paramKind{"True or False", isBool}
	defineBuiltins(table, map[string]builtinFunc{"sql(statement, parameter …, wait = …)": execSQL})
}

// statementRunner is an optional interface of a [sqlclient.Client]. Run executes a statement with options. If the
// statement waits for a lock, Run cancels it once one of the cancel sources has fired.
type statementRunner interface {
	Run(s database.Statement, cancel ...zk.Source) (sqlclient.Result, error)
}

// execSQL implements the "sql" built-in. It returns the rows if the statement has a result set, the number of changed
// rows for any other write, and otherwise whether the statement took effect.
func execSQL(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if err := l.beforeBlocking(t); err != nil {
		return nil, err
	}
	s := database.Statement{
		Text:       string(a.get(0).(starlark.String)),
		NoWait:     a.get(2) == starlark.False,
		Stepwise:   l.probesLocks(),
		SQLite:     !l.recipe.isForPostgres(),
		Strict:     l.recipe.Dialect() == PostgreSQL,
		SQLiteOnly: l.recipe.Dialect() == SQLite,
	}
	for _, v := range a.rest() {
		value, err := toSQL(v)
		if err != nil {
			return nil, err
		}
		if f, ok := value.(float64); ok && s.SQLiteOnly && fitsInt64(f) { // in the SQLite dialect, numeric parameters are truncated to integers
			value = int64(f)
		}
		s.Values = append(s.Values, value)
	}
	r, err := l.runStatement(t, s)
	busy := errors.Is(err, database.ErrBusy)
	switch {
	case err != nil && !busy:
		return nil, l.statementError(t, err)
	case r.Columns != nil:
	case database.ReturnsRowCount(database.Verb(s.Text)):
		return starlark.MakeInt64(r.Changed), nil
	default:
		return starlark.Bool(!busy && !r.RolledBack), nil
	}
	rows := make([]starlark.Value, len(r.Rows))
	for i, row := range r.Rows {
		columns := make(starlark.Tuple, len(row))
		for j, v := range row {
			columns[j] = scalarValue(v)
		}
		rows[i] = columns
	}
	return starlark.NewList(rows), nil
}

// isForPostgres reports whether the recipe says or shows that it was written for PostgreSQL.
func (r *Recipe) isForPostgres() bool { return r.needsPostgres || r.Dialect() == PostgreSQL }

// needsPostgres reports whether the file uses the "catch" built-in or contains SQL that only PostgreSQL accepts. Such a
// file cannot have been written for SQLite.
func (m *module) needsPostgres() (found bool) {
	syntax.Walk(m.tree, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.ExprStmt:
			_, docstring := n.X.(*syntax.Literal)
			return !docstring
		case *syntax.Literal:
			text, _ := n.Value.(string)
			found = found || database.NeedsPostgres(text)
		case *syntax.Ident:
			found = found || n.Name == "catch" && m.builtinOf(n) != nil
		}
		return !found
	})
	return found
}

func (l *Lock) probesLocks() bool {
	r := l.recipe
	return r.cache().probesLocks.get(func() bool {
		return slices.ContainsFunc(r.Sources, func(s Source) bool { return database.ProbesLocks(s.Text) })
	})
}

func (l *Lock) runStatement(t *starlark.Thread, s database.Statement) (sqlclient.Result, error) {
	switch runner, ok := l.place.Database.(statementRunner); {
	case !ok:
		return l.place.Database.Do(s.Text, s.Values...)
	case t == l.mainThread:
		return runner.Run(s, l.giveUp...)
	default:
		return runner.Run(s)
	}
}

// statementError converts the error of a statement into an operationError, which the recipe can handle, or into a
// diagnostic, which stops the run.
func (l *Lock) statementError(t *starlark.Thread, err error) error {
	if _, rejected := errors.AsType[database.Rejection](err); rejected {
		return sqlDiagnostic(err)
	}
	if err == database.ErrCanceled {
		return operationError{ErrGaveUp}
	}
	if t == l.mainThread && database.TimedOut(err) {
		l.noteTimePassed(recipelog.WaitTimeout)
	}
	isContention := err == database.ErrDuplicate || err == database.ErrLockNotAvailable
	if names := errorNames(err); isContention && names != nil && !isCaught(t, err) {
		err = fmt.Errorf("%w; to handle it, write catch(%q, sql, …)", err, names[0])
	}
	return operationError{err}
}

// sqlDiagnostic returns the diagnostic for a statement that the database rejects.
func sqlDiagnostic(err error) *diagnostic {
	if errors.Is(err, errors.ErrUnsupported) {
		return unsupportedDiagnostic(err.Error())
	}
	return diagnosticf("invalid SQL: %v", err)
}

// isDriverStyle reports whether an argument of the "sql" built-in passes parameters as Python drivers do: in a
// collection or by name.
func isDriverStyle(argument syntax.Expr) bool {
	switch a := argument.(type) {
	case *syntax.ParenExpr:
		return isDriverStyle(a.X)
	case *syntax.TupleExpr, *syntax.ListExpr, *syntax.DictExpr:
		return true
	}
	keyword, _ := instrument.SplitArgument(argument)
	return keyword != "" && keyword != "wait"
}

func toSQL(v starlark.Value) (any, error) {
	switch v := boolAsInt(v).(type) {
	case starlark.NoneType:
		return nil, nil
	case starlark.Int:
		if n, ok := v.Int64(); ok {
			return n, nil
		}
		return nil, diagnosticf("integer %v does not fit in 64 bits", v)
	case starlark.Float:
		if f := float64(v); !math.IsInf(f, 0) && !math.IsNaN(f) {
			return f, nil
		}
		return nil, unsupported("the number "+v.String()+" in SQL", "a finite number")
	}
	return textOf(v), nil
}

// scalarValue converts a string, int64 or float64 to a Starlark value. It returns None for any other v.
func scalarValue(v any) starlark.Value {
	switch v := v.(type) {
	case string:
		return starlark.String(v)
	case int64:
		return starlark.MakeInt64(v)
	case float64:
		return starlark.Float(v)
	}
	return starlark.None
}

func boolAsInt(v starlark.Value) starlark.Value {
	switch v, isBool := v.(starlark.Bool); {
	case isBool && bool(v):
		return starlark.MakeInt(1)
	case isBool:
		return starlark.MakeInt(0)
	}
	return v
}

// sqlOperands prepares the operands of "==", "!=", "in" and "not in". SQL booleans arrive as 1 and 0, so in a recipe
// that needs PostgreSQL, sqlOperands converts True and False to those numbers, also within tuples and lists. For other
// operators and recipes, or if y is a dict, it returns x and y unchanged.
func sqlOperands(t *starlark.Thread, op syntax.Token, x, y starlark.Value) (_, _ starlark.Value, err error) {
	if op != syntax.EQL && op != syntax.NEQ && op != syntax.IN && op != syntax.NOT_IN {
		return x, y, nil
	}
	l := taskOf(t).lock
	if l == nil || l.place.Database == nil || !l.recipe.isForPostgres() || is[*starlark.Dict](y) {
		return x, y, nil
	}
	if err := chargeSteps(t, deepSize(x, maxSteps, 0)+deepSize(y, maxSteps, 0)); err != nil {
		return nil, nil, err
	}
	return boolsAsInts(x), boolsAsInts(y), nil
}

func boolsAsInts(v starlark.Value) starlark.Value {
	if !is[starlark.Tuple](v) && !is[*starlark.List](v) {
		return boolAsInt(v)
	}
	var items starlark.Tuple
	for item := range starlark.Elements(v.(starlark.Iterable)) {
		items = append(items, boolsAsInts(item))
	}
	if is[starlark.Tuple](v) {
		return items
	}
	return starlark.NewList(items)
}

// isQuery reports whether a statement is taken to be read-only: it returned a list of rows, and does not begin with
// INSERT, REPLACE, UPDATE or DELETE.
func isQuery(statement, result starlark.Value) bool {
	if !is[*starlark.List](result) {
		return false
	}
	verb := database.Verb(textOf(statement))
	return verb == "WITH" || !database.ReturnsRowCount(verb)
}
