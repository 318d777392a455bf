package pane_test

import (
	"strings"
	"testing"

	"lockstep/internal/presentation/pane"
	"lockstep/internal/repotest/uitest"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// The owner of the key holds the lock until the key expires, and the other clients poll.
func TestQueueShowsPollingClients(t *testing.T) {
	r := uitest.RecordEdition(t, "redis-lock", 1)
	want := `● c1  holder for 2.83 s, lease 7.16 s left
○ c2  keeps retrying
○ c3  keeps retrying
There is no queue: the waiters are unordered.
`
	if got := uitest.Text(pane.NewQueue().View(uitest.At(r, 5), 58, 5)); got != want {
		t.Errorf("got\n%s", got)
	}
	checkContains(t, pane.NewQueue(), uitest.At(r, 11), 58, 5, "✗ c2  crashed; its key expires in ", "○ c3")
	r = uitest.Record(t, "redis-expire")
	checkContains(t, pane.NewQueue(), uitest.At(r, len(r.Beats)), 58, 5, "✗ c1  crashed; its key remains forever", "○ c2")
	checkContains(t, pane.NewQueue(), uitest.At(r, len(r.Beats)), 28, 5, "✗ c1  crashed; key stays")
}

// A holder whose key now belongs to another client is shown as stale.
func TestQueueShowsStaleKeyHolder(t *testing.T) {
	m := firstBeat(t, uitest.Record(t, "redis-delete"), func(m *pane.Moment) bool { return len(m.State().Holders()) > 1 })
	checkContains(t, pane.NewQueue(), m, 58, 5, "● B  holder", "! A  stale holder")
	checkContains(t, pane.NewLeases(), m, 58, 5, "A stale   expired at 10.103 s", "B holder")
	checkContains(t, pane.NewKeys(), m, 58, 5, "redis lock B#1  10.0 s left  ◀ new")
}

// With several masters, the lock needs a majority. A holder with fewer keys is stale, and a client can be blocked by
// its own keys.
func TestQueueShowsRedlockMajority(t *testing.T) {
	after4s := func(m *pane.Moment) bool { return m.Now().Milliseconds() > 4000 }
	checkContains(t, pane.NewQueue(), firstBeat(t, uitest.Record(t, "redlock-slow"), after4s), 58, 5, "○ c1  granted by the server, still acquiring")
	checkContains(t, pane.NewQueue(), firstBeat(t, uitest.Record(t, "redlock-error"), after4s), 58, 5, "○ c1  retrying; blocked by its own keys")
	restarted := firstBeat(t, uitest.Record(t, "redlock-restart"), func(m *pane.Moment) bool {
		e := m.Cursor.At(m.N() - 1)
		return e.Kind == trace.Fault && e.Fault == fault.Restart
	})
	checkContains(t, pane.NewQueue(), restarted, 58, 5, "! c1  stale holder (key on 2 of 5 masters)")
	next := firstBeat(t, uitest.Record(t, "redlock-restart"), func(m *pane.Moment) bool { return len(m.State().Holders()) > 1 })
	view := uitest.Text(pane.NewLanes().View(next, 78, 20))
	if lastSet, refused := strings.LastIndex(view, "SET"), strings.Index(view, "refused"); lastSet < 0 || refused < lastSet {
		t.Errorf("a reply precedes its request:\n%s", view)
	}
}

// Each server has its own keys: a replica may lack one, and different masters may have keys of different clients.
func TestKeysPerServer(t *testing.T) {
	r := uitest.Record(t, "redis-failover")
	holds := firstBeat(t, r, func(m *pane.Moment) bool { return len(m.State().Holders()) == 1 })
	checkContains(t, pane.NewKeys(), holds, 40, 5, "r1 lock A#1  120 s left  ◀ new", "r2 key not replicated yet")
	checkContains(t, pane.NewServers(), holds, 46, 6, "r1 master    has A's key", "r2 replica   does not have A's key yet", "s1 sentinel  considers r1 the master")
	replaced := firstBeat(t, r, func(m *pane.Moment) bool { return m.State().ServerRoles[3].Kind == trace.Master })
	checkContains(t, pane.NewKeys(), replaced, 40, 5, "r1 down", "r2 no key")
	checkContains(t, pane.NewServers(), replaced, 46, 6, "r1 down", "r2 master    has no key", "s3 sentinel  considers r2 the master")
	two := firstBeat(t, uitest.Record(t, "redlock-restart"), func(m *pane.Moment) bool { return len(m.State().Holders()) > 1 })
	checkContains(t, pane.NewKeys(), two, 46, 6, "r2 lock c1#1  8.88 s left", "r3 lock c2#1  9.99 s left  ◀ new")
	checkContains(t, pane.NewLeases(), two, 46, 5, "c1 stale   2 of 5 keys", "c2 holder  9.99 s left")
}

// A key's TTL follows its server's clock. After a clock jump, the panes immediately show the key as expired, along with
// any lease whose majority depends on it.
func TestKeysAfterClockJump(t *testing.T) {
	jumped := firstBeat(t, uitest.Record(t, "redlock-clock"), func(m *pane.Moment) bool {
		e := m.Cursor.At(m.N() - 1)
		return e.Kind == trace.Fault && e.Fault == fault.JumpClock && m.Trace().Name(e.Node) == "r3"
	})
	checkContains(t, pane.NewKeys(), jumped, 46, 6, "r2 lock c1#1  9.89 s left", "r3 lock c1#1  expired  ◀ clock jumped")
	checkContains(t, pane.NewLeases(), jumped, 46, 5, "c1 stale  0 ms left")
}

// Failed retries are collapsed into one row per client, unless a retry is the whole step.
func TestRetriesShareRow(t *testing.T) {
	r := uitest.Record(t, "redis-lock")
	view := uitest.Text(pane.NewLanes().View(uitest.At(r, len(r.Beats)), 58, 60))
	if got := strings.Count(view, " retries "); got != 3 {
		t.Errorf("%d retry rows, want 3 (c2 and c3 waiting for c1, then c3 for c2):\n%s", got, view)
	}
	if !strings.Contains(view, "retries SET ×50") {
		t.Errorf("retries are not counted:\n%s", view)
	}
	m := uitest.At(r, 0)
	for { // a retry that is the whole step is drawn as an arrow
		m.From = m.N()
		if e, ok := m.Cursor.Next(); !ok {
			t.Fatal("no retry arrived")
		} else if e.Kind == trace.Recv && r.Repeats(e) {
			break
		}
	}
	checkContains(t, pane.NewLanes(), m, 58, 12, "▸ ┃            ├─ SET lock c2#1 NX PX 10000 ────▶│")
}

// A promoted replica is shown as a master, not as a replaced one, before the sentinels confirm the promotion.
func TestPromotedReplicaIsShownAsMaster(t *testing.T) {
	m := uitest.At(uitest.Record(t, "redis-failover"), 1)
	r2, _ := m.Cursor.Trace().NodeNamed("r2")
	for m.Cursor.State().ServerRoles[r2].Kind != trace.Master {
		if _, ok := m.Cursor.Next(); !ok {
			t.Fatal("r2 was not promoted")
		}
	}
	checkContains(t, pane.NewServers(), m, 58, 6, "r2 master    has no key")
}
