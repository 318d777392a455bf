package partjudge_test

import (
	"strings"
	"testing"
	"time"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/partjudge"
	"lockstep/internal/repotest/fixture"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// runsOut ends the steps of a run in which nothing more will happen. Any other run is cut short.
const runsOut = ", wait: 60s"

// record runs some steps while c1 holds the lock. c1 and c2 write before they release, and c3 gives up after a second.
func record(t *testing.T, lock, steps string) findings.Run {
	t.Helper()
	rec := fixture.Record(t, lock,
		"processes:",
		"  c1: [try: [acquire, read, hold, write, release], wait]",
		"  c2: [acquire, read, hold, write, release]",
		"  c3: [try: [acquire: {within: 1s}, release], wait]",
		"script: [start: c1, until: c1 holds, wait: 1s, "+steps+", stop: The end.]")
	supplement := findings.Supplement{IsFinal: strings.HasSuffix(steps, runsOut)}
	return findings.Run{Trace: rec.Trace, Cleanup: true, Supplement: supplement}
}

func TestJudge(t *testing.T) {
	var (
		crash     = partjudge.Intent{Faults: []fault.Fault{{Kind: fault.Crash, Node: "c1"}}, Holder: "c1"}
		lostReply = partjudge.Intent{Faults: []fault.Fault{{Kind: fault.DropReply, Node: "c2", Operation: "create"}}}
		lateWrite = partjudge.Intent{Faults: []fault.Fault{{Kind: fault.Cut, Node: "c1"}}, Holder: "c1", LateWriter: "c1"}
		timeout   = partjudge.Intent{Quitter: "c3", Patience: time.Second}
		noFault   = partjudge.Intent{}

		admitsTwo    = fixture.Lock(t, "queue", "at == 0", "at <= 1")
		neverDeletes = fixture.Lock(t, "herd", `not delete("lock-node")`, "False")
	)
	const (
		queue       = "lock: queue"
		crashes     = "start: c2, wait: 1s, crash: c1"
		drops       = "drop reply: {node: c2, operation: create}"
		losesReply  = drops + ", start: c2, release: c1" + runsOut
		isOvertaken = "start: c2, wait: 1s, cut: c1, until: c2 holds, release: c2, wait: 1s"
		writesLate  = isOvertaken + ", release: c1, wait: 1s"
	)
	for _, test := range []struct {
		name, lock, steps string
		intent            partjudge.Intent
		outcome           partjudge.PartOutcome
		reason            partjudge.Kind
		client            string
	}{
		{"handover after a crash", queue, crashes + ", until: c2 holds", crash, partjudge.Survived, partjudge.HolderCrashed, "c1"},
		{"recovered znode", "lock: queue-marked", losesReply, lostReply, partjudge.Survived, partjudge.ReplyLost, "c2"},
		{"handover after a timeout", queue, "start: c3, wait: 2s, start: c2, release: c1, until: c2 holds",
			timeout, partjudge.Survived, partjudge.WaiterGaveUp, "c3"},
		{"fenced write", "lock: queue-hardened-czxid.star", writesLate, lateWrite, partjudge.WriteRejected, partjudge.LateWriteRejected, "c1"},

		{"unfenced write", queue, writesLate, lateWrite, partjudge.DepositLost, partjudge.Overwritten, "c1"},
		{"two holders", admitsTwo, "start: c2, wait: 1s", noFault, partjudge.TwoHolders, partjudge.Overlap, "c2"},
		{"the gravest failure counts", admitsTwo, "start: c2, wait: 1s, release: c2, wait: 1s, release: c1, wait: 1s",
			noFault, partjudge.DepositLost, partjudge.Overwritten, "c1"},
		{"unhandled loss", queue, losesReply, lostReply, partjudge.ClientFailed, partjudge.AcquireFailed, "c2"},
		{"persistent znode", "lock: persistent", crashes + runsOut, crash, partjudge.Blocked, partjudge.WaitsForLeftover, "c2"},
		{"orphaned znode", "lock: queue-retrying.star", losesReply, lostReply, partjudge.Blocked, partjudge.WaitsForItself, "c2"},
		{"leaked znode", neverDeletes, "release: c1, wait: 1s", noFault, partjudge.Blocked, partjudge.ZnodeLeaked, "c1"},

		{"failure before the fault", admitsTwo, crashes, crash, partjudge.NotTested, partjudge.Overlap, "c2"},
		{"no fault", queue, "wait: 1s", crash, partjudge.NotTested, partjudge.NoFault, ""},
		{"crash after the release", queue, "release: c1, " + crashes, crash, partjudge.NotTested, partjudge.NotHolder, "c1"},
		{"end before the expiry", queue, crashes, crash, partjudge.NotTested, partjudge.EndedWhileWaiting, "c2"},
		{"no client after the fault", queue, "crash: c1" + runsOut, crash, partjudge.NotTested, partjudge.LockUnused, ""},
		{"no reply to lose", queue, drops, lostReply, partjudge.NotTested, partjudge.NoZnodeCreated, "c2"},
		{"expired holder that never writes", queue, isOvertaken, lateWrite, partjudge.NotTested, partjudge.NoLateWrite, "c1"},
		{"turn before the timeout", queue, "release: c1, start: c3, wait: 2s", timeout, partjudge.NotTested, partjudge.DidNotGiveUp, "c3"},
	} {
		t.Run(test.name, func(t *testing.T) {
			outcome, reason := partjudge.Judge(record(t, test.lock, test.steps), test.intent, nil)
			if outcome != test.outcome || reason.Kind != test.reason || reason.Client != test.client {
				t.Errorf("got %q with %#v, want %q with %q about %q", outcome, reason, test.outcome, test.reason, test.client)
			}
		})
	}
}

func TestStopIsAFailureOnlyIfAClientWaits(t *testing.T) {
	stop := &partjudge.Stop{Step: "until c2 holds", Client: "c2"}
	for steps, want := range map[string]partjudge.PartOutcome{
		"wait: 1s":            partjudge.Unfinished,
		"start: c2, wait: 1s": partjudge.Blocked,
	} {
		if got, _ := partjudge.Judge(record(t, "lock: queue", steps), partjudge.Intent{}, stop); got != want {
			t.Errorf("after %q: got %q, want %q", steps, got, want)
		}
	}
}

func TestPartWithoutEventsIsNotTested(t *testing.T) {
	outcome, reason := partjudge.Judge(findings.Run{Trace: trace.New(false)}, partjudge.Intent{}, nil)
	if outcome != partjudge.NotTested || reason.Kind != partjudge.EventsDiscarded {
		t.Errorf("got %q with %q", outcome, reason.Kind)
	}
}
