package follow

import (
	"os"
	"strings"
	"testing"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/realverdict"
	"lockstep/internal/check"
	"lockstep/scenarios"
)

// testInnocentLocks has runs that look like an overtaking, and like an overlap.
func (s server) testInnocentLocks(t *testing.T) {
	for _, file := range []string{"testdata/fifo.yaml", "testdata/unwind.yaml"} {
		confirmed := s.agree(t, lesson(t, file))
		if first := confirmed.Result.Verdict.Observations[0]; first.Kind != realverdict.Acquired || len(confirmed.Findings().Violations()) > 0 {
			t.Errorf("%s: %s", file, text(confirmed))
		}
	}
}

// counterexampleOf returns the run in which the checker refutes a lock whose holders write to the account.
func counterexampleOf(t *testing.T, file string, budget check.Budget) *scenarios.Recording {
	t.Helper()
	sizes, err := check.PlansBySize(lesson(t, file).Plan, check.Workload{Writes: true}, 0, true)
	if err != nil {
		t.Fatal(err)
	}
	out, err := check.Run(t.Context(), sizes, check.Options{Budget: budget})
	if err != nil || out.Mistake == nil {
		t.Fatalf("no counterexample: %v", err)
	}
	return out.Mistake.Run
}

func (s server) testDeleteInFlight(t *testing.T) {
	confirmed := s.agree(t, counterexampleOf(t, "testdata/delete-in-flight.star", check.Budget{check.Crash: 1}))
	expectText(t, confirmed, "the account rejected the fencing token of the holder")
	if hasOutcome(confirmed, realverdict.KindOf(findings.Leak)) || confirmed.Findings().Leftover != nil {
		t.Errorf("%s\n%+v", text(confirmed), confirmed.Findings().Leftover)
	}
}

func (s server) testSimulatedParts(t *testing.T) {
	confirmed := s.agree(t, counterexampleOf(t, "testdata/ctime.star", check.Budget{check.Expiry: 1}))
	expectText(t, confirmed, "replaced the server's ctime", "and the client library", "The account was simulated")
	if plain := text(s.agree(t, lesson(t, "queue"))); strings.Contains(plain, "ctime") || strings.Contains(plain, "account") {
		t.Error(plain)
	}
}

func (s server) testOwnZnode(t *testing.T) {
	code, err := os.ReadFile("testdata/own-znode.star")
	if err != nil {
		t.Fatal(err)
	}
	plan, err := lesson(t, "harden").Plan.WithScript("answer.star", string(code))
	if err != nil {
		t.Fatal(err)
	}
	out, err := check.Exercise(t.Context(), plan, check.Options{})
	if err != nil || out.Mistake == nil {
		t.Fatalf("no counterexample: %v", err)
	}
	confirmed := s.agree(t, out.Mistake.Run)
	expectText(t, confirmed, "nothing will wake c1, which waits for its own znode.")
	if strings.Contains(text(confirmed), "idle") {
		t.Error(text(confirmed))
	}
}
