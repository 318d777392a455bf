package walkthrough_test

import (
	"bytes"
	"strings"
	"testing"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

func TestSummaryWithoutConclusion(t *testing.T) {
	const overlap = `
lock: queue
processes: [ann, bob]
job: [acquire, read, {hold: 20s}, write, release]
script: [{start: ann}, {until: ann holds}, {start: bob}, {wait: 1s}, {pause: ann}, {wait: 30s}, {resume: ann}, {until: ended}]
`
	for name, c := range map[string]struct {
		scenario string
		want     []string
	}{
		"two holders": {overlap, []string{"ann and bob thought they held the lock", "Faults: pause ann at 1.006 s and resume ann at 31.006 s.",
			"At 8.003 s, bob acquired the lock while ann, whose session had expired at 8.000 s, still thought it held it."}},
		"only a definition": {overlap + "card: {term: Lock, means: Clients take turns.}", []string{"Definition: Clients take turns.", "bob acquired the lock while ann"}},
		"lost update": {`
lock: redis
world: {lease: 3s}
processes:
  slow: [acquire, read, {hold: 5s}, write]
  fast: [{wait: 1s}, acquire, read, write]
script: [{start: all}, {until: ended}]
`, []string{"whose lease had expired", "slow's write overwrote fast's deposit."}},
		"an error beside two holders": {`
lock: redis-takeover-atomic
world: {lease: 3s}
processes:
  c1: [acquire, {hold: 8s}, release]
  c2: [acquire, {hold: {for: 8s, step_back: 1s}}, release]
script: [{start: c1}, {until: settled}, {start: c2}, {wait: 20s}]
`, []string{"at the same time. c2 failed: its lease may have expired"}},
		"dropped reply": {"lock: queue-marked\nprocesses: 1\nscript: [{start: c1}, {until: c1 holds}, {drop reply: c1}, {wait: 1s}, {release: c1}, {until: ended}]",
			[]string{"(dropped at 1.00"}},
		"reply lost in a crash": {`
lock: queue
processes: 1
script: [{start: c1}, {until: c1 holds}, {delay: {node: c1, by: 1s}}, {release: c1}, {wait: 1500ms}, {drop request: c1}, {crash: c1}, {wait: 2s}]
`, []string{"(no message was dropped)"}},
		"resolved deadlock": {`
lock: queue
locks: [a, b]
processes:
  x: [{acquire: a}, {wait: 1s}, {acquire: b}, {release: b}, {release: a}]
  y: [{acquire: b}, {wait: 1s}, {acquire: a}, {release: a}, {release: b}]
script: [{start: all}, {wait: 5s}, {crash: y}, {until: ended}]
`, []string{"to 5.000 s, x and y waited for each other in a deadlock. At 5.000 s, the run injected “crash y”.",
			"From 5.000 s to 12.000 s, x was blocked by the znode of y, which had crashed. At 12.000 s, y's session expired."}},
		"one of several locks": {`
lock: queue
locks: [a, b]
processes: {x: [acquire: b, hold: 20s, release: b], y: [wait: 1s, acquire: b, release: b], z: [wait: 1s, acquire: {lock: b, within: 1s}]}
script: [start: all, wait: 3s, crash: x, until: ended]
`, []string{"and acquired lock b at", "z waited while x held lock b."}},
		"repair beside another fault": {`
lock: queue
processes: 2
job: {hold: 3s}
script: [start: all, wait: 1s, crash: zk, wait: 20s, restart: zk, delay: {node: c2, by: 10ms}, until: ended]
`, []string{"c2 waited while zk was unavailable. At 21.000 s, the run injected “restart zk”."}},
		"never connected": {"lock: queue\nprocesses: 1\nscript: [delay: {node: c1, by: 5s}, start: c1, wait: 20s]",
			[]string{"From 0.000 s to the end, c1 waited while disconnected."}},
		"step back": {`
lock: queue
processes: 2
job: {hold: 30s, step_back: 1s}
script: [{start: c1}, {until: c1 holds}, {start: c2}, {until: c2 waits}, {cut: c1}, {until: c2 holds}, {heal: c1}, {until: ended}]
`, []string{"The lock never had too many holders. In this run, c1 stopped early.", "At 5.006 s, c1 stopped: it is disconnected",
			"At 8.000 s, c1's session expired."}},
		"outage keeps a znode alive": {`
lock: herd
processes: {c1: [acquire, hold: 60s, release], c2: [acquire, release]}
script: [{start: c1}, {wait: 1s}, {start: c2}, {wait: 1s}, {crash: c1}, {pause: zk}, {wait: 20s}]
`, []string{"From 2.000 s to the end, c2 waited while zk was unavailable."}},
		"timeout": {`
lock: queue
processes: {a: [acquire, {hold: 5s}, release], b: [{wait: 1s}, {acquire: {within: 2s}}, release]}
script: [{start: all}, {wait: 10s}]
`, []string{"b waited 2.00 s and gave up at 3.002 s.", "b waited while a held the lock."}},
		"deadlock on two rows": {`
lock: table
locks: [a, b]
processes: {x: [{acquire: a}, {wait: 1s}, {acquire: b}], y: [{acquire: b}, {wait: 1s}, {acquire: a}]}
script: [{start: all}, {wait: 5s}]
`, []string{"x and y waited for each other in a deadlock."}},
		"nothing wrong": {"lock: herd\nprocesses: 2\njob: [acquire, release]\nscript: [{start: all}, {until: ended}]",
			[]string{"The lock never had too many holders", "Acquisitions: 2."}},
	} {
		s, err := scenarios.Parse("mine.yaml", []byte("title: t\nchapter: c\ngoal: g\n"+c.scenario))
		if err != nil {
			t.Fatal(err)
		}
		plan, err := s.Bind(nil)
		if err != nil {
			t.Fatal(err)
		}
		rec, err := scenarios.Record(t.Context(), plan, 0, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		end, got := walkthrough.End{Recording: rec, Look: &look.Look{Signs: look.Unicode}}, ""
		for _, part := range end.Summary(false) {
			got += part.Text + "\n"
		}
		for _, want := range c.want {
			if !strings.Contains(got, want) {
				t.Errorf("%s: missing %q in:\n%s", name, want, got)
			}
		}
	}
}

func TestSummaryGroupsTheDigitsOfCounts(t *testing.T) {
	rec := uitest.Record(t, "herd", "n", "50")
	const want = "All 50 clients: 1,225 notifications, 1,176 unnecessary, 2,550 requests."
	if got := summaryText(rec); !strings.Contains(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSummaryOfSavedRealRunNamesTheServers(t *testing.T) {
	for lesson, version := range map[string]string{"crash-ephemeral": "ZooKeeper 3.8.0", "redis-failover": "Redis 7.0.15"} {
		rec := fixture.OpenRealTrace(t, lesson)
		rec.Result.ServerVersion = version
		var file bytes.Buffer
		if err := rec.SaveTrace(&file); err != nil {
			t.Fatal(err)
		}
		saved, err := scenarios.OpenTrace(&file)
		if err != nil {
			t.Fatal(err)
		}
		if got := summaryText(saved); !strings.HasSuffix(got, "Servers: "+version+".\n") {
			t.Errorf("%s does not end with %s:\n%s", lesson, version, got)
		}
		if got := summaryText(uitest.Record(t, lesson)); strings.Contains(got, "Servers") {
			t.Errorf("the simulated %s names servers:\n%s", lesson, got)
		}
	}
}

func summaryText(rec *scenarios.Recording) (text string) {
	for _, part := range walkthrough.New(rec, uitest.PlainLook(false)).Summary(true) {
		text += part.Text + "\n"
	}
	return text
}
