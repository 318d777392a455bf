package database

import (
	"fmt"

	"lockstep/database/internal/sqlplan"
)

// Deprecated: Use [ErrUnavailable].
const ErrNone = ErrUnavailable

// Deprecated: Use [ReturnsRowCount].
func Counts(verb string) bool { return ReturnsRowCount(verb) }

// Deprecated: Use [OneLine].
func Plain(statement string, values ...any) string { return OneLine(statement, values...) }

// Deprecated: Use [Engine.Disconnect].
func (e *Engine) Leave(client int64) { e.Disconnect(client) }

// Deprecated: Use [Engine.ClientsInTransaction].
func (e *Engine) Begun() []int64 { return e.ClientsInTransaction() }

// Only fakedb's support for sim.Alone and for fingerprinting whole simulated worlds calls these methods. Lockstep
// itself does not use those features, which are kept for compatibility.

// noClient is an ID that no client has. [Engine.Set] runs under it.
const noClient = -1

// Set updates one column of the named row, in a session of its own.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (e *Engine) Set(name, column string, value int64) error {
	if e.table.Name == "" {
		return Error("the database has no table")
	}
	table, nameColumn := sqlplan.Quote(e.table.Name), sqlplan.Quote(e.table.Columns[0].Name)
	update := fmt.Sprintf("UPDATE %s SET %s = ? WHERE %s = ?", table, sqlplan.Quote(column), nameColumn)
	_, err := e.Do(noClient, 0, update, value, name)
	return err
}

// Writer returns the first client that has uncommitted writes, or -1.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (e *Engine) Writer() int64 {
	return append(e.clientsWhere(func(s *session) bool { return len(s.writes) > 0 }), noClient)[0]
}
