package fromtrace_test

import (
	"testing"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/cause/fromtrace"
	"lockstep/internal/analysis/findings"
	"lockstep/internal/repotest/fixture"
	"lockstep/scenarios"
)

// record runs some steps while c1 holds the lock. c1 stays connected after its release, and c4 gives up after a second.
func record(t *testing.T, lock, steps string) *scenarios.Recording {
	t.Helper()
	return fixture.Record(t, lock,
		"processes:",
		"  c1: [acquire, hold, release, wait]",
		"  c2: [acquire, hold, release]",
		"  c3: [acquire, hold, release]",
		"  c4: [try: [acquire: {within: 1s}], wait]",
		"script: [start: c1, until: c1 holds, "+steps+", wait: 20s, stop: The end.]")
}

const (
	oneWaiter  = "start: c2, wait: 1s"
	twoWaiters = oneWaiter + ", start: c3, wait: 1s"
)

func TestFindBlamesTheClientThatErred(t *testing.T) {
	for _, test := range []struct {
		name, lock, steps string
		symptom           findings.Kind
		victim            string
		want              cause.Kind
		culprit           string
	}{
		{"entry without a second listing", fixture.Lock(t, "queue", "wait(departure)", "wait(departure); return"),
			twoWaiters + ", crash: c2", findings.Exclusion, "", cause.NoRecheck, "c3"},
		{"entry without a second create", fixture.Lock(t, "herd", "while not", "if not"),
			twoWaiters + ", release: c1", findings.Exclusion, "", cause.NoSecondCreate, "c3"},
		{"deletion of the holder's znode", fixture.Lock(t, "herd", "wait(departure)", `delete("lock-node")`),
			oneWaiter, findings.Exclusion, "", cause.DeletesInAcquire, "c2"},
		{"persistent znode of a crashed holder", "lock: persistent",
			oneWaiter + ", crash: c1", findings.Progress, "c2", cause.Persistent, "c1"},
		{"release without a delete", fixture.Lock(t, "herd", `not delete("lock-node")`, "False"),
			oneWaiter + ", release: c1", findings.Progress, "c2", cause.NotReleased, "c1"},
		{"leak that blocks nobody", fixture.Lock(t, "herd", `not delete("lock-node")`, "False"),
			"release: c1", findings.Leak, "c1", cause.NotReleased, "c1"},
		{"timeout without a cleanup", "lock: queue-short.star",
			"start: c4, wait: 2s, start: c2, release: c1", findings.Progress, "c2", cause.NoCleanup, "c4"},
		{"watch on the client's own znode", fixture.Lock(t, "queue", "at - 1", "at"),
			oneWaiter + ", release: c1", findings.Progress, "c2", cause.WaitsForItself, "c2"},
		{"retry after a lost reply", "lock: queue-retrying.star",
			"drop reply: {node: c2, operation: create}, start: c2, release: c1", findings.Progress, "c2", cause.Orphan, "c2"},
		{"one watched znode", "lock: herd", twoWaiters + ", release: c1", findings.Herd, "c3", cause.SharedWatch, "c3"},

		{"an expiry excuses two holders", "lock: queue", oneWaiter + ", pause: c1", findings.Exclusion, "", "", ""},
		{"a holder excuses a wait", "lock: queue", oneWaiter, findings.Progress, "c2", "", ""},
		{"a leftover cannot explain two holders", "lock: persistent", oneWaiter + ", crash: c1", findings.Exclusion, "", "", ""},
		{"only ZooKeeper has causes of waits", "lock: table", oneWaiter + ", crash: c1", findings.Progress, "c2", "", ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			run := record(t, test.lock, test.steps).Trace
			got := fromtrace.Find(run, run.Asides, fromtrace.Failure{Kind: test.symptom, Client: test.victim})
			if got.Kind != test.want || got.Client != test.culprit {
				t.Errorf("got %+v, want %q by %q", got, test.want, test.culprit)
			}
		})
	}
}

func TestFindIgnoresEarlierOverlaps(t *testing.T) {
	run := record(t, fixture.Lock(t, "queue", "at == 0", "at <= 1"), oneWaiter).Trace
	overlap := run.Summary().Violations[0].Event
	for from, want := range map[int]bool{overlap: true, overlap + 1: false} {
		if got := fromtrace.Find(run, nil, fromtrace.Failure{Kind: findings.Exclusion, From: from}); got.IsKnown() != want {
			t.Errorf("from event %d, the overlap at event %d has the cause %+v", from, overlap, got)
		}
	}
}

func TestNamingOf(t *testing.T) {
	for _, test := range []struct {
		lock, znode string
		want        cause.Naming
	}{
		{"queue", "/lock/lock-0000000000", cause.UniqueName},
		{"herd", "/lock/lock-node", cause.SharedName},
		{"persistent", "/lock/lock-node", cause.SharedPersistent},
	} {
		run := record(t, "lock: "+test.lock, oneWaiter).Trace
		if got := fromtrace.NamingOf(run, cause.Cause{Znode: test.znode}); got != test.want {
			t.Errorf("%s: got naming %d, want %d", test.lock, got, test.want)
		}
	}
}
