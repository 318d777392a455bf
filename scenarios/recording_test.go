package scenarios

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"lockstep/internal/analysis/story"
	"lockstep/internal/repotest/tier"
	"lockstep/trace"
	"lockstep/trace/fault"
)

func mustRecord(t testing.TB, p *Plan, moves ...Move) *Recording {
	t.Helper()
	r, err := Record(context.Background(), p, 0, moves, nil)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func mustBranch(t testing.TB, r *Recording, m Move) *Recording {
	t.Helper()
	b, err := r.Branch(context.Background(), m, nil)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// eventLines returns the events of a trace as lines of JSON.
func eventLines(t testing.TB, tr *trace.Trace) []string {
	t.Helper()
	var b bytes.Buffer
	if err := trace.WriteJSON(&b, tr); err != nil {
		t.Fatal(err)
	}
	return strings.SplitAfter(b.String(), "\n")
}

// eventAfter returns the number of the event that follows the first key event of kind m.
func eventAfter(t testing.TB, r *Recording, m trace.LandmarkKind) int {
	t.Helper()
	for _, l := range r.Trace.Summary().Landmarks {
		if l.Kind == m {
			return l.Event + 1
		}
	}
	t.Fatalf("the run has no key event of kind %d", m)
	return 0
}

func crashFault(node string) fault.Fault { return fault.Fault{Kind: fault.Crash, Node: node} }

// If the holder crashes right after acquiring, its session expires and the next client acquires the lock. The script
// waits for a new holder, and skips the last release step, because no holder remains.
func TestBranchAfterHolderCrash(t *testing.T) {
	r := mustRecord(t, lessonPlan(t, "queue", nil))
	at := eventAfter(t, r, trace.AcquiredMark)
	b := mustBranch(t, r, FaultAt(at, FaultMove, crashFault("c1")))
	switch {
	case b.Stopped != nil:
		t.Error(b.Stopped)
	case fmt.Sprint(b.Result.Acquired) != "[c1 c2 c3 c4 c5]" || b.Result.MaxHolders != 1 || b.Result.Session.Expired != 1:
		t.Errorf("got %+v", b.Result)
	case fmt.Sprint(b.LeftOut) != fmt.Sprintf("[{%d release holder}]", b.Trace.Len()-eventsAfterLastSkip(b)):
		t.Errorf("got skipped steps %v in %d events", b.LeftOut, b.Trace.Len())
	case b.Parent != r:
		t.Error("the branch has the wrong parent")
	}
	var events []string
	c := b.Trace.Cursor()
	for {
		e, ok := c.Next()
		if !ok {
			break
		}
		if e.Kind == trace.Expired || e.Kind == trace.Recv && e.Msg.Class == trace.Notice ||
			e.Kind == trace.Phase && c.State().Procs[e.Node].Phase == trace.Holding {
			events = append(events, fmt.Sprint(e.Kind, " ", b.Trace.Name(e.Node), " ", e.Msg.Op))
		}
	}
	want := []string{"phase c1 ", "expired zk ", "recv c2 delete", "phase c2 "}
	if !slices.Equal(events[:4], want) {
		t.Errorf("got %q", events[:4])
	}
	got, parent := eventLines(t, b.Trace), eventLines(t, r.Trace)
	if !slices.Equal(got[:at], parent[:at]) {
		t.Error("the events before the move differ")
	}
}

// eventsAfterLastSkip returns the number of events after the last skipped step.
func eventsAfterLastSkip(r *Recording) int {
	if len(r.LeftOut) == 0 {
		return 0
	}
	return r.Trace.Len() - r.LeftOut[len(r.LeftOut)-1].Event
}

// Without moves, Record produces the same run as Run. Boundary is idempotent and stays within the trace.
func TestRecordMatchesRun(t *testing.T) {
	for name, plan := range plansOf(t, sampleLessons(t)) {
		t.Run(name, func(t *testing.T) {
			r := mustRecord(t, plan)
			world, want := mustSimulate(t, plan, 1)
			if !slices.Equal(eventLines(t, r.Trace), eventLines(t, world.Trace())) {
				t.Error("the traces differ")
			}
			if fmt.Sprint(*r.Result) != fmt.Sprint(*want) || r.Stopped != nil || r.LeftOut != nil {
				t.Errorf("got %+v, stopped: %v, skipped: %v\nwant %+v", *r.Result, r.Stopped, r.LeftOut, *want)
			}
			length := r.Trace.Len()
			for n := range length + 10 {
				at := r.Boundary(n)
				if at < min(n, length) || at > length || r.Boundary(at) != at {
					t.Fatalf("the boundary after %d of %d events is %d", n, length, at)
				}
			}
			if r.Boundary(-1) < 1 || r.Boundary(length) != length {
				t.Errorf("boundaries from %d to %d", r.Boundary(-1), r.Boundary(length))
			}
		})
	}
}

// Branching from a branch drops the moves at or after the branch point.
func TestBranchDropsLaterMoves(t *testing.T) {
	r := mustRecord(t, lessonPlan(t, "queue", nil))
	at := eventAfter(t, r, trace.AcquiredMark)
	first := mustBranch(t, r, FaultAt(at, FaultMove, crashFault("c1")))
	again := mustBranch(t, first, FaultAt(at, FaultMove, fault.Fault{Kind: fault.Pause, Node: "c1"}))
	if len(again.Moves) != 1 || again.Moves[0].Fault.Kind != fault.Pause {
		t.Errorf("moves %+v", again.Moves)
	}
	later := mustBranch(t, first, FaultAt(first.Trace.Len(), FaultMove, fault.Fault{Kind: fault.Restart, Node: "c1"}))
	if len(later.Moves) != 2 || later.Trace.Len() <= first.Trace.Len() {
		t.Errorf("moves %+v, %d events", later.Moves, later.Trace.Len())
	}
}

// A clock jump changes a key's TTL in the jump's own event, so a later branch has the same earlier events. The
// explanation of the expiry states the original TTL.
func TestBranchAfterClockJump(t *testing.T) {
	first := recordLesson(t, "missed-unlock", nil)
	jump := mustBranch(t, first, FaultAt(7, FaultMove, fault.Fault{Kind: fault.JumpClock, Node: "redis", By: 10 * time.Second}))
	later := mustBranch(t, jump, FaultAt(15, FaultMove, fault.Fault{Kind: fault.Crash, Node: "c1"}))
	if at := later.Moves[1].At; !slices.Equal(eventLines(t, jump.Trace)[:at], eventLines(t, later.Trace)[:at]) {
		t.Errorf("the events before %d differ", at)
	}
	for c := later.Trace.Cursor(); ; {
		e, ok := c.Next()
		if !ok {
			t.Fatal("the key never expires")
		}
		if e.Kind == trace.Expired {
			narrator := story.Narrator{}
			if why := narrator.Explain(c, e.N); !strings.Contains(why, "30 s lease has expired, although only 20") {
				t.Error(why)
			}
			return
		}
	}
}

// awkwardScenario has text that needs quoting and escaping, and events at irregular times.
const awkwardScenario = `
title: "Odd: # times"
chapter: "{{ braces"
goal: '= no expression'
text: |
  Some text with {{n}} and "quotes".

    - indented: yes
params:
  n: 3
  what: "6s"
seed: 7
world: {tick: 300ms, timeout: 900ms, latency: 3ms, jitter: 2ms}
lock: herd
processes: [A, null1, B2]
job: {rounds: 2, give_up: 20s}
script:
  - say: "{{'{{'}} {{what}}: #1"
  - start: all
  - until: somebody holds
  - wait: 1234567ns
  - predict: {ask: "{{n}}?", answer: "= what == '6s' ? next_holder : n", choices: ["1", "{{n}}"], because: "- a\n- b"}
  - expect: n == 3
  - expect: n == 4
  - repeat: 5
    do:
      - release: holder
      - until: settled
  - wait: 30s
`

// randomMove returns a possible move at a random point of a run, or nil if there is none at that point.
func randomMove(r *rapid.T, rec *Recording) *Move {
	at := rec.Boundary(rapid.IntRange(0, rec.Trace.Len()).Draw(r, "at"))
	o, err := rec.OptionsAt(context.Background(), at)
	if err != nil {
		r.Fatal(err)
	}
	options := o.Faults()
	if rapid.Bool().Draw(r, "pick") {
		options = o.Picks
	}
	if len(options) == 0 {
		return nil
	}
	return &options[rapid.IntRange(0, len(options)-1).Draw(r, "option")].Move
}

// A branch has the same events as its parent up to the move, even where a client was woken only by a timer.
func TestBranchPreservesEarlierEvents(t *testing.T) {
	run := recordLesson(t, "given-up", nil)
	past := eventLines(t, run.Trace)
	keyEvents := run.Trace.Summary().Landmarks // from the first acquisition to the first release
	last := slices.IndexFunc(keyEvents, func(l trace.Landmark) bool { return l.Kind == trace.ReleasedMark })
	for at := run.Boundary(keyEvents[0].Event); at < keyEvents[last].Event; at = run.Boundary(at + 1) {
		branch, err := run.Branch(t.Context(), FaultAt(at, FaultMove, fault.Fault{Kind: fault.Crash, Node: "c1"}), nil)
		if err != nil {
			t.Fatal(err)
		}
		if !slices.Equal(eventLines(t, branch.Trace)[:at], past[:at]) {
			t.Errorf("the events before %d differ", at)
		}
	}
}

// Any branch can be saved as a scenario that reproduces it.
func TestSaveAnyBranch(t *testing.T) {
	tier.Slow(t)
	plans := lessonPlans(t)
	s, err := Parse("odd.yaml", []byte(awkwardScenario))
	if err != nil {
		t.Fatal(err)
	}
	if plans["odd"], err = s.Bind(nil); err != nil {
		t.Fatal(err)
	}
	runs := map[string]*Recording{}
	for name, plan := range plans {
		runs[name] = mustRecord(t, plan)
	}
	names := slices.Sorted(func(yield func(string) bool) {
		for name := range runs {
			if !yield(name) {
				return
			}
		}
	})
	rapid.Check(t, func(rt *rapid.T) {
		run := runs[rapid.SampledFrom(names).Draw(rt, "lesson")]
		for range rapid.IntRange(0, 4).Draw(rt, "moves") {
			m := randomMove(rt, run)
			if m == nil {
				continue
			}
			next, err := run.Branch(context.Background(), *m, nil)
			if err != nil {
				rt.Fatal(err)
			}
			if at := next.Moves[len(next.Moves)-1].At; !slices.Equal(eventLines(t, next.Trace)[:at], eventLines(t, run.Trace)[:at]) {
				rt.Fatalf("%+v: the events before %d differ", m, at)
			}
			run = next
		}
		var file bytes.Buffer
		if err := run.Save(&file); err != nil {
			rt.Fatal(err)
		}
		s, err := Parse(run.Plan.Scenario.File, file.Bytes())
		if err != nil {
			rt.Fatal(err)
		}
		plan, err := s.Bind(nil)
		if err != nil {
			rt.Fatal(err)
		}
		wantText := run.Plan.Text
		if len(run.Moves) > 0 {
			wantText = run.describeBranch()
		}
		if plan.Text != wantText {
			rt.Fatalf("got text %q\nwant %q", plan.Text, wantText)
		}
		world, err := Simulate(plan.Setup(0, true))
		if err != nil {
			rt.Fatal(err)
		}
		defer world.Close()
		result, err := Run(context.Background(), plan, world, 0)
		if err != nil {
			rt.Fatalf("%v\n%s", err, &file)
		}
		got, want := eventLines(t, world.Trace()), eventLines(t, run.Trace)
		for i := range max(len(got), len(want)) {
			if i >= len(got) || i >= len(want) || got[i] != want[i] {
				rt.Fatalf("%d and %d events; they differ at %d:\n%s%s\n%s", len(got), len(want), i, got[min(i, len(got)-1)],
					want[min(i, len(want)-1)], &file)
			}
		}
		if !result.OK() || fmt.Sprint(result.Predictions) != fmt.Sprint(run.Result.Predictions) {
			rt.Fatalf("got %+v\nwant %+v", result, run.Result)
		}
	})
}

// In threeServerScenario, c1 holds the lock through a follower and later c3 through the leader, each for several
// heartbeats.
const threeServerScenario = `
title: Three servers
chapter: Tests
goal: A queue on three servers.
processes: 3
world: {servers: 3}
lock: queue
script:
  - repeat: 3
    do: [{start: next}, {until: settled}]
  - repeat: 3
    do: [{wait: 7s}, {release: holder}, {until: settled}]
`

// Messages between servers about clients that have given up do not keep a run from ending.
func TestRunEndsDespiteServerActivity(t *testing.T) {
	p := lessonPlan(t, "leader-failover", nil)
	r := mustRecord(t, p)
	branch, err := r.Branch(t.Context(), FaultAt(6, FaultMove, fault.Fault{Kind: fault.Delay, Node: "zk3", By: time.Second}), nil)
	if err != nil {
		t.Fatal(err)
	}
	if end := branch.Trace.End(); end > 3e11 {
		t.Errorf("the run ends at %v", end)
	}
}

// A timer's step has no event of its own. The step's state changes belong to the next event, not to the previous one.
func TestBranchBetweenRetries(t *testing.T) {
	run := recordLesson(t, "failover", nil)
	c := run.Trace.Cursor()
	for retries := 0; retries < 10; {
		e, ok := c.Next()
		if !ok {
			t.Fatal("too few retries")
		}
		if e.Kind != trace.Send || e.Msg.Purpose != trace.Take || !e.Msg.Again {
			continue
		}
		retries++
		later := mustBranch(t, run, FaultAt(e.N, FaultMove, fault.Fault{Kind: fault.JumpClock, Node: "c1", By: time.Second}))
		if at := later.Moves[0].At; !slices.Equal(eventLines(t, run.Trace)[:at], eventLines(t, later.Trace)[:at]) {
			t.Errorf("the events before %d differ", at)
		}
	}
}
