package check

import (
	"os"
	"strings"
	"testing"
)

// postgresRecipe returns a recipe from testdata/postgres, after replacing each old string with the new one that follows it.
func postgresRecipe(t *testing.T, name string, oldNew ...string) string {
	t.Helper()
	data, err := os.ReadFile("testdata/postgres/" + name + ".star")
	if err != nil {
		t.Fatal(err)
	}
	return strings.NewReplacer(oldNew...).Replace(string(data))
}

func checkTwoClients(t *testing.T, text string, b Budget) *LockVerdict {
	t.Helper()
	p, err := recipePlan(text, 2)
	if err != nil {
		t.Fatal(err)
	}
	return mustCheck(t, p, Workload{}, Options{Budget: b, Runs: -1})
}

func TestWaitingWriteOutlivesItsConnection(t *testing.T) {
	acceptsOwnRow := []string{"ON CONFLICT DO NOTHING", "ON CONFLICT (name) DO UPDATE SET owner = excluded.owner WHERE locks.owner = excluded.owner"}
	neverBlocks := []string{`    sql("BEGIN")` + "\n", "", `    sql("COMMIT")` + "\n", ""}
	for name, c := range map[string]struct {
		edits []string
		Budget
		want Status
	}{
		"no fault":              {nil, Budget{}, Pass},
		"lost connection":       {nil, Budget{LostConnection: 1}, Fail},
		"lost reply":            {nil, Budget{LostReply: 1}, Fail},
		"lost request":          {nil, Budget{LostRequest: 1}, Pass},
		"accepts its own row":   {acceptsOwnRow, Budget{LostConnection: 1}, Pass},
		"the write never waits": {neverBlocks, Budget{LostConnection: 1}, Pass},
	} {
		out := checkTwoClients(t, postgresRecipe(t, "ghost-insert", c.edits...), c.Budget)
		if out.Status() != c.want {
			t.Errorf("%s: got %s, want %s: %v", name, out.Status(), c.want, out.Doubts)
		}
	}
}

func TestPostgresDialectPassesNoInvalidStatement(t *testing.T) {
	qualified := []string{"WHERE ends <= now() OR owner", "WHERE locks.ends <= now() OR locks.owner"}
	epochMillis := func(columnType string) []string {
		return []string{
			"TIMESTAMPTZ", columnType,
			"now() + interval '30 seconds'", "extract(epoch from now()) * 1000 + 30000",
			"WHERE ends <= now() OR owner", "WHERE locks.ends <= extract(epoch from now()) * 1000 OR locks.owner",
		}
	}
	for name, c := range map[string]struct {
		edits []string
		want  Status
	}{
		"ambiguous column":           {nil, Fail},
		"qualified column":           {qualified, Pass},
		"seconds in a string":        {append(qualified, "interval '30 seconds'", "'30'"), Pass},
		"milliseconds in an INTEGER": {epochMillis("INTEGER"), Fail},
		"milliseconds in a BIGINT":   {epochMillis("BIGINT"), Pass},
	} {
		out := checkTwoClients(t, postgresRecipe(t, "ambiguous", c.edits...), Budget{Crash: 1})
		if out.Status() != c.want {
			t.Errorf("%s: got %s, want %s: %v", name, out.Status(), c.want, out.Doubts)
		}
	}
}
