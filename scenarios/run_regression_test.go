package scenarios

import (
	"bytes"
	"strings"
	"testing"

	"lockstep/internal/analysis/story"
	"lockstep/trace"
)

// queuePlan returns a plan for three clients of the queue lock, with the given semicolon-separated steps and extra
// top-level keys.
func queuePlan(t *testing.T, steps string, world string) *Plan {
	t.Helper()
	src := "title: T\nchapter: T\ngoal: T\nprocesses: 3\nlock: queue\n" + world + "script:\n"
	for step := range strings.SplitSeq(steps, "; ") {
		src += "  - " + step + "\n"
	}
	s, err := Parse("t.yaml", []byte(src))
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// runWithStepLimit is like Run, but fails the test if the run takes more than about limit steps. Unlike a timeout,
// the limit does not depend on the speed of the machine.
func runWithStepLimit(t *testing.T, p *Plan, w *Simulation, limit int) (*Result, error) {
	t.Helper()
	steps := 0
	return Run(t.Context(), p, w, 1, func(int) {
		steps += checkInterval
		if steps > limit {
			t.Fatalf("the run has not ended after %d steps", limit)
		}
	})
}

// runToEnd runs a plan with and without keeping events, and checks that the results agree. It fails the test if a run
// does not end.
func runToEnd(t *testing.T, p *Plan) (*Result, error) {
	t.Helper()
	var results [2]string
	var last *Result
	for i, keep := range []bool{true, false} {
		w, err := Simulate(p.Setup(1, keep))
		if err != nil {
			return nil, err
		}
		defer w.Close()
		r, err := runWithStepLimit(t, p, w, 1_000_000)
		if err != nil {
			return nil, err
		}
		results[i], last = jsonOf(t, r), r
	}
	if results[0] != results[1] {
		t.Errorf("with events\n%s\nwithout\n%s", results[0], results[1])
	}
	return last, nil
}

// A run ends under any network conditions. A client that cannot reach a server does not keep it alive.
func TestRunEndsDespiteFaults(t *testing.T) {
	for name, p := range map[string]*Plan{
		"permanent partition": queuePlan(t, "start: all; until: settled; cut: c2; until: c2 disconnected", ""),
		"a slow network":      queuePlan(t, "start: all; until: ended", "world: {latency: 600ms}\n"),
		"a slow link":         queuePlan(t, "start: c1; until: settled; start: c2; until: settled; delay: {node: c1, by: 2s}; until: ended", ""),
		"permanent pause":     queuePlan(t, "start: all; until: settled; pause: c1; until: ended", ""),
		"server crash":        queuePlan(t, "start: all; until: settled; crash: zk; until: ended", ""),
	} {
		t.Run(name, func(t *testing.T) {
			if _, err := runToEnd(t, p); err != nil {
				t.Error(err)
			}
		})
	}
}

// Clients that repeatedly wait for nonexistent replicas do not keep a run alive, even though, with such a fast clock,
// one of the three is always in the middle of an attempt.
func TestWaitForMissingReplicasDoesNotPreventEnd(t *testing.T) {
	s, err := Parse("t.yaml", []byte("title: T\nchapter: T\ngoal: T\nprocesses: 3\nlock: redis-wait\n"+
		"world: {servers: 1, drift: 10000}\nscript:\n  - start: all\n"))
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	if r, err := runToEnd(t, p); err != nil || len(r.Waiting) != 3 {
		t.Errorf("%+v %v", r, err)
	}
}

// A client that is not running cannot close its session, a crashed or unstarted client cannot take orders, and a
// crashed server cannot expire a session.
func TestStoppedNodesCannotAct(t *testing.T) {
	begin := "start: c1; until: settled; start: c2; until: settled; "
	for steps, want := range map[string]string{
		"crash: c1; release: c1": "c1 has crashed",
		"release: c3":            "c3 has not been started",
		"crash: c1; close: c1":   "close c1: it is not running",
		"pause: c1; close: c1":   "close c1: it is not running",
		"crash: zk; expire: c1":  "expire c1: no running server supports this fault",
	} {
		_, err := runToEnd(t, queuePlan(t, begin+steps, ""))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", steps, err, want)
		}
	}
	// An order to a paused client is delivered when it resumes.
	r, err := runToEnd(t, queuePlan(t, begin+"pause: c1; release: c1; wait: 1s; expect: c1.holds; resume: c1; until: c2 holds", ""))
	if err != nil || !r.OK() {
		t.Errorf("%+v %v", r, err)
	}
}

// A restart discards the client's previous state and the messages in flight to it.
func TestClientRestart(t *testing.T) {
	r, err := runToEnd(t, queuePlan(t, "start: c1; until: settled; start: c2; until: settled; crash: c1; until: c2 holds; restart: c1; until: settled; "+
		"expect: c1.waits; release: c2; until: c1 holds; expect: max_holders == 1", ""))
	if err != nil || !r.OK() {
		t.Errorf("%+v %v", r, err)
	}
	// Within the session timeout the old znode still exists, and the restarted client waits for its deletion.
	r, err = runToEnd(t, queuePlan(t, "start: c1; until: settled; crash: c1; wait: 1s; restart: c1; until: c1 holds; "+
		"expect: c1.expired_ms - c1.last_heard_ms > T; expect: c1.expired_ms - c1.last_heard_ms <= T + tick", ""))
	if err != nil || !r.OK() {
		t.Errorf("%+v %v", r, err)
	}
	// Restart immediately, while the connection is being established.
	r, err = runToEnd(t, queuePlan(t, "start: c1; crash: c1; restart: c1; until: c1 holds; wait: 30s; expect: c1.view == \"connected\"; expect: max_holders == 1", ""))
	if err != nil || !r.OK() {
		t.Errorf("%+v %v", r, err)
	}
	r, err = runToEnd(t, queuePlan(t, "start: c1; until: settled; start: c2; until: settled; crash: c2; until: nobody waits", ""))
	if err != nil || !r.OK() {
		t.Errorf("%+v %v", r, err)
	}
}

// A run is not settled until a disconnected client that can reach a server has reconnected.
func TestSettledWaitsForReconnect(t *testing.T) {
	r, err := runToEnd(t, queuePlan(t, "start: c1; until: settled; start: c2; until: settled; cut: c2; until: c2 disconnected; release: c1; "+
		"heal: c2; until: settled; expect: c2.holds", ""))
	if err != nil || !r.OK() {
		t.Errorf("%+v %v", r, err)
	}
	r, err = runToEnd(t, queuePlan(t, "start: all; until: settled; crash: zk3; until: c3 disconnected; until: settled; "+
		"expect: c3.view == \"connected\"", "world: {servers: 3}\n"))
	if err != nil || !r.OK() {
		t.Errorf("after a server crash: %+v %v", r, err)
	}
}

// A run is deterministic even if a restarted server restores several sessions.
func TestServerRestartIsDeterministic(t *testing.T) {
	p := queuePlan(t, "start: all; until: settled; crash: zk; wait: 1s; restart: zk; until: settled", "")
	text := func() string {
		w, _ := mustSimulate(t, p, 1)
		var b bytes.Buffer
		trace.WriteJSON(&b, w.Trace())
		return b.String()
	}
	first := text()
	for range 10 {
		if text() != first {
			t.Fatal("two runs differ")
		}
	}
}

// An acquire timeout that does not fire is canceled, so that it does not prolong the run.
func TestUnusedTimeoutIsCancelled(t *testing.T) {
	r, err := runToEnd(t, queuePlan(t, "start: all; until: ended",
		"job: {rounds: 100, hold: 10ms, give_up: 1h}\n"))
	if err != nil || !r.OK() || len(r.Acquired) != 300 {
		t.Fatalf("%+v %v", r, err)
	}
	if r.DurationMS > 60_000 {
		t.Errorf("the run takes %d ms", r.DurationMS)
	}
}

// The transcript names the client whose lease expired, at the time given by the server's clock, with the real elapsed
// time.
func TestLeaseExpiryNarration(t *testing.T) {
	for src, want := range map[string]string{
		"processes: 1\nworld: {lease: 10s}\nlock: table-lease\nscript:\n" +
			"  - start: all\n  - until: c1 holds\n  - wait: 1s\n  - jump clock: {node: db, by: 5s}\n  - wait: 20s\n": "" +
			"5.001  db       c1's lease expires: the row was written at 0.001, 5 s ago",
		"processes: [zed]\nworld: {lease: 10s}\nlock: redis-readwrite\nscript:\n" +
			"  - start: all\n  - until: zed holds\n  - wait: 20s\n": "" +
			"expires zed's key lock: TTL set at 0.001, 10.1 s ago",
	} {
		s, err := Parse("t.yaml", []byte("title: T\nchapter: T\ngoal: T\n"+src))
		if err != nil {
			t.Fatal(err)
		}
		p, err := s.Bind(nil)
		if err != nil {
			t.Fatal(err)
		}
		world, _ := mustSimulate(t, p, 1)
		if text := transcriptOf(world.Trace(), story.Of(world.Trace())); !strings.Contains(text, want) {
			t.Errorf("missing %q in\n%s", want, text)
		}
	}
}
