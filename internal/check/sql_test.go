package check

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/analysis/story"
	"lockstep/scenarios"
)

// Correct locks must pass even if their SQL has comments, a huge expiry time or a transaction that blocks others.
func TestSearchHandlesSQLEdgeCases(t *testing.T) {
	const release = "\ndef release(my):\n    sql('DELETE FROM locks WHERE name = ? AND owner = ?', my.lock, my.token)\n"
	for name, c := range map[string]struct {
		script string
		Budget
		want string
	}{
		"comments": {`table = "locks (name TEXT PRIMARY KEY, owner TEXT)"
def acquire(my):
    my.token = unique()
    while not sql('''
        -- take it
        -- if nobody has it
        INSERT INTO locks VALUES (?, ?)   -- the row with my name
        ON CONFLICT DO NOTHING''', my.lock, my.token):
        pause(200)
` + release, noFaults, "holds"},
		"same leading comment": {`table = "locks (name TEXT PRIMARY KEY, owner TEXT)"
def acquire(my):
    my.token = unique()
    sql("INSERT INTO locks VALUES (?, '') ON CONFLICT DO NOTHING", my.lock)
    while not sql("-- write the row\nUPDATE locks SET owner = ?2 WHERE name = ?1 AND owner = ''", my.lock, my.token):
        pause(200)
def release(my):
    sql("-- write the row\nUPDATE locks SET owner = '' WHERE name = ?1 AND owner = ?2", my.lock, my.token)
`, noFaults, "holds"},
		"expiry in the far future": {`table = "locks (name TEXT PRIMARY KEY, owner TEXT, ends REAL)"
def acquire(my):
    my.token = unique()
    while not sql("INSERT INTO locks VALUES (?, ?, 9223372036854775807) ON CONFLICT DO NOTHING", my.lock, my.token):
        pause(200)
` + release, noFaults, "holds"},
		"blocked by a transaction": {`table = "locks (name TEXT PRIMARY KEY, owner TEXT)"
def acquire(my):
    while not sql("BEGIN IMMEDIATE"):
        pause(200)
def release(my):
    sql("COMMIT;")
`, oneCrash, "holds"},
	} {
		file := filepath.Join(t.TempDir(), "mine.star")
		if err := os.WriteFile(file, []byte("service = 'database'\n"+c.script), 0o644); err != nil {
			t.Fatal(err)
		}
		s, err := scenarios.Find(file)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if got := shortVerdict(mustSearch(t, mustBind(t, s, 0, "n", "2"), Options{Budget: c.Budget})); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

// Counterexamples with waiting statements must replay, also when replies arrive late or an acquire is canceled.
func TestBlockedStatementsReplay(t *testing.T) {
	const lock, unlock = `sql("SELECT pg_advisory_lock(1)")`, `sql("SELECT pg_advisory_unlock(1)")`
	for name, c := range map[string]struct {
		acquire, release string
		giveUp           time.Duration
		want             Status
	}{
		"correct":                      {lock, unlock, time.Second, Pass},
		"taken twice":                  {lock + "; " + lock, unlock, 0, Fail},
		"an ignored timeout":           {`sql("SET lock_timeout = 100"); catch("55P03", lambda: ` + lock + ")", unlock, 0, Fail},
		"give_up waits for the holder": {lock, unlock + "\ndef give_up(my): " + lock, time.Second, Fail},
	} {
		p, err := recipePlan("service = 'database'\ndef acquire(my): "+c.acquire+"\ndef release(my): "+c.release, 3)
		if err != nil {
			t.Fatal(err)
		}
		for _, late := range []bool{false, true} {
			if out := mustCheck(t, p, Workload{Timeout: c.giveUp}, Options{Runs: -1, Late: late}); out.Status() != c.want {
				t.Errorf("%s, late replies %v: %s %v", name, late, out.Verdict(p), out.Doubts)
			}
		}
	}
}

func TestAdvisoryLockNarration(t *testing.T) {
	out := checkText(t, `service = "database"
def acquire(my):
    while not sql("SELECT pg_try_advisory_lock(1)")[0][0]:
        pause(100)
def release(my):
    pass`, Workload{}, Options{})
	if got := fmt.Sprint(slices.Collect(story.Counterexample(out.Found().Run.Trace))); !strings.Contains(got, "holds a database lock") {
		t.Error(got)
	}
}

func TestVerdictFollowsDialect(t *testing.T) {
	const (
		notExists = `
    while not sql("INSERT INTO locks SELECT ?1, 0 WHERE NOT EXISTS (SELECT 1 FROM locks)", my.name): pause(200)
def release(my): sql("DELETE FROM locks")`
		readThenWrite = `
    while sql("SELECT 1 FROM locks"): pause(200)
    sql("INSERT INTO locks VALUES (?, 0)", my.name)
def release(my): sql("DELETE FROM locks")`
		// On SQLite, the second INSERT does nothing instead of waiting.
		waitsForKey = `
    sql("BEGIN"); sql("INSERT INTO locks VALUES ('lock', 0)")
def release(my): sql("ROLLBACK")`
		rowID = `
    id = sql("INSERT INTO locks VALUES (?, 0) RETURNING rowid", my.name)
    while sql("SELECT min(rowid) FROM locks") != id: pause(200)
def release(my): sql("DELETE FROM locks WHERE name = ?", my.name)`
	)
	for _, c := range []struct {
		setting, body string
		want          Status
		assumes       string
	}{
		{`dialect = "sqlite"`, notExists, Pass, "SQLite"},
		{`dialect = "postgresql"`, notExists, Fail, "PostgreSQL"},
		{"dialect = 'sqlite'\nflavor = dialect", notExists, Fail, "PostgreSQL"},
		{`dialect = "sqlite"`, readThenWrite, Fail, "SQLite"},
		{`dialect = "sqlite"`, waitsForKey, Fail, "SQLite"},
		{"", waitsForKey, Pass, "PostgreSQL"},
		{`dialect = "sqlite"`, rowID, Inconclusive, "SQLite"},
	} {
		text := "service = 'database'\ntable = 'locks (name TEXT PRIMARY KEY, n INT)'\n" + c.setting + "\ndef acquire(my):" + c.body
		out := checkText(t, text, Workload{}, Options{Runs: -1})
		if all := out.assumptions(); out.Status() != c.want || !strings.HasPrefix(all[len(all)-1], "The database locks as "+c.assumes) {
			t.Errorf("%s\ngot %s, assuming %q; want %s on %s", text, out.Status(), all, c.want, c.assumes)
		}
	}
}

func TestOnlyTheFieldWaitsMakesBlockedStatementsInconclusive(t *testing.T) {
	const recipe = `service = "database"
table = "locks (name TEXT PRIMARY KEY, owner TEXT)"
def acquire(my):
    sql("SELECT pg_advisory_lock(1)")
def release(my):
    sql("SELECT pg_advisory_unlock(1)")
`
	for invariant, passes := range map[string]bool{
		"not (alice.holds and waiter.holds)":                  true,
		`not (alice.holds and alice.phase == "waiting-room")`: true,
		"not (waiter.holds and waiter.waits)":                 false,
		"none([alice, waiter], .holds and .waits)":            false,
		"count([alice, waiter], .holds) < 2":                  true,
		"alice == waiter or true":                             false,
		`string(waiter) != ""`:                                false,
	} {
		dir := t.TempDir()
		scenario := "title: T\nchapter: C\ngoal: G\nlock: mine.star\nprocesses: [alice, waiter]\nalways:\n  - " + invariant + "\nscript: [start: all]\n"
		for name, text := range map[string]string{"mine.star": recipe, "mine.yaml": scenario} {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		s, err := scenarios.Find(filepath.Join(dir, "mine.yaml"))
		if err != nil {
			t.Fatal(err)
		}
		if got := mustSearch(t, mustBind(t, s, 0), Options{Budget: noFaults}); (shortVerdict(got) == "holds") != passes {
			t.Errorf("%s: got %s with the doubts %q", invariant, shortVerdict(got), got.Doubts)
		}
	}
}
