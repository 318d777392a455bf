package check

import (
	"strings"
	"testing"
	"time"

	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// pilePlan returns a plan for two clients and a recipe of testdata/piles.
func pilePlan(t *testing.T, name string) *scenarios.Plan {
	t.Helper()
	return mustPlan(t, readTestFile(t, "testdata/piles/"+name+".star"), 2)
}

func TestPilesWithoutProgressFail(t *testing.T) {
	tier.Slow(t)
	for name, want := range map[string]string{
		"leak-on-timeout":  "the number of znodes named /lock/n-N (mine.star:4) grows 360 times",
		"leak-with-tokens": "the number of znodes named /lock/cN#N-n-N (mine.star:4) grows 360 times",
		"redis-list":       `the value of key "queue" (mine.star:5) grows 360 times`,
	} {
		t.Run(name, func(t *testing.T) {
			r := mustSearch(t, pilePlan(t, name), Options{Budget: oneCrash})
			if r.Status() != Fail || !strings.Contains(r.Summary(), want) {
				t.Fatalf("got %s\nwant FAIL with %q", r.Verdict(nil), want)
			}
			checkSavedCounterexample(t, r.Mistake)
		})
	}
}

func TestHarmlessPilesAreInconclusive(t *testing.T) {
	tier.Slow(t)
	for name, want := range map[string]string{
		"spare-places": "the number of znodes named /lock/q-N (mine.star:11) keeps growing",
		"deadline":     "the number of znodes named /lock/note-N (mine.star:6) keeps growing",
		"data-log":     "data of znode /lock/log keeps growing",
		"in-turn":      "the number of znodes named /lock/log-N (mine.star:3) keeps growing",
		"variable":     "because tries",
	} {
		t.Run(name, func(t *testing.T) {
			r := mustSearch(t, pilePlan(t, name), Options{})
			if r.Status() != Inconclusive || !strings.Contains(r.Verdict(nil), want) {
				t.Errorf("got %s\nwant INCONCLUSIVE with %q", r.Verdict(nil), want)
			}
		})
	}
}

func TestBoundedPilesPass(t *testing.T) {
	tier.Slow(t)
	retrying, err := Plan(Workload{Timeout: time.Second}.Apply(pilePlan(t, "reentrant")), 1)
	if err != nil {
		t.Fatal(err)
	}
	for name, p := range map[string]*scenarios.Plan{"sweep": pilePlan(t, "sweep"), "reentrant": retrying} {
		if r := mustSearch(t, p, Options{}); r.Status() != Pass {
			t.Errorf("%s: %s", name, r.Verdict(nil))
		}
	}
}

// A replay sees only 100 rows, which is too few for a FAIL.
func TestPileOfRowsStopsTheSearch(t *testing.T) {
	tier.Slow(t)
	r := mustSearch(t, pilePlan(t, "rows"), Options{})
	if r.Status() != Inconclusive || !strings.Contains(r.Verdict(nil), "the number of rows") {
		t.Errorf("got %s\nwant INCONCLUSIVE with the number of rows", r.Verdict(nil))
	}
}

func TestRandomRunsStopAtAKnownPile(t *testing.T) {
	r := &Result{piledUp: true}
	err := randomRuns(t.Context(), pilePlan(t, "leak-with-clock"), &Options{}, crossCheckRuns, false, r)
	if err != nil || r.Mistake != nil || r.Runs >= crossCheckRuns/10 {
		t.Errorf("got %v and %s, want only a few runs and no violation", err, r.Verdict(nil))
	}
}
