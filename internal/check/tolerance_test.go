package check

import (
	"strings"
	"testing"

	"lockstep/internal/recipe"
)

// editedRecipe returns a built-in recipe in which the first occurrence of from is replaced.
func editedRecipe(t *testing.T, name, from, to string) string {
	t.Helper()
	r, _ := recipe.Find(name)
	if !strings.Contains(r.Inlined(), from) {
		t.Fatalf("%s does not contain %q", name, from)
	}
	return strings.Replace(r.Inlined(), from, to, 1)
}

// After a lost reply, this lock commits its row, and every other client fails with a duplicate key from then on.
func TestLostReplyDoesNotExcuseErrorsOfOtherClients(t *testing.T) {
	p, err := recipePlan(editedRecipe(t, "table-connection", "begun = begun and got != LOST", "pass"), 2)
	if err != nil {
		t.Fatal(err)
	}
	o := Options{Budget: Budget{LostReply: 1}}
	for engine, r := range map[string]*Result{"search": mustSearch(t, p, o), "random runs": checkWithRandomRuns(t, p, Workload{}, o, 200)} {
		if r.Mistake == nil || r.Mistake.Kind != UnexpectedError {
			t.Fatalf("%s: %s", engine, r.Verdict(p))
		}
		checkSavedCounterexample(t, r.Mistake)
	}
}

func TestToleratedBehaviorIsListedOnlyWhenItOccurs(t *testing.T) {
	const livelock, handover, faultError, permit = "pauses of 50ms or more", "a waiter needed at least", "error after a fault", "no permit is left"
	builtIn := func(name string) string { return editedRecipe(t, name, "", "") }
	for _, test := range []struct {
		name, recipe string
		budget       Budget
		want         string
	}{
		{"backoff", readBase(t, "retries/backoff").Inlined(), noFaults, livelock},
		{"delayed release", editedRecipe(t, "redis", `"del", KEYS[1]`, `"pexpire", KEYS[1], 3000`), noFaults, handover},
		{"lost request", builtIn("queue"), oneLostRequest, faultError},
		{"semaphore", builtIn("semaphore"), noFaults, permit},
		{"queue", builtIn("queue"), oneCrash, ""},
		{"redis", builtIn("redis"), oneCrash, ""},
		{"redis-wait", builtIn("redis-wait"), noFaults, ""},
	} {
		out := checkText(t, test.recipe, Workload{}, Options{Budget: test.budget, Runs: -1})
		got := strings.Join(append(out.assumptions(), out.warnings()...), "\n")
		for _, text := range []string{livelock, handover, faultError, permit} {
			if strings.Contains(got, text) != (text == test.want) {
				t.Errorf("%s: want only %q, but the assumptions and warnings are:\n%s", test.name, test.want, got)
			}
		}
	}
}

func TestSurveyListsWhatAnyCaseTolerated(t *testing.T) {
	p := builtInPlan(t, "queue", 2)
	outcomes := []*LockVerdict{mustCheck(t, p, Workload{}, Options{Runs: -1}), mustCheck(t, p, Workload{}, Options{Budget: oneLostRequest, Runs: -1})}
	outcomes[1].slowLivelock = true
	var lines []string
	for _, d := range SurveyDetails(p, outcomes) {
		lines = append(lines, d.Lines...)
	}
	if got := strings.Join(lines, "\n"); !strings.Contains(got, "The network is fast") || outcomes[0].slowLivelock {
		t.Errorf("only the survey should mention the livelock:\n%s", got)
	}
	const general = "error after a fault"
	if strings.Contains(strings.Join(lines, "\n"), general) || !strings.Contains(strings.Join(NewReport(outcomes[1], 0).Assumptions, "\n"), general) {
		t.Errorf("only JSON should have an assumption that holds for every lock, got %q", lines)
	}
}
