package pane_test

import (
	"strings"
	"testing"

	"lockstep/internal/presentation/pane"
	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
)

// momentAfterReport returns the moment at which three clients are queued, and their server has made a report.
func momentAfterReport(t *testing.T, report trace.ServerStatus) *pane.Moment {
	rec := uitest.Record(t, "queue", "n", "3")
	queued := trace.New(true)
	for _, n := range rec.Trace.Nodes {
		queued.AddNode(n.Name, n.Role)
	}
	c := rec.Trace.Cursor()
	for e, _ := c.Next(); e.N < rec.Questions[0].Event; e, _ = c.Next() {
		copied := *e
		copied.Changes = nil
		queued.Add(&copied)
		for _, change := range e.Changes {
			queued.Apply(change)
		}
	}
	report.Mode = trace.StandaloneMode
	report.At = 2_500_000_000
	queued.Add(&trace.Event{At: report.At, Kind: trace.Work, Node: queued.Server(), Peer: trace.NoNode, Cause: -1, Work: trace.WorkInfo{Kind: trace.Reports}})
	queued.SetServerStatus(queued.Server(), report)
	return afterEvent(t, scenarios.NewRecording(rec.Plan, rec.Result, queued), func(e *trace.Event) bool { return e.Work.Kind == trace.Reports })
}

func TestServersShowCurrentReportWithItsTime(t *testing.T) {
	m := momentAfterReport(t, trace.ServerStatus{Clients: "2 0 1", Watches: 2, Sessions: 3, Owners: 3})
	checkContains(t, pane.NewServers(), m, 70, 4, "standalone", "serves c1, c2, c3; watches: 2", "polled at 2.500: 3 sessions, 3 with ephemeral znodes")
	checkContains(t, pane.NewServers(), m, 38, 4, "at 2.500: 3 sessions, 3 with znodes")
}

func TestServersOmitOutdatedCounts(t *testing.T) {
	for _, report := range []trace.ServerStatus{
		{},
		{Clients: "0 1", Watches: 2, Sessions: 2, Owners: 3},
		{Clients: "0 1 2", Watches: 1, Sessions: 3, Owners: 2},
	} {
		text := uitest.Text(pane.NewServers().View(momentAfterReport(t, report), 70, 4))
		if got := strings.Join(strings.Fields(text), " "); got != "zk standalone" {
			t.Errorf("%+v is shown as %q", report, got)
		}
	}
}

// The survivors were polled during the election, and not again until the queue had drained.
func TestServersDoNotDenyReconnectedClients(t *testing.T) {
	m := afterEvent(t, fixture.OpenRealTrace(t, "crash-leader"), func(e *trace.Event) bool { return e.Msg.Class == trace.Notice })
	checkContains(t, pane.NewServers(), m, 70, 4, "zk1 follower", "zk2 leader")
	if text := uitest.Text(pane.NewServers().View(m, 70, 4)); strings.Contains(text, "no clients") {
		t.Errorf("five clients are connected, but the pane says:\n%s", text)
	}
}

func TestServersShowCountsOfRealEnsembleAtRest(t *testing.T) {
	m := afterEvent(t, fixture.OpenRealTrace(t, "leader-failover"), func(e *trace.Event) bool { return e.Kind == trace.Fault })
	m.Cursor.Seek(m.From)
	checkContains(t, pane.NewServers(), m, 70, 4, "serves c1", "polled at")
}
