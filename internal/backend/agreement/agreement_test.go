package agreement_test

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/backend/agreement"
	"lockstep/internal/repotest/tracelaws/realruns"
	"lockstep/scenarios"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// Runs on real servers mostly wait, so TestMain allows more parallel tests than there are processors.
func TestMain(m *testing.M) {
	flag.Set("test.parallel", "8")
	os.Exit(realruns.Check(m.Run))
}

func mustLesson(t *testing.T, name string) *scenarios.Scenario {
	t.Helper()
	s, err := scenarios.Lesson(name)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func bindLesson(t *testing.T, name string, values map[string]string) *scenarios.Plan {
	t.Helper()
	p, err := mustLesson(t, name).Bind(values)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func formatReport(r *agreement.Report, onlyDifferences bool) string {
	var b strings.Builder
	r.Fprint(&b, onlyDifferences)
	return b.String()
}

// Compare detects differences and describes the first.
func TestFirstDifference(t *testing.T) {
	queue := simulate(t, bindLesson(t, "queue", map[string]string{"n": "3"}))
	children := bindLesson(t, "children", map[string]string{"n": "3"})
	r := agreement.Compare(children, simulate(t, children), queue)
	if r.OK() {
		t.Error("runs of different locks agree")
	}
	const first = `c1 exchanged the same messages up to "created lock-0" (simulated at 0.004 s, real at 0.004 s). ` +
		`Next for c1: "getChildren /lock with a watch" at 0.004 s in the simulator, but "getChildren /lock" at 0.004 s on real servers.`
	if r.First != first {
		t.Errorf("got  %s\nwant %s", r.First, first)
	}
	if text := formatReport(r, true); !strings.Contains(text, "✗   getChildren") || strings.Contains(text, "✓") {
		t.Error(text)
	}
}

// A time outside its allowed window is a difference.
func TestExpiryOutsideWindow(t *testing.T) {
	p := bindLesson(t, "session-expiry", nil)
	sim := simulate(t, p)
	if r := agreement.Compare(p, sim, sim); !r.OK() {
		t.Error(formatReport(r, true))
	}
	slow := sim
	slow.Timing = zk.Timing{Timeout: time.Second, Tick: 100 * time.Millisecond} // with this timing, the expiry is far too late
	if r := agreement.Compare(p, sim, slow); r.OK() || !strings.Contains(formatReport(r, true), "more than 1s, at most 1.1s") {
		t.Error(formatReport(r, false))
	}
}

// A row prints the bounds that it checks, which include the tolerance.
func TestPrintedBoundsAreChecked(t *testing.T) {
	p := bindLesson(t, "session-expiry", nil)
	sim := simulate(t, p)
	c1, _ := sim.Trace.NodeNamed("c1")
	client := sim.Trace.Summary().Proc(c1)
	expiry := client.Expired.Sub(client.LastHeard)
	const tick = 500 * time.Millisecond
	timeout := expiry - tick - 100*time.Millisecond // the expiry is 100 ms late
	bounds := func(lower, upper time.Duration) string { return fmt.Sprintf("more than %v, at most %v", lower, upper) }
	simBounds := bounds(sim.Timing.Timeout, sim.Timing.LatestExpiry())
	for _, test := range []struct {
		slack time.Duration
		rule  string
		ok    bool
	}{
		{250 * time.Millisecond, bounds(timeout-250*time.Millisecond, expiry+150*time.Millisecond), true},
		{50 * time.Millisecond, "simulated: " + simBounds + "; real: " + bounds(timeout-50*time.Millisecond, expiry-50*time.Millisecond), false},
		{time.Minute, fmt.Sprint("at most ", timeout+tick+time.Minute), true},
	} {
		real := sim
		real.Timing = zk.Timing{Timeout: timeout, Tick: tick, Slack: test.slack}
		rows := agreement.Compare(p, sim, real).Rows
		row := rows[slices.IndexFunc(rows, func(r agreement.Row) bool { return strings.HasSuffix(r.What, "session expiry") })]
		if row.Rule != test.rule || row.OK != test.ok {
			t.Errorf("tolerance %v: got %q and %v, want %q and %v", test.slack, row.Rule, row.OK, test.rule, test.ok)
		}
	}
}

// slowElection is a backend that delays the messages of all servers after a crash.
type slowElection struct{ *scenarios.Simulation }

func (b slowElection) Inject(f fault.Fault) error {
	err := b.Simulation.Inject(f)
	if f.Kind == fault.Crash {
		for _, server := range []string{"zk1", "zk2", "zk3"} {
			err = errors.Join(err, b.Simulation.Inject(fault.Fault{Kind: fault.Delay, Node: server, By: 300 * time.Millisecond}))
		}
	}
	return err
}

// The runs agree even if the election is slow.
func TestSlowElectionIsNotADifference(t *testing.T) {
	p := bindLesson(t, "leader-failover", nil)
	r, err := agreement.Run(t.Context(), p, 1, func(_ context.Context, s scenarios.Setup) (scenarios.Backend, error) {
		b, err := scenarios.Simulate(s)
		return slowElection{b}, err
	})
	if err != nil {
		t.Fatal(err)
	}
	if !r.OK() || r.Attempt != 1 {
		t.Errorf("attempt %d\n%s", r.Attempt, formatReport(r, true))
	}
}

// If the lock guarantees no order, clients are paired in order of acquisition.
func TestUnorderedClientsArePaired(t *testing.T) {
	race := func(script string) *scenarios.Plan {
		s, err := scenarios.Parse("race.yaml", []byte(`
title: A race
chapter: Tests
goal: Everybody comes at once.
processes: 5
world: {jitter: 20ms}
lock: herd
job: {hold: 1s}
script: [start: all`+script+`]
`))
		if err != nil {
			t.Fatal(err)
		}
		p, err := s.Bind(nil)
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
	p := race("")
	sim, real := simulate(t, p), simulateWithSeed(t, p, 5)
	if fmt.Sprint(sim.Result.Acquired) == fmt.Sprint(real.Result.Acquired) {
		t.Fatal("both seeds gave the same order")
	}
	if r := agreement.Compare(p, sim, real); !r.OK() {
		t.Error(formatReport(r, true))
	}
	late := real
	late.Result = &scenarios.Result{}
	*late.Result = *real.Result
	late.Result.MaxHolders = 2
	const same = `Every client exchanged the same messages in the same order. The runs first differ in "max concurrent holders": 1 simulated, 2 real.`
	if r := agreement.Compare(p, sim, late); r.First != same {
		t.Errorf("got  %s\nwant %s", r.First, same)
	}
	crashed := race(", until: somebody holds, wait: 100ms, crash: holder")
	const first = `c5, which is c4 in the real run, exchanged the same messages up to "created lock-node" (simulated at 0.041 s, real at 0.035 s). ` +
		`Next for c5: "delete lock-node" at 1.041 s in the simulator, but nothing on real servers.`
	if r := agreement.Compare(p, sim, simulateWithSeed(t, crashed, 5)); r.First != first {
		t.Errorf("got  %s\nwant %s", r.First, first)
	}
}

// Expectations are paired correctly even if one run ended early.
func TestExpectationsArePaired(t *testing.T) {
	p := bindLesson(t, "session-expiry", nil)
	sim := simulate(t, p)
	early := sim
	early.Result = &scenarios.Result{}
	*early.Result = *sim.Result
	early.Result.Expectations = append([]scenarios.ExpectationResult{{Text: "until c3 holds", Got: "the run ended first", Line: 55}},
		sim.Result.Expectations[:2]...)
	text := formatReport(agreement.Compare(p, sim, early), true)
	for _, want := range []string{"✗   until c3 holds", "happened  the run ended first", `✗   c1.phase == "failed"`, "passed          not reached"} {
		if !strings.Contains(text, want) {
			t.Errorf("missing %q in\n%s", want, text)
		}
	}
	if strings.Contains(text, "max_holders") {
		t.Errorf("a passing expectation is listed:\n%s", text)
	}
}

// simulate runs a plan in the simulator with seed 1.
func simulate(t *testing.T, p *scenarios.Plan) agreement.Side { return simulateWithSeed(t, p, 1) }

func simulateWithSeed(t *testing.T, p *scenarios.Plan, seed uint64) agreement.Side {
	t.Helper()
	b, err := scenarios.Simulate(p.Setup(seed, true))
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	r, err := scenarios.Run(t.Context(), p, b, seed)
	if err != nil {
		t.Fatal(err)
	}
	return agreement.SideOf(r, b)
}

// Polling may vary between runs, but a lease of another length is a difference.
func TestToleranceForPollingAndLeases(t *testing.T) {
	p := bindLesson(t, "redis-lock", nil)
	sim := simulate(t, p)
	for lease, want := range map[string]string{"10400ms": "", "14s": "time between acquisitions", "60s": "factor of 2"} {
		other := simulate(t, bindLesson(t, "redis-lock", map[string]string{"lease": lease}))
		if other.Result.Messages == sim.Result.Messages {
			t.Fatalf("lease %s: the number of retries did not change", lease)
		}
		if r := agreement.Compare(p, sim, other); r.OK() != (want == "") || !strings.Contains(formatReport(r, true), want) {
			t.Errorf("lease %s:\n%s", lease, formatReport(r, false))
		}
	}
}
