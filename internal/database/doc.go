// Package database has an [Engine] that models PostgreSQL's locking at READ COMMITTED. The client interface is in
// package internal/database/sqlclient.
//
// The engine keeps rows, transactions and locks in plain Go values, so a clone is cheap. SQLite holds no state: it
// evaluates each step of a statement on the rows that the engine passes to it. With [Options.SQLiteOnly], the engine
// models SQLite's locking instead.
//
// Package internal/database/sqlplan splits a PostgreSQL statement into queries for SQLite and the locks that it needs.
// The engine runs these in steps that can interleave. A statement outside this model (fallback.go) or in the SQLite
// dialect (dialect.go) runs whole.
//
// A statement takes several steps if it:
//
//   - reads the table in a subquery before it writes;
//   - draws a serial number, other than with SQLite's AUTOINCREMENT;
//   - has a locking clause;
//   - writes several rows; or
//   - is a write of a recipe that uses NOWAIT, SKIP LOCKED, a try-lock or a timeout.
package database
