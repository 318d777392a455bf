package scene_test

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

func scenesOf(rec *scenarios.Recording) (all []*scene.Scene) {
	eachStep(rec, func(_ scenarios.Step, _ *trace.Cursor, s *scene.Scene) { all = append(all, s) })
	return all
}

func TestPartitionBlocksMessages(t *testing.T) {
	for client, label := range map[string]string{"c1": "delete", "c2": "notification"} {
		rec := uitest.Record(t, "queue")
		move := scenarios.FaultAt(rec.Questions[0].Event, scenarios.FaultMove, fault.Fault{Kind: fault.Cut, Node: client})
		branch, err := scenarios.Record(t.Context(), rec.Plan, rec.Seed, []scenarios.Move{move}, nil)
		if err != nil {
			t.Fatal(err)
		}
		seen := false
		layout, c := scene.NewLayout(branch.Trace), branch.Trace.Cursor()
		for n := move.At + 1; n < branch.Trace.Len(); n++ {
			c.Seek(n)
			s := layout.At(c, n)
			for _, m := range s.Messages {
				if m.Label == label && m.Blocked && (s.Name(m.From) == client || s.Name(m.To) == client) {
					seen = true
					if strings.Contains(s.Outlook, "Notifying "+client) {
						t.Errorf("after event %d, the notification is blocked, but: %s", n, s.Outlook)
					}
				}
			}
		}
		if !seen {
			t.Errorf("cut %s: the %s is never blocked", client, label)
		}
	}
}

func TestNotificationsLeaveOnlyTheDeletedEntry(t *testing.T) {
	for _, lesson := range []string{"herd", "queue"} {
		for i, s := range scenesOf(uitest.Record(t, lesson)) {
			for _, e := range s.Edges {
				if e.Kind == scene.Notifies && !s.Entries[e.Entry].Missing {
					t.Errorf("%s, step %d: a notification leaves %s, which exists", lesson, i+1, s.Entries[e.Entry].Path)
				}
			}
		}
	}
}

func TestFailoverSuspendsEveryWatch(t *testing.T) {
	most := 0
	for i, s := range scenesOf(uitest.Record(t, "leader-failover")) {
		most = max(most, len(edges(s, scene.Suspended)))
		for column, c := range s.Clients {
			waits := func(e scene.Edge) bool {
				return e.Client == column && (e.Kind == scene.Watches || e.Kind == scene.Suspended)
			}
			if c.State == scene.Waiting && !c.Notified && !slices.ContainsFunc(s.Edges, waits) {
				t.Errorf("step %d: %s waits without a watch", i+1, c.Name)
			}
		}
	}
	if most != 5 {
		t.Errorf("at most %d watches are suspended, want all 5", most)
	}
}

func TestEarlyHolderIsNotStale(t *testing.T) {
	for lesson, want := range map[string]string{"predecessor-died": "EARLY HOLDER", "session-expiry": "STALE HOLDER", "redis-failover": "STALE HOLDER"} {
		var labels []string
		for _, s := range scenesOf(uitest.Record(t, lesson)) {
			for _, c := range s.Clients {
				if c.State == scene.Stale {
					labels = append(labels, c.Label)
				}
			}
		}
		if labels = slices.Compact(labels); !slices.Equal(labels, []string{want}) {
			t.Errorf("%s: the labels are %q, want %q", lesson, labels, want)
		}
	}
}

func TestMomentsInWords(t *testing.T) {
	for run, want := range map[string][]string{
		"gc-pause":                              {"c1: write 150.", "balance 150, 20 lost"},
		"gc-pause fenced true":                  {"token 5.", "c2: HOLDER, token 7.", "balance 100, max token 7."},
		"gc-pause fenced true pause 20s":        {"token 5 < 7.", "c1: write 150, token 5 < 7, REJECTED.", "balance 120, max token 7."},
		"gc-pause fenced true service redis":    {"token 1 < 2.", "c1: write 150, token 1 < 2, REJECTED.", "max token 2."},
		"gc-pause fenced true service database": {"c1: write 150, token 1 < 2, REJECTED.", "max token "},
		"redis-failover":                        {"r1: crashed, key lost: A."},
	} {
		args := strings.Fields(run)
		if !slices.ContainsFunc(scenesOf(uitest.Record(t, args[0], args[1:]...)), func(s *scene.Scene) bool {
			return !slices.ContainsFunc(want, func(w string) bool { return !strings.Contains(s.Text(), w) })
		}) {
			t.Errorf("%s: no step has all of %q", run, want)
		}
	}
}

func TestConnectionsFollowFailover(t *testing.T) {
	var got []string
	for _, s := range scenesOf(uitest.Record(t, "redis-failover")) {
		for _, c := range s.Connections {
			if !c.Broken {
				got = append(got, s.Name(c.From)+">"+s.Name(c.To))
			}
		}
	}
	slices.Sort(got)
	for _, want := range []string{"A>r1", "r1>r2", "B>r2"} {
		if !slices.Contains(got, want) {
			t.Errorf("no step has the connection %s: %q", want, slices.Compact(got))
		}
	}
}
