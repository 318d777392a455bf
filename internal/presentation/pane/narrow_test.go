package pane_test

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/pane"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// forEachBeat calls visit for every beat of a sample of the lessons.
func forEachBeat(t *testing.T, visit func(lesson string, beat int, m *pane.Moment)) {
	t.Helper()
	for _, lesson := range uitest.SampleLessons(t, "herd") {
		r := uitest.Record(t, lesson)
		for beat := 0; beat <= len(r.Beats); beat++ {
			visit(lesson, beat, uitest.At(r, beat))
		}
	}
}

// The znode column is dropped before a status falls back to a form that loses information.
func TestQueueDropsZnodeColumnFirst(t *testing.T) {
	m := uitest.At(uitest.Record(t, "queue"), 18)
	for w, want := range map[int]string{
		60: "○ c2  lock-1  first in line, waking", 30: "○ c2  lock-1  first, waking",
		26: "○ c2  first, waking", 20: "○ c2  first, waking",
	} {
		checkContains(t, pane.NewQueue(), m, w, 6, want)
	}
}

// The label of a link fault extends over the lanes to its left if the lanes are close together.
func TestLinkFaultLabelIsNotTruncated(t *testing.T) {
	rec := uitest.Record(t, "herd")
	at := eventsUntilMark(rec, trace.AcquiredMark)
	branch, err := rec.Branch(context.Background(), scenarios.FaultAt(at, scenarios.FaultMove, fault.Fault{Kind: fault.Cut, Node: "c1"}), nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, w := range []int{20, 30, 58} {
		m := uitest.At(branch, 0)
		m.Cursor.Seek(at + 1)
		checkContains(t, pane.NewLanes(), m, w, 12, "✗ cut c1 ")
	}
}

// For a crashed or partitioned client, the time until its session expires has priority.
func TestQueueShowsTimeUntilExpiry(t *testing.T) {
	for _, c := range []struct {
		lesson string
		w      int
		when   func(p trace.Proc, m *pane.Moment) bool
		want   string
	}{
		{"crash-ephemeral", 28, isCrashed, "✗ c1  crashed, 4.98 s left"},
		{"crash-ephemeral", 64, isCrashed, "✗ c1  lock-node  crashed, 4.98 s left; first until it expires"},
		{"crash-persistent", 28, isCrashed, "✗ c1  crashed; znode stays"},
		{"crash-persistent", 64, isCrashed, "crashed; its znode remains forever"},
		{"session-expiry", 28, isPartitioned, "● c1  session 4.98 s left"},
		{"session-expiry", 30, isPartitioned, "● c1  isolated, session 4.98 s"},
		{"session-expiry", 64, isPartitioned, "● c1  lock-0  isolated, session 4.98 s left; holder"},
	} {
		m := firstMoment(t, uitest.Record(t, c.lesson), func(m *pane.Moment) bool { return c.when(m.State().Procs[nodeC1(m)], m) })
		checkContains(t, pane.NewQueue(), m, c.w, 6, c.want)
	}
}

// Without its name, a session's countdown would read as the rest of the pause or partition.
func TestQueueNamesCountdownAtEveryWidth(t *testing.T) {
	m := firstMoment(t, uitest.Record(t, "session-expiry"), func(m *pane.Moment) bool { return isPartitioned(trace.Proc{}, m) })
	for w := 16; w <= 80; w++ {
		text := uitest.Text(pane.NewQueue().View(m, w, 6))
		if strings.Contains(text, "4.98 s") != strings.Contains(text, "session 4.98 s") {
			t.Errorf("at width %d, the countdown has no name:\n%s", w, text)
		}
	}
}

func isCrashed(p trace.Proc, _ *pane.Moment) bool { return p.Health == trace.Crashed }

func isPartitioned(_ trace.Proc, m *pane.Moment) bool {
	return m.State().Links[trace.NewLinkKey(nodeC1(m), m.Server())].Partitioned
}

// nodeC1 returns the node named c1.
func nodeC1(m *pane.Moment) trace.Node {
	return trace.Node(slices.IndexFunc(m.Trace().Nodes, func(n trace.NodeInfo) bool { return n.Name == "c1" }))
}

// firstMoment returns the moment after the first event at which cond is true.
func firstMoment(t *testing.T, r *scenarios.Recording, cond func(m *pane.Moment) bool) *pane.Moment {
	t.Helper()
	m := uitest.At(r, 0)
	for {
		m.From = m.Cursor.N()
		if _, ok := m.Cursor.Next(); !ok {
			t.Fatal("condition never became true")
		}
		if cond(m) {
			return m
		}
	}
}

// The symbol ● marks only a valid holder that knows it holds the lock. A client that is first in line but not yet
// notified is shown as waiting, and a stale holder is flagged. The diagram and the queue must agree.
func TestHolderSymbolIsConsistent(t *testing.T) {
	tier.Slow(t)
	m := uitest.At(uitest.Record(t, "queue"), 18)
	checkContains(t, pane.NewQueue(), m, 28, 6, "○ c2  lock-1  first, waking")
	checkContains(t, pane.NewLanes(), m, 46, 6, "○c2")
	forEachBeat(t, func(lesson string, beat int, m *pane.Moment) {
		queue := uitest.Text(pane.NewQueue().View(m, 60, 12))
		names := uitest.Text(pane.NewLanes().View(m, 60, 12)[:1])
		for n, p := range m.State().Procs {
			name := m.Trace().Name(trace.Node(n))
			for _, sign := range []string{"●", "!"} {
				inQueue, inNames := strings.Contains(queue, sign+" "+name), strings.Contains(names, sign+name)
				if inQueue != inNames && p.Health != trace.Crashed {
					t.Errorf("%s, beat %d: %s has the symbol %s in only one of\n%s\n%s", lesson, beat, name, sign, names, queue)
				}
			}
		}
	})
}

// A label that is longer than its arrow is drawn beside it, and does not cover the server's lifeline.
func TestLabelsBesideShortArrows(t *testing.T) {
	m := uitest.At(uitest.Record(t, "queue"), 16)
	checkContains(t, pane.NewLanes(), m, 46, 17, "getChildren /lock ├──", "5 children │◀──", "waits for c4 ○           │  0.038")
}

// A client's first step has a row even before its session is established.
func TestSessionOpenHasRow(t *testing.T) {
	r := uitest.Record(t, "queue")
	m := firstMoment(t, r, func(m *pane.Moment) bool { return m.Cursor.At(m.N()-1).Msg.Class == trace.Open })
	checkContains(t, pane.NewLanes(), m, 60, 12, "▸ ├┄ open a session ┄")
}

// A znode name is never wrapped at its hyphen.
func TestExplanationDoesNotSplitZnodeNames(t *testing.T) {
	tier.Slow(t)
	forEachBeat(t, func(lesson string, beat int, m *pane.Moment) {
		unwrapped := strings.Fields(uitest.Text(pane.NewWhy().View(m, 2000, 20)))
		for w := 24; w < 60; w++ {
			for _, line := range pane.NewWhy().View(m, w, 20) {
				words := strings.Fields(line)
				if len(words) > 0 && strings.HasSuffix(words[len(words)-1], "-") && !slices.Contains(unwrapped, words[len(words)-1]) {
					t.Errorf("%s, beat %d, in %d cells: %q", lesson, beat, w, line)
				}
			}
		}
	})
}

// The explanation of a violation starts with its cause.
func TestExplanationCoversViolation(t *testing.T) {
	r := uitest.Record(t, "predecessor-died")
	m := firstBeat(t, r, func(m *pane.Moment) bool { return len(m.State().Holders()) > 1 })
	want := "c2's session expires. The server deletes c2's lock-1 and notifies c3. " +
		"c3 assumes that it now holds the lock without checking, but c1 has not released it. " +
		"c1 and c3 now think they hold the lock, which violates mutual exclusion."
	if got := m.Narrator.Step(m.Cursor, m.From, m.From, nil).Text(2); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// While a session is timing out and nothing else happens, the explanation says so.
func TestExplanationReportsTimeUntilExpiry(t *testing.T) {
	for lesson, want := range map[string]string{
		"crash-ephemeral": "c1's 6 s timeout will run out",
		"session-expiry":  "c1's 6 s timeout will run out",
	} {
		m := firstMoment(t, uitest.Record(t, lesson), func(m *pane.Moment) bool {
			p := m.State().Procs[nodeC1(m)]
			return (isCrashed(p, m) || isPartitioned(p, m)) && m.Cursor.At(m.N()-1).Msg.Class.Heartbeat()
		})
		checkContains(t, pane.NewWhy(), m, 90, 4, want)
	}
}

// Closing a session is explained only once.
func TestExplanationReportsSessionCloseOnce(t *testing.T) {
	rec := uitest.Record(t, "queue", "n", "2")
	at := eventsUntilMark(rec, trace.AcquiredMark)
	branch, err := rec.Branch(context.Background(), scenarios.FaultAt(at, scenarios.FaultMove, fault.Fault{Kind: fault.Close, Node: "c1"}), nil)
	if err != nil {
		t.Fatal(err)
	}
	m := uitest.At(branch, 0)
	m.Cursor.Seek(at)
	m.From = at
	for !strings.Contains(m.Narrator.Explain(m.Cursor, m.From), "which immediately deletes") {
		if _, ok := m.Cursor.Next(); !ok {
			t.Fatal("the close is not explained")
		}
	}
	if text := m.Narrator.Explain(m.Cursor, m.From); strings.Count(text, "closes its session") != 1 {
		t.Errorf("the close is explained more than once: %s", text)
	}
}

// The server grants the lock before the client learns of it. The queue must agree with the znodes pane in between.
func TestQueueAgreesWithZnodes(t *testing.T) {
	owns := func(m *pane.Moment) bool {
		z := m.State().Znodes[trace.ZnodeKey{Server: m.Server(), Path: scenarios.Root + "/lock-node"}]
		return m.State().Client(z.Owner) == nodeC1(m) && m.State().Procs[nodeC1(m)].Phase == trace.Acquiring
	}
	m := firstMoment(t, uitest.Record(t, "herd"), owns)
	checkContains(t, pane.NewZnodes(), m, 40, 6, "lock-node  ephemeral c1")
	checkContains(t, pane.NewQueue(), m, 60, 6, "○ c1  lock-node  first in line, still acquiring")
	checkContains(t, pane.NewQueue(), m, 26, 6, "○ c1  first, acquiring")
	checkContains(t, pane.NewLanes(), m, 46, 6, "○c1")
}

// Timestamps never decrease from row to row. Messages in flight have none.
func TestTimestampsAreMonotonic(t *testing.T) {
	tier.Slow(t)
	stamp := regexp.MustCompile(`(\d+\.\d{3})$`)
	forEachBeat(t, func(lesson string, beat int, m *pane.Moment) {
		last := ""
		for _, line := range pane.NewLanes().View(m, 100, 40) {
			if at := stamp.FindString(strings.TrimRight(uitest.Plain(line), " ")); at != "" {
				if at = strings.Repeat("0", 9-len(at)) + at; at < last {
					t.Errorf("%s, beat %d: timestamp %s is followed by the earlier row %s", lesson, beat, last, line)
				}
				last = at
			}
		}
	})
}
