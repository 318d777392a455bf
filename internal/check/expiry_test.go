package check

import (
	"strings"
	"testing"
)

func TestExpiryDoesNotExcuseErrorsOfOtherClients(t *testing.T) {
	const seeksOwnZnode = "if my.node not in names: fail('expired')\n        if min" // as a waiter must in a new session
	recipe := strings.Replace(readBase(t, "search/expiry-excuses-others").Inlined(), "if min", seeksOwnZnode, 1)
	for _, w := range []Workload{{}, {NewSession: true}} {
		p := w.Apply(mustPlan(t, recipe, 2))
		o := Options{Budget: oneExpiry}
		for engine, r := range map[string]*Result{"search": mustSearch(t, p, o), "random runs": checkWithRandomRuns(t, p, w, o, 200)} {
			if r.Mistake == nil || r.Mistake.Kind != UnexpectedError {
				t.Fatalf("%s, %+v: %s", engine, w, r.Verdict(p))
			}
			checkSavedCounterexample(t, r.Mistake)
			if report := r.Mistake.Run.Findings(); len(report.Violations()) == 0 {
				t.Errorf("%s, %+v: the run has no violation: %+v", engine, w, report.Findings)
			}
		}
		if e := explore(t, p, oneExpiry, 4000); e.bug == nil || e.bug.kind != UnexpectedError {
			t.Errorf("%+v: after %d states, the explorer has found %v, want an error", w, e.states, e.bug)
		}
	}
}

func TestErrorsThatAnExpiryExplains(t *testing.T) {
	leavesMarker := readBase(t, "search/expiry-excuses-others").Inlined()
	exercise := mustPlan(t, leavesMarker, 2)
	exercise.Exercise.Ask = "Fix it."
	ephemeralMarker := strings.Replace(leavesMarker, `"/owner", value`, `"/owner", EPHEMERAL, value`, 1)
	const checksLease = `def acquire(my):
    while not create("owner", ttl = 9000):
        pause(100)
def release(my):
    if not delete("owner"):
        fail("the lease has expired")`
	o := Options{Budget: oneExpiry}
	for name, r := range map[string]*Result{
		"own error": mustSearch(t, mustPlan(t, ephemeralMarker, 2), o),
		"lease":     mustSearch(t, mustPlan(t, checksLease, 2), o),
		"exercise":  mustSearch(t, exercise, o),
	} {
		if r.Mistake != nil || !r.sawFaultError {
			t.Errorf("%s: got %s\nwant an error that the fault explains", name, r.Verdict(nil))
		}
	}
}

func TestErrorAfterALateReleaseDoesNotHideTwoHolders(t *testing.T) {
	out := mustCheck(t, builtInPlan(t, "herd", 3), Workload{NewSession: true}, Options{Budget: oneExpiry})
	if out.Mistake == nil || out.Mistake.Kind != TooManyHolders {
		t.Errorf("got %s\nwant two holders", out.Verdict(out.Plan))
	}
}
