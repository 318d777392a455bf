package check

import (
	"strings"
	"testing"

	"lockstep/internal/repotest/fixture"
	"lockstep/scenarios"
	"lockstep/trace"
)

// The first holder's sequence number is 0, and the account must refuse its late write.
func TestZeroIsAFencingToken(t *testing.T) {
	for _, test := range []struct {
		statement, want string
		tokens          bool
	}{
		{"my.fence = int(my.place[-10:])", "holds", true},
		{"my.fence = 0", "overwritten", true},
		{"pass", "overwritten", false},
	} {
		source := strings.ReplaceAll(`title: T
chapter: C
goal: G
processes: 2
job: [acquire, read, hold, write, release]
lock: |
  load("queue.star", "give_up", "release", take = "acquire")
  def acquire(my):
      take(my)
      STATEMENT
script: [start: all]
`, "STATEMENT", test.statement)
		s, err := scenarios.Parse("t.yaml", []byte(source))
		if err != nil {
			t.Fatal(err)
		}
		r := mustSearch(t, mustBind(t, s, 0), Options{Budget: oneExpiry})
		if r.Mistake == nil {
			if test.want != "holds" || !r.Complete {
				t.Errorf("%s: got %s, want %s", test.statement, shortVerdict(r), test.want)
			}
			continue
		}
		if got := shortVerdict(r); got != test.want {
			t.Errorf("%s: got %s, want %s", test.statement, got, test.want)
		}
		run := r.Mistake.Run.Trace
		for c, n := run.Cursor(), 0; n < run.Len(); n++ {
			if m := c.At(n).Msg; m.Class == trace.Access && m.HasToken() != test.tokens {
				t.Errorf("%s: event %d has a token: %v", test.statement, n, m.HasToken())
			}
		}
	}
}

// A client that stalls before it draws its token can get a higher one than its successor.
func TestSearchChecksTokenOrderAfterExpiry(t *testing.T) {
	for lock, want := range map[string]bool{"redis-fenced": true, "redis-fenced-atomic": false} {
		r := mustSearch(t, Workload{Writes: true}.Apply(lockPlan(t, lock, 2, 0)), Options{Budget: oneExpiry})
		if got := r.Mistake != nil && r.Mistake.symptom == fencedOut; got != want || !want && !r.Holds() {
			t.Errorf("%s: got %s %v, want a rejected holder: %v", lock, shortVerdict(r), r.Doubts, want)
		}
	}
}

// A holder whose token is too low is rejected at its read, so the run has no rejected write to point at.
func TestRejectedHolderIsLocatedAtItsRead(t *testing.T) {
	r := mustSearch(t, Workload{Writes: true}.Apply(lockPlan(t, "redis-fenced", 2, 0)), Options{Budget: oneExpiry})
	f := r.Mistake
	if f == nil || f.symptom != fencedOut {
		t.Fatalf("got %s, want a rejected holder", shortVerdict(r))
	}
	run, event := f.Run.Trace, f.locate().event
	if event == run.Len() {
		t.Fatal("no event shows the rejection")
	}
	if e := run.Cursor().At(event); e.Msg.Op != trace.Get || e.Msg.Err == "" || run.Name(e.Peer) != f.client {
		t.Errorf("event %d has the message %+v for %s, want a rejected read of %s", event, e.Msg, run.Name(e.Peer), f.client)
	}
}

func TestHardenRunShowsTheLateWrite(t *testing.T) {
	starter := fixture.LessonPlan(t, "harden")
	solved, err := starter.WithScript("answer.star", starter.Exercise.Solution.Inlined())
	if err != nil {
		t.Fatal(err)
	}
	for p, refused := range map[*scenarios.Plan]int{starter: 0, solved: 1} {
		run, err := scenarios.Record(t.Context(), p, 0, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		if r := run.Result; r.Writes.Refused != refused || (r.Account.Lost == 0) != (refused == 1) {
			t.Errorf("%s: got %+v and %+v, want %d refused writes", p.Lock, r.Writes, r.Account, refused)
		}
	}
}
