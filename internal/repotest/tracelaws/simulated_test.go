package tracelaws_test

import (
	"path/filepath"
	"slices"
	"testing"

	"lockstep/internal/repotest/randomrun"
	"lockstep/internal/repotest/tracelaws"
	"lockstep/scenarios"
	"lockstep/trace"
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

func TestRandomRunsWithNewSessionsObeyLaws(t *testing.T) {
	const runs = 100
	reopened := 0
	for seed := range uint64(runs) {
		source := randomrun.NewSessionScenario(seed)
		s, err := scenarios.Parse("generated.yaml", []byte(source))
		if err != nil {
			t.Fatal(err)
		}
		plan, err := s.Bind(nil)
		if err != nil {
			t.Fatal(err)
		}
		rec, err := scenarios.Record(t.Context(), plan, 0, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		if err := tracelaws.Err(rec.Trace); err != nil {
			t.Errorf("%v in\n%s", err, source)
		}
		if slices.ContainsFunc(rec.Trace.Summary().Procs, func(p trace.ProcSummary) bool { return p.NotifiedOfExpiry >= 0 }) {
			reopened++
		}
	}
	if reopened < runs/3 {
		t.Errorf("a client learns of an expiry in only %d of %d runs", reopened, runs)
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
