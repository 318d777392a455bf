package check

import (
	"os"
	"strings"
	"testing"
)

func environmentRecipe(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("testdata/environment/" + name + ".star")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// Each engine must find these bugs on its own, and its counterexample must run as a saved scenario.
func TestEnvironmentDependentBugs(t *testing.T) {
	for name, want := range map[string]ViolationKind{
		"empty-release": Stuck, "timeout-poll": Stuck, "timeout-blocked": Stuck, "order": TooManyHolders, "background": UnexpectedError,
	} {
		t.Run(name, func(t *testing.T) {
			p, err := recipePlan(environmentRecipe(t, name), 2)
			if err != nil {
				t.Fatal(err)
			}
			for engine, r := range map[string]*Result{
				"search": mustSearch(t, p, Options{}), "random runs": checkWithRandomRuns(t, p, Workload{}, Options{}, 60),
			} {
				if r.Mistake == nil || r.Mistake.What != want {
					t.Fatalf("%s: %s", engine, r.Verdict(p))
				}
				checkSavedCounterexample(t, r.Mistake)
			}
		})
	}
}

func TestVariantsAreSavedAndReported(t *testing.T) {
	for _, name := range []string{"second-round", "sequence-digits"} {
		out := checkText(t, environmentRecipe(t, name), Workload{}, Options{Runs: -1})
		if out.Mistake == nil {
			t.Fatalf("%s: %s", name, out.Verdict(out.Plan))
		}
		checkSavedCounterexample(t, out.Mistake)
	}
	for name, want := range map[string]string{"order-filtered": "only in pairs", "stop": "does not come back"} {
		report := NewReport(checkText(t, environmentRecipe(t, name), Workload{}, Options{Runs: -1}), 0)
		if got := strings.Join(report.Assumptions, "\n"); !strings.Contains(got, want) {
			t.Errorf("%s: the assumptions lack %q:\n%s", name, want, got)
		}
	}
}

func TestFailedSecondRoundIsNotCalledATryLock(t *testing.T) {
	out := checkText(t, readBase(t, "bounds/oneshot").Inlined(), Workload{}, Options{Runs: -1})
	if out.Mistake == nil {
		t.Fatal(out.Verdict(out.Plan))
	}
	if hint := Hint(out.Plan, out.Mistake.Run.Trace); hint != "" {
		t.Errorf("got the hint %q for a run with one client", hint)
	}
}
