package scenarios

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/recipe"
)

// A saved run must not point at the wrong lines of a bundled recipe that has since been edited.
func TestSavedLineNumbers(t *testing.T) {
	current := mustRecord(t, lessonPlan(t, "queue", nil))
	plan := *current.Plan
	source := plan.Recipe.Sources[0]
	source.Text = "\n\n\n" + source.Text
	var err error
	if plan.Recipe, err = recipe.Parse(source, recipe.Library); err != nil {
		t.Fatal(err)
	}
	earlier := mustRecord(t, &plan)
	if asJSON(t, earlier.Trace) == asJSON(t, current.Trace) {
		t.Fatal("the lines did not move")
	}
	if got := saveAndOpen(t, earlier); got.StaleLines || asJSON(t, got.Trace) != asJSON(t, current.Trace) {
		t.Error("a simulated run did not get the current line numbers")
	}
	earlier.Result.Backend, current.Result.Backend = "zk", "zk"
	if !saveAndOpen(t, saveAndOpen(t, earlier)).StaleLines || saveAndOpen(t, current).StaleLines {
		t.Error("want stale lines in the earlier real run only")
	}
}

// A parameter or client can shadow every result that is not in reservedResults or worldResults, including any added
// later.
func TestScenarioNamesShadowResults(t *testing.T) {
	for _, name := range append([]string{"account", "in_vain", "script_lines"}, resultNames...) {
		if slices.Contains(reservedResults, name) || slices.Contains(worldResults, name) {
			continue
		}
		for _, use := range []string{
			"params: {NAME: 3}\nprocesses: = NAME\nexpect: [NAME == 3, writes.accepted == NAME]",
			"processes: [NAME, resource]\nexpect: [NAME.acquired_ms > 0, writes.accepted == 2]",
		} {
			text := "title: T\nchapter: C\ngoal: G\nlock: queue\njob: {hold: 1s, writes: true}\nscript: [start: all, until: ended]\n" + strings.ReplaceAll(use, "NAME", name)
			s, err := Parse("mine.yaml", []byte(text))
			if err != nil {
				t.Fatal(err)
			}
			p, err := s.Bind(nil)
			if err != nil {
				t.Fatal(err)
			}
			r := saveAndOpen(t, mustRecord(t, p))
			if err := r.Save(new(bytes.Buffer)); err != nil || !r.Result.OK() {
				t.Errorf("%s: %v, %+v", name, err, r.Result.Expectations)
			}
		}
	}
	if len(reservedResults) > 17 {
		t.Error("reserving another name would invalidate existing files")
	}
}
