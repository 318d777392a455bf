package check

import (
	"strings"
	"testing"
	"time"

	"lockstep/internal/analysis/findings"
)

// queueWaiting returns a queue lock whose waiters run the given lines, in which "ahead" is the predecessor's name.
func queueWaiting(lines ...string) string {
	return `
def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    delay = 100
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        ahead = queue[at - 1]
        ` + strings.Join(lines, "\n        ") + `

def release(my):
    delete(my.place)
`
}

// signalLock returns a Redis lock whose waiters run one line, and whose release runs another after it has deleted the key.
func signalLock(wait, signal string) string {
	return `
service = "redis"

def acquire(my):
    while not set(my.lock, my.name, nx = True, px = my.lease):
        ` + wait + `

def release(my):
    delete(my.lock)
    ` + signal + "\n"
}

func TestMissedWakeups(t *testing.T) {
	const (
		pushOne  = `eval("redis.call('del', KEYS[1]) redis.call('lpush', KEYS[1], 1)", ["signal"], [])`
		noSignal = "pass"
	)
	silentRedisson := editedRecipe(t, "redisson", `redis.call("publish", KEYS[2], ARGV[1])`, "")
	for _, test := range []struct {
		name, recipe string
		budget       Budget
		fails, warns bool
	}{
		{name: "long timeout", recipe: queueWaiting("wait(watch(ahead), timeout = 2001)"), fails: true},
		{name: "short timeout", recipe: queueWaiting("wait(watch(ahead), timeout = 2000)"), warns: true},
		{name: "long deadline", fails: true,
			recipe: queueWaiting("gone, over = watch(ahead), deadline(30000)", "while not over.passed and not wait(gone, timeout = 500):", "    pass")},
		{name: "several short timeouts", fails: true,
			recipe: queueWaiting("gone = watch(ahead)", "for _ in range(3):", "    if wait(gone, timeout = 1000):", "        break")},
		{name: "long backoff", recipe: queueWaiting("wait(watch(ahead), timeout = delay)", "delay = min(4 * delay, 6400)"), fails: true},
		{name: "short backoff", recipe: queueWaiting("wait(watch(ahead), timeout = delay)", "delay = min(4 * delay, 1600)"), warns: true},
		{name: "notification of its own request", fails: true, recipe: queueWaiting("wait(watch(ahead), timeout = 3000)",
			"scratch = create('/scratch-', EPHEMERAL_SEQUENTIAL)", "watch(scratch)", "delete(scratch)")},
		{name: "safety timeout", recipe: queueWaiting("gone = watch(ahead)", "if gone:", "    wait(gone, timeout = 60000)"), budget: oneCrash},
		{name: "polling", recipe: queueWaiting("pause(3000)")},
		{name: "pause after a wakeup", recipe: queueWaiting("gone = watch(ahead)", "if gone:", "    wait(gone, timeout = 60000)", "pause(3000)")},

		{name: "pop without a push", recipe: signalLock(`blpop("signal", 5)`, noSignal), fails: true},
		{name: "short pop without a push", recipe: signalLock(`blpop("signal", 1)`, noSignal), warns: true},
		{name: "pop", recipe: signalLock(`blpop("signal", 10)`, pushOne)},
		{name: "pop and pause", recipe: signalLock(`blpop("signal", 10); pause(50)`, pushOne)},
		{name: "pop that recovers within a lease", recipe: signalLock(`blpop("signal", 10)`, pushOne), budget: oneCrash},
		{name: "pop that recovers after many leases", recipe: signalLock(`blpop("signal", 60)`, pushOne), budget: oneCrash, fails: true},

		{name: "release without a message", recipe: silentRedisson, fails: true},
		{name: "subscription and an expiry", recipe: editedRecipe(t, "redisson", "", ""), budget: Budget{Expiry: 1}},
		{name: "subscription and a takeover", recipe: editedRecipe(t, "redisson", "", ""), budget: Budget{Takeover: 1}},
	} {
		t.Run(test.name, func(t *testing.T) {
			p, err := recipePlan(test.recipe, 3)
			if err != nil {
				t.Fatal(err)
			}
			if strings.HasPrefix(test.name, "subscription") { // three clients take seconds
				p = p.LimitClients(2)
			}
			out := mustCheck(t, p, Workload{}, Options{Budget: test.budget, Runs: -1})
			fails := out.Mistake != nil && out.Mistake.idleTime > 2*time.Second
			warns := strings.Contains(strings.Join(out.warnings(), "\n"), "missed wakeup")
			if fails != test.fails || warns != test.warns || out.Holds() == test.fails {
				t.Fatalf("got %s with the warnings %q", out.Verdict(p), out.warnings())
			}
			if fails {
				checkSavedCounterexample(t, out.Mistake)
				if _, ok := out.Mistake.Run.Findings().First(findings.Wakeup); !ok {
					t.Error("the trace of the counterexample shows no missed wakeup")
				}
			}
			if warns && out.Warned() == nil {
				t.Error("the warning has no run")
			}
		})
	}
}

func TestMissedWakeupHidesNoOtherViolation(t *testing.T) {
	p, err := recipePlan(queueWaiting("if wait(watch(ahead), timeout = 60000):", "    return"), 3)
	if err != nil {
		t.Fatal(err)
	}
	if out := mustCheck(t, p, Workload{}, Options{Budget: oneCrash}); out.Mistake == nil || out.Mistake.Kind != TooManyHolders {
		t.Errorf("want two holders, got %s", out.Verdict(p))
	}
}
