package player

import (
	"testing"

	"lockstep/internal/repotest/uitest"
	"lockstep/trace"
)

func TestEveryStepFindsItself(t *testing.T) {
	for _, lesson := range []string{"queue", "herd", "crash-ephemeral", "redis-failover"} {
		rec := uitest.Record(t, lesson)
		for i, step := range rec.Steps() {
			if got := FindCounterpart(rec, rec.Trace, step.End); got != (CounterpartMatch{Step: i}) {
				t.Errorf("%s: step %d matches %+v", lesson, i, got)
			}
		}
	}
}

// An ensemble has other event numbers and times than a single server, as real servers do.
func TestKeyEventsMatchAcrossBackends(t *testing.T) {
	single, ensemble := uitest.Record(t, "crash-ephemeral"), uitest.Record(t, "crash-ephemeral", "servers", "3")
	first := func(run *trace.Trace, kind trace.EventKind) int {
		c := run.Cursor()
		for e, ok := c.Next(); ok; e, ok = c.Next() {
			if e.Kind == kind {
				return e.N
			}
		}
		t.Fatalf("no %v event", kind)
		return 0
	}
	for _, kind := range []trace.EventKind{trace.Fault, trace.Expired} {
		step := ensemble.Steps()[ensemble.StepOf(first(ensemble.Trace, kind))]
		want := single.StepOf(first(single.Trace, kind))
		if got := FindCounterpart(single, ensemble.Trace, step.End); got.Step != want || got.ClientsDiffer {
			t.Errorf("%v: got %+v, want step %d", kind, got, want)
		}
	}
}

func TestOtherClientStatesAreReported(t *testing.T) {
	crashed := uitest.Record(t, "crash-ephemeral").Trace
	if !FindCounterpart(uitest.Record(t, "queue"), crashed, crashed.Len()).ClientsDiffer {
		t.Error("a run without a crash has the same moment as one with a crash")
	}
}

func TestRecordUsesTheRealNumberOfServers(t *testing.T) {
	real := uitest.Record(t, "queue", "n", "2", "servers", "3")
	real.Plan = uitest.Record(t, "queue", "n", "2").Plan
	got, err := RecordCounterpart(t.Context(), real, nil)
	if err != nil {
		t.Fatal(err)
	}
	if RealServersOf(got) != 3 || got.Plan.Values()["n"] != "2" {
		t.Errorf("the run has %d servers and the values %v", RealServersOf(got), got.Plan.Values())
	}
}

func TestOtherLeaderIsReported(t *testing.T) {
	simulated := uitest.Record(t, "queue", "servers", "3")
	for elected, want := range map[string]string{"zk2": "zk3", "zk3": ""} {
		real := trace.New(true)
		for _, node := range simulated.Trace.Nodes {
			real.AddNode(node.Name, node.Role)
		}
		server, _ := real.NodeNamed(elected)
		real.Add(&trace.Event{Kind: trace.Work, Node: server, Peer: trace.NoNode, Cause: -1, Work: trace.WorkInfo{Kind: trace.Reports}})
		real.SetServerStatus(server, trace.ServerStatus{Mode: trace.LeaderMode})
		if got := FindCounterpart(simulated, real, real.Len()).OtherLeader; got != want {
			t.Errorf("with %s as the real leader, got %q, want %q", elected, got, want)
		}
	}
}
