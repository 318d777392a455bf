package fakedb_test

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/analysis/story"
	"lockstep/scenarios"
)

const (
	advisoryRecipe = `
  def acquire(my): sql("SELECT pg_advisory_lock(7)")
  def release(my): sql("SELECT pg_advisory_unlock(7)")`
	rowLockRecipe = `
  def acquire(my):
    sql("INSERT INTO locks VALUES (?) ON CONFLICT DO NOTHING", my.lock)
    sql("BEGIN")
    sql("SELECT * FROM locks WHERE name = ? FOR UPDATE", my.lock)
  def release(my): sql("COMMIT")
  def give_up(my): sql("ROLLBACK")`
	contentionScript = "processes: 2\nscript: [start: c1, until: c1 holds, start: c2, until: c2 waits, "
)

func TestWaitingStatements(t *testing.T) {
	for name, c := range map[string]struct {
		recipe, scenario, expect string
		narration                []string
	}{
		"a wait outlasts the request timeout": {rowLockRecipe, contentionScript + "wait: 1m, release: c1, until: c2 holds]",
			"c2.acquired_ms > 60000, requests.total == 7, messages == 14",
			[]string{"DO NOTHING) changes no rows", "c2's statement waits because c1 has locked “lock”", "c1 releases its lock on row(lock)", "grants c2 a lock on row(lock)"}},
		"the holder crashes": {advisoryRecipe, contentionScript + "crash: c1, until: c2 holds]", "c2.acquired_ms < 100",
			[]string{"the database releases its locks", "grants c2 a lock on advisory(7)"}},
		"the database crashes": {advisoryRecipe, contentionScript + "crash: db, wait: 1s]", "len(acquired) == 1", []string{"connection lost"}},
		"the acquire times out": {rowLockRecipe, "job: {give_up: 1s}\n" + contentionScript + "wait: 2s, release: c1, wait: 1s]", "len(acquired) == 1, requests.ROLLBACK == 1",
			[]string{"asks the database to cancel", "gave up"}},
		"a background task shares the connection": {advisoryRecipe + "\n  def start(my): background(lambda: [pause(500), sql('SELECT 42')])",
			contentionScript + "wait: 10s, release: c1, wait: 1s]", "len(acquired) == 2, messages == 10", []string{"(SELECT 42) and has not replied yet"}},
		"a run does not settle within a statement": {rowLockRecipe, "processes: 1\nscript: [start: c1, until: settled, crash: c1]", "len(acquired) == 1", nil},
		"a run ends although waits keep timing out": {`
  def acquire(my):
    sql("SET lock_timeout = '2s'")
    while not catch("55P03", sql, "SELECT pg_advisory_lock(7)"): pass
  def release(my): pass`, contentionScript + "release: c1, until: ended]", "len(waiting) == 1", nil},
		"a run ends although pollers keep blocking each other": {`
  def acquire(my):
    while sql("BEGIN") and sql("LOCK locks") and sql("COMMIT"): pause(1)
  def release(my): pass`, "processes: 3\nworld: {lease: 1s, patience: 100ms}\nscript: [start: all, until: ended]", "len(waiting) == 3", nil},
		"a deadlock has one victim": {rowLockRecipe, `locks: [x, y]
processes:
  c1: [acquire: x, hold: 1s, acquire: y, release: y, release: x]
  c2: [acquire: y, hold: 1500ms, acquire: x, release: x, release: y]
script: [start: all, until: ended]`, "len(acquired) == 3", []string{"c1's statement fails: deadlock detected"}},
	} {
		t.Run(name, func(t *testing.T) {
			s, err := scenarios.Parse("test.yaml", fmt.Appendf(nil, "title: T\nchapter: C\ngoal: G\n%s\nexpect: [%s]\nlock: |\n"+
				"  service = 'database'\n  table = 'locks (name TEXT PRIMARY KEY)'%s\n", c.scenario, c.expect, c.recipe))
			narration := narrate(t, s, err)
			for _, want := range c.narration {
				if !strings.Contains(narration, want) {
					t.Errorf("the narration lacks %q", want)
				}
			}
		})
	}
}

func TestDifferentRowsDoNotConflict(t *testing.T) {
	s, err := scenarios.Find("testdata/two-rows.yaml")
	narrate(t, s, err)
}

// narrate runs a scenario, checks its expectations and returns the explanations of its steps.
func narrate(t *testing.T, s *scenarios.Scenario, err error) (text string) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	r, err := scenarios.Record(t.Context(), p, 1, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	if r.Stopped != nil {
		t.Fatal(r.Stopped)
	}
	for _, e := range r.Result.Expectations {
		if !e.OK {
			t.Errorf("%s: got %v", e.Text, e.Got)
		}
	}
	c, from := r.Trace.Cursor(), 0
	for _, step := range r.Steps() {
		c.Seek(step.End)
		text, from = text+fmt.Sprintln(story.Of(r.Trace).Explain(c, from)), step.End
	}
	t.Log(text)
	return text
}
