package scenarios

import (
	"fmt"
	"strings"
	"testing"
)

// Invariants are evaluated whenever a client's state changes, and the result reports when one first became false.
func TestInvariants(t *testing.T) {
	for text, want := range map[string]string{
		"not (A.holds and B.holds)":         "true true",
		"not (A.holds and B.waits)":         "false false at 0.008 s, after event 40",
		"B.phase != 'not started'":          "false false at 0.000 s, after event 2",
		"not A.crashed or B.phase == state": "false false at 0.008 s, after event 42",
		"state == 'holding'":                "true true",
		"int(A.phase) > 0":                  "false invalid operation: int(not started)",
	} {
		p := mustBind(t, mustParse(t, minimalScenario("params: {state: holding}\nalways: [\""+text+"\"]\n", "  - until: settled\n  - crash: A\n")), nil)
		counted, err := RunInSimulator(t.Context(), p, 1)
		if err != nil {
			t.Fatal(err)
		}
		stepped := startSteppedRun(t, p)
		takeSteps(t, stepped, allSteps)
		for _, r := range []*Result{counted, stepped.Result()} {
			if len(r.Expectations) != 1 {
				t.Fatalf("%s: %+v", text, r.Expectations)
			}
			if e := r.Expectations[0]; e.Text != "always "+text || !strings.HasPrefix(fmt.Sprint(e.OK, " ", e.Got), want) {
				t.Errorf("%s: %+v, want %s", text, e, want)
			}
		}
	}
	for text, want := range map[string]string{
		"max_holders == 1":  "max_holders is not available until the run ends; expected a client's .phase, .view, .holds, .waits or .crashed",
		"A.acquired_ms > 0": "undefined: A.acquired_ms; expected phase, view, holds, waits or crashed",
		"A.phase":           "the expression returns a string; expected a boolean",
	} {
		if _, err := Parse("test.yaml", []byte(minimalScenario("always: ["+text+"]\n", ""))); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", text, err, want)
		}
	}
}
