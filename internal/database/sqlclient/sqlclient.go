// Package sqlclient defines the client interface for SQL locks. It is separate from package database, so that importing it does not
// link SQLite.
package sqlclient

// Client is a connection to a database. If the connection breaks, the server rolls back its open transaction. The next
// statement then fails, and the one after that reconnects.
type Client interface {
	// Do executes one statement. The values, each a string, int64, float64 or nil, are bound to its placeholders.
	Do(statement string, values ...any) (Result, error)
}

// Result holds the rows that a statement returned and the number of rows that it changed.
type Result struct {
	Columns []string // column names; nil if the statement returns no result set
	Rows    [][]any
	Changed int64 // number of rows inserted, updated or deleted

	RolledBack bool // the statement was a COMMIT of an aborted transaction
}

// BusyText is the text of the error for a statement that would have had to wait for a lock. Traces store it.
const BusyText = "database is locked"
