//go:build unix

package database_test

import (
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/database"
	"lockstep/internal/recipe"
	"lockstep/internal/repotest/tier"
)

var sequences = flag.Int("database.sequences", 40, "number of random sequences for TestEngineMatchesPostgres")

const (
	blocked      = "waits"
	deadlock     = "40P01"
	defaultTable = "locks (name TEXT PRIMARY KEY, owner TEXT UNIQUE, n INT)"
)

// comparison runs the same statements on the engine and on PostgreSQL, and fails the test if any outcome differs.
type comparison struct {
	*postgres
	engine  *database.Engine
	now     int64
	waiting []string
	last    map[string]string // the outcome of each client's latest statement
	log     []string
}

func newComparison(t *testing.T, server *postgres, table string) *comparison {
	server.T = t
	engine, err := database.New(table)
	if err != nil {
		t.Fatal(err)
	}
	server.do(observer, "DROP TABLE IF EXISTS locks")
	if reply := server.do(observer, "CREATE TABLE "+table); reply != "#0" {
		t.Fatalf("CREATE TABLE: %s", reply)
	}
	p := &comparison{postgres: server, engine: engine, now: 1_800_000_000_000, last: map[string]string{}}
	t.Cleanup(func() {
		for client := range p.last {
			if t.Failed() || slices.Contains(p.waiting, client) {
				server.disconnect(client)
			} else {
				server.do(client, "ROLLBACK; DISCARD ALL")
			}
		}
	})
	return p
}

func clientID(client string) int64 { return int64(client[0]) }

// finish continues a statement in the engine until it is done or blocked, and formats the outcome like psql.read.
func (p *comparison) finish(client string, step database.Step) string {
	for !step.Done {
		if p.engine.Blocked(clientID(client)) {
			return blocked
		}
		step = p.onClone(func(e *database.Engine) database.Step { return e.Resume(clientID(client), p.now) })
	}
	if e, _ := errors.AsType[database.Error](step.Err); e.ErrorNames() != nil {
		return e.ErrorNames()[1]
	} else if step.Err != nil {
		return step.Err.Error()
	} else if step.Rows == nil {
		return fmt.Sprint("#", step.Changed)
	}
	var rows []string
	for _, row := range step.Rows {
		var values []string
		for _, v := range row {
			values = append(values, strings.Trim(database.Literal(v), "'"))
		}
		rows = append(rows, strings.Join(values, "|"))
	}
	return strings.Join(rows, ",")
}

// onClone replaces the engine with a clone that has taken a step, and checks that the original is unchanged.
func (p *comparison) onClone(advance func(*database.Engine) database.Step) database.Step {
	original, before := p.engine, p.engine.Fingerprint()
	p.engine = original.Clone()
	step := advance(p.engine)
	if original.Fingerprint() != before {
		p.Fatal("a clone changed its original")
	}
	return step
}

// run performs a statement or "disconnect", and compares the outcomes of all unfinished statements.
func (p *comparison) run(client, statement string) {
	p.log, p.now = append(p.log, client+": "+statement), p.now+1
	real := map[string]string{}
	switch statement {
	case "disconnect":
		p.disconnect(client)
		p.engine.Disconnect(clientID(client))
		p.last[client], p.waiting = "", slices.DeleteFunc(p.waiting, func(c string) bool { return c == client })
	default:
		p.client(client).send(statement)
		p.waiting = slices.Insert(p.waiting, 0, client)
		p.last[client] = p.finish(client, p.onClone(func(e *database.Engine) database.Step {
			return e.Start(clientID(client), p.now, database.Statement{Text: statement})
		}))
		if w := p.engine.Wait(clientID(client), p.now); w != nil && w.Timeout != "" {
			real[client], p.last[client] = p.reply(p.client(client)), p.finish(client, p.engine.Interrupt(clientID(client), w.Timeout))
		}
	}
	for _, c := range p.waiting {
		if real[c] == "" {
			real[c] = p.outcome(c)
		}
	}
	for _, c := range slices.Repeat(p.waiting, len(p.waiting)) {
		if w := p.engine.Wait(clientID(c), p.now); w != nil && w.Deadlock && real[c] == deadlock { // timing chooses the victim
			p.last[c] = p.finish(c, p.engine.Interrupt(clientID(c), database.ErrDeadlock))
		} else if p.last[c] == blocked {
			p.last[c] = p.finish(c, database.Step{})
		}
	}
	for _, c := range p.waiting {
		p.log = append(p.log, fmt.Sprintf("    %s ==> %s", c, real[c]))
		if p.last[c] != real[c] {
			p.Fatalf("%s\nbut the engine returned %s", strings.Join(p.log, "\n"), p.last[c])
		}
	}
	p.waiting = slices.DeleteFunc(p.waiting, func(c string) bool { return p.last[c] != blocked })
}

func TestEngineMatchesPostgres(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	server := startPostgres(t)
	t.Run("scripted", func(t *testing.T) { testScripts(t, server) })
	t.Run("random", func(t *testing.T) { testRandom(t, server) })
	t.Run("table-lease", func(t *testing.T) { testLeaseRecipe(t, server) })
	t.Run("writes under table-connection", func(t *testing.T) { testWritesUnderLock(t, server) })
	t.Run("strict", func(t *testing.T) { testStrictStatements(t, server) })
	t.Run("orphan", func(t *testing.T) { testOrphan(t, server) })
	t.Run("restart", func(t *testing.T) {
		p := newComparison(t, server, defaultTable)
		for _, s := range []string{"INSERT INTO locks (name) VALUES ('x')", "BEGIN", "INSERT INTO locks (name) VALUES ('y')", "SELECT pg_advisory_lock(1)"} {
			p.run("a", s)
		}
		p.restart()
		p.engine.Restart()
		p.run("z", "SELECT name FROM locks")
		if p.last["z"] != "x" || p.do("a", "COMMIT") != connectionLost {
			t.Error("only the committed row must survive")
		}
		p.kill("a")
		p.run("z", "SELECT pg_try_advisory_lock(1)")
	})
}

// A script has a title and then lines of the form "client: statement ==> outcome". Without a statement, the outcome
// is that of the client's previous one. A first line that starts with "table:" replaces the default table.
func testScripts(t *testing.T, server *postgres) {
	data, err := os.ReadFile("testdata/sequences.txt")
	if err != nil {
		t.Fatal(err)
	}
	for script := range strings.SplitSeq(strings.TrimSpace(string(data)), "\n\n") {
		lines := strings.Split(script, "\n")
		t.Run(lines[0], func(t *testing.T) {
			table := defaultTable
			if custom, ok := strings.CutPrefix(lines[1], "table: "); ok {
				table, lines = custom, lines[1:]
			}
			p := newComparison(t, server, table)
			for _, line := range lines[1:] {
				action, want, stated := strings.Cut(line, " ==> ")
				client, statement, ok := strings.Cut(action, ": ")
				if ok {
					p.run(client, statement)
				}
				if stated && p.last[client] != want {
					t.Errorf("%s: got %s from both the engine and PostgreSQL", line, p.last[client])
				}
			}
		})
	}
}

var templates = []string{
	"BEGIN", "BEGIN", "BEGIN", "BEGIN", "BEGIN", "COMMIT", "COMMIT", "ROLLBACK", "SAVEPOINT s", "<ROLLBACK TO|RELEASE> s",
	"SELECT * FROM locks ORDER BY name",
	"INSERT INTO locks VALUES (KEY, OWNER, 0)",
	"INSERT INTO locks VALUES (KEY, OWNER, 0), (KEY, NULL, 1) ON CONFLICT <|(name)|(owner)> DO NOTHING RETURNING name",
	"INSERT INTO locks VALUES (KEY, OWNER, 0) ON CONFLICT (name) DO UPDATE SET n = locks.n + 1 <|, owner = excluded.owner> <|WHERE locks.n = 0> RETURNING n",
	"INSERT INTO locks SELECT KEY, NULL, 0 WHERE NOT EXISTS (SELECT 1 FROM locks WHERE n = 1)",
	"UPDATE locks SET n = n + 1 WHERE name = KEY <|AND n = 0|AND n % 2 = 1> RETURNING n",
	"UPDATE locks SET n = (SELECT sum(n) + 1 FROM locks) WHERE name = KEY RETURNING n",
	"UPDATE locks SET <owner = OWNER|name = KEY|n = 0> WHERE name = KEY",
	"UPDATE locks SET n = 1 - n WHERE name BETWEEN 'a' AND KEY",
	"UPDATE locks SET n = 1 WHERE name = (SELECT name FROM locks WHERE n = 0 ORDER BY name LIMIT 1 FOR UPDATE <|SKIP LOCKED>) RETURNING name",
	"DELETE FROM locks WHERE name = KEY <|AND n = 0> RETURNING *",
	"SELECT * FROM locks WHERE name = KEY FOR <UPDATE|SHARE|NO KEY UPDATE> <||NOWAIT|SKIP LOCKED>",
	"SELECT * FROM locks WHERE n = 0 ORDER BY name <|DESC> <|LIMIT 1> FOR UPDATE <||NOWAIT|SKIP LOCKED>",
	"SELECT pg_<|try_>advisory_<|xact_>lock<||_shared>(<1|2>)",
	"SELECT pg_advisory_unlock<(1)|(2)|_shared(1)|_all()>",
	"LOCK TABLE locks IN <SHARE|EXCLUSIVE|SHARE ROW EXCLUSIVE|ACCESS EXCLUSIVE|ROW SHARE|SHARE UPDATE EXCLUSIVE> MODE <||NOWAIT>",
}

// randomStatement picks a template, and one alternative from each <a|b>.
func randomStatement(rng *rand.Rand) string {
	s := strings.NewReplacer("KEY UPDATE", "KEY UPDATE", "KEY", "<'x'|'y'|'z'>", "OWNER", "<NULL|'p'|'q'>").Replace(templates[rng.IntN(len(templates))])
	for end := strings.Index(s, ">"); end >= 0; end = strings.Index(s, ">") {
		start := strings.LastIndex(s[:end], "<")
		options := strings.Split(s[start+1:end], "|")
		s = s[:start] + options[rng.IntN(len(options))] + s[end+1:]
	}
	return s
}

func testRandom(t *testing.T, server *postgres) {
	seen := map[string]int{}
	for seed := range uint64(*sequences) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			p, rng := newComparison(t, server, defaultTable), rand.New(rand.NewPCG(seed, 0))
			p.run("a", "INSERT INTO locks VALUES ('x', NULL, 0), ('y', NULL, 0)")
			p.run("a", "BEGIN")
			p.run("b", "BEGIN")
			for range 40 {
				free := slices.DeleteFunc([]string{"a", "b"}, func(c string) bool { return p.last[c] == blocked })
				client, statement := free[rng.IntN(len(free))], randomStatement(rng)
				if p.last[client] == "25P02" {
					statement = []string{"COMMIT", "ROLLBACK", "ROLLBACK TO s"}[rng.IntN(3)]
				}
				p.run(client, statement)
				seen[p.last[client]]++
			}
		})
	}
	for _, outcome := range []string{blocked, "23505", "25P02", "55P03"} {
		t.Logf("%s: %d times", outcome, seen[outcome])
		if seen[outcome] == 0 {
			t.Errorf("no statement had the outcome %s", outcome)
		}
	}
}

// The statement of the built-in lease recipe is valid in PostgreSQL, which infers an interval for its third parameter.
func testLeaseRecipe(t *testing.T, server *postgres) {
	recipe, _ := recipe.Find("table-lease")
	newComparison(t, server, recipe.Table)
	_, take, _ := strings.Cut(recipe.Sources[0].Text, `TAKE = """`)
	take, _, _ = strings.Cut(take, `"""`)
	take = database.OneLine(take)
	for i := range 3 {
		take = strings.Replace(take, "?", fmt.Sprint("$", i+1), 1)
	}
	for _, c := range [][2]string{
		{"PREPARE take AS " + take, "#0"},
		{"EXECUTE take('lock', 'a', '0')", "#1"},
		{"EXECUTE take('lock', 'b', '1 hour')", "#1"},
		{"EXECUTE take('lock', 'a', '1 hour')", "#0"},
	} {
		if got := server.do(observer, c[0]); got != c[1] {
			t.Errorf("%s: got %s, want %s", c[0], got, c[1])
		}
	}
}
