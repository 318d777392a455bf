package fromtrace_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/check"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// A search holds the conditions under which a lock fails.
type search struct {
	workload check.Workload
	faults   check.Budget
	retries  int
}

// diagnose returns the cause of the search's counterexample, or nil if it has none.
func (s search) diagnose(t *testing.T, code string) *cause.Report {
	t.Helper()
	file := filepath.Join(t.TempDir(), "mine.star")
	if err := os.WriteFile(file, []byte(code), 0o644); err != nil {
		t.Fatal(err)
	}
	scenario, err := scenarios.Find(file)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := scenario.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	sizes, err := check.PlansBySize(plan.LimitClients(3), s.workload, s.retries, true)
	if err != nil {
		t.Fatal(err)
	}
	out, err := check.Run(t.Context(), sizes, check.Options{Budget: s.faults, Runs: -1})
	if err != nil {
		t.Fatal(err)
	}
	if out.Found() == nil {
		t.Fatal("the search has found no counterexample")
	}
	return out.Found().Diagnosis().Report()
}

func TestCauseAndFixSuitTheLock(t *testing.T) {
	tier.Slow(t)
	var (
		newSession  = search{workload: check.Workload{NewSession: true, Writes: true}, faults: check.Budget{check.Expiry: 1}}
		lostRequest = search{faults: check.Budget{check.LostRequest: 1}}
		secondTry   = search{workload: check.Workload{Timeout: time.Second}, retries: 1}
		deletion    = search{faults: check.Budget{check.Deletion: 1}}
	)
	for _, test := range []struct {
		name, lock string
		edits      []string // pairs of a text and its replacement
		search     search
		kind       cause.Kind // "" for no cause
		line       int
		fix        string
	}{
		{"release after a failed job", "release-called-acquire", nil, newSession, cause.DeletesInRelease, 43, "In release"},
		{"czxid of a former znode", "czxid-not-renewed", nil, newSession, cause.FallingToken, 27, "again for each znode"},
		{"number of a former znode", "czxid-not-renewed", []string{"stat.czxid", "number(my.node)"},
			newSession, cause.FallingToken, 27, "again for each znode"},
		{"token that always falls", "czxid-not-renewed", []string{"stat.czxid", "99 - number(my.node)"},
			newSession, cause.FallingToken, 27, "increases with each holder"},
		{"lost listing", "requeue-on-reconnect", nil, lostRequest, cause.SecondZnode, 27, "lost request"},
		{"count of a failed acquire", "early-count", nil, secondTry, cause.StaleState, 24, "acquire that failed"},
		{"count and znode of a failed acquire", "early-count", []string{"retry(delete, n)", "pass"}, secondTry, "", 0, ""},
		{"deletion that a listing shows", "delete-nobody-lower", nil, deletion, cause.NoZnode, 25, "If the znode is gone"},
		{"deletion that no reply shows", "czxid-not-renewed", nil, deletion, "", 0, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			code, err := os.ReadFile(filepath.Join("testdata", test.lock+".star"))
			if err != nil {
				t.Fatal(err)
			}
			got := test.search.diagnose(t, strings.NewReplacer(test.edits...).Replace(string(code)))
			if got == nil {
				got = new(cause.Report)
			}
			if got.Kind != test.kind || got.Line != test.line || !strings.Contains(got.Fix, test.fix) {
				t.Errorf("got %+v, want %q at line %d, with %q in its fix", got, test.kind, test.line, test.fix)
			}
		})
	}
}
