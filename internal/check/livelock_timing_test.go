package check

import (
	"strings"
	"testing"
)

// The junior client withdraws for a second, in which the senior one acquires the lock unless a request takes that long.
func TestNoRequestOutlastsALongSleep(t *testing.T) {
	const health = "def health():\n    while True:\n        pause(5000)\n        exists('/')\ndef acquire(my):\n    background(health)"
	senior := readBase(t, "search/ok-senior-waits-untimed").Inlined() + "\ndef give_up(my):\n    release(my)"
	for name, c := range map[string]struct {
		from, to string
		want     Status
	}{
		"untimed wait":      {"", "", Pass},
		"timed wait":        {"wait(w)", "wait(w, timeout = 5000)", Pass},
		"wait with a limit": {"wait(w)", "wait(w, timeout = 5000) or fail('late')", Pass},
		"no wait":           {"wait(w)", "pass", Pass},
		"health check":      {"def acquire(my):", health, Pass},
		"no pause":          {"pause(1000)", "pass", Fail},
		"short pause":       {"pause(1000)", "pause(1)", Fail},
		"senior pauses too": {"wait(w)", "wait(w); pause(1000)", Fail},
		"pause comes first": {"delete(my.name)\n            pause(1000)", "pause(1000); delete(my.name)", Fail},
	} {
		t.Run(name, func(t *testing.T) {
			p := mustPlan(t, strings.Replace(senior, c.from, c.to, 1), 2)
			r := mustSearch(t, p, Options{})
			if r.Status() != c.want {
				t.Errorf("got %s\nwant %s", r.Verdict(p), c.want.Label())
			}
			if c.want == Pass && !r.slowLivelock {
				t.Error("the pass does not assume a fast network")
			}
		})
	}
}

// c1 and c2 keep waking each other, so one of them always waits for a message. The pause of c3 must end all the same.
func TestRestlessClientsDoNotStopTheClocks(t *testing.T) {
	const passesBall = `while True:
    if my.name == "c3":
        pause(1000)
        continue
    names, changed = watch_children()
    if my.name == "c1" and not names:
        create("ball", PERSISTENT)
    elif my.name == "c2" and names:
        delete("ball")
    wait(changed)`
	wantViolation(t, mustPlan(t, ownerLock(passesBall, deletesOwner), 3), Options{}, Stuck)
}
