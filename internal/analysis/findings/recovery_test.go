package findings_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/recap"
	"lockstep/scenarios"
)

// playOutQueue lets c1 hold a lock while c2, c3 and c4 wait for it, performs some steps, and plays the run out.
func playOutQueue(t *testing.T, lock string, steps ...string) *scenarios.Recording {
	t.Helper()
	const scenario = "processes: 4\nlock: %s\nscript: [start: c1, until: c1 holds, start: all, wait: 1s, %s, stop: true]"
	rec := record(t, fmt.Sprintf(scenario, lock, strings.Join(steps, ", ")))
	finished, err := rec.Branch(t.Context(), rec.FinishMove(), nil)
	if err != nil {
		t.Fatal(err)
	}
	return finished
}

func TestLockRecoversOnlyIfAWaiterSurvivesTheCrashes(t *testing.T) {
	clients := []string{"c3", "c4", "c2", "c1"}
	for _, lock := range []string{"queue", "herd"} {
		for subset := 1; subset < 1<<len(clients); subset++ {
			var crashes []string
			want := findings.Unserved
			for i, client := range clients {
				switch {
				case subset&(1<<i) != 0:
					crashes = append(crashes, "crash: "+client)
				case client != "c1":
					want = findings.Recovered
				}
			}
			if got := playOutQueue(t, lock, crashes...).Findings().Ending.Kind; got != want {
				t.Errorf("%s with %v ends %s, want %s", lock, crashes, got, want)
			}
		}
	}
}

func TestReleaseAloneDoesNotShowARecovery(t *testing.T) {
	const want = "No client is blocked, but none got the lock afterwards."
	crashes := []string{"crash: c2", "crash: c3", "crash: c4"}
	for _, steps := range [][]string{crashes, slices.Concat([]string{"release: c1", "until: c2 holds"}, crashes[1:])} {
		rec := playOutQueue(t, "queue", steps...)
		if got := recap.Ending(rec.Trace, rec.Findings().Ending); got != want {
			t.Errorf("%v: got %q, want %q", steps, got, want)
		}
	}
}
