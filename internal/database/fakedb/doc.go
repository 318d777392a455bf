// Package fakedb simulates a database server and its clients.
//
// Package database executes the SQL. This package adds connections and a clock, and shows rows in the trace in the same
// form as Redis keys. Committed data survives a restart.
package fakedb
