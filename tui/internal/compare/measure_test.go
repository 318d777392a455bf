package compare

import (
	"strings"
	"testing"

	"lockstep/internal/presentation/chart"
	"lockstep/scenarios"
)

// A lock that admits two holders must not get a bar, which would make it look cheap.
func TestViolationHasNoRequestCount(t *testing.T) {
	s, err := scenarios.Parse("paused.yaml", []byte(`title: Paused
chapter: Test
goal: The holder outlasts its session.
params:
  n: {default: 2, about: number of clients}
processes: = n
lock: queue
script:
  - start: all
  - until: settled
  - pause: c1
  - wait: 1m
`))
	if err != nil {
		t.Fatal(err)
	}
	cost, err := Simulated("paused", s, nil, 1).Measure(t.Context(), 2)
	if err == nil || !strings.Contains(err.Error(), "does not complete correctly") {
		t.Errorf("got the cost %v and the error %v", cost, err)
	}
}

func TestRunWithoutALockHasNoRequestCount(t *testing.T) {
	s, err := scenarios.Lesson("discovery")
	if err != nil {
		t.Fatal(err)
	}
	if cost, err := Simulated("discovery", s, nil, 1).Measure(t.Context(), 3); err != chart.ErrIncomparable {
		t.Errorf("got the cost %v and the error %v", cost, err)
	}
}

func TestRunWithRoundsHasARequestCount(t *testing.T) {
	s, err := scenarios.Parse("rounds.yaml", []byte(`params:
  n: {default: 2, about: number of clients}
processes: = n
lock: queue
job: {rounds: 2, hold: 10ms}
script: [start: all, wait: 5s]
`))
	if err != nil {
		t.Fatal(err)
	}
	if cost, err := Simulated("rounds", s, nil, 1).Measure(t.Context(), 2); err != nil || cost.Requests == 0 {
		t.Errorf("got the cost %v and the error %v", cost, err)
	}
}

func TestOnlyAnEndlessWaitIsADeadlock(t *testing.T) {
	const header = "params: {n: {default: 2, about: number of clients}}\nprocesses: = n\n"
	for rest, want := range map[string]error{
		"lock: queue\nscript: [start: all]":                                             chart.ErrIncomparable, // behind a holder
		"lock: queue\nscript: [start: all, until: c1 holds, release: c1, stop: End.]":   chart.ErrIncomparable, // during a handover
		"lock: persistent\nscript: [start: c1, until: c1 holds, start: all, crash: c1]": chart.ErrStuck,
	} {
		s, err := scenarios.Parse("waiters.yaml", []byte(header+rest))
		if err != nil {
			t.Fatal(err)
		}
		if _, err := Simulated("waiters", s, nil, 1).Measure(t.Context(), 3); err != want {
			t.Errorf("%s: got %v, want %v", rest, err, want)
		}
	}
}
