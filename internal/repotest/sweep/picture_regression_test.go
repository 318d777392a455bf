package sweep

import (
	"testing"

	"lockstep/scenarios"
)

// Each experiment once displayed a headline or caption that its events did not support.
func TestMisleadingCaptions(t *testing.T) {
	checkStatements(t, []statementCase{
		{"one holder of two locks", "two-locks", 0, "fixed=true", "c1 holds 2 locks", "HEADLINE: c1 holds a lock.\nNARRATION: c1 now holds"},
		{"every waiter", "read-write-deadlock", 1, "close w1", "HEADLINE: DEADLOCK: ann and w2 are waiting for each other", "CAPTION: w2 is waiting"},
		{"deadlock before an outage", "read-write-deadlock", 4, "pause zk", "HEADLINE: DEADLOCK", "HEADLINE: ann and w2 are waiting, and"},
		{"orphan during an outage", "redis-expire", 6, "crash redis", "c1 has crashed, “lock” remains, and redis is unavailable", "only a client"},
		{"deadline in the value", "redis-stale-lock", 3, "cut B", "only a client can delete “lock”", "and lock never expires"},
		{"no subscription", "redisson-twice", 3, "crash redis", "c2 is waiting for it", "watches it"},
		{"forced expiry", "second-try", 6, "expire c1", "c1 owns it. Requests", "times out in"},
		{"parent of a long queue", "semaphore", 0, "n=8", "c8 owns it. /lock: persistent", "more entr"},
		{"released key on a crashed replica", "failover", 15, "crash r3", "r3: crashed, old key: c3", "key lost: c3"},
		{"key on a crashed master", "redlock", 9, "crash r1", "That count includes a crashed master", "crashed masters"},
		{"lost release", "queue", 5, "drop request c1", "c1 is releasing, but its lock-0 still blocks c2, c3, c4 and c5", "No client holds the lock.\nNARRATION: A message"},
		{"persistent znode after an expiry", "crash-persistent", 1, "expire c1", "No holder, but c1's znode lock-node blocks c2, c3 and c4", "HEADLINE: No client holds"},
		{"replaced master", "redis-failover", 2, "cut r1", "A holds the lock on r1, but the master is now r2", "HEADLINE: A wrongly"},
		{"paused first in line", "queue", 5, "pause c2", "No holder, but c2's lock-1 blocks c3, c4 and c5", "Notifying c2"},
		{"delayed grant of a database lock", "table-connection", 6, "delay c2 by 1s", "No holder yet: c2 has its database lock", "DEADLOCK"},
		{"no quorum", "minority", 4, "cut c2", "c2 is waiting, and there is no quorum", "zk3 are unavailable"},
		{"partitioned waiter", "queue", 5, "cut c2", "c2: waiting, partitioned", "Next to wake: c2"},
	})
}

// Each experiment once had a preview that suggested a wrong cause or outcome.
func TestMisleadingPreviews(t *testing.T) {
	checkStatements(t, []statementCase{
		{"no lock", "barrier", 5, "delay c1 by 1s", "By the end, c1, c2, c3 and c4 finish", "acquires a lock"},
		{"blocked barrier", "barrier", 2, "expire c1", "At the end, c2, c3 and c4 are still waiting", "By the end"},
		{"no acquisitions left", "redlock", 10, "jump clock r3 by 10s", "With or without this fault", "No client acquires"},
		{"two deletions", "two-locks", 3, "pause c2", "left/lock-1 and right/lock-0 are deleted", "lock-1 is deleted"},
		{"nested hold", "downgrade", 1, "close w2", "w1 acquires the lock again while holding it", "closed), w1 acquires the lock."},
		{"previous session", "former-session", 6, "drop request c1", "s: c1's previous session expires", "s: c1's session expires"},
		{"retried release", "missed-unlock", 3, "drop request c1", "c1 completes its release", "is lost. After 35"},
		{"deadlock without the fault", "two-locks", 6, "jump clock c2 by 10s", "Without this fault, the outcome is the same", "same order"},
		{"expiry on several masters", "redlock-clock", 5, "cut c1", "c1's lease expires on r1 and r2", "expires on r1."},
		{"several failures", "two-locks", 1, "pause zk", "In all, c1 and c2 fail", "acquires /lock"},
	})
}

// Each experiment once had a quiz or summary that its events did not support.
func TestMisleadingLessonText(t *testing.T) {
	checkStatements(t, []statementCase{
		{"start without a session", "missed-unlock", 0, "fixed=true", "c2 waited for 8.008s", "8.011"},
		{"start at time zero", "redlock-error", 0, "fixed=true", "c1 waited for 10ms", "11ms"},
		{"idle worker", "failure-detector", 3, "close m", "The run ended with w2 idle", "did not finish"},
		{"polling reader", "write", 1, "delay zk3 by 1s", "c2 and c3 did not finish", "still waiting"},
		{"orderly restart", "former-session", 0, "orderly=true", "Closing the session deleted the old znode", "misses the difference"},
		{"standalone server", "leader-failover", 0, "servers=1", "The server crashes", "majority of the servers has the queue"},
		{"barrier after a fault", "barrier", 2, "drop reply c1", "3 of 4 clients passed the barrier", "acquired the lock"},
		{"no waiter to wake", "semaphore", 0, "places=999", "unnecessary notifications 5", "unnecessary wakeups"},
		{"disconnect in a partition", "table-connection", 0, "breaks=network", "not even a disconnect", "Neither side closes"},
		{"predecessor already gone", "given-up", 0, "fixed=true", "c3 queued behind c2", "c3 watches c2's znode, so"},
		{"reply that never arrives", "redlock-slow", 0, "fixed=true", "delayed reply is due", "reply reaches c1"},
	})
}

// The owners of the first tickets of a list only wait for their next poll.
func TestFirstTicketsDoNotBlockTheirOwners(t *testing.T) {
	s, err := scenarios.Parse("tickets.yaml", []byte(`
title: Tickets
chapter: Tests
goal: Two clients poll for their turn.
lock: redis-tickets
processes: 4
script: [{start: c1}, {start: c2}, {wait: 1s}, {start: c3}, {start: c4}, {wait: 1s}, {pause: c3}, {pause: c4}, {release: c1}, {release: c2}, {wait: 1s}]
`))
	if err != nil {
		t.Fatal(err)
	}
	plan, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	steps := show(record(t, plan), "").steps
	if got, want := steps[len(steps)-1].picture.Headline, `No holder yet: c3 has its entry in "lock", but is still acquiring.`; got != want {
		t.Errorf("headline = %q, want %q", got, want)
	}
}

// Each generated scenario once showed a client as first in a queue of a multi-lock, although it was not.
func TestQueuesOfMultiLock(t *testing.T) {
	for _, seed := range []uint64{417, 464, 504} {
		for _, f := range auditDisplay(show(generatedExperiment(seed).run(t)), nil).findings {
			t.Errorf("seed %d: false statement in %s: %s", seed, f.class, f.text)
		}
	}
}
