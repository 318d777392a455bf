package tracelaws_test

import (
	"path/filepath"
	"testing"

	"lockstep/internal/repotest/tracelaws"
	"lockstep/scenarios"
)

func TestSimulatedRunsObeyLaws(t *testing.T) {
	files, err := filepath.Glob("testdata/*/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("found %d scenarios: %v", len(files), err)
	}
	for _, name := range append(scenarios.Names(), files...) {
		t.Run(name, func(t *testing.T) {
			rec, err := scenarios.Record(t.Context(), bind(t, name), 0, nil, nil)
			if err != nil {
				t.Fatal(err)
			}
			if rec.Stopped != nil {
				t.Errorf("the run was stopped: %v", rec.Stopped)
			}
			tracelaws.Assert(t, rec.Trace)
		})
	}
}

// bind returns the plan of a lesson or a scenario file.
func bind(t *testing.T, name string) *scenarios.Plan {
	t.Helper()
	s, err := scenarios.Find(name)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	return plan
}
