package scene_test

import (
	"bytes"
	"os"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
)

// labelsOf lists the headline, labels and solid wires of a scene.
func labelsOf(s *scene.Scene) []string {
	labels := []string{s.Headline}
	for _, c := range s.Clients {
		labels = append(labels, c.Name+": "+c.Label, c.Name+": "+c.Note)
		if c.Server != "" {
			labels = append(labels, c.Name+" names its server")
		}
	}
	for _, server := range s.Servers {
		labels = append(labels, server.Name+": "+server.Note)
	}
	for _, e := range s.Entries {
		_, contents := e.Contents()
		labels = append(labels, e.Name+": "+e.Label, e.Name+": "+contents)
		if e.Timer != nil {
			labels = append(labels, e.Path+" has a timer")
		}
	}
	for _, edge := range s.Edges {
		e := s.Entries[edge.Entry]
		labels = append(labels, s.Clients[edge.Client].Name+" "+e.Verb(edge.Kind)+" "+e.Name)
	}
	return labels
}

// checkLabels checks that some step has all the wanted labels, and that no such step has an unwanted one. Both lists are
// separated by "|".
func checkLabels(t *testing.T, rec *scenarios.Recording, wanted, unwanted string) {
	t.Helper()
	var seen []string
	found := false
	eachStep(rec, func(_ scenarios.Step, _ *trace.Cursor, s *scene.Scene) {
		labels := labelsOf(s)
		seen = append(seen, labels...)
		if slices.ContainsFunc(strings.Split(wanted, "|"), func(want string) bool { return !slices.Contains(labels, want) }) {
			return
		}
		found = true
		for label := range strings.SplitSeq(unwanted, "|") {
			if label != "" && slices.Contains(labels, label) {
				t.Errorf("a step with %q also has %q", wanted, label)
			}
		}
	})
	if !found {
		slices.Sort(seen)
		t.Errorf("no step has %q; labels: %q", wanted, slices.Compact(seen))
	}
}

func TestLabels(t *testing.T) {
	for _, c := range []struct{ rule, lesson, wanted, unwanted string }{
		{"giving up", "given-up", "c2: gave up|lock-1: left behind", "lock-2: left behind"},
		{"crashed master", "redlock-restart", "r3: had key: c1|r2: key: c1", ""},
		{"restarted master", "redlock-restart", "r3: key lost: c1|r4: no key", ""},
		{"readers", "read-write", "ann: HOLDER, reading|ann and ben hold the read lock.", ""},
		{"writer", "redis-read-write", "wim: HOLDER, writing|wim holds the write lock.", ""},
		{"lost place", "downgrade", "w1: STALE, reading|w2: HOLDER, writing", ""},
		{"jumped queue", "predecessor-died", "c3: EARLY HOLDER", ""},
		{"permits", "semaphore", "c2: HOLDER|c2 holds 1 of 2 permits.", ""},
		{"several locks", "two-locks", "c1: holds left, waits for right", ""},
		{"leader", "election", "c1: LEADER|c2: standby|c1 is the leader.", ""},
		{"two leaders", "controller-epoch", "c1: STALE LEADER|c2: LEADER", ""},
		{"no leader", "all-standby", "No client is the leader.", ""},
		{"group", "discovery", "c1: watching|c1 owns member-c1", ""},
		{"old session", "former-session", "c1: STALE HOLDER|lock-c1-0: old session", "c1 owns lock-c1-0"},
		{"crashed owner", "former-session", "c1: crashed|c1 owns lock-c1-0", "lock-c1-0: old session"},
		{"persistent claim", "crash-persistent", "c1 claims lock-node", "c1 owns lock-node"},
		{"plain data", "kinds", "settings: persistent|c1 owns here", "c1 owns settings|c1 claims settings|c1 claims note"},
		{"unnoticed partition", "silent-partition", "c1: HOLDER|c1: partitioned", ""},
		{"noticed partition", "silent-partition", "c1: HOLDER|c1: disconnected", ""},
		{"foreign znode", "foreign-child", "No holder: c1 waits for znode “about”, which is not a contender.", ""},
		{"connected", "leader-failover", "c3: waiting|c3 names its server", ""},
		{"disconnected", "leader-failover", "c3: disconnected", "c3 names its server"},
		{"aborted transaction", "table-connection", "lock: rolled back|c1: STALE HOLDER", "c1 owns lock"},
		{"expired key", "redlock-clock", "r3: expired: c1|c1: STALE HOLDER|lock: 2/5 masters, invalid", "lock c1 has a timer"},
		{"elapsed time", "redlock-slow", "c1: 9.01 s elapsed", ""},
		{"no validity time", "redlock-slow", "lock: 1/5 masters, invalid|lock c2 has a timer", "lock c1 has a timer"},
	} {
		t.Run(c.rule, func(t *testing.T) { checkLabels(t, uitest.RecordEdition(t, c.lesson, 1), c.wanted, c.unwanted) })
	}
}

func recordSource(t *testing.T, source string) *scenarios.Recording {
	t.Helper()
	s, err := scenarios.Parse("mine.yaml", []byte(source))
	if err != nil {
		t.Fatal(err)
	}
	return uitest.RecordScenario(t, s)
}

func TestTagDeclaresElection(t *testing.T) {
	const body = `
title: Mine
processes: [kim, al]
script: [start: kim, until: kim holds, start: al, until: al waits]
`
	for header, want := range map[string]string{
		"lock: herd":                          "kim: HOLDER|al: waiting",
		"lock: herd\ntags: [leader election]": "kim: LEADER|al: standby",
		"lock: herd\ntags: [leader election]\nworld: {servers: 3}": "kim: LEADER|al: standby",
	} {
		var file bytes.Buffer
		rec := recordSource(t, header+body)
		checkLabels(t, rec, want, "")
		if err := rec.SaveTrace(&file); err != nil {
			t.Fatal(err)
		}
		opened, err := scenarios.OpenTrace(&file)
		if err != nil {
			t.Fatal(err)
		}
		checkLabels(t, opened, want, "")
	}
}

// The file was saved by "lockstep run election --on real".
func TestRealElectionHasLeaders(t *testing.T) {
	data, err := os.ReadFile("testdata/real-election.trace")
	if err != nil {
		t.Fatal(err)
	}
	rec, err := scenarios.OpenTrace(bytes.NewReader(data))
	if err != nil {
		t.Fatal(err)
	}
	checkLabels(t, rec, "c1: STALE LEADER|c2: LEADER|c3: standby|2 LEADERS: c1 and c2 each think they are the leader.", "")
	for _, s := range stepScenes(rec) {
		if text := strings.Join(labelsOf(s), "|"); strings.Contains(strings.ToLower(text), "hold") {
			t.Errorf("a step speaks of a lock's holder: %s", text)
		}
	}
}

func TestElectionTellsServerLeaderFromClient(t *testing.T) {
	rec := recordSource(t, `
title: Mine
tags: [leader election]
lock: queue
world: {servers: 3}
processes: 2
script: [start: c1, until: c1 holds, crash: zk3, wait: 3s]
`)
	got := changesOf(rec, func(s *scene.Scene) string { return s.Clients[0].Label + "; " + s.Servers[1].Label })
	if want := "LEADER; server leader"; !slices.Contains(got, want) {
		t.Errorf("%q lacks %q", got, want)
	}
}

func TestWatchWithoutWaitIsNoBarrier(t *testing.T) {
	checkLabels(t, recordSource(t, `
processes: {c1: [run: look, wait], c2: [run: abort, wait]}
script: [start: c1, wait: 500ms, start: c2, wait: 3s, say: Done.]
lock: |
  def look(my):
      watch("abort")
      pause(2000)
  def abort(my):
      create("abort", EPHEMERAL)
`), "c2 owns abort", "c1: passed")
}

func TestTreeShowsDataOfParent(t *testing.T) {
	found := false
	eachStep(recordSource(t, `
processes: {c1: [run: build, wait]}
script: [start: c1, wait: 2s, say: Done.]
lock: |
  def build(my):
      for name in ["d", "d/1", "e"]:
          create(name, PERSISTENT)
      set("d", "seven")
`), func(_ scenarios.Step, _ *trace.Cursor, s *scene.Scene) {
		found = slices.ContainsFunc(s.Entries, func(e scene.Entry) bool {
			return e.Path == "/lock/d" && strings.Contains(e.Data+e.Value, "seven")
		})
	})
	if !found {
		t.Error("the last step does not show the data of /lock/d")
	}
}

func TestBriefCommandIgnoresWordsInValue(t *testing.T) {
	var briefs []string
	eachStep(recordSource(t, `
processes: {c1: [run: write]}
script: [start: c1]
lock: |
  service = "redis"
  def write(my):
      set("note", "nx is an option", px = 9000)
`), func(_ scenarios.Step, _ *trace.Cursor, s *scene.Scene) {
		for _, c := range s.Commands {
			briefs = append(briefs, c.Brief)
		}
	})
	if !slices.Equal(slices.Compact(briefs), []string{"SET PX"}) {
		t.Errorf("brief commands = %q, want only SET PX", briefs)
	}
}
