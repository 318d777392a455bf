package realclock_test

import (
	"strings"
	"testing"

	"lockstep/internal/analysis/recap"
	"lockstep/trace"
)

func TestRepairsAreNoFaultsOfAReplay(t *testing.T) {
	repeated := standIn{}.repeat(t, open(t, crashedLeader, "finish"))
	if server, _ := repeated.Trace.NodeNamed("zk3"); repeated.Trace.Head().Procs[server].Health != trace.Alive {
		t.Fatal("the replay has not restarted zk3")
	}
	got := strings.Join(recap.Recount(repeated.Trace, repeated.Findings()), " ")
	if !strings.Contains(got, "Faults: crash zk3") || strings.Contains(got, "restart") {
		t.Errorf("got %q", got)
	}
}
