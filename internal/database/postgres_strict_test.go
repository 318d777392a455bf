//go:build unix

package database_test

import (
	"regexp"
	"testing"
	"time"
)

// rejectionState matches the SQLSTATE of a malformed value, or of a syntax or type error.
var rejectionState = regexp.MustCompile(`^(22007|22P02|42...)$`)

// PostgreSQL confirms the outcomes that TestStrictStatements and TestStrictTables expect of the engine.
func testStrictStatements(t *testing.T, server *postgres) {
	newComparison(t, server, strictTable)
	server.do(observer, strictRows)
	try := func(statements ...string) (outcome string) {
		server.do(observer, "BEGIN")
		for _, s := range statements {
			outcome = server.do(observer, s)
		}
		server.do(observer, "ROLLBACK; DISCARD ALL")
		return outcome
	}
	for _, c := range strictStatements(t) {
		statement, want := c[0], c[1]
		got := try(statement)
		agrees := got == want
		if want == invalid || want == refused {
			agrees = rejectionState.MatchString(got)
		}
		if !agrees {
			t.Errorf("%s: got %s from PostgreSQL, want %s", statement, got, want)
		}
	}
	for _, table := range invalidTables {
		if got := try("DROP TABLE locks", "CREATE TABLE "+table); !rejectionState.MatchString(got) {
			t.Errorf("%s: got %s from PostgreSQL, want an error", table, got)
		}
	}
	if got := try("PREPARE added AS SELECT now() + $1 = now() + interval '30 seconds'", "EXECUTE added('30')"); got != "1" {
		t.Errorf("now() + $1: got %s, want 1", got)
	}
	if got := try("PREPARE subtracted AS SELECT now() - $1 < now()"); !rejectionState.MatchString(got) {
		t.Errorf("now() - $1: got %s, want an error", got)
	}
}

// An INSERT that waits for a lock commits after its connection has closed, and after its client has tried to undo it.
func testOrphan(t *testing.T, server *postgres) {
	const rows = "SELECT owner FROM locks"
	p := newComparison(t, server, defaultTable)
	p.run("a", "INSERT INTO locks VALUES ('x', 'a')")
	p.run("a", "BEGIN")
	p.run("a", "DELETE FROM locks")
	p.do("b", "SET client_connection_check_interval = 0") // PostgreSQL's default
	p.run("b", "INSERT INTO locks VALUES ('x', 'b') ON CONFLICT DO NOTHING")
	if !p.engine.CanOrphan(clientID("b")) {
		t.Fatal("the INSERT cannot outlive its connection")
	}
	backend := p.client("b").pid
	p.kill("b")
	p.waiting = nil
	orphan := p.engine.Orphan(clientID("b"))
	p.run("b", "DELETE FROM locks WHERE owner = 'b'")
	p.run("a", "COMMIT")
	p.engine.ResumeOrphan(orphan, p.now)
	p.poll("the end of the INSERT", time.Millisecond, func() bool {
		return p.do(observer, "SELECT count(*) FROM pg_stat_activity WHERE pid = "+backend) == "0"
	})
	p.run("b", rows)
	if p.last["b"] != "b" {
		t.Errorf("%s: got %s, want b", rows, p.last["b"])
	}
}
