package scenarios

import (
	"slices"
	"testing"
	"time"

	"lockstep/trace/fault"
)

// isFinal fails if somebody acquires within a minute after a run has ended.
func isFinal(t *testing.T, play *Play) {
	t.Helper()
	acquired := slices.Clone(play.Trace().Summary().Acquired)
	end := play.world.world.Now()
	if err := play.world.RunFor(t.Context(), time.Minute); err != nil {
		t.Fatal(err)
	}
	if got := play.Trace().Summary().Acquired; len(got) != len(acquired) {
		t.Errorf("the run ended at %v, and after that %d more acquired", end, len(got)-len(acquired))
	}
}

// patient is a lock that is tried again only every 20 seconds.
const patient = `
  service = "redis"
  def acquire(my):
      while not set(my.lock, unique(), nx = True, px = my.lease):
          pause(20000)
  def release(my):
      pass
`

// A run has not ended while somebody has yet to look again for what has changed since.
func TestEndedAfterALongPause(t *testing.T) {
	s, err := Parse("x.yaml", []byte("title: A\nchapter: B\ngoal: C\nprocesses: 2\nlock: |"+patient+"world: {lease: 5s}\nscript:\n"+
		"  - start: c1\n  - until: c1 holds\n  - start: c2\n  - wait: 1s\n  - crash: c1\n  - until: ended\n"))
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	play, err := newPlay(p.Setup(1, true), p, false)
	if err != nil {
		t.Fatal(err)
	}
	defer play.Close()
	takeSteps(t, play, toTheEnd)
	if got := play.Result().Acquired; !slices.Equal(got, []string{"c1", "c2"}) {
		t.Errorf("acquired: %v", got)
	}
	isFinal(t, play)
}

// A run has not ended while servers that can agree have yet to elect a leader.
func TestEndedAfterALongElection(t *testing.T) {
	p := variants(t)["leader-failover"]
	play, err := newPlay(p.Setup(1, true), p, false)
	if err != nil {
		t.Fatal(err)
	}
	defer play.Close()
	again := Move{At: 375, Fault: &fault.Fault{Kind: fault.Crash, Node: "zk1"}} // in the middle of an election
	if err := play.follow(t.Context(), []Move{again}, func() bool { return true }, nil); err != nil {
		t.Fatal(err)
	}
	isFinal(t, play)
}
