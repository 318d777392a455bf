//go:build !sqlite && (js || nosqlite)

package database

import "lockstep/internal/database/sqlplan"

// Available reports whether this build includes SQLite. The builds for most web pages omit SQLite, because it would
// make them 50% larger. The tag "nosqlite" omits it on any system, for tests that run no SQL.
const Available = false

func openTable(string) (*sqlplan.Table, evaluator, error) { return nil, nil, ErrUnavailable }
