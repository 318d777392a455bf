package scenarios

import (
	"slices"
	"testing"
	"time"

	"lockstep/trace/fault"
)

// checkNoLaterAcquisition fails the test if a client acquires the lock within a minute after the run has ended.
func checkNoLaterAcquisition(t *testing.T, stepped *steppedRun) {
	t.Helper()
	acquired := slices.Clone(stepped.Trace().Summary().Acquired)
	end := stepped.simulation.world.Now()
	if err := stepped.simulation.RunFor(t.Context(), time.Minute); err != nil {
		t.Fatal(err)
	}
	if got := stepped.Trace().Summary().Acquired; len(got) != len(acquired) {
		t.Errorf("the run ended at %v, but %d more acquisitions followed", end, len(got)-len(acquired))
	}
}

// slowPollRecipe is a lock that retries only every 20 seconds.
const slowPollRecipe = `
  service = "redis"
  def acquire(my):
      while not set(my.lock, unique(), nx = True, px = my.lease):
          pause(20000)
  def release(my):
      pass
`

// A run does not end while a client has yet to retry after the last change.
func TestRunWaitsForSlowRetry(t *testing.T) {
	s, err := Parse("x.yaml", []byte("title: A\nchapter: B\ngoal: C\nprocesses: 2\nlock: |"+slowPollRecipe+"world: {lease: 5s}\nscript:\n"+
		"  - start: c1\n  - until: c1 holds\n  - start: c2\n  - wait: 1s\n  - crash: c1\n  - until: ended\n"))
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	stepped, err := newSteppedRun(p.Setup(1, true), p)
	if err != nil {
		t.Fatal(err)
	}
	defer stepped.Close()
	takeSteps(t, stepped, allSteps)
	if got := stepped.Result().Acquired; !slices.Equal(got, []string{"c1", "c2"}) {
		t.Errorf("acquired: %v", got)
	}
	checkNoLaterAcquisition(t, stepped)
}

// A run does not end while servers that have a quorum are still electing a leader.
func TestRunWaitsForElection(t *testing.T) {
	p := lessonPlan(t, "leader-failover", nil)
	stepped, err := newSteppedRun(p.Setup(1, true), p)
	if err != nil {
		t.Fatal(err)
	}
	defer stepped.Close()
	secondCrash := FaultAt(375, FaultMove, fault.Fault{Kind: fault.Crash, Node: "zk1"}) // in the middle of an election
	if err := stepped.runWithMoves(t.Context(), []Move{secondCrash}, func() bool { return true }, nil); err != nil {
		t.Fatal(err)
	}
	checkNoLaterAcquisition(t, stepped)
}
