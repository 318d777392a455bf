package program

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"lockstep/internal/check/faultbudget"
	"lockstep/internal/program/judge"
	"lockstep/internal/repotest/tier"
)

// buildPoller builds a new Go adapter around the lock in testdata/polling, and returns the program.
func buildPoller(t *testing.T) string {
	s := newScaffold(t, "go")
	source, err := os.ReadFile("testdata/polling/lock.go")
	if err != nil {
		t.Fatal(err)
	}
	for name := range s.Files {
		if filepath.Base(name) == "example.go" {
			s.Files[name] = string(source)
		}
	}
	command, _ := buildFiles(t, "go", s.Files, false)
	return command[0]
}

func TestExpiryBetweenPolls(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	program := buildPoller(t)
	search := func(variant string) Options {
		o := options(program, variant)
		o.Budget = &faultbudget.Budget{faultbudget.Expiry: 1}
		o.Runs = 2 * shortSearch // a chosen number is not cut short on a slow machine
		return o
	}
	t.Run("a waiter enters without its znode", func(t *testing.T) {
		t.Parallel()
		o := search("careless")
		found := mustCheck(t, o)
		if got := symptomsOf(found); !slices.Equal(got, []judge.Symptom{judge.ExpiredWaiter}) {
			t.Fatalf("found %q, want only an expired waiter", got)
		}
		o.Schedule = mustParse(t, found.Finding.Schedule.String())
		expect(t, mustCheck(t, o), judge.Exclusion, "session-expiry")

		o.Command = []string{program, "careful"}
		o.Runs = 12
		expect(t, mustCheck(t, o), "", "")
	})
	t.Run("a careful waiter raises no alarm", func(t *testing.T) {
		t.Parallel()
		expect(t, mustCheck(t, search("careful")), "", "")
	})
}

func TestExpiryBetweenRequestsIsAnExpiry(t *testing.T) {
	for _, text := range []string{"1o,1a,1Z", "1o,1a,1Y"} {
		s := mustParse(t, text)
		if s.String() != text || s.mainFault() != expire || s.faults() != 1 {
			t.Errorf("got %v with %d faults in the case %q, want %s with one expiry", s, s.faults(), caseName(s.mainFault()), text)
		}
	}
}
