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

	"lockstep/internal/backend"
	"lockstep/realzk"
	"lockstep/realzk/ensemble"
	"lockstep/realzk/ensemble/ensembletest"
	"lockstep/scenarios"
	"lockstep/scenarios/agreement"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// Runs on real servers wait, and compute little: more of them go on at a time than there are processors.
func TestMain(m *testing.M) {
	flag.Set("test.parallel", "8")
	os.Exit(m.Run())
}

// quick are values that make a lesson shorter: as little as it allows, and not less than a busy machine stands. Where
// servers break, sessions keep their timeout: a client that looks for a server tries for one second and pauses for
// another, and would lose a session of two by chance.
func quick(t *testing.T, name string) map[string]string {
	values, shorter := map[string]string{}, map[string]time.Duration{"timeout": 2 * time.Second, "tick": tick}
	if bind(t, name, nil).BreaksServers() {
		delete(shorter, "timeout")
	}
	for _, p := range lesson(t, name).Params {
		if short, ok := shorter[p.Name]; ok {
			if least, ok := p.Min.(time.Duration); ok {
				short = max(short, least)
			}
			values[p.Name] = short.String()
		}
	}
	return values
}

const tick = 500 * time.Millisecond

// Every lesson runs on three real servers as it runs in the simulated world.
func TestLessonsAgree(t *testing.T) {
	t.Parallel()
	plans := map[time.Duration][]*scenarios.Plan{} // by the servers' tick, which some lessons do not leave open
	for _, name := range scenarios.Names() {
		p := bind(t, name, quick(t, name))
		plans[p.World.Tick] = append(plans[p.World.Tick], p)
	}
	for tick, plans := range plans {
		t.Run(fmt.Sprint("tick ", tick), func(t *testing.T) {
			t.Parallel()
			allAgree(t, plans, ensembletest.Start(t, ensemble.Config{Servers: 3, TickTime: tick}))
		})
	}
}

// allAgree runs plans at the same time, and then those alone that break servers.
func allAgree(t *testing.T, plans []*scenarios.Plan, e *ensemble.Ensemble) {
	var breaking []*scenarios.Plan
	t.Run("together", func(t *testing.T) {
		for _, p := range plans {
			if p.BreaksServers() {
				breaking = append(breaking, p)
				continue
			}
			t.Run(p.Scenario.Name(), func(t *testing.T) {
				t.Parallel()
				agrees(t, p, e)
			})
		}
	})
	for _, p := range breaking {
		t.Run(p.Scenario.Name(), func(t *testing.T) {
			if err := e.AwaitReady(t.Context()); err != nil {
				t.Fatal(err)
			}
			agrees(t, p, e)
		})
	}
}

// The message counts agree for many contenders, and the repaired recipe agrees too.
func TestCountsAgree(t *testing.T) {
	t.Parallel()
	e := ensembletest.Start(t, ensemble.Config{Servers: 1, TickTime: 500 * time.Millisecond})
	type run struct {
		name   string
		values map[string]string
	}
	runs := []run{{"predecessor-died", map[string]string{"fixed": "true"}}, {"children", map[string]string{"n": "20"}}}
	for _, n := range []int{2, 10, 50} {
		for _, name := range []string{"herd", "queue"} {
			runs = append(runs, run{name, map[string]string{"n": fmt.Sprint(n)}})
		}
	}
	for _, r := range runs {
		t.Run(fmt.Sprint(r.name, r.values), func(t *testing.T) {
			t.Parallel()
			agrees(t, bind(t, r.name, r.values), e)
		})
	}
}

func lesson(t *testing.T, name string) *scenarios.Scenario {
	t.Helper()
	s, err := scenarios.Lesson(name)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func bind(t *testing.T, name string, values map[string]string) *scenarios.Plan {
	t.Helper()
	p, err := lesson(t, name).Bind(values)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// simulatedOnly lists the lessons that cannot run on a real ZooKeeper. All others must run and agree.
var simulatedOnly = []string{
	"failover", "missed-unlock", "redis-delete", "redis-expire", "redis-failover", "redis-lock", "redis-read-write", "redisson-twice",
	"redlock", "redlock-clock", "redlock-error", "redlock-pause", "redlock-restart", "redlock-slow", "table", "table-connection", "watchdog",
}

func agrees(t *testing.T, p *scenarios.Plan, e *ensemble.Ensemble) {
	t.Helper()
	r, err := agreement.Verify(t.Context(), p, 1, func(ctx context.Context, s scenarios.Setup) (scenarios.Backend, error) {
		cfg := backend.ZooKeeperConfig(s, e.Addrs())
		cfg.Machines = e
		return realzk.New(ctx, cfg)
	})
	if slices.Contains(simulatedOnly, p.Scenario.Name()) {
		if !errors.As(err, new(*agreement.LeftOut)) {
			t.Errorf("listed in simulatedOnly, but Verify returned %v", err)
		}
		return
	}
	if err != nil {
		t.Fatal(err)
	}
	if !r.OK() {
		t.Error("\n" + report(r, true))
	}
}

func report(r *agreement.Report, onlyDifferences bool) string {
	var b strings.Builder
	r.Fprint(&b, onlyDifferences)
	return b.String()
}

// A comparison finds what is different, and tells the first of it.
func TestDifferences(t *testing.T) {
	queue := run(t, bind(t, "queue", map[string]string{"n": "3"}))
	children := bind(t, "children", map[string]string{"n": "3"})
	r := agreement.Compare(children, run(t, children), queue)
	if r.OK() {
		t.Error("two locks are the same")
	}
	const first = `c1 exchanged the same messages up to "created lock-0" (simulated at 0.004 s, real at 0.004 s). ` +
		`Next for c1: "getChildren /lock with a watch" at 0.004 s in the simulator, but "getChildren /lock" at 0.004 s on real servers.`
	if r.First != first {
		t.Errorf("got  %s\nwant %s", r.First, first)
	}
	if text := report(r, true); !strings.Contains(text, "✗   getChildren") || strings.Contains(text, "✓") {
		t.Error(text)
	}
}

// Times that break their rule are found, on either side.
func TestTimesHaveRules(t *testing.T) {
	p := bind(t, "session-expiry", nil)
	sim := run(t, p)
	if r := agreement.Compare(p, sim, sim); !r.OK() {
		t.Error(report(r, true))
	}
	slow := sim
	slow.Timing = zk.Timing{Timeout: time.Second, Tick: 100 * time.Millisecond} // it should have expired much earlier
	if r := agreement.Compare(p, sim, slow); r.OK() || !strings.Contains(report(r, true), "more than 1s, at most 1.1s") {
		t.Error(report(r, false))
	}
}

// slowElection is a world in which servers are slow once one of them has crashed.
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

// However long a busy machine needs for an election, the runs agree.
func TestLateElectionAgrees(t *testing.T) {
	p := bind(t, "leader-failover", nil)
	r, err := agreement.Verify(t.Context(), p, 1, func(_ context.Context, s scenarios.Setup) (scenarios.Backend, error) {
		b, err := scenarios.Simulate(s, false)
		return slowElection{b}, err
	})
	if err != nil {
		t.Fatal(err)
	}
	if !r.OK() || r.Attempt != 1 {
		t.Errorf("attempt %d\n%s", r.Attempt, report(r, true))
	}
}

// Where the lock promises no order, those are compared that held as the first, the second and so on.
func TestDifferenceWithoutOrder(t *testing.T) {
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
	sim, real := run(t, p), runWith(t, p, 5)
	if fmt.Sprint(sim.Result.Acquired) == fmt.Sprint(real.Result.Acquired) {
		t.Fatal("chance has decided the same twice")
	}
	if r := agreement.Compare(p, sim, real); !r.OK() {
		t.Error(report(r, true))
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
	if r := agreement.Compare(p, sim, runWith(t, crashed, 5)); r.First != first {
		t.Errorf("got  %s\nwant %s", r.First, first)
	}
}

// An expectation is compared with itself, also if a run has ended early.
func TestExpectationsArePaired(t *testing.T) {
	p := bind(t, "session-expiry", nil)
	sim := run(t, p)
	early := sim
	early.Result = &scenarios.Result{}
	*early.Result = *sim.Result
	early.Result.Expectations = append([]scenarios.ExpectationDone{{Text: "until c3 holds", Got: "the run ended first", Line: 55}},
		sim.Result.Expectations[:2]...)
	text := report(agreement.Compare(p, sim, early), true)
	for _, want := range []string{"✗   until c3 holds", "happened  the run ended first", `✗   c1.phase == "failed"`, "passed          not reached"} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q in\n%s", want, text)
		}
	}
	if strings.Contains(text, "max_holders") {
		t.Errorf("that held:\n%s", text)
	}
}

// run performs a plan in the simulated world.
func run(t *testing.T, p *scenarios.Plan) agreement.Side { return runWith(t, p, 1) }

func runWith(t *testing.T, p *scenarios.Plan, seed uint64) agreement.Side {
	t.Helper()
	b, err := scenarios.Simulate(p.Setup(seed, true), false)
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
