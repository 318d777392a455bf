package pane_test

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/pane"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
)

// afterEvent returns the moment after the first matching event, with that event as the whole step.
func afterEvent(t *testing.T, rec *scenarios.Recording, match func(*trace.Event) bool) *pane.Moment {
	t.Helper()
	m := uitest.At(rec, 0)
	for n := range rec.Trace.Len() {
		if e := m.Cursor.At(n); match(&e) {
			m.From = n
			m.Cursor.Seek(n + 1)
			return m
		}
	}
	t.Fatal("no matching event")
	return nil
}

// The pane shows the tree of the leader, which commits first, and names the servers that lag.
func TestZnodesPaneShowsLaggingServers(t *testing.T) {
	rec := uitest.RecordEdition(t, "leader-failover", 1, "n", "2")
	changes := func(e *trace.Event) bool {
		return slices.ContainsFunc(e.Changes, func(c trace.Change) bool {
			z, ok := c.(*trace.ZnodeChange)
			return ok && z.Key.Path != scenarios.Root
		})
	}
	commits := func(e *trace.Event) bool {
		return e.Work.Kind == trace.Commits && changes(e)
	}
	m := afterEvent(t, rec, commits)
	checkContains(t, pane.NewZnodes(), m, 60, 8, "lock-0  ephemeral c1", "new", "zk1 and zk2 have not seen lock-0 yet")
	checkContains(t, pane.NewZnodes(), m, 28, 8, "zk1 and zk2 lack lock-0")
	checkContains(t, pane.NewServers(), m, 60, 4, "zk1 follower  0x2          serves c1; watches: 0", "zk3 leader    0x100000002  no clients; watches: 0")
	m = afterEvent(t, rec, func(e *trace.Event) bool {
		return e.Kind == trace.Recv && e.Msg.Op == trace.Commit && changes(e)
	})
	checkContains(t, pane.NewZnodes(), m, 60, 8, "lock-0  ephemeral c1", "zk2 has not seen lock-0 yet")
	m = afterEvent(t, rec, func(e *trace.Event) bool { return commits(e) && e.At > 2e9 })
	checkContains(t, pane.NewZnodes(), m, 60, 8, "lock-0  ephemeral c1", "deleted", "zk1 and zk3 still have lock-0")
}

// The role and clients of each simulated server are derived from the trace.
func TestSimulatedServerRoles(t *testing.T) {
	rec := uitest.Record(t, "leader-failover", "n", "3")
	crash := afterEvent(t, rec, func(e *trace.Event) bool { return e.Kind == trace.Fault })
	checkContains(t, pane.NewServers(), crash, 60, 4,
		"zk1 no leader  0x100000006  serves c1; watches: 0", "zk2 no leader  0x100000006  serves c2; watches: 1", "zk3 down       0x100000006")
	checkContains(t, pane.NewServers(), crash, 28, 4, "zk1 no leader  serves c1", "zk3 down")
	voting := afterEvent(t, rec, func(e *trace.Event) bool {
		return e.Kind == trace.Recv && e.Msg.Op == trace.Vote && rec.Trace.Name(e.Msg.About) == "zk2"
	})
	checkContains(t, pane.NewServers(), voting, 60, 4, "zk1 no leader", "zk2 no leader", "zk3 down")
	recovered := afterEvent(t, rec, func(e *trace.Event) bool { return e.Kind == trace.Recv && e.Msg.Op == trace.UpToDate && e.Node == 5 })
	checkContains(t, pane.NewServers(), recovered, 60, 4, "zk1 follower", "zk2 leader", "zk3 follower")

	// A client that accesses the resource still counts as connected to its server.
	reads := afterEvent(t, uitest.Record(t, "stale-read"), func(e *trace.Event) bool { return e.Msg.Class == trace.Accessed })
	checkContains(t, pane.NewServers(), reads, 60, 4, "serves c1")
}

// When stepping by single messages, election messages keep their own rows. Longer steps summarize them.
func TestElectionRows(t *testing.T) {
	rec := uitest.Record(t, "leader-failover", "n", "2")
	upToDate := func(e *trace.Event) bool { return e.Kind == trace.Recv && e.Msg.Op == trace.UpToDate }
	m := afterEvent(t, rec, upToDate)
	checkContains(t, pane.NewLanes(), m, 110, 20, "─ vote for zk1 ", "─ vote for zk2 ", "followerInfo", "leaderInfo", "newLeader", "upToDate")
	m.From -= 40 // widen the step to cover the election
	view := uitest.Text(pane.NewLanes().View(m, 110, 20))
	for _, text := range []string{"votes ×", "zk1 follows zk2"} {
		if !strings.Contains(view, text) {
			t.Errorf("missing %q in\n%s", text, view)
		}
	}
	for _, text := range []string{"followerInfo", "upToDate", "newLeader"} {
		if strings.Contains(view, text) {
			t.Errorf("unexpected %q in\n%s", text, view)
		}
	}
}

// A partitioned server resends its messages. Identical messages on one route share a row, both in flight and on
// arrival.
func TestRepeatedPeerMessagesShareRow(t *testing.T) {
	r := uitest.Record(t, "stale-read")
	last := uitest.At(r, len(r.Beats))
	checkContains(t, pane.NewLanes(), last, 82, 34, "├─ close ×16 ──", "votes ×24")
	isolated := firstBeat(t, r, func(m *pane.Moment) bool { return m.Now().Milliseconds() > 16_000 })
	checkContains(t, pane.NewLanes(), isolated, 82, 34, "vote: zk1 ×")
	for _, m := range []*pane.Moment{last, isolated} {
		lines := strings.Split(uitest.Text(pane.NewLanes().View(m, 82, 34)), "\n")
		for i := 1; i < len(lines); i++ {
			if strings.Contains(lines[i], "──") && lines[i] == lines[i-1] {
				t.Errorf("duplicate row: %s", lines[i])
			}
		}
	}
}

// A crashed server has no watches, and the others drop theirs during the election. The clients set them again afterwards.
func TestZnodesPaneListsWatchesOfRunningServers(t *testing.T) {
	rec := uitest.Record(t, "leader-failover")
	var counts []int
	for _, step := range rec.Steps() {
		m := uitest.At(rec, 0)
		m.Cursor.Seek(step.End)
		m.From = step.From
		want := 0
		for w := range m.State().Watches {
			if m.State().Procs[w.Server].Health != trace.Crashed {
				want++
			}
		}
		text := uitest.Text(pane.NewZnodes().View(m, 80, 10))
		if got := strings.Count(text, "watched by"); got != want {
			t.Errorf("step %d lists %d watches, want %d:\n%s", len(counts)+1, got, want, text)
		}
		counts = append(counts, want)
	}
	if counts[0] != 5 || counts[2] != 0 || slices.Max(counts[3:]) < 4 {
		t.Errorf("watches on running servers at each step: %v", counts)
	}
}
