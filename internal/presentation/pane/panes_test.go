package pane_test

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"lockstep/internal/presentation/pane"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
)

func newPanes() []pane.Pane {
	return []pane.Pane{pane.NewQueue(), pane.NewZnodes(), pane.NewSessions(), pane.NewCounts(), pane.NewWhy(), pane.NewSource(),
		pane.NewKeys(), pane.NewLeases(), pane.NewServers(), pane.NewAccount()}
}

// Every pane fills its rectangle exactly and leaves the cursor in place, for any size, moment and step length.
func TestPanesFitAnySize(t *testing.T) {
	var recordings []*scenarios.Recording
	for _, lesson := range uitest.SampleLessons(t, "table", "redlock", "gc-pause") {
		recordings = append(recordings, uitest.Record(t, lesson))
	}
	recordings = append(recordings, uitest.Record(t, "queue", "n", "120"), uitest.Record(t, "herd", "n", "40"))
	long := uitest.Record(t, "queue")
	long.Trace.Nodes[1].Name = strings.Repeat("länger-", 30) + "\x1b[2J\n名前"
	recordings = append(recordings, long)
	panes := newPanes()
	rapid.Check(t, func(t *rapid.T) {
		r := rapid.SampledFrom(recordings).Draw(t, "recording")
		n := rapid.IntRange(0, r.Trace.Len()).Draw(t, "n")
		m := uitest.At(r, 0)
		m.Cursor.Seek(n)
		m.From = rapid.IntRange(0, n).Draw(t, "from")
		m.Follow = trace.Node(rapid.IntRange(-1, len(r.Trace.Nodes)-1).Draw(t, "follow"))
		m.Look = uitest.PlainLook(rapid.Bool().Draw(t, "ascii"))
		w, h := rapid.IntRange(0, 130).Draw(t, "w"), rapid.IntRange(0, 40).Draw(t, "h")
		p := rapid.SampledFrom(panes).Draw(t, "pane")
		if k, ok := p.(pane.Keyed); ok {
			k.Key(m, rapid.SampledFrom([]string{"up", "down", "pgup", "pgdown", "x"}).Draw(t, "key"))
		}
		uitest.CheckSize(t, strings.Join(p.View(m, w, h), "\n"), w, h)
		if m.Cursor.N() != n {
			t.Fatalf("%s has moved the cursor from %d to %d", p.Name(), n, m.Cursor.N())
		}
	})
}

// firstBeat returns the moment after the first beat at which cond is true.
func firstBeat(t *testing.T, r *scenarios.Recording, cond func(m *pane.Moment) bool) *pane.Moment {
	t.Helper()
	m := uitest.At(r, 0)
	for beat := range r.Beats {
		m.From = r.Beats[beat]
		end := r.Trace.Len()
		if beat+1 < len(r.Beats) {
			end = r.Beats[beat+1]
		}
		m.Cursor.Seek(end)
		if cond(m) {
			return m
		}
	}
	t.Fatal("condition never became true")
	return nil
}

func checkContains(t *testing.T, p pane.Pane, m *pane.Moment, w, h int, want ...string) {
	t.Helper()
	got := uitest.Text(p.View(m, w, h))
	for _, line := range want {
		if !strings.Contains(got, line) {
			t.Errorf("%s does not contain %q:\n%s", p.Name(), line, got)
		}
	}
}

// The queue has one line per client, in sequence number order.
func TestQueueOrder(t *testing.T) {
	m := uitest.At(uitest.Record(t, "queue"), 16)
	want := `● c1  lock-0  holder for 32 ms
○ c2  lock-1  waits for c1
○ c3  lock-2  waits for c2
○ c4  lock-3  waits for c3
○ c5  lock-4  waits for c4
`
	if got := uitest.Text(pane.NewQueue().View(m, 64, 6)); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// The queue pane notes that the waiters of the herd lock are unordered.
func TestQueueNotesUnorderedWaiters(t *testing.T) {
	m := uitest.At(uitest.Record(t, "herd"), 11)
	checkContains(t, pane.NewQueue(), m, 60, 8, "● c1", "○ c2", "waits for c1", "no queue: the waiters are unordered")
}

// With many clients, the queue shows the important ones and counts the rest.
func TestQueueSummarizesHiddenClients(t *testing.T) {
	r := uitest.Record(t, "queue", "n", "1000")
	m := firstBeat(t, r, func(m *pane.Moment) bool { return m.State().Procs[999].Waiting })
	m.Follow = 500
	checkContains(t, pane.NewQueue(), m, 60, 10, "● c1 ", "○ c2 ", "○ c501 ", "○ c1000 ", "… 494 more waiting", "… 498 more waiting")
}

// When a holder has not been notified that its session expired, the panes show both the client's and the server's view.
func TestPanesShowStaleHolder(t *testing.T) {
	m := firstBeat(t, uitest.Record(t, "session-expiry"), func(m *pane.Moment) bool { return len(m.State().Holders()) > 1 })
	checkContains(t, pane.NewQueue(), m, 64, 6, "● c2", "! c1", "stale holder (session expired at 10.000 s)")
	checkContains(t, pane.NewQueue(), m, 34, 6, "! c1  stale holder (expired)")
	checkContains(t, pane.NewSessions(), m, 64, 6, "expired on the server; c1 does not know yet")
	checkContains(t, pane.NewSessions(), m, 30, 6, "c1 expired; c1 is unaware")
	checkContains(t, pane.NewWhy(), m, 200, 4, "not know that its session has expired", "c1 and c2 now think they hold")
}

// A client that has just learned of its session's expiry is shown as having lost the lock, not as releasing it.
func TestQueueAfterExpiryNotification(t *testing.T) {
	m := firstBeat(t, uitest.Record(t, "session-expiry"), func(m *pane.Moment) bool {
		return m.Cursor.At(m.N()-1).Kind == trace.SessionUpdate && m.Now().Milliseconds() > 13_000
	})
	checkContains(t, pane.NewQueue(), m, 64, 6, "● c2", "knows it has lost the lock")
}

// The previous session of a restarted client is shown as abandoned until it expires.
func TestAbandonedSession(t *testing.T) {
	r := uitest.Record(t, "former-session")
	restarted := firstBeat(t, r, func(m *pane.Moment) bool {
		return m.Now().Milliseconds() == 2018 && m.State().Procs[0].Health == trace.Alive
	})
	checkContains(t, pane.NewQueue(), restarted, 64, 6, "  c1  lock-c1-0  connecting")
	checked := 0
	for beat := range r.Beats {
		if m := uitest.At(r, beat); m.Now().Milliseconds() > 2018 && m.Now().Milliseconds() < 8000 { // c1 has restarted, and its old session is still open
			checkContains(t, pane.NewSessions(), m, 64, 6, "0x1…1 abandoned ", "0x1…3 connected ")
			checked++
		}
	}
	if checked < 2 {
		t.Errorf("checked %d beats, want at least 2", checked)
	}
}

// For a waiter that mistakes a wakeup for its turn, the queue names the client ahead of it.
func TestQueueShowsPredecessor(t *testing.T) {
	m := firstBeat(t, uitest.Record(t, "predecessor-died"), func(m *pane.Moment) bool { return len(m.State().Holders()) > 1 })
	checkContains(t, pane.NewQueue(), m, 70, 6, "● c1", "! c3", "thinks it holds the lock, but was not granted it")
}

// A persistent znode outlives the session that created it.
func TestQueueShowsOrphanedPersistentZnode(t *testing.T) {
	r := uitest.Record(t, "crash-persistent")
	m := uitest.At(r, len(r.Beats))
	checkContains(t, pane.NewQueue(), m, 64, 6, "✗ c1", "crashed; its znode remains forever", "○ c2")
	checkContains(t, pane.NewZnodes(), m, 64, 6, "lock-node  persistent", "watched by c2, c3, c4")
}

// Created and deleted znodes are marked in place.
func TestZnodesMarkChanges(t *testing.T) {
	r := uitest.Record(t, "queue")
	checkContains(t, pane.NewZnodes(), uitest.At(r, 8), 64, 8, "3 children", "lock-2  ephemeral c3", "◀ new", "lock-0  ephemeral c1", "watched by c2")
	checkContains(t, pane.NewZnodes(), uitest.At(r, 18), 64, 8, "4 children", "├ lock-0  ephemeral c1", "◀ deleted")
}

func TestCountsShowStepDelta(t *testing.T) {
	m := uitest.At(uitest.Record(t, "herd"), 8)
	checkContains(t, pane.NewCounts(), m, 50, 8, "requests        6 +1", "create        4 +1 (3 failed)", "messages")
}

// Manual scrolling lasts until the next step, which brings the active client's line into view.
func TestSourceFollowsActiveClient(t *testing.T) {
	r := uitest.Record(t, "queue")
	p := pane.NewSource()
	m := uitest.At(r, 7)
	checkContains(t, p, m, 90, 10, "c2 ▸", "wait(departure)")
	for range 40 {
		p.Key(m, "up")
	}
	if got := uitest.Text(p.View(m, 90, 10)); !strings.Contains(got, "── queue.star") || strings.Contains(got, "▸") {
		t.Errorf("after scrolling up:\n%s", got)
	}
	checkContains(t, p, uitest.At(r, 8), 90, 10, "c3 ▸", "create(")
	for _, size := range [][2]int{{30, 14}, {70, 40}, {30, 6}, {90, 10}} { // the line stays visible after a resize
		checkContains(t, p, uitest.At(r, 8), size[0], size[1], "c3 ▸")
	}
	checkContains(t, p, uitest.At(r, 16), 90, 10, "c5,c2 +2 ▸", "wait(departure)")
	checkContains(t, p, uitest.At(r, 18), 90, 10, "c1 ▸", "surely(delete, my.place)")
	if p.Key(m, "x") {
		t.Error("the pane handled an unknown key")
	}
}

// BenchmarkPanes1000Clients measures the rendering time of each pane with 1000 clients.
func BenchmarkPanes1000Clients(b *testing.B) {
	for _, lesson := range []string{"queue", "herd"} {
		r := uitest.Record(b, lesson, "n", "1000")
		m := uitest.At(r, 0)
		n := r.Trace.Len() / 2
		m.Cursor.Seek(n)
		m.From = max(0, n-1500)
		for _, p := range newPanes() {
			b.Run(lesson+"/"+p.Name(), func(b *testing.B) {
				for b.Loop() {
					p.View(m, 100, 40)
				}
			})
		}
	}
}

// A restarted client has two rows: the znode of its previous session, and its new znode further back in the queue.
func TestQueueShowsPreviousSession(t *testing.T) {
	r := uitest.Record(t, "former-session", "fixed", "true")
	m := firstBeat(t, r, func(m *pane.Moment) bool { return m.State().Procs[0].WaitOn == "/lock/lock-0000000001" })
	got := uitest.Text(pane.NewQueue().View(m, 70, 4))
	if want := `✗ c1  lock-0  previous session, 3.98 s left
○ c2  lock-1  waits for c1's previous session
○ c1  lock-2  waits for c2
`; got != want {
		t.Errorf("got\n%s", got)
	}
}
