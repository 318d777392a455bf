package check

import (
	"testing"

	"lockstep/internal/recipe"
)

// databaseBases returns the recipes from which TestEnginesAgreeOnGeneratedRecipes derives mutants that wait for locks in a database.
func databaseBases(t *testing.T) (bases []*recipe.Recipe) {
	for _, name := range []string{"blocking-insert", "for-update", "nowait", "advisory", "lock-timeout", "lock-table", "quartz-fixed", "surrogate-key"} {
		bases = append(bases, readBase(t, "database/"+name))
	}
	return bases
}

func init() {
	mutations = append(mutations, rewrites(
		` FOR UPDATE( NOWAIT)?`, "", `FOR UPDATE`, "FOR SHARE", `FOR UPDATE"`, `FOR UPDATE NOWAIT"`, `FOR UPDATE( NOWAIT)?`, "FOR UPDATE SKIP LOCKED", ` NOWAIT`, "",
		`pg_advisory_(xact_)?lock`, "pg_try_advisory_${1}lock", `advisory_lock`, "advisory_xact_lock", `_xact_lock`, "_lock", `advisory_\w*lock`, "${0}_shared",
		`EXCLUSIVE MODE`, "SHARE MODE", `EXCLUSIVE MODE`, "ROW EXCLUSIVE MODE", ` ON CONFLICT DO NOTHING`, "", ` UNIQUE`, "",
		`COMMIT`, "ROLLBACK", `ROLLBACK TO \w+`, "ROLLBACK", `LOCAL lock_timeout`, "statement_timeout", `, wait = False`, "",
		`^ +sql\(.*\) *\n`, "$0$0", `^( +)sql\("BEGIN"\)`, "$0\n${1}sql('SET lock_timeout = 700')",
	)...)
}
