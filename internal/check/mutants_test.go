package check

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/recipe"
	"lockstep/scenarios"
)

// lineMutations are substitutions that introduce a bug into one line of a recipe.
var lineMutations = []struct{ from, to string }{
	{"== 0", "!= 0"}, {"== 0", "<= 1"}, {"at - 1", "at"}, {"at - 1", "0"}, {"if departure", "if not departure"}, {"if my.place", "if not my.place"},
	{"if not surely", "if surely"}, {"surely(delete, my.place)", "attempt(delete, my.place)"}, {"surely(delete, my.place)", "exists(my.place)"},
	{"EPHEMERAL_SEQUENTIAL", "PERSISTENT_SEQUENTIAL"}, {"EPHEMERAL_SEQUENTIAL", "EPHEMERAL"}, {"while True", "for again in range(2)"},
	{"by_number(children(), \"lock-\")", "sorted(children())"},
}

// mutants returns the variants of a recipe in which one line is removed or mutated, keyed by line number and new code.
func mutants(text string) map[string]string {
	all := map[string]string{}
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		code := strings.TrimSpace(strings.Split(line, "#")[0])
		if code == "" || strings.HasPrefix(code, `"""`) {
			continue
		}
		mutant := func(line string) {
			changed := append(append(append([]string{}, lines[:i]...), line), lines[i+1:]...)
			all[fmt.Sprintf("%02d %s", i+1, strings.TrimSpace(strings.Split(line, "#")[0]))] = strings.Join(changed, "\n")
		}
		mutant(strings.Replace(line, code, "pass", 1))
		for _, c := range lineMutations {
			if strings.Contains(code, c.from) {
				mutant(strings.Replace(line, c.from, c.to, 1))
			}
		}
	}
	return all
}

// harmlessMutants maps each mutant that has no bug to the reason.
var harmlessMutants = map[string]string{
	"03 pass":                        "in_order only declares FIFO order, which the lock still provides",
	"11 queue = sorted(children())":  "all names have the same prefix, so the order is the same",
	"15 departure = watch(queue[0])": "watching the first znode only causes unnecessary wakeups",
	"17 pass":                        "it polls instead of waiting",
	"22 pass":                        "no client deletes another's znode, so the error never occurs",
}

// Every mutant of the queue recipe must either fail the check or be listed in harmlessMutants.
func TestQueueMutantsAreDetected(t *testing.T) {
	text, err := recipe.Library("queue.star")
	if err != nil {
		t.Fatal(err)
	}
	found := 0
	for name, script := range mutants(text) {
		if _, err := recipe.Parse(recipe.Source{File: "mutant.star", Text: script}, recipe.Library); err != nil {
			continue // the mutant does not compile
		}
		detected := false
		for _, bounds := range []struct {
			clients int
			Budget
		}{{3, Budget{Crash: 1, LostRequest: 1}}, {4, Budget{Crash: 2}}, {2, Budget{LostRequest: 2}}} {
			s, err := scenarios.Parse("mutant.yaml", fmt.Appendf(nil, "title: Mutant\nchapter: Mutants\ngoal: See it.\nprocesses: %d\nscript: [start: all]\nlock: |\n  %s",
				bounds.clients, strings.ReplaceAll(script, "\n", "\n  ")))
			if err != nil {
				t.Fatal(err)
			}
			r := mustSearch(t, mustBind(t, s, 0), Options{Budget: bounds.Budget, MostStates: 20_000})
			detected = detected || r.Mistake != nil
		}
		if reason := harmlessMutants[name]; detected == (reason != "") {
			t.Errorf("%s: violation found = %v; %s", name, detected, reason)
		} else if detected {
			found++
		}
	}
	if found < 15 {
		t.Errorf("%d mutants were found, want at least 15", found)
	}
}
