package check

import (
	"os"
	"regexp"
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
				if r.Mistake == nil || r.Mistake.Kind != want {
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
	for name, want := range map[string]string{"order-filtered": "a second round (2 clients, no faults)", "stop": "does not come back"} {
		report := NewReport(checkText(t, environmentRecipe(t, name), Workload{}, Options{Runs: -1}), 0)
		if got := strings.Join(append(report.AlsoTried, report.Assumptions...), "\n"); !strings.Contains(got, want) {
			t.Errorf("%s: the report lacks %q:\n%s", name, want, got)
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

func TestPassListsTheCallsAtWhichKazooRaises(t *testing.T) {
	polling := environmentRecipe(t, "get-missing")
	const read = "data, stat = get(my.head, stat = True)"
	for _, test := range []struct{ name, code, want string }{
		{"get", polling, `missing for get at \S+:6\. .* kazoo raises NoNodeError`},
		{"watch_data", strings.Replace(polling, read, "data, stat, _ = watch_data(my.head)", 1), `missing for get at \S+:6\.`},
		{"set", strings.Replace(polling, "pause(2000)", `pause(2000 if set("/nothing", "") else 1000)`, 1), `and set at \S+:9\.`},
		{"delete", polling + "    delete(my.head)\n", `and delete at \S+:13\.`},
		{"exists", editedRecipe(t, "queue", "", ""), ""}, // kazoo's exists returns None too
	} {
		out := checkText(t, test.code, Workload{}, Options{Runs: -1})
		got := strings.Join(NewReport(out, 0).Assumptions, "\n")
		mentionsKazoo := strings.Contains(got, "kazoo")
		if !out.Holds() || mentionsKazoo != (test.want != "") || !regexp.MustCompile(test.want).MatchString(got) {
			t.Errorf("%s: got %s\n%s\nwant a pass that assumes %q", test.name, out.Verdict(out.Plan), got, test.want)
		}
	}
}
