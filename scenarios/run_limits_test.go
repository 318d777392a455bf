package scenarios

import (
	"context"
	"os"
	"strings"
	"testing"
	"time"

	"lockstep/internal/repotest/tier"
)

// planWithCustomJob returns a plan and a setup in which client c3 calls job before its normal program.
func planWithCustomJob(t *testing.T, keep bool, job func(Process)) (*Plan, Setup) {
	t.Helper()
	s, err := Parse("busy.yaml", []byte("title: A\nchapter: B\ngoal: C\nprocesses: 3\nlock: queue\nscript:\n  - start: all\n  - until: ended\n"))
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	setup := p.Setup(1, keep)
	program := setup.Program
	setup.Program = func(proc Process) {
		if proc.Name() == "c3" {
			job(proc)
		}
		program(proc)
	}
	return p, setup
}

// A client in an infinite loop stops the run with an error that names it.
func TestInfiniteLoopStopsRun(t *testing.T) {
	tier.Slow(t)
	for name, c := range map[string]struct {
		job func(Process)
	}{
		"sends requests": {func(proc Process) {
			for {
				proc.Target().ZK.Exists(Root)
			}
		}},
		"polls the clock": {func(proc Process) {
			for !proc.Passed(proc.Mark(), time.Hour) {
			}
		}},
		"waits on an expired timer": {func(proc Process) {
			for timer := proc.After(time.Second); ; {
				proc.Wait(timer)
			}
		}},
		"sleeps repeatedly": {func(proc Process) {
			for {
				proc.Wait(proc.After(time.Millisecond))
			}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			p, setup := planWithCustomJob(t, false, c.job)
			w, err := Simulate(setup)
			if err != nil {
				t.Fatal(err)
			}
			defer w.Close()
			_, err = Run(context.Background(), p, w, 1)
			if err == nil || !strings.HasPrefix(err.Error(), "busy.yaml:8:5: possible infinite loop: c3 made ") ||
				!strings.Contains(err.Error(), "calls while no client made progress") {
				t.Errorf("got %v", err)
			}
		})
	}
}

// Loops that get slower as they run must be stopped long before the limit on calls, whether or not events are kept.
func TestRunawayRecipes(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct{ service, servers, body, want string }{
		{"zookeeper", "1", `"a" * 1000000; exists("a")`, "steps without returning"},
		{"zookeeper", "1", `create("a", EPHEMERAL_SEQUENTIAL); children(); pause(100)`, "keeps creating znodes"},
		{"zookeeper", "3", `create("a", EPHEMERAL_SEQUENTIAL); children()`, "keeps creating znodes"},
		{"zookeeper", "1", `background(pause, 1000); exists("a")`, "keeps starting background tasks"},
		{"database", "1", `sql("INSERT INTO t VALUES (?)", unique())`, "keeps adding data"},
		{"redis", "1", `set(unique(), "a")`, "keeps adding data"},
	} {
		p := mustBind(t, mustParse(t, "world: {servers: "+c.servers+"}\n"+scenarioPrefix+"|\n  service = '"+c.service+
			"'; table = 't (a TEXT)'\n  def acquire(my):\n    while True: "+c.body+"\n  def release(my): pass\n"), nil)
		_, counted := RunInSimulator(t.Context(), p, 1)
		for _, err := range []error{counted, mustRecord(t, p).Stopped} {
			if err == nil || !strings.Contains(err.Error(), "test.yaml:13:") || !strings.Contains(err.Error(), c.want) {
				t.Errorf("%s: got %v, want %s on line 13", c.body, err, c.want)
			}
		}
	}
}

// A client that renews a lease or polls is not blamed for what another loop adds, however many calls it makes.
func TestRunawayErrorBlamesTheLoopThatAdds(t *testing.T) {
	tier.Slow(t)
	renewal, err := os.ReadFile("testdata/loops/abandoned-renewal.yaml")
	if err != nil {
		t.Fatal(err)
	}
	twoLoops := func(service, innocent, adding string) string {
		return scenarioPrefix + "|\n  service = '" + service + "'\n  def acquire(my):\n    while my.name == 'c1': " + innocent +
			"\n    while True:\n      " + adding + "\n  def release(my): pass\n"
	}
	for _, c := range []struct{ scenario, want, line string }{
		{string(renewal), "infinite loop: c2 made", "background(ask, my)"},
		{
			twoLoops("zookeeper", `delete(create("b", EPHEMERAL_SEQUENTIAL))`, `create("a", EPHEMERAL_SEQUENTIAL)`+"\n      children(); pause(1)"),
			"infinite loop: c2 made", `create("a"`,
		},
		{twoLoops("redis", `get("b")`, `set(unique(), "a"); pause(1)`), "infinite loop: no client made progress; the loop keeps adding data", ""},
	} {
		p := mustBind(t, mustParse(t, c.scenario), nil)
		_, counted := RunInSimulator(t.Context(), p, 1)
		for _, err := range []error{counted, mustRecord(t, p).Stopped} {
			if err == nil || !strings.Contains(err.Error(), c.want) || !strings.Contains(err.Error(), c.line) {
				t.Errorf("got %v, want %q and %q", err, c.want, c.line)
			}
		}
	}
}

// The event limit applies to both Run and Record, but not to a run that only counts events.
func TestEventLimit(t *testing.T) {
	defer func(saved int) { maxEvents = saved }(maxEvents)
	maxEvents = 20_000
	const want = "the run has more than 0.02 million events, too many to keep"
	p := lessonPlan(t, "herd", map[string]string{"n": "200"})
	w, err := Simulate(p.Setup(1, true))
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	reported := 0
	if _, err := Run(t.Context(), p, w, 1, func(events int) { reported = events }); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v", err)
	}
	if reported < maxEvents {
		t.Errorf("progress reported only %d events", reported)
	}
	if r := mustRecord(t, p); r.Stopped == nil || !strings.Contains(r.Stopped.Error(), want) {
		t.Errorf("the recording stopped because of %v", r.Stopped)
	}
	counting, err := Simulate(p.Setup(1, false))
	if err != nil {
		t.Fatal(err)
	}
	defer counting.Close()
	if r, err := Run(t.Context(), p, counting, 1); err != nil || len(r.Acquired) != 200 {
		t.Errorf("a run that only counts: %v", err)
	}
}
