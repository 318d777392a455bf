package recipes

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/recipe"
)

// SQL errors are reported with their position before the recipe runs.
func TestSQLErrorPositions(t *testing.T) {
	const script = "service = 'database'\n%s\ndef acquire(my):\n    sql(%s, my.lock)\ndef release(my):\n    pass\n"
	const table = "table = 'locks (name TEXT PRIMARY KEY, owner TEXT)'"
	for _, c := range []struct{ table, statement, want string }{
		{table, "'DELETE FROM lock WHERE name = ?'", "mine.star:4:22: invalid SQL: no such table: lock"},
		{table, "'''\n  DELETE\n  FRM locks'''", `mine.star:6:3: near "FRM": the syntax is either wrong or unsupported`},
		{table, "'DELETE FROM locks'", "mine.star:4:10: invalid SQL: wrong number of values: want 0, got 1"},
		{"table = 'locks (name, name)'", "'DELETE'", "mine.star:2:9: invalid value \"locks (name, name)\" for table; expected a supported table definition (duplicate column name: name"},
		{"", "'DELETE FROM locks WHERE name = ?'", "mine.star:4:22: invalid SQL: missing table definition"},
		{"", "'SELECT pg_advisory_lock(hashtext(?))'", ""},
		{table, "'''SELECT * FROM locks WHERE name = ?\n  LOCK IN SHARE MODE'''", "mine.star:5:3: LOCK IN SHARE MODE is unsupported in Lockstep; use FOR SHARE"},
		{table, "'''UPDATE locks\nSET owner = $1::text\nWHERE nme = 1'''", "mine.star:6:7: invalid SQL: no such column: nme"},
		{table, "'DELETE FROM locks WHERE name = ?'", ""},
	} {
		_, err := recipe.Parse(recipe.Source{File: "mine.star", Text: fmt.Sprintf(script, c.table, c.statement)}, nil)
		if got := fmt.Sprint(err); err == nil && c.want != "" || !strings.HasPrefix(got, c.want) {
			t.Errorf("%s, %s: got %v, want %s", c.table, c.statement, err, c.want)
		}
	}
}

func TestSQLResults(t *testing.T) {
	const insert = `"INSERT INTO t VALUES ('a')"`
	for code, want := range map[string]string{
		`sql("SELECT ?, ? * 2, ?, ?", 1.5, 0.25, None, True)`:                                                                        "= [(1.5, 0.5, None, 1)]",
		`r = sql("SELECT pg_try_advisory_lock(1)"); [r[0][0] == True, r[0][0] == 1, r == [(True,)], r[0][0] != False, True in r[0]]`: "= [True, True, True, True, True]",
		`sql(` + insert + `); catch("23505", sql, ` + insert + `)`:                                                                   "= unique_violation",
		`sql(` + insert + `); attempt(sql, ` + insert + `)`:                                                                          `write catch("unique_violation", sql, …)`,
		`sql("BEGIN"); catch("22012", sql, "SELECT 1 / 0"); [catch("25P02", sql, "SELECT 1"), sql("COMMIT")]`:                        "= [in_failed_sql_transaction, False]",
		`attempt(sql, "SELECT " + "GET_LOCK('a', 1)")`:                                                                               "GET_LOCK() is unsupported in Lockstep; use pg_advisory_lock",
		`background(sql, "LISTEN " + "a"); pause(100)`:                                                                               "LISTEN is unsupported",
		`[True == 1, sql("BEGIN") == 1, sql("DELETE FROM t") == False]`:                                                              "= [False, False, False]",
		`sql("SELECT 1 / 0, 'a' = 'A' COLLATE NOCASE")`:                                                                              "= [(None, 1)]",
		`sql("SELECT * FROM t FOR UPDATE"); sql("SELECT 'a' COLLATE NOCASE")`:                                                        "COLLATE is unsupported",
		`sql("SELECT now() + ?", "1 month")`:                                                                                         "the time value '1 month' is unsupported",
	} {
		if got := evaluate(t, "database", code); !strings.Contains(got, want) {
			t.Errorf("%s\n got %s\nwant %s", code, got, want)
		}
	}
}
