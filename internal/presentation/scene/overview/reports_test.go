package overview

import (
	"bytes"
	"os"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/caveat"
	"lockstep/scenarios"
)

// withRealZooKeeper returns the simulated overview of "failover", and one whose ZooKeeper run was recorded on real servers.
func withRealZooKeeper(t *testing.T) (simulated, mixed *Overview) {
	t.Helper()
	data, err := os.ReadFile("testdata/real-zookeeper.trace")
	if err != nil {
		t.Fatal(err)
	}
	rec, err := scenarios.OpenTrace(bytes.NewReader(data))
	if err != nil {
		t.Fatal(err)
	}
	simulated = overviewOf(t, rec.Plan.Scenario, nil, 0)
	return simulated, New([]*scenarios.Recording{simulated.Runs[redis], rec, simulated.Runs[database]})
}

func TestRealRunIsAlignedAndLabelled(t *testing.T) {
	simulated, mixed := withRealZooKeeper(t)
	if got, want := len(mixed.Screens), len(simulated.Screens); got != want {
		t.Errorf("got %d screens, want the simulator's %d", got, want)
	}
	column := mixed.column(zookeeper)
	if want := []string{"real", "3 of 3", "yes", "1", "1.0 s", "is notified", "its session"}; !slices.Equal(column, want) {
		t.Errorf("got the outcomes %q, want %q", column, want)
	}
	if text := mixed.narration(zookeeper); strings.Contains(text, "disk") {
		t.Errorf("the narration claims to know the disks:\n%s", text)
	}
	if notice := caveat.Notice(t.Context(), mixed.Runs[zookeeper]); !strings.Contains(notice, "does not observe the disks") {
		t.Errorf("the run opens with the notice %q", notice)
	}
}

func TestRealCopyNeedsReport(t *testing.T) {
	_, mixed := withRealZooKeeper(t)
	r := newRun(zookeeper, mixed.Runs[zookeeper])
	unreported := 0
	for _, ok := r.cursor.Next(); ok; _, ok = r.cursor.Next() {
		storedOn := r.scene().StoredOn
		for i, box := range r.row().Servers {
			report := r.cursor.State().ServerStatuses[r.servers[i]]
			if len(report.Ephemerals()) > 0 || len(owners(r.cursor, r.servers[i])) == 0 {
				continue
			}
			unreported++
			if box.HasLock || box.Copy != "unknown" || slices.Contains(storedOn, box.Name) {
				t.Fatalf("after %d events: got %+v and copies on %v without a report", r.cursor.N(), box, storedOn)
			}
		}
	}
	if unreported == 0 {
		t.Error("the run has no copy that is only inferred")
	}
}

func TestCrashedRealServerKeepsItsCopy(t *testing.T) {
	_, mixed := withRealZooKeeper(t)
	last := mixed.Screens[len(mixed.Screens)-1].Rows[zookeeper]
	if crashed, leader := last.Servers[0], last.Servers[1]; crashed.Copy != "c1's lock" || leader.Copy != "c3's lock" {
		t.Errorf("after the handover, got %+v and %+v", crashed, leader)
	}
}
