package tui

import (
	"context"
	"os"
	"slices"
	"testing"

	"lockstep/internal/presentation/chart"
	"lockstep/internal/repotest/fixture"
	"lockstep/scenarios"
	"lockstep/tui/internal/compare"
	"lockstep/tui/internal/overviewscreen"
)

// realLessons are those of the README and the lecture, and one for each other kind of real picture.
var realLessons = []string{
	"queue", "herd", "crash-ephemeral", "gc-pause",
	"children",        // a notification that precedes the reply which names the new znode
	"election",        // the words of an election on three servers
	"leader-failover", // an election among the servers
	"barrier",         // a client that has passed before the reply to the create
	"stale-read",      // a server that is behind
	"redis-failover",  // a promotion
}

// leaderCrash is the lecture's last what-if.
const leaderCrash = "lesson=queue,set=servers=3,move=254+do+crash+zk3"

// TestRealStoryboards is like [TestStoryboards] for runs that were recorded on real servers.
func TestRealStoryboards(t *testing.T) {
	for _, lesson := range realLessons {
		t.Run(lesson, func(t *testing.T) {
			d := startSmall(t, Show(t.Context(), fixture.OpenRealTrace(t, lesson), 0, freshHome(t)))
			checkStoryboard(d, "real/"+lesson, "lockstep play "+lesson+" --on real")
		})
	}
	t.Run("herd-vs-queue", func(t *testing.T) {
		checkStoryboard(compareRecorded(t, "herd", "queue"), "real/herd-vs-queue", "lockstep compare herd queue --tui --on real")
	})
	t.Run("failover", func(t *testing.T) {
		database := playAsNewUser(t, "failover", "service=database")
		runs := []*scenarios.Recording{fixture.OpenRealTrace(t, "failover"), fixture.OpenRealTrace(t, "failover-zookeeper"), shownRun(database)}
		a := newApp(t.Context(), freshHome(t))
		a.showRecorded(overviewscreen.Recorded{Runs: runs})
		checkStoryboard(startSmall(t, a), "real/failover", "lockstep play failover --on real")
	})
	t.Run("crash-leader", func(t *testing.T) {
		checkStoryboard(confirmWith(t, leaderCrash, fixture.OpenRealTrace(t, "crash-leader")), "real/crash-leader", "lockstep play "+leaderCrash+" # after G and Z")
	})
	t.Run("counterexample", func(t *testing.T) {
		d := startSmall(t, Show(t.Context(), fixture.OpenRealTrace(t, "counterexample"), 0, freshHome(t)))
		checkStoryboard(d, "real/counterexample", "lockstep play bug.yaml --on real")
	})
}

// compareRecorded opens the comparison of two lessons, whose runs on real servers are recorded ones.
func compareRecorded(t *testing.T, left, right string) *driver {
	runs := []*scenarios.Recording{fixture.OpenRealTrace(t, left), fixture.OpenRealTrace(t, right)}
	record := func(_ context.Context, p *scenarios.Plan, _ func(string)) (*scenarios.Recording, error) {
		return runs[slices.IndexFunc(runs, func(r *scenarios.Recording) bool { return r.Plan == p })], nil
	}
	entrants := []chart.Entrant{
		compare.Simulated(left, runs[0].Plan.Scenario, nil, 1),
		compare.Simulated(right, runs[1].Plan.Scenario, nil, 1),
	}
	return startSmall(t, CompareReal(t.Context(), record, runs[0].Plan, runs[1].Plan, entrants, nil, freshHome(t)))
}

// recordedServers answers every request for a confirmation with one recorded run.
type recordedServers struct{ real *scenarios.Recording }

func (s recordedServers) Confirm(context.Context, *scenarios.Recording, func(string)) (*scenarios.Recording, error) {
	return s.real, nil
}

func (recordedServers) Close() {}

// confirmWith finishes the what-if of a link, and opens the verdict of a real run that has repeated it.
func confirmWith(t *testing.T, link string, real *scenarios.Recording) *driver {
	simulated, _, err := scenarios.OpenLink(t.Context(), link, nil)
	if err != nil {
		t.Fatal(err)
	}
	opts := freshHome(t)
	opts.Confirmer = recordedServers{real}
	d := startSmall(t, Show(t.Context(), simulated, 0, opts))
	d.pressEach("G Z")
	return d
}

// playTraceFile opens a saved run.
func playTraceFile(t *testing.T, name string) *driver {
	file, err := os.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	rec, err := scenarios.OpenTrace(file)
	if err != nil {
		t.Fatal(err)
	}
	return startSmall(t, Show(t.Context(), rec, 0, freshHome(t)))
}
