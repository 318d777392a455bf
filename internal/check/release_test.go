package check

import (
	"strings"
	"testing"

	"lockstep/scenarios"
)

const leakySemaphore = `service = "redis"
places = 2

def share(my):
    return 1

def acquire(my):
    while True:
        for slot in ["a", "b"]:
            if set(my.lock + slot, "taken", nx = True, px = my.lease):
                return
        pause(200)

def release(my):
    pass
`

func TestReleaseMustFreeTheLock(t *testing.T) {
	empty := func(name string) string {
		return editedRecipe(t, name, "def release(my):", "def release(my):\n    pass\n\ndef unused(my):")
	}
	for _, test := range []struct {
		name, recipe string
		budget       Budget
	}{
		{"redis", empty("redis"), oneCrash},
		{"needs fencing too", empty("redis"), Budget{Expiry: 1}},
		{"long lease", strings.Replace(empty("redis"), "px = my.lease", "ex = 3600", 1), noFaults},
		{"extended lease", editedRecipe(t, "redis", `"del", KEYS[1]`, `"pexpire", KEYS[1], 20000`), noFaults},
		{"several masters", empty("redlock"), noFaults},
		{"semaphore", leakySemaphore, noFaults},
		{"row", empty("table-lease"), noFaults},
		{"only readers", editedRecipe(t, "redis-readwrite", "def release(my):", "def release(my):\n    if my.mode == \"read\":\n        return"), noFaults},
	} {
		t.Run(test.name, func(t *testing.T) {
			out := checkText(t, test.recipe, Workload{}, Options{Budget: test.budget, Runs: -1})
			if out.Mistake == nil || out.Mistake.symptom != notReleased {
				t.Fatal(out.Verdict(out.Plan))
			}
			if r := out.Mistake.Run.Result; len(r.Acquired) != len(out.Plan.Processes)-1 {
				t.Errorf("%v acquired the lock, want all but the last client", r.Acquired)
			}
			checkSavedCounterexample(t, out.Mistake)
		})
	}
}

// A timed run can end before the latecomer starts, and then says nothing about the release.
func TestHandoverWithoutLatecomer(t *testing.T) {
	recipe := editedRecipe(t, "redis", "    while True:", "    while True:\n        pause(200)\n    while True:")
	p := randomRunPlan(checkText(t, recipe, Workload{}, Options{Runs: -1}).Plan, &Options{})
	acquire := scenarios.JobTask{Does: "acquire"}
	h := handover{plan: p, earlier: 1, first: acquire, late: acquire, hold: briefHold, timeout: maxHandover}
	if wait, ok := h.wait(t.Context()); ok {
		t.Errorf("the latecomer waited for %v", wait)
	}
}

func TestSlowLockIsNotBlamedOnItsRelease(t *testing.T) {
	for name, recipe := range map[string]string{
		"slow acquire": editedRecipe(t, "redis", "    while True:", "    pause(3000)\n    while True:"),
		"slow release": editedRecipe(t, "redis", "def release(my):", "def release(my):\n    pause(2000)"),
		"slow release, and a waiter that sleeps for the TTL": strings.Replace(
			editedRecipe(t, "redis", "def release(my):", "def release(my):\n    pause(500)"), "pause(200)", "pause(max(1, pttl(my.lock)))", 1),
		"rare polls":      editedRecipe(t, "redis", "pause(200)", "pause(30000)"),
		"shortened lease": editedRecipe(t, "redis", `"del", KEYS[1]`, `"pexpire", KEYS[1], 3000`),
	} {
		if out := checkText(t, recipe, Workload{}, Options{Runs: -1}); out.Status() != Pass {
			t.Errorf("%s: %s", name, out.Verdict(out.Plan))
		}
	}
}
