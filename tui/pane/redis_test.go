package pane_test

import (
	"strings"
	"testing"

	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/tui/pane"
	"lockstep/tui/uitest"
)

// Who has the key holds, for as long as that lives; all others only try.
func TestQueueOfAKey(t *testing.T) {
	r := uitest.Record(t, "redis-lock")
	want := `● c1  holder for 2.83 s, lease 7.16 s left
○ c2  keeps retrying
○ c3  keeps retrying
There is no queue: the first retry wins.
`
	if got := uitest.Text(pane.NewQueue().View(uitest.At(r, 5), 58, 5)); got != want {
		t.Errorf("got\n%s", got)
	}
	contains(t, pane.NewQueue(), uitest.At(r, 11), 58, 5, "✗ c2  crashed; its key expires in ", "○ c3")
	r = uitest.Record(t, "redis-expire")
	contains(t, pane.NewQueue(), uitest.At(r, len(r.Beats)), 58, 5, "✗ c1  crashed; its key remains forever", "○ c2")
	contains(t, pane.NewQueue(), uitest.At(r, len(r.Beats)), 28, 5, "✗ c1  crashed; key stays")
}

// A holder whose key has another owner by now believes, and that is all.
func TestQueueAfterALateDelete(t *testing.T) {
	m := at(t, uitest.Record(t, "redis-delete"), func(m *pane.Moment) bool { return len(m.State().Believers()) > 1 })
	contains(t, pane.NewQueue(), m, 58, 5, "● B  holder", "! A  stale holder (B holds the lock)")
	contains(t, pane.NewLeases(), m, 58, 5, "A stale   expired at 10.015 s", "B holder")
	contains(t, pane.NewKeys(), m, 58, 5, "redis lock B#1  10.0 s left  ◀ new")
}

// Of several masters a majority decides. Who has less believes too much, and one can be in its own way.
func TestQueueOfVotes(t *testing.T) {
	asks := func(m *pane.Moment) bool { return m.Now().Milliseconds() > 4000 }
	contains(t, pane.NewQueue(), at(t, uitest.Record(t, "redlock-slow"), asks), 58, 5, "○ c1  lock granted, reply pending")
	contains(t, pane.NewQueue(), at(t, uitest.Record(t, "redlock-error"), asks), 58, 5, "○ c1  retrying; blocked by its own keys")
	forgot := at(t, uitest.Record(t, "redlock-restart"), func(m *pane.Moment) bool {
		e := m.Cursor.At(m.N() - 1)
		return e.Kind == trace.Fault && e.Fault == fault.Restart
	})
	contains(t, pane.NewQueue(), forgot, 58, 5, "! c1  stale holder (key on 2 of 5 masters)")
	next := at(t, uitest.Record(t, "redlock-restart"), func(m *pane.Moment) bool { return len(m.State().Believers()) > 1 })
	view := uitest.Text(pane.NewLanes().View(next, 78, 20))
	if asks, refused := strings.LastIndex(view, "SET"), strings.Index(view, "refused"); asks < 0 || refused < asks {
		t.Errorf("an answer comes before what was asked:\n%s", view)
	}
}

// Each server has keys of its own: a replica may lack one, and of several masters some have another's.
func TestKeysOfServers(t *testing.T) {
	r := uitest.Record(t, "redis-failover")
	holds := at(t, r, func(m *pane.Moment) bool { return len(m.State().Believers()) == 1 })
	contains(t, pane.NewKeys(), holds, 40, 5, "r1 lock A#1  120 s left  ◀ new", "r2 key not replicated yet")
	contains(t, pane.NewServers(), holds, 46, 6, "r1 master    has A's key", "r2 replica   does not have A's key yet", "s1 sentinel  considers r1 the master")
	replaced := at(t, r, func(m *pane.Moment) bool { return m.State().Duties[3].Kind == trace.Master })
	contains(t, pane.NewKeys(), replaced, 40, 5, "r1 down", "r2 no key")
	contains(t, pane.NewServers(), replaced, 46, 6, "r1 down", "r2 master    has no key", "s3 sentinel  considers r2 the master")
	two := at(t, uitest.Record(t, "redlock-restart"), func(m *pane.Moment) bool { return len(m.State().Believers()) > 1 })
	contains(t, pane.NewKeys(), two, 46, 6, "r2 lock c1#1  9.88 s left", "r3 lock c2#1  9.99 s left  ◀ new")
	contains(t, pane.NewLeases(), two, 46, 5, "c1 stale   2 of 5 keys", "c2 holder  9.99 s left")
}

// A key lives by its server's clock: when that jumps, the screen says at once that its time is over, and so is a
// majority that needs it.
func TestKeysAfterAJump(t *testing.T) {
	jumped := at(t, uitest.Record(t, "redlock-clock"), func(m *pane.Moment) bool {
		e := m.Cursor.At(m.N() - 1)
		return e.Kind == trace.Fault && e.Fault == fault.JumpClock && m.Trace().Name(e.Node) == "r3"
	})
	contains(t, pane.NewKeys(), jumped, 46, 6, "r2 lock c1#1  9.89 s left", "r3 lock c1#1  expired  ◀ clock jumped")
	contains(t, pane.NewLeases(), jumped, 46, 5, "c1 holder  0 ms left")
}

// Whatever a person asks for, tries in vain are one row for each process, unless nothing else is looked at.
func TestRetriesAreOneRow(t *testing.T) {
	r := uitest.Record(t, "redis-lock")
	view := uitest.Text(pane.NewLanes().View(uitest.At(r, len(r.Beats)), 58, 60))
	if got := strings.Count(view, " retries "); got != 3 {
		t.Errorf("%d rows of tries in vain, want one each of c2 and c3 while c1 holds, and one of c3 while c2 does:\n%s", got, view)
	}
	if !strings.Contains(view, "retries SET ×50") {
		t.Errorf("they are not counted:\n%s", view)
	}
	m := uitest.At(r, 0)
	for { // as a step of its own it is an arrow
		m.From = m.N()
		if e, _ := m.Cursor.Next(); e.Kind == trace.Recv && r.Repeats(e) {
			break
		}
	}
	contains(t, pane.NewLanes(), m, 58, 12, "▸ ┃            ├─ SET lock c2#1 NX PX 10000 ────▶│")
}

// A promoted replica is a master before the sentinels confirm it, but it has not been replaced.
func TestPromotedReplica(t *testing.T) {
	m := uitest.At(uitest.Record(t, "redis-failover"), 1)
	r2, _ := m.Cursor.Trace().NodeNamed("r2")
	for m.Cursor.State().Duties[r2].Kind != trace.Master {
		if _, ok := m.Cursor.Next(); !ok {
			t.Fatal("r2 was not promoted")
		}
	}
	contains(t, pane.NewServers(), m, 58, 6, "r2 master    has no key")
}
