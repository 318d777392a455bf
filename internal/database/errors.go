package database

import (
	"errors"
	"strings"

	"lockstep/internal/database/sqlclient"
	"lockstep/internal/database/sqlplan"
)

// Error is an error that the database reports. If it models an error of PostgreSQL, the text ends with the SQLSTATE.
type Error string

func (e Error) Error() string { return string(e) }

const (
	// ErrBusy means that a statement was not carried out because it would have had to wait. See [Options].
	ErrBusy Error = sqlclient.BusyText
	// ErrUnavailable is returned by builds for the browser that do not include SQLite. See [Available].
	ErrUnavailable Error = "this page does not include the SQL engine; open a database lesson such as table.html"
)

//i18n:ignore PostgreSQL's own words
const (
	ErrDuplicate        Error = "duplicate key value violates unique constraint (SQLSTATE 23505)"
	ErrLockNotAvailable Error = "could not obtain lock (SQLSTATE 55P03)"
	ErrDeadlock         Error = "deadlock detected (SQLSTATE 40P01)"
	ErrLockTimeout      Error = "canceling statement due to lock timeout (SQLSTATE 55P03)"
	ErrStatementTimeout Error = "canceling statement due to statement timeout (SQLSTATE 57014)"
	ErrCanceled         Error = "canceling statement due to user request (SQLSTATE 57014)"

	errAborted          Error = "current transaction is aborted, commands ignored until end of transaction block (SQLSTATE 25P02)"
	errNoTransaction    Error = "this statement can only be used in transaction blocks (SQLSTATE 25P01)"
	errNoSavepoint      Error = "savepoint does not exist (SQLSTATE 3B001)"
	errNotNull          Error = "null value violates not-null constraint (SQLSTATE 23502)"
	errCheck            Error = "new row violates check constraint (SQLSTATE 23514)"
	errRowAffectedTwice Error = "ON CONFLICT DO UPDATE command cannot affect row a second time (SQLSTATE 21000)"
	errMultipleRows     Error = "more than one row returned by a subquery used as an expression (SQLSTATE 21000)"
	errTooLong          Error = "value too long for its column (SQLSTATE 22001)"
	errOutOfRange       Error = "number out of range (SQLSTATE 22003)"
	errDivisionByZero   Error = "division by zero (SQLSTATE 22012)"
)

var (
	// ErrConnectionLost means that the connection broke before the reply, or could not be made.
	ErrConnectionLost = errors.New("database: connection lost")
	// ErrTimeout means that the reply did not arrive in time.
	ErrTimeout = errors.New("database: request timed out")
)

// TimedOut reports whether the server ended a statement because of lock_timeout or statement_timeout.
func TimedOut(err error) bool {
	return errors.Is(err, ErrLockTimeout) || errors.Is(err, ErrStatementTimeout)
}

// condition is one of PostgreSQL's error conditions.
type condition struct{ name, sqlState string }

// conditions lists the errors that a recipe can catch. It includes "serialization_failure", which the model never
// reports, because code that retries after a deadlock usually catches that error too.
var conditions = []condition{
	{"unique_violation", "23505"},
	{"lock_not_available", "55P03"},
	{"deadlock_detected", "40P01"},
	{"query_canceled", "57014"},
	{"in_failed_sql_transaction", "25P02"},
	{"no_active_sql_transaction", "25P01"},
	{"invalid_savepoint_specification", "3B001"},
	{"not_null_violation", "23502"},
	{"check_violation", "23514"},
	{"cardinality_violation", "21000"},
	{"string_data_right_truncation", "22001"},
	{"numeric_value_out_of_range", "22003"},
	{"division_by_zero", "22012"},
	{"invalid_text_representation", "22P02"},
	{"serialization_failure", "40001"},
}

// isDataError reports whether c is in SQLSTATE class 21 (cardinality violation) or 22 (data exception).
func (c condition) isDataError() bool {
	return strings.HasPrefix(c.sqlState, "21") || strings.HasPrefix(c.sqlState, "22")
}

// sqliteConditions maps the SQLSTATE of a constraint violation to the name of the constraint in SQLite's error
// messages.
var sqliteConditions = map[string]string{"23505": "UNIQUE", "23502": "NOT NULL", "23514": "CHECK"}

// ErrorNames returns every condition name and SQLSTATE that a recipe can catch.
func ErrorNames() (names []string) {
	for _, c := range conditions {
		names = append(names, c.name, c.sqlState)
	}
	return names
}

// ErrorNames returns the error's condition name and SQLSTATE, or nil if it has none.
func (e Error) ErrorNames() []string {
	if c, ok := e.condition(); ok {
		return []string{c.name, c.sqlState}
	}
	return nil
}

// condition identifies the error by its text, which may be in the form of either PostgreSQL or SQLite.
func (e Error) condition() (condition, bool) {
	for _, c := range conditions {
		postgresSuffix := "(SQLSTATE " + c.sqlState + ")"
		sqlitePrefix := "constraint failed: " + sqliteConditions[c.sqlState] + " constraint"
		if strings.HasSuffix(string(e), postgresSuffix) || strings.HasPrefix(string(e), sqlitePrefix) {
			return c, true
		}
	}
	return condition{}, false
}

// Rejection is the error for a statement that is invalid or unsupported, regardless of what other clients do.
type Rejection struct{ cause sqlplan.Error }

func (r Rejection) Error() string { return r.cause.Error() }

// Unwrap returns an [Error] that has the same message as r.
func (r Rejection) Unwrap() error { return Error(r.Error()) }

// Is reports whether target is [errors.ErrUnsupported] and the statement might be valid in PostgreSQL.
func (r Rejection) Is(target error) bool { return target == errors.ErrUnsupported && !r.cause.Invalid }

// Unsupported returns the feature that the model lacks and the nearest alternative. Both are empty if the rejection
// suggests no alternative, for example because the statement is invalid.
func (r Rejection) Unsupported() (feature, alternative string) {
	if r.cause.Alternative == "" {
		return "", ""
	}
	return r.cause.Message, r.cause.Alternative
}

// toRejection converts a planner error to a [Rejection], and returns other errors unchanged.
func toRejection(err error) error {
	if e, ok := err.(*sqlplan.Error); ok {
		return Rejection{*e}
	}
	return err
}

// convert converts v to the given type. If v is a string that cannot be converted to a time type, the error reports the
// string as unsupported. Any other failure results in an error with the SQLSTATE that PostgreSQL would report.
func convert(v any, to sqlplan.Type) (any, error) {
	converted, ok := to.Convert(v)
	switch text, isText := v.(string); {
	case ok:
		return converted, nil
	case !isText:
		return nil, errOutOfRange
	case to >= sqlplan.Timestamp:
		e := sqlplan.UnsupportedTime(0, text)
		e.Misread = to != sqlplan.Timestamp && strings.ContainsAny(text, "0123456789")
		return nil, e
	}
	return nil, Error("invalid input syntax for a number or boolean: " + Literal(v) + " (SQLSTATE 22P02)")
}
