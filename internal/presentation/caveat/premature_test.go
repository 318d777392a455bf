package caveat

import (
	"context"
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
		if r, err := scenarios.RunInSimulator(t.Context(), bind(t, fixed), 0); err != nil || !r.OK() {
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
		if r, err := scenarios.RunInSimulator(t.Context(), bind(t, s), 0); err != nil || r.OK() {
			t.Fatalf("%s: error %v, result %+v; want a failed expectation", c.why, err, r)
		}
		if got := caveatsOf(t, s); got != "" {
			t.Errorf("%s, but got %q", c.why, got)
		}
	}
}

// In flow style, the steps of a script share a line. Only the one that fails may be named.
func TestPrematureStepAmongOthersOnItsLine(t *testing.T) {
	for _, c := range []struct{ steps, action string }{
		{"release: c1, release: holder", "release"},
		{"crash: c3, release: c1, crash: holder", "crash"},
		{"expect: c1.holds, release: c1, expect: c2.holds", "expect"},
	} {
		text := "lock: queue\nprocesses: 3\nscript: [start: all, until: settled, " + c.steps + "]\n"
		s, err := scenarios.Parse("t.yaml", []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		want := fmt.Sprintf("The “%s” step at line 3 of t.yaml comes too early. It succeeds if you add “- until: settled” before it.", c.action)
		if got := caveatsOf(t, s); got != want {
			t.Errorf("%s: got %q, want %q", c.steps, got, want)
		}
	}
}

func TestPrematureStepIsFoundWhateverItsFailureSays(t *testing.T) {
	p, r := runPrematureRelease(t)
	want := Of(t.Context(), p, r)
	for i := range r.Expectations {
		r.Expectations[i].Text = "reworded"
	}
	if got := Of(t.Context(), p, r); len(got) != 1 || !slices.Equal(got, want) {
		t.Errorf("got %q, want the one caveat %q", got, want)
	}
}

func TestTrialsStopWhenCanceled(t *testing.T) {
	p, r := runPrematureRelease(t)
	ctx, cancel := context.WithCancel(t.Context())
	if got := Of(ctx, p, r); len(got) != 1 {
		t.Fatalf("got %q, want one caveat", got)
	}
	cancel()
	if got := Of(ctx, p, r); got != nil {
		t.Errorf("a trial ran after the cancellation, and gave %q", got)
	}
}

func runPrematureRelease(t *testing.T) (*scenarios.Plan, *scenarios.Result) {
	t.Helper()
	p := bind(t, parse(t, "queue", slices.Concat(queueUp, []string{"release: c1", "release: holder"})...))
	r, err := scenarios.RunInSimulator(t.Context(), p, 0)
	if err != nil {
		t.Fatal(err)
	}
	return p, r
}
