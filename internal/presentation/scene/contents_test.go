package scene_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/analysis/view"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

func stepScenes(rec *scenarios.Recording) (all []*scene.Scene) {
	eachStep(rec, func(_ scenarios.Step, _ *trace.Cursor, s *scene.Scene) { all = append(all, s) })
	return all
}

func TestTextNamesWhatServersStore(t *testing.T) {
	for _, c := range []struct {
		lesson string
		step   int
		want   string
	}{
		{"table", 5, "database: no rows or locks."},
		{"redis-semaphore", 5, `lock:tickets: counter, value "2".`},
		{"missed-change", 1, `setting: persistent, "slow"`},
		{"missed-change", 4, `setting: persistent, "fast"`},
		{"missed-change", 5, `setting: persistent, "faster"`},
		{"election", 6, `elected: persistent, "c2"`},
		{"redisson-twice", 2, "hold count 2"},
		{"redisson-twice", 5, "hold count 1"},
		{"write", 7, `zk2: follower, sent "old", now "new".`},
		{"redis-semaphore", 7, "lock: no TTL, B#1=2."},
		{"redis-semaphore", 9, "lock: no TTL, A#1=1 B#1=2 C#1=3."},
		{"redlock-clock", 4, "lock: c2 on 3/5 masters. c2 has a claim on it."},
		{"redlock-clock", 4, "lock: 2/5 masters, invalid. c1 has a claim on it."},
		{"write", 2, `zk1: follower, setting = "old". zk2: follower, setting = "old". zk3: leader, setting = "old".`},
		{"write", 3, `zk1: follower, "new", ack sent. zk2: follower, "old", behind. zk3: leader, "new", 2/3 acks.`},
		{"write", 9, `zk1: follower, "new", ack sent. zk2: follower, "new", ack sent. zk3: leader, "new", 3/3 acks.`},
	} {
		if got := stepScenes(uitest.RecordEdition(t, c.lesson, 1))[c.step-1].Text(); !strings.Contains(got, c.want) {
			t.Errorf("%s, step %d: %q lacks %q", c.lesson, c.step, got, c.want)
		}
	}
}

func TestEntriesAgreeWithMasters(t *testing.T) {
	for _, lesson := range uitest.SampleLessons(t, "redlock-error", "redlock-pause", "redlock-slow", "redis-read-write") {
		eachStep(uitest.Record(t, lesson), func(step scenarios.Step, c *trace.Cursor, s *scene.Scene) {
			masters := view.Masters(c.State())
			for _, edge := range s.Edges {
				if edge.Kind != scene.Owns || len(masters) == 0 {
					continue
				}
				e, owner, copies := s.Entries[edge.Entry], s.Clients[edge.Client], 0
				expired := 0
				for _, master := range masters {
					key := c.State().Keys[trace.KeyID{Server: master, Name: e.Name}]
					if slices.Contains(c.Trace().Owners(key), owner.Node) {
						copies++
						if key.Expires <= c.State().At {
							expired++
						}
					}
					if members, _ := e.Contents(); key.Kind.HasMembers() && members != key.Text {
						t.Errorf("%s, event %d: %s shows %q, want %q", lesson, step.End, e.Name, members, key.Text)
					}
				}
				want := fmt.Sprintf("%s on %d/%d masters", owner.Name, copies, len(masters))
				if owner.State == scene.Stale {
					want = fmt.Sprintf("%d/%d masters, invalid", copies-expired, len(masters))
				} else if 2*copies > len(masters) && hasAbandonedAttempt(c, owner.Node) {
					want = fmt.Sprintf("orphaned on %d/%d", copies, len(masters))
				}
				if copies == 0 || len(masters) > 1 && e.Label != want {
					t.Errorf("%s, event %d: %s owns %s (%s), but the servers have %s", lesson, step.End, owner.Name, e.Name, e.Label, want)
				}
			}
		})
	}
}

// hasAbandonedAttempt reports whether a contender has begun to wait since it set the keys that it still has.
func hasAbandonedAttempt(c *trace.Cursor, client trace.Node) bool {
	if p := c.State().Procs[client]; p.IsHolder() || !p.WantsLock() {
		return false
	}
	for n := c.N() - 1; n >= 0; n-- {
		for _, change := range c.At(n).Changes {
			switch change := change.(type) {
			case *trace.KeyChange:
				if slices.Contains(c.Trace().Owners(c.State().Keys[change.Key]), client) {
					return false
				}
			case *trace.ProcChange:
				if change.Node == client && change.New.Waiting && !change.Old.Waiting {
					return true
				}
			}
		}
	}
	return false
}

// Notes take room from the znodes, so a lock on a healthy ensemble has none.
func TestOnlyRunsAboutCopiesHaveNotes(t *testing.T) {
	var got []string
	for _, lesson := range scenarios.Names() {
		rec := uitest.Record(t, lesson)
		if servicetraits.Of(rec.Trace).Tree && scene.NewLayout(rec.Trace).End(0).Servers[0].Note != "" {
			got = append(got, lesson)
		}
	}
	if want := []string{"finale", "leader-failover", "minority", "stale-read", "write"}; !slices.Equal(slices.Sorted(slices.Values(got)), want) {
		t.Errorf("servers have notes in %v, want %v", got, want)
	}
	for _, s := range stepScenes(uitest.Record(t, "queue", "servers", "3")) {
		if note := s.Servers[0].Note; note != "" {
			t.Fatalf("a server of a healthy queue has the note %q", note)
		}
	}
}

func TestStaleCopyIsShown(t *testing.T) {
	isStale := func(s *scene.Scene) bool {
		return s.Servers[0].Note == "has lock-0,1" && s.Servers[2].Note == "has lock-1"
	}
	if !slices.ContainsFunc(stepScenes(uitest.Record(t, "stale-read")), isStale) {
		t.Error("no step shows that only zk1 still has the deleted znode")
	}
}

func TestSyncShowsTheStaleCopy(t *testing.T) {
	isStale := func(s *scene.Scene) bool {
		return s.Servers[0].Note == "has lock-0,1" && s.Servers[2].Note == "has lock-1"
	}
	if !slices.ContainsFunc(stepScenes(uitest.Record(t, "stale-read", "fixed", "true")), isStale) {
		t.Error("no step shows that only zk1 still has the deleted znode")
	}
}

func TestMoveKeepsWhatServersStore(t *testing.T) {
	for lesson, first := range map[string]string{"write": `setting = "old"`, "stale-read": "has lock-0,1"} {
		rec := uitest.Record(t, lesson)
		layout := scene.NewLayout(rec.Trace)
		for _, shown := range rec.Steps()[:3] {
			for _, node := range []string{"c2", "zk1", "zk3"} {
				move := scenarios.FaultAt(shown.End, scenarios.DrivingFaultMove, fault.Fault{Kind: fault.Crash, Node: node})
				branch, err := rec.Branch(t.Context(), move, nil)
				if err != nil {
					t.Fatal(err)
				}
				next, c := layout.Next(branch.Trace), branch.Trace.Cursor()
				for i, step := range branch.Steps() {
					c.Seek(step.End)
					s := next.At(c, step.From)
					note := s.Servers[1].Note
					losesZnode := lesson == "write" && len(s.Entries) == 0
					if s.Tree || losesZnode || note == "" || i == 0 && note != first {
						t.Fatalf("%s, %v, step %d: %s", lesson, move, i+1, s.Text())
					}
				}
			}
		}
	}
}

func TestVacancyNamesUndrawnZnodes(t *testing.T) {
	if got := scene.NewLayout(uitest.Record(t, "multi-lock").Trace).End(0).Vacancy; got != "only the znodes left and right" {
		t.Errorf("the frame says %q", got)
	}
}

func TestOnlyDelayedFollowerIsBehind(t *testing.T) {
	run := uitest.Record(t, "write").Trace
	layout, c := scene.NewLayout(run), run.Cursor()
	for _, ok := c.Next(); ok; _, ok = c.Next() {
		servers := layout.At(c, c.N()).Servers
		isBehind := func(i int) bool { return strings.Contains(servers[i].Note, "behind") }
		if isProposed := strings.Contains(servers[2].Note, "proposing"); isBehind(0) || isProposed && !isBehind(1) {
			t.Fatalf("after %d events, the servers are %+v", c.N(), servers)
		}
	}
}

// No client reads the first value here, so the trace has only its version.
func TestCopiesInAnotherScenario(t *testing.T) {
	source, err := scenarios.Read("mine.yaml", strings.NewReader(`
title: Two writes
chapter: Mine
goal: Write twice.
world: {servers: 5, tree: {/lock/mode: first}}
lock: |
  def twice(my):
      set("mode", "second")
      set("mode", "a value that is too long to show")
processes: {w: [run: twice]}
script:
  - start: w
  - until: w done
  - wait: 1s
`))
	if err != nil {
		t.Fatal(err)
	}
	run := uitest.RecordScenario(t, source).Trace
	values := []string{"version 0", `"second"`, `"a value that…`}
	layout, c := scene.NewLayout(run), run.Cursor()
	for _, ok := c.Next(); ok; _, ok = c.Next() {
		for _, server := range layout.At(c, c.N()).Servers {
			z, exists := c.State().Znodes[trace.ZnodeKey{Server: server.Node, Path: "/lock/mode"}]
			if exists && server.Brief != values[z.Version] {
				t.Fatalf("after %d events, %s shows %q, want %q", c.N(), server.Name, server.Brief, values[z.Version])
			}
		}
	}
	if got := layout.End(0).Text(); !strings.Contains(got, "5/5 acks") {
		t.Errorf("the end is %q", got)
	}
}

func TestWritePlaysStageByStage(t *testing.T) {
	rec := uitest.RecordEdition(t, "write", 1)
	hops := stepHops(rec)[2]
	stepScenes(rec)[2].MarkStages(hops)
	var got []trace.Op
	for _, wave := range scene.Waves(hops, trace.NoNode) {
		got = append(got, wave[0].Msg.Op)
	}
	if want := []trace.Op{trace.Set, trace.Forward, trace.Propose, trace.Ack, trace.Commit, trace.Set}; !slices.Equal(got, want) {
		t.Errorf("the write plays as %v, want %v", got, want)
	}
}
