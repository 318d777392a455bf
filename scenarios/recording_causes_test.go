package scenarios

import (
	"strings"
	"testing"

	"lockstep/internal/analysis/story"
)

func recordNarrationCase(t *testing.T, name string) *Recording {
	t.Helper()
	s, err := Find("testdata/narration/" + name + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	return mustRecord(t, mustBind(t, s, nil))
}

func TestNarrationClaimsOnlyFactsWithTheirCauses(t *testing.T) {
	for _, c := range []struct{ name, want, unwanted string }{
		{"watchdog", "c1 cannot renew its lease because c2 now has the lock.", "watchdog stops"},
		{"give-up", "quick's wait times out, 3 s after its call began. quick is giving up, so it deletes its lock-1.", "patient's wait times out"},
		{"retried-delete", "c1 retries a request that got no reply (delete lock-0). c1 gets NoNode, because its earlier request", "tries to delete"},
		{"late-heartbeat", "A delayed heartbeat from c1 arrived at 9.005 s and renewed its session.", "heartbeat from c2"},
		{"lost-create", "c2 finds lock-c2#1-1 in the list, so its unanswered create did succeed.", "c1 finds"},
		{"old-leader", "zk3 still acts as the leader and expires sessions", "is told that"},
		{"old-leader", "zk3 tells c2 that its session has expired", "is told that"},
		{"readers", "\nr2 releases the lock by deleting read-1.", "permits"},
		{"semaphore", "c3 finds 2 znodes ahead. The lock has 2 permits.", "not first"},
	} {
		if got := explanations(recordNarrationCase(t, c.name)); !strings.Contains(got, c.want) || strings.Contains(got, c.unwanted) {
			t.Errorf("%s: want %q and not %q in\n%s", c.name, c.want, c.unwanted, got)
		}
	}
}

func TestTranscriptNamesProposedExpiry(t *testing.T) {
	r := recordNarrationCase(t, "old-leader")
	narrator := story.Of(r.Trace)
	narrator.Detailed = true
	text := transcriptOf(r.Trace, narrator)
	for _, want := range []string{"proposes 0x10000000b: open a session", "proposes 0x10000000d: expire a session"} {
		if !strings.Contains(text, want) {
			t.Errorf("the transcript lacks %q", want)
		}
	}
}

func TestExplanationsAreGivenOnce(t *testing.T) {
	for _, c := range []struct{ name, text string }{
		{"give-up", "Sequence numbers follow the order"},
		{"late-heartbeat", "cannot tell whether its session has expired"},
		{"old-leader", "remain until one does"},
	} {
		if got := explanations(recordNarrationCase(t, c.name)); strings.Count(got, c.text) != 1 {
			t.Errorf("%s: want %q once in\n%s", c.name, c.text, got)
		}
	}
}

func TestViolationIsToldOnceForEachStaleHolder(t *testing.T) {
	r := recordBody(t, "lock: queue\nprocesses: 3\nscript: [start: c1, until: c1 holds, start: c2, until: c2 waits, start: c3, "+
		"pause: c1, until: c2 holds, release: c2, until: c3 holds]\n")
	if got := explanations(r); len(r.Trace.Summary().Violations) != 2 || strings.Count(got, "violates mutual exclusion") != 1 {
		t.Errorf("want two overlaps, of which one is told, but got %v and\n%s", r.Trace.Summary().Violations, got)
	}
}
