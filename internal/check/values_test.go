package check

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/course/board"
	"lockstep/internal/record/recipelog"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
	"lockstep/trace"
)

// On a seeded sample of the mutants of the built-in locks, a replay with values must have the same events as the run
// without them. The flag -check.mutants=1 tries all.
func TestMutantsReplayWithValues(t *testing.T) {
	tier.Slow(t)
	const stride = 10 // this test is cheaper than TestMutants, so it adds to that sample
	replayed := 0
	for _, r := range correctRecipes(t) {
		for i, m := range statementMutants(r.Inlined()) {
			key := r.Name + " | " + m.key
			if (isSampled(t, key) || i%stride == 0) && replaysWithValues(t, key, m.text) {
				replayed++
			}
		}
	}
	if t.Logf("replayed %d counterexamples", replayed); replayed < 20 {
		t.Error("too few mutants have a counterexample")
	}
}

// replaysWithValues reports whether a recipe has a counterexample, and if so checks its replay.
func replaysWithValues(t *testing.T, name, text string) bool {
	p, err := mutantPlan(text, 2)
	if err != nil {
		return false // the mutant does not load
	}
	out, err := Exercise(t.Context(), p, Options{Runs: -1, MostStates: 2000})
	if err != nil || out.Mistake == nil {
		return false
	}
	rec := out.Mistake.Run
	plan := *rec.Plan
	if plan.Recipe, err = plan.Recipe.WithValues(); err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	again, err := scenarios.Record(t.Context(), &plan, rec.Seed, rec.Moves, nil)
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	if event, differ := trace.Difference(rec.Trace, again.Trace); differ {
		t.Errorf("%s: the replay differs at event %d", name, event)
	}
	if slices.ContainsFunc(rec.Trace.Asides, recipelog.Aside.IsValue) {
		t.Errorf("%s: the checker's own run has values", name)
	}
	if b := out.Mistake.Board(); b.Subject(b.Breaking) == nil {
		t.Errorf("%s: the board has no values", name)
	}
	return true
}

// boardOf returns the board of a lock that excludes nobody, whose acquire has the given lines.
func boardOf(t *testing.T, lines ...string) *board.Run {
	t.Helper()
	p, err := recipePlan("def acquire(my):\n    "+strings.Join(lines, "\n    ")+"\ndef release(my):\n    pass\n", 2)
	if err != nil {
		t.Fatal(err)
	}
	out, err := Exercise(t.Context(), p, Options{})
	if err != nil || out.Mistake == nil {
		t.Fatalf("%q has no counterexample: %v", lines, err)
	}
	return out.Mistake.Board()
}

func TestValuesOfLines(t *testing.T) {
	rows := [][2]string{
		{`n = 0`, ""},
		{`for i in range(20000): n += i`, "i = 19999, from <range>"},
		{`n -= 199989999`, "1"},
		{`q = children()`, "[]"},
		{`if q and q[0] == "a": return`, "[] and … counts as False"},
		{`if (n < 0 or n > 0) and not q: pass`, "(1 < 0 or 1 > 0) and not [] gives True"},
		{`if not str(n): pass`, `got "1", so the test is False`},
		{`if not exists("a"): pass`, "got None, so the test is True"},
		{`if "ab".startswith("a" * n): pass`, `"ab".startswith("a") is True`},
		{`if q == q.append(n): pass`, "[] == None is False"},
		{`q.append(q)`, ""},
		{`my.cycle = q`, "[1, [1, […]]]"},
		{`d = {"k": [k for k in range(9)], 2: (sync, LOST)}`, `{"k": [0, 1, 2, 3, …], 2: (<function sync>, LOST)}`},
		{`d["k"][len(q)] += pow(10, 400)`, "<large number>"},
		{`s = "x" * 99999 + "-0000000012"`, `xxxxxxxxxxxxxxxxxxxx…xxxxxxxxxxxxxxxx-12`},
		{`delete(s[:3])`, "False"},
	}
	var code []string
	for _, row := range rows {
		code = append(code, row[0])
	}
	b := boardOf(t, code...)
	lines := b.Code(b.Breaking)
	for i, row := range rows {
		if got := lines[i+1].Value; got != row[1] {
			t.Errorf("%s: got %s, want %s", row[0], got, row[1])
		}
	}
}

func TestValuesOfAnInfiniteLoop(t *testing.T) {
	b := boardOf(t, `my.n = 7`, `while my.n > 0:`, `    my.rest = my.n - 1`)
	if got := fmt.Sprint(b.Subject(b.Breaking)); !strings.Contains(b.Headline, "infinite loop") || !strings.Contains(got, "my.n = 7 my.rest = 6") {
		t.Errorf("got %q with the subject %s", b.Headline, got)
	}
}

func TestLogDoesNotReportACrashTwice(t *testing.T) {
	s, err := scenarios.Lesson("predecessor-died")
	if err != nil {
		t.Fatal(err)
	}
	task, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	out, err := Exercise(t.Context(), task, Options{})
	if err != nil {
		t.Fatal(err)
	}
	tr := out.Mistake.Run.Trace
	if lastEvent(tr, func(_ *trace.Cursor, e *trace.Event) bool { return e.Kind == trace.Lost }) == tr.Len() {
		t.Fatal("the crash loses no message")
	}
	if log := fmt.Sprint(board.Log(tr)); !strings.Contains(log, "crashes") || strings.Contains(log, "is lost") {
		t.Errorf("got %s", log)
	}
}

func TestZnodeNamesInValues(t *testing.T) {
	rows := [][2]string{
		{`name = create("lock-", EPHEMERAL_SEQUENTIAL)`, "lock-1"},
		{`names = by_number(children(), "lock-")`, "[lock-0, lock-1]"},
		{`names = sorted(names)`, `["lock-0000000000", "lock-0000000001"]`},
		{`if name[-10:] < "1": pass`, `"0000000001" < "1" is True`},
		{`w = watch(name)`, "<watch on lock-1>"},
		{`w = watch("lock-%d" % 0)`, `<watch on missing "lock-0">`},
		{`if name == "lock-1": pass`, `lock-1 == "lock-1" is False`},
	}
	var code []string
	for _, row := range rows {
		code = append(code, row[0])
	}
	b := boardOf(t, code...)
	lines := b.Code(b.Breaking)
	for i, row := range rows {
		if got := strings.TrimPrefix(lines[i+1].Value, b.Suspect+": "); got != row[1] {
			t.Errorf("%s: got %s, want %s", row[0], got, row[1])
		}
	}
	if got := lines[len(rows)].Remark; !strings.Contains(got, `lock-1 is short for "lock-0000000001"`) {
		t.Errorf("the comparison has the remark %q", got)
	}
	if got := b.Log[b.Breaking].Text; !strings.Contains(got, "that one is lock-0000000000") {
		t.Errorf("the log does not tell the two names apart: %s", got)
	}
}

func TestOnlyUncallableFunctionsAreNeverCalled(t *testing.T) {
	const others = `pass
def give_up(my):
    cleanup(my)
def cleanup(my):
    pass
def giveup(my):
    helper()
def helper():
    pass`
	b := boardOf(t, others)
	var marked []string
	for _, line := range b.Code(b.Breaking) {
		if line.Skip == "never called" {
			marked = append(marked, line.String())
		}
	}
	if want := []string{"def giveup(my):", "def helper():"}; !slices.Equal(marked, want) {
		t.Errorf("marked %q, want %q", marked, want)
	}
}
