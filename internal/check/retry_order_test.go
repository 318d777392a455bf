package check

import (
	"testing"

	"lockstep/internal/analysis/findings"
)

func TestRetryingAtOnceCountsAsArriving(t *testing.T) {
	for name, code := range map[string]string{
		"create": `
def acquire(my):
    while not create("lock", EPHEMERAL):
        pass
def release(my):
    delete("lock")
`,
		"two requests": `
def acquire(my):
    while exists("lock") or not create("lock", EPHEMERAL, value = unique()):
        pass
def release(my):
    delete("lock")
`,
		"redis": `
service = "redis"
def acquire(my):
    while not setnx(my.lock, unique()):
        pass
def release(my):
    delete(my.lock)
`,
		"sql": `
service = "database"
def acquire(my):
    while not sql("SELECT pg_try_advisory_lock(1)")[0][0]:
        pass
def release(my):
    sql("SELECT pg_advisory_unlock(1)")
`,
	} {
		t.Run(name, func(t *testing.T) {
			r := mustSearch(t, mustPlan(t, code+"in_order = True\n", 3), Options{})
			if r.Mistake == nil || r.Mistake.Kind != Overtaken {
				t.Fatalf("got %s\nwant a violation of FIFO order", r.Verdict(nil))
			}
			if _, ok := r.Mistake.Run.Findings().First(findings.FIFO); !ok {
				t.Error("the judge of the counterexample finds no violation of FIFO order")
			}
		})
	}
}

func TestReadingBeforeJoiningIsNotArriving(t *testing.T) {
	const code = `
in_order = True
def acquire(my):
    for name in ["a", "b", "c", "a"]:
        exists(name)
    my.node = create("lock-", EPHEMERAL_SEQUENTIAL)
    while by_number(children(), "lock-")[0] != my.node:
        pass
def release(my):
    delete(my.node)
`
	if r := mustSearch(t, mustPlan(t, code, 2), Options{}); r.Status() != Pass {
		t.Errorf("got %s\nwant PASS", r.Verdict(nil))
	}
}
