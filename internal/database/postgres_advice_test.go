//go:build unix

package database_test

import (
	"testing"

	"lockstep/internal/recipe"
)

// testWritesUnderLock confirms the advice of docs/claims.md for the recipe table-connection: write in the transaction
// that holds the lock, then delete the lock's row and commit. In each case, one client deposits 50 while another waits.
func testWritesUnderLock(t *testing.T, server *postgres) {
	const (
		take            = "INSERT INTO locks VALUES ('lock', current_user)"
		deleteRow       = "DELETE FROM locks WHERE name = 'lock'"
		acquired        = "#1"
		uniqueViolation = "23505"
	)
	recipe, _ := recipe.Find("table-connection")
	for _, c := range []struct {
		name    string
		release []string
		crashes bool   // the holder crashes after these statements
		waiter  string // the result of the waiter's INSERT
		balance string
	}{
		{name: "the recipe's rollback discards the write", release: []string{"ROLLBACK"}, waiter: acquired, balance: "100"},
		{name: "a commit alone keeps the lock's row", release: []string{"COMMIT"}, waiter: uniqueViolation, balance: "150"},
		{name: "the advice keeps the write", release: []string{deleteRow, "COMMIT"}, waiter: acquired, balance: "150"},
		{name: "a crash before the commit undoes the write", release: []string{deleteRow}, crashes: true, waiter: acquired, balance: "100"},
	} {
		t.Run(c.name, func(t *testing.T) {
			server.T = t
			expect := func(what, got, want string) {
				t.Helper()
				if got != want {
					t.Errorf("%s: got %s, want %s", what, got, want)
				}
			}
			run := func(client, statement, want string) {
				t.Helper()
				expect(statement, server.do(client, statement), want)
			}
			run(observer, "DROP TABLE IF EXISTS locks, account", "#0")
			run(observer, "CREATE TABLE "+recipe.Table, "#0")
			run(observer, "CREATE TABLE account AS SELECT 100 AS balance", "#1")
			defer server.do(observer, "DROP TABLE account")
			defer server.disconnect("holder")
			defer server.disconnect("waiter")

			run("holder", "BEGIN", "#0")
			run("holder", take, acquired)
			run("holder", "UPDATE account SET balance = balance + 50", "#1")
			run("waiter", "BEGIN", "#0")
			server.client("waiter").send(take)
			for _, statement := range c.release {
				expect("the waiter before "+statement, server.outcome("waiter"), blocked)
				server.do("holder", statement)
			}
			if c.crashes {
				server.disconnect("holder")
			}
			expect("the waiter", server.reply(server.client("waiter")), c.waiter)
			run(observer, "SELECT balance FROM account", c.balance)
		})
	}
}
