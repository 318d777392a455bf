package recap_test

import (
	"regexp"
	"slices"
	"testing"
	"time"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/recap"
	"lockstep/internal/repotest/fixture"
	"lockstep/scenarios"
	"lockstep/trace"
)

// record runs some steps while c1 holds the lock. c3 gives up after a second.
func record(t *testing.T, lock, steps string) *scenarios.Recording {
	t.Helper()
	return fixture.Record(t, lock,
		"processes:",
		"  c1: [acquire, hold, release]",
		"  c2: [acquire, hold, release]",
		"  c3: [try: [acquire: {within: 1s}, hold, release], wait]",
		"script: [start: c1, until: c1 holds, "+steps+", wait: 60s, stop: The end.]")
}

// seconds matches a time or a duration, which depends on the simulator's latencies.
var seconds = regexp.MustCompile(`\b[\d.]+[\s\p{Zs}]s\b`)

func TestSentencesTellOnlyWhatWasUnusual(t *testing.T) {
	const queued = "start: c2, wait: 1s, "
	for _, test := range []struct {
		name, lock, steps string
		want              []string
	}{
		{"clients take turns", "queue", queued + "release: c1", nil},
		{"a waiter gives up", "queue", "start: c3", []string{
			"c3 waited T and gave up at T.",
			"From T to T, c3 waited while c1 held the lock.",
		}},
		{"an expiry ends a wait", "queue", queued + "crash: c1", []string{
			"Faults: crash c1 at T.",
			"c2 waited T and acquired the lock at T.",
			"From T to T, c2 was blocked by the znode of c1, which had crashed.",
			"At T, c1's session expired.",
		}},
		{"an expiry leaves a persistent znode", "persistent", queued + "crash: c1", []string{
			"Faults: crash c1 at T.",
			"c2 had been waiting since T.",
			"From T to the end, c2 was blocked by the znode of c1, which had crashed.",
		}},
		{"a lease ends a wait", "redis", queued + "crash: c1", []string{
			"Faults: crash c1 at T.",
			"c2 waited T and acquired the lock at T.",
			"From T to T, c2 was blocked by the key of c1, which had crashed.",
			"By T, c1's lease had expired.",
			"At the end, c2 still wrongly thought it held a lock.",
		}},
		{"a paused holder becomes stale", "queue", queued + "pause: c1", []string{
			"Faults: pause c1 at T.",
			"At T, c2 acquired the lock while c1, whose session had expired at T, still thought it held it.",
			"c2 waited T and acquired the lock at T.",
			"From T to T, c2 was blocked by c1, which was paused.",
			"At T, c1's session expired.",
			"At the end, c1 still wrongly thought it held a lock.",
		}},
		{"a drop finds no message", "queue", "drop reply: c1", []string{
			"Faults: drop reply c1 at T (no message was dropped).",
		}},
	} {
		t.Run(test.name, func(t *testing.T) {
			var got []string
			for _, sentence := range recap.Of(record(t, "lock: "+test.lock, test.steps).Trace).Sentences() {
				got = append(got, seconds.ReplaceAllString(sentence, "T"))
			}
			if !slices.Equal(got, test.want) {
				t.Errorf("got  %q\nwant %q", got, test.want)
			}
		})
	}
}

func TestOverlapsNamesHoldersInNodeOrder(t *testing.T) {
	for _, test := range []struct{ lock, want string }{
		{"lock: queue", ""},
		{fixture.Lock(t, "queue", "at == 0", "True"), "c2 and c3 thought they held the lock at the same time."},
	} {
		rec := record(t, test.lock, "release: c1, wait: 1s, start: c3, until: c3 holds, start: c2")
		if got := recap.Overlaps(rec.Trace, rec.Findings()); got != test.want {
			t.Errorf("got %q, want %q", got, test.want)
		}
	}
}

func TestFinishGivesTheAnswerAndThenTheEvidence(t *testing.T) {
	run := record(t, "lock: queue", "start: c2").Trace
	c1, _ := run.NodeNamed("c1")
	overlap := findings.Finding{Kind: findings.Exclusion, Clients: []string{"c1", "c2"}}
	wait := findings.Finding{Kind: findings.Progress, Clients: []string{"c2"}, During: trace.Acquiring}
	failures := []findings.Finding{
		{Clients: []string{"c2"}, During: trace.Acquiring},
		{Clients: []string{"c1"}, During: trace.Releasing},
		{Clients: []string{"c3"}, During: trace.Acquiring},
	}
	for _, test := range []struct {
		ending findings.Ending
		want   string
	}{
		{findings.Ending{Kind: findings.Recovered, Successors: []string{"c2"}}, "The lock kept working. c2 went on to get it."},
		{findings.Ending{Kind: findings.Recovered, Vacancy: findings.Vacancy{Length: 6520 * time.Millisecond, Crashed: c1}},
			"The lock recovered 6.5 s after c1 crashed, once its session had expired."},
		{findings.Ending{Kind: findings.Unsafe, Finding: overlap, BeganBeforeMove: true},
			"Unsafe. c1 and c2 thought they held the lock at the same time. The problem began before your move."},
		{findings.Ending{Kind: findings.Blocked, Finding: wait, NeedsNoMove: true},
			"Blocked forever. The run ended with c2 still waiting. Without your move, this run is blocked too."},
		{findings.Ending{Kind: findings.BlockedUntil, Stall: &findings.Stall{Client: "c1", Waiters: []string{"c2"}}},
			"Blocked until Lockstep let c1 go on. c2 was waiting."},
		{findings.Ending{Kind: findings.Unserved, Errors: failures},
			"No client is blocked, but none got the lock afterwards. The acquires of c2 and c3 failed. c1's release failed."},
		{findings.Ending{Kind: findings.Unknown}, "The ending is unknown, because the run stopped before it was played out."},
	} {
		if got := recap.Ending(run, &test.ending); got != test.want {
			t.Errorf("got  %q\nwant %q", got, test.want)
		}
	}
}
