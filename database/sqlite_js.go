//go:build !sqlite

package database

import "lockstep/internal/sqlplan"

// Most pages leave out SQLite, which would make the simulator half as large again.
func openTable(string) (*sqlplan.Table, evaluator, error) { return nil, nil, ErrNone }
