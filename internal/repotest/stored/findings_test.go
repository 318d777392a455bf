package stored

import (
	"fmt"
	"io/fs"
	"os"
	"slices"
	"testing"

	"lockstep/internal/analysis/findings"
	"lockstep/scenarios"
)

// checkJudged checks that the findings of a released trace account for the overlaps, the loss and the waiters in its result.
func checkJudged(t *testing.T, r *scenarios.Recording) {
	t.Helper()
	report := r.Findings()
	_, overlaps := report.First(findings.Exclusion)
	_, losesUpdate := report.First(findings.LostUpdate)
	if overlaps != (len(r.Result.Violations) > 0) || losesUpdate != (r.Result.Account.Lost > 0) || len(report.Waits) < len(r.Result.Waiting) {
		t.Errorf("the findings are %+v, but the result is %+v", report, r.Result)
	}
}

// checkSameFindings compares the judgment of a released trace, which does not say how its run ended, with that of a new run.
func checkSameFindings(t *testing.T, released, current *scenarios.Recording) {
	t.Helper()
	if got, want := describeFindings(released), describeFindings(current); !slices.Equal(got, want) {
		t.Errorf("the released trace has the findings %q, but a new run has %q", got, want)
	}
}

// The file does not list the promises of its exercise.
func TestReleasedCounterexampleKeepsItsGoal(t *testing.T) {
	plan := must(must(scenarios.Find("testdata/0da75be7/unfair-counterexample.yaml"))(t).Bind(nil))(t)
	r := must(scenarios.Record(t.Context(), plan, 0, nil, nil))(t)
	if found := r.Findings().Violations(); len(found) != 1 || found[0].Kind != findings.FIFO {
		t.Errorf("got %+v, want an overtaking", found)
	}
}

// Together, the files in a release's directory "promises" use every promise.
func TestReleasedPromises(t *testing.T) {
	t.Parallel()
	list := func(dir string) []string { return must(fs.Glob(os.DirFS(dir), "promises/*.yaml"))(t) }
	checkTables(t, "promises.tsv", list, func(t *testing.T, dir, name string) string {
		r := recordFile(t, dir+name)
		return fmt.Sprintf("%s findings=%q", describeRun(r), describeFindings(r))
	})
}

func describeFindings(r *scenarios.Recording) (all []string) {
	for _, f := range r.Findings().Findings {
		all = append(all, fmt.Sprintf("%s %s %v", f.Status, f.Kind, f.Clients))
	}
	return all
}
