package caveat

import (
	"fmt"
	"slices"
	"testing"

	"lockstep/scenarios"
)

var queueUp = []string{"start: c1", "until: settled", "start: c2", "until: settled"}

// firstLineAfterQueueUp is the line of the step that follows queueUp in the file that parse writes.
const firstLineAfterQueueUp = 8

func TestPrematureStepAndItsRemedy(t *testing.T) {
	for _, c := range []struct{ lock, before, step, action, state string }{
		{"queue", "release: c1", "expect: c2.holds", "expect", "settled"},
		{"herd", "release: holder", "expect: holders == [c2]", "expect", "settled"},
		{"queue", "release: c1", "release: holder", "release", "settled"},
		{"queue", "release: c1", "crash: holder", "crash", "settled"},
		{"queue", "crash: c1", "expect: c2.holds", "expect", "ended"},
		{"redis", "crash: c1", "expect: c2.holds", "expect", "ended"},
	} {
		got := caveatsOf(t, parse(t, c.lock, slices.Concat(queueUp, []string{c.before, c.step})...))
		want := fmt.Sprintf("The “%s” step at line %d of t.yaml comes too early. It succeeds if you add “- until: %s” before it.",
			c.action, firstLineAfterQueueUp+1, c.state)
		if got != want {
			t.Errorf("%+v: got %q", c, got)
		}
		fixed := parse(t, c.lock, slices.Concat(queueUp, []string{c.before, "until: " + c.state, c.step})...)
		if r, err := scenarios.Count(t.Context(), bind(t, fixed), 0); err != nil || !r.OK() {
			t.Errorf("%+v, with the remedy: error %v, result %+v", c, err, r)
		}
	}
}

func TestPrematureStepInRepeat(t *testing.T) {
	got := caveatsOf(t, parse(t, "queue", "repeat: 2\n    do:\n      - start: next\n      - expect: c1.holds"))
	if want := "The “expect” step at line 7 of t.yaml comes too early. It succeeds if you add “- until: settled” before it."; got != want {
		t.Errorf("got %q", got)
	}
}

func TestNoWaitIsAdvisedUnlessItHelps(t *testing.T) {
	for _, c := range []struct {
		why, lock string
		steps     []string
	}{
		{"it never becomes true", "queue", []string{"release: c1", "expect: c1.holds"}},
		{"the lock is deadlocked", "persistent", []string{"crash: c1", "expect: c2.holds"}},
		{"the next step would fail", "queue", []string{"release: c1", "expect: c2.holds", "expect: c2.waits"}},
	} {
		s := parse(t, c.lock, slices.Concat(queueUp, c.steps)...)
		if r, err := scenarios.Count(t.Context(), bind(t, s), 0); err != nil || r.OK() {
			t.Fatalf("%s: error %v, result %+v; want a failed expectation", c.why, err, r)
		}
		if got := caveatsOf(t, s); got != "" {
			t.Errorf("%s, but got %q", c.why, got)
		}
	}
}
