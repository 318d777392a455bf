// Package runtest runs the small scenarios of table-driven tests.
package runtest

import (
	"strings"
	"testing"

	"lockstep/lock"
	"lockstep/scenarios"
)

// Plan returns the plan of a scenario, given as lines of YAML.
func Plan(t testing.TB, lines ...string) *scenarios.Plan {
	t.Helper()
	source := strings.Join(lines, "\n")
	s, err := scenarios.Parse("test.yaml", []byte(source))
	if err != nil {
		t.Fatalf("%v\n%s", err, source)
	}
	plan, err := s.Bind(nil)
	if err != nil {
		t.Fatalf("%v\n%s", err, source)
	}
	return plan
}

// LessonPlan returns the plan of a built-in lesson, with its default parameters.
func LessonPlan(t testing.TB, name string) *scenarios.Plan {
	t.Helper()
	s, err := scenarios.Lesson(name)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	return plan
}

// Record simulates a scenario, given as lines of YAML.
func Record(t testing.TB, lines ...string) *scenarios.Recording {
	t.Helper()
	rec, err := scenarios.Record(t.Context(), Plan(t, lines...), 0, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return rec
}

// Lock returns the "lock" section of a scenario with the code of a built-in recipe. The edits are pairs of a text, which
// must occur in that code, and its replacement.
func Lock(t testing.TB, recipe string, edits ...string) string {
	t.Helper()
	code, err := lock.Library(recipe + ".star")
	if err != nil {
		t.Fatal(err)
	}
	for i := 0; i < len(edits); i += 2 {
		if !strings.Contains(code, edits[i]) {
			t.Fatalf("the recipe %s does not contain %q", recipe, edits[i])
		}
		code = strings.ReplaceAll(code, edits[i], edits[i+1])
	}
	return "lock: |\n  " + strings.ReplaceAll(code, "\n", "\n  ")
}
