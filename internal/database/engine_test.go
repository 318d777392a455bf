package database

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

const table = "locks (name TEXT PRIMARY KEY, owner TEXT, ends INTEGER)"

func newTestEngine(t *testing.T) *Engine {
	t.Helper()
	e, err := New(table)
	if err != nil {
		t.Fatal(err)
	}
	return e
}

// execute runs a statement for a client, and formats its rows, row count or error.
func execute(e *Engine, client int64, statement string, values ...any) string {
	r, err := e.Do(client, 1000, statement, values...)
	switch {
	case err != nil:
		return err.Error()
	case r.Columns != nil:
		return fmt.Sprint(r.Rows)
	}
	return fmt.Sprint(r.Changed)
}

const insert = "INSERT INTO locks (name, owner) VALUES ('lock', ?) ON CONFLICT DO NOTHING"

// Do never waits for another transaction, and a lost connection rolls one back. A clone behaves in the same way.
func TestTransactionIsolationAndRollback(t *testing.T) {
	e := newTestEngine(t)
	for _, c := range []struct {
		client    int64
		statement string
		want      string
	}{
		{1, "BEGIN", "0"},
		{2, "BEGIN", "0"},
		{1, insert, "1"},
		{2, insert, "database is locked"},
		{3, insert, "database is locked"},
		{3, "SELECT owner FROM locks", "[]"},
		{1, "SELECT owner FROM locks", "[[c1]]"},
		{1, "", "left"},
		{1, "SELECT owner FROM locks", "[]"},
		{2, insert, "1"},
		{2, "COMMIT", "0"},
		{2, "ROLLBACK", "0"},
		{3, "SELECT owner FROM locks", "[[c2]]"},
		{3, insert, "0"},
		{1, "BEGIN", "0"},
		{2, "BEGIN", "0"},
		{3, "BEGIN", "0"},
		{1, "", "left"},
		{2, "", "left"},
		{3, "", "left"},
		{3, "SELECT owner FROM locks", "[[c2]]"}, // committed rows outlive all connections
	} {
		for _, e := range []*Engine{e.Clone(), e} {
			got := "left"
			if c.statement == "" {
				e.Disconnect(c.client)
			} else if strings.Contains(c.statement, "?") {
				got = execute(e, c.client, c.statement, fmt.Sprint("c", c.client))
			} else {
				got = execute(e, c.client, c.statement)
			}
			if got != c.want {
				t.Errorf("client %d: %s: got %s, want %s", c.client, c.statement, got, c.want)
			}
		}
	}
}

// Any statement terminates, and leaves a table that both the engine and a clone can read.
func FuzzStatement(f *testing.F) {
	for _, statement := range []string{insert, "BEGIN", "COMMIT", "SELECT * FROM locks, locks, locks", "DELETE FROM locks", "SAVEPOINT a", "RELEASE a",
		"WITH RECURSIVE n(i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n) INSERT INTO locks (name) SELECT i FROM n LIMIT 900",
		"UPDATE locks SET owner = printf('%.*c', 9000, 'x')", "CREATE TABLE a (b)", "ALTER TABLE locks RENAME TO a", "DROP TABLE locks",
		"UPDATE locks l SET ends = (now() + interval '1 s')::int % 2 WHERE name = (SELECT name FROM locks ORDER BY 1 LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING *",
		"UPDATE OR REPLACE locks SET rowid = 3, name = x'41'", "SELECT pg_advisory_lock(1), CAST('1' AS int) / 2", "SET LOCAL lock_timeout = '1s'", "LOCK locks IN SHARE MODE", "INSERT INTO locks VALUES ('a', 'b', 1)"} {
		f.Add(statement, statement)
	}
	f.Fuzz(func(t *testing.T, first, second string) {
		e, err := New(table)
		if err != nil {
			t.Fatal(err)
		}
		for client, statement := range []string{first, second, first, second} {
			e.Do(int64(client%3), 0, statement)
			rows, err := e.Rows()
			copied, cloneErr := e.Clone().Rows()
			if err != nil || cloneErr != nil || fmt.Sprint(rows) != fmt.Sprint(copied) {
				t.Fatalf("after %q: %v, %v; the clone has %v, %v", statement, rows, err, copied, cloneErr)
			}
		}
	})
}

// A table may use AUTOINCREMENT, for which SQLite creates a second table. Its name may resemble SQLite's internal
// names, and its defaults may read the clock.
func TestTableDefinitions(t *testing.T) {
	for table, want := range map[string]string{
		"locks (id INTEGER PRIMARY KEY AUTOINCREMENT, owner TEXT)":                     "[{1 [owner] [c1] false 1 []}]",
		"sqlite3locks (id INTEGER PRIMARY KEY, owner TEXT, ends REAL DEFAULT (now()))": "[{1 [owner ends] [c1 1000] false 1 []}]",
	} {
		e, err := New(table)
		if err != nil {
			t.Fatal(err)
		}
		name, _, _ := strings.Cut(table, " ")
		execute(e, 1, "INSERT INTO "+name+" (owner) VALUES ('c1')")
		if rows, err := e.Rows(); err != nil || fmt.Sprint(rows) != want {
			t.Errorf("%s: got %v, %v", table, rows, err)
		}
	}
}

// OneLine formats a statement on one line and leaves quoted text unchanged.
func TestOneLine(t *testing.T) {
	for _, c := range []struct {
		statement string
		values    []any
		want      string
	}{
		{"-- take it\nINSERT INTO locks  VALUES (?, ?)\n  /* or\nnot */ ON CONFLICT DO NOTHING;", []any{"a?", int64(1)}, "INSERT INTO locks VALUES ('a?', 1) ON CONFLICT DO NOTHING"},
		{"SELECT 'what?  -- this', ?2, ?1", []any{"it's", nil}, "SELECT 'what?  -- this', NULL, 'it''s'"},
		{"SELECT ?", nil, "SELECT ?"},
	} {
		if got := OneLine(c.statement, c.values...); got != c.want {
			t.Errorf("got  %s\nwant %s", got, c.want)
		}
	}
}

// A reader never blocks a commit, and a clone gives the same reply as its original at every step.
func TestCloneAroundCommit(t *testing.T) {
	e := newTestEngine(t)
	for _, c := range []struct {
		client          int64
		statement, want string
	}{
		{1, "INSERT INTO locks (name) VALUES ('l')", "1"},
		{1, "BEGIN", "0"},
		{2, "BEGIN", "0"},
		{1, "SELECT name FROM locks", "[[l]]"},
		{2, "SELECT name FROM locks", "[[l]]"},
		{3, "INSERT INTO locks (name) VALUES ('z')", "1"},
		{1, "UPDATE locks SET owner = 'a'", "2"},
		{1, "COMMIT", "0"},
		{3, "SELECT owner FROM locks", "[[a] [a]]"},
		{2, "UPDATE locks SET owner = 'b'", "2"},
		{2, "ROLLBACK", "0"},
		{1, "COMMIT", "0"},
		{3, "BEGIN", "0"},
		{3, "INSERT INTO locks (name) VALUES ('l')", string(ErrDuplicate)},
		{3, "INSERT INTO locks (name) VALUES ('m')", string(errAborted)},
	} {
		for _, e := range []*Engine{e.Clone(), e} {
			if got := execute(e, c.client, c.statement); got != c.want {
				t.Errorf("client %d: %s: got %s, want %s", c.client, c.statement, got, c.want)
			}
		}
	}
	if r, err := e.Do(3, 0, "COMMIT"); !r.RolledBack || err != nil {
		t.Errorf("COMMIT of an aborted transaction: got %+v, %v", r, err)
	}
}

func TestSnapshotPrecedesWrite(t *testing.T) {
	e := newTestEngine(t)
	for client := range int64(2) {
		e.Start(client, 0, Statement{Text: "INSERT INTO locks (name) SELECT ? WHERE NOT EXISTS (SELECT 1 FROM locks)", Values: []any{client}})
	}
	for client := range int64(2) {
		if step := e.Resume(client, 0); !step.Done || step.Changed != 1 {
			t.Errorf("client %d: got %+v, want one inserted row", client, step)
		}
	}
}

// Released recipes may use these forms, which PostgreSQL lacks.
func TestSQLiteSpellings(t *testing.T) {
	e := newTestEngine(t)
	for _, c := range [][2]string{
		{"BEGIN IMMEDIATE TRANSACTION", "0"},
		{"INSERT OR IGNORE INTO `locks` VALUES ('a', 'x', now() + 5)", "1"},
		{"INSERT OR IGNORE INTO locks VALUES ('a', 'y', 0)", "0"},
		{"INSERT INTO locks VALUES ('a', 'y', 1) ON CONFLICT DO UPDATE SET ends = ends + excluded.ends RETURNING *", "[[a x 1006]]"},
		{"REPLACE INTO locks VALUES ('a', 'z', NULL)", "1"},
		{"SELECT owner, ifnull(ends, 7), iif(owner == 'z', 1, 2), max(1, 2) FROM locks WHERE name NOT NULL ORDER BY rowid", "[[z 7 1 2]]"},
		{"END", "0"},
	} {
		if got := execute(e, 1, c[0]); got != c[1] {
			t.Errorf("%s: got %s, want %s", c[0], got, c[1])
		}
	}
}

func TestPlaceholders(t *testing.T) {
	for _, statement := range []string{"SELECT ? + ?", "SELECT $2 + $1", "SELECT %s + %s", "SELECT :a + :b - :a + :a", "SELECT %(a)s + %(b)s", "SELECT ?2::int + ?1"} {
		if got := execute(newTestEngine(t), 1, statement, 0.5, int64(2)); got != "[[2.5]]" {
			t.Errorf("%s: got %s", statement, got)
		}
	}
}

func TestInvalidStatementsAreRejected(t *testing.T) {
	e := newTestEngine(t)
	for statement, want := range map[string]string{
		"SELEC 1":                             `near "SELEC": the syntax is either wrong or unsupported`,
		"":                                    "no statement",
		"SELECT 1; SELECT 2":                  "more than one statement",
		"SELECT 1;":                           "[[1]]",
		"SELECT ?":                            "wrong number of values: want 1, got 0",
		"SELECT now(), CURRENT_TIMESTAMP":     "[[1000 1000]]",
		"SELECT random()":                     "random() is unsupported",
		"SELECT datetime('now')":              "datetime() is unsupported",
		"ATTACH ':memory:' AS x":              "ATTACH is unsupported",
		"PRAGMA journal_mode":                 "PRAGMA is unsupported",
		"VACUUM":                              "VACUUM is unsupported",
		"SELECT length(zeroblob(1000000000))": "string or blob too big",
		"WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT max(i) FROM n": "the statement exceeded the step limit",
		"WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i FROM n":      "more than 100 rows",
		"SELECT name FROM lock":      "no such table: lock",
		"SELECT last_insert_rowid()": "last_insert_rowid() is unsupported",
		"SELECT " + strings.Repeat("(SELECT ", 200) + "1" + strings.Repeat(")", 200):        "more than 12 levels of parentheses",
		"SELECT 1 FROM locks" + strings.Repeat(", locks", 20):                               "more than 16 table references",
		"SELECT 1" + strings.Repeat("+1", 900):                                              "Expression tree is too large",
		"SELECT changes()":                                                                  "changes() is unsupported",
		"SELECT pg_advisory_lock('jobs')":                                                   "an advisory lock needs an integer key; write pg_advisory_lock(hashtext(?))",
		"CREATE INDEX i ON locks (owner)":                                                   "CREATE is unsupported",
		"SELECT '" + strings.Repeat("a", 100) + "' LIKE '" + strings.Repeat("%a", 50) + "'": "more than 50 bytes in a LIKE pattern",
		"SELECT 1 -- a remark\n + 1":                                                        "[[2]]",
	} {
		if got := execute(e, 1, statement); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %s, want %s", statement, got, want)
		}
	}
	for table, want := range map[string]string{
		"locks":                                "followed by its columns",
		"a (b); CREATE TABLE c (d)":            "more than one statement",
		"a AS SELECT datetime('now') AS t":     "followed by its columns",
		"a (b DEFAULT (datetime('now')))":      "datetime() is unsupported",
		"a (b UUID DEFAULT gen_random_uuid())": "pass unique()",
		"a (b INT CHECK (b > now()))":          "test the time in WHERE",
		"a (b TEXT[])":                         "an array is unsupported",
		"a (b tstzrange)":                      "the type tstzrange is unsupported",
		"a (b INT) ENGINE=InnoDB":              "the table option ENGINE is unsupported",
		"a (b INT, UNIQUE KEY k (b))":          "write UNIQUE (column)",
	} {
		e, err := New(table)
		if err == nil { // SQLite accepts the table, so only the first PostgreSQL statement is rejected
			_, err = e.Do(1, 0, "SELECT * FROM a FOR UPDATE")
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", table, err, want)
		}
	}
}

// Each line of the file has a statement and a part of the alternative that its error must offer. A statement marked
// "sqlite:" is rejected only without Options.SQLite.
func TestUnsupportedSuggestsAlternative(t *testing.T) {
	data, err := os.ReadFile("testdata/unsupported.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(data)) {
		statement, want, _ := strings.Cut(strings.TrimSpace(line), " ==> ")
		statement, validSQLite := strings.CutPrefix(statement, "sqlite: ")
		err := newTestEngine(t).Start(1, 0, Statement{Text: statement, SQLite: !validSQLite}).Err
		r, _ := err.(Rejection)
		if _, alternative := r.Unsupported(); want == "" || !strings.Contains(alternative, want) {
			t.Errorf("%s: got %v, want an alternative with %q", statement, err, want)
		}
	}
}

func FuzzTable(f *testing.F) {
	f.Add(table)
	f.Add("locks (name DATE PRIMARY KEY ON CONFLICT IGNORE DEFAULT 1, n AS (2)) WITHOUT ROWID")
	f.Add("locks (name BIGSERIAL, owner VARCHAR(9) DEFAULT 'a' CHECK (owner <> ''), at TIMESTAMP(3) DEFAULT now(), PRIMARY KEY (name, at))")
	f.Fuzz(func(t *testing.T, table string) {
		if e, err := New(table); err == nil {
			r, _ := e.Do(1, 0, "INSERT INTO locks DEFAULT VALUES")
			if rows, _ := e.Rows(); len(rows) != int(r.Changed) {
				t.Errorf("inserted %d rows, but the table has %v", r.Changed, rows)
			}
		}
	})
}
