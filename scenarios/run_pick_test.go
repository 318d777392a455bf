package scenarios

import (
	"context"
	"strings"
	"testing"

	"lockstep/internal/service/account"
)

// nonStepper hides a simulation's Take method, so that it looks like a real backend.
type nonStepper struct{ Backend }

// A backend other than the simulator rejects simulator-only steps before any event occurs.
func TestSimulatorOnlyStepsAreRejected(t *testing.T) {
	for step, want := range map[string]string{
		"until: event 57":          "steps.yaml:8:5: until: event 57: event numbers are reproducible only in the simulator",
		"take: {at: c1, from: zk}": "steps.yaml:8:5: take at c1 from zk: only the simulator can",
		"take: next":               "steps.yaml:8:5: take next: only the simulator can",
	} {
		const head = "title: Steps\nchapter: Mine\ngoal: One at a time.\nprocesses: 1\nlock: queue\nscript:\n  - start: c1\n  - "
		s, err := Parse("steps.yaml", []byte(head+step))
		if err != nil {
			t.Fatal(err)
		}
		p, err := s.Bind(nil)
		if err != nil {
			t.Fatal(err)
		}
		world, err := Simulate(p.Setup(1, true))
		if err != nil {
			t.Fatal(err)
		}
		defer world.Close()
		before := world.Trace().Len()
		if _, err := Run(context.Background(), p, nonStepper{world}, 1); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
		if got := world.Trace().Len(); got != before {
			t.Errorf("%s: got %d new events, want 0", step, got-before)
		}
	}
}

// A take step can deliver a message to the protected resource, by its current or its legacy name.
func TestTakeAtResource(t *testing.T) {
	for _, name := range []string{account.Name, "resource"} {
		checkTakeAt(t, name)
	}
}

func checkTakeAt(t *testing.T, name string) {
	t.Helper()
	const file = `title: Steps
chapter: Mine
goal: One at a time.
processes: 1
lock: queue
job: {writes: true}
script:
  - start: c1
  - until: c1 holds
  - take: {at: NAME, from: c1}
  - release: c1
`
	s, err := Parse("steps.yaml", []byte(strings.Replace(file, "NAME", name, 1)))
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	if r := mustRecord(t, p).Result; r.Writes.Accepted != 1 {
		t.Errorf("writes: %+v", r.Writes)
	}
}
