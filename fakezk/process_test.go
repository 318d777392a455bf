package fakezk_test

import (
	"testing"
	"time"

	"lockstep/fakezk"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// Wait returns the first listed source that has fired. A latch stays fired, an order is consumed, and one timer can
// limit several waits.
func TestWait(t *testing.T) {
	s := newFixture(t, 6*time.Second, func(p *fakezk.Process, logf func(string, ...any)) {
		soon, later := p.After(ms), p.After(2*ms)
		sleep(p, 5*ms)
		logf("%v", p.Wait(later, soon) == later)
		logf("%v", p.Wait(soon, later) == soon)
		logf("%v", p.Wait(nil, later) == later)
		limit := p.After(time.Second)
		logf("%v", p.Wait(p.Order("go"), limit) == p.Order("go"))
		logf("%v", p.Wait(p.Order("go"), limit) == limit)
		logf("%v", p.Wait(p.ZK().Disconnected(), limit) == limit)
	})
	s.runUntil(100 * ms)
	s.giveOrder(0, "go")
	s.runUntil(3 * time.Second)
	s.expect("a: true", "a: true", "a: true", "a: true", "a: true", "a: true")
}

// An order that is given before the process waits for it is not lost.
func TestOrderSentBeforeWaitIsNotLost(t *testing.T) {
	s := newFixture(t, 6*time.Second, func(p *fakezk.Process, logf func(string, ...any)) {
		sleep(p, time.Second)
		p.Wait(p.Order("go"))
		p.Wait(p.Order("go"))
		logf("went twice")
	})
	s.runUntil(100 * ms)
	s.giveOrder(0, "go")
	s.giveOrder(0, "go")
	s.runUntil(2 * time.Second)
	s.expect("a: went twice")
}

// Tasks run one at a time and switch only when they block.
func TestTasksSwitchWhenBlocked(t *testing.T) {
	s := newFixture(t, 6*time.Second, func(p *fakezk.Process, logf func(string, ...any)) {
		p.Go("other", func() {
			logf("other begins")
			create(p.ZK(), "/d/other", zk.Persistent)
			logf("other is done")
		})
		logf("first goes on")
		mark := p.Mark()
		logf("%v", p.Passed(mark, ms))
		create(p.ZK(), "/d/first", zk.Persistent)
		logf("first is done, %v", p.Passed(mark, ms))
	})
	s.runUntil(time.Second)
	s.expect("a: first goes on", "a: false", "a: other begins", "a: first is done, true", "a: other is done")
}

// Session expiry wakes every task that waits for it. The Disconnected source stays fired until the disconnection ends.
func TestSessionEventsWakeAllTasks(t *testing.T) {
	s := newFixture(t, 6*time.Second, func(p *fakezk.Process, logf func(string, ...any)) {
		for _, name := range []string{"one", "two"} {
			p.Go(name, func() {
				p.Wait(p.ZK().Disconnected())
				logf("%s: disconnected", name)
				p.Wait(p.ZK().Lost())
				logf("%s: lost", name)
			})
		}
		sleep(p, 10*time.Second)
		limit := p.After(time.Second)
		logf("%v", p.Wait(p.ZK().Disconnected(), limit) == p.ZK().Disconnected())
		logf("%v", p.Wait(p.ZK().Disconnected(), limit) == p.ZK().Disconnected())
	})
	s.runUntil(time.Second)
	s.inject(fault.Cut, "a")
	s.runUntil(20 * time.Second)
	s.inject(fault.Heal, "a")
	s.runUntil(25 * time.Second)
	s.expect("a: one: disconnected", "a: two: disconnected", "a: true", "a: true", "a: one: lost", "a: two: lost")
}

func TestPersistentWatch(t *testing.T) {
	s := newFixture(t, 6*time.Second,
		func(p *fakezk.Process, logf func(string, ...any)) {
			w := must(p.ZK().(zk.PersistentWatcher).AddWatch("/d", zk.WatchPersistentRecursive))
			limit := p.After(5 * time.Second)
			for p.Wait(w, limit) == w {
				logf("%v", w.Event())
			}
		},
		func(p *fakezk.Process, logf func(string, ...any)) {
			sleep(p, time.Second)
			create(p.ZK(), "/d/x", zk.Persistent)
			p.ZK().Set("/d/x", nil, -1)
			p.ZK().Delete("/d/x", -1)
		})
	s.runUntil(6 * time.Second)
	s.expect("a: Created /d/x", "a: DataChanged /d/x", "a: Deleted /d/x")
}

func TestJumpClock(t *testing.T) {
	s := newFixture(t, 6*time.Second, func(p *fakezk.Process, logf func(string, ...any)) {
		before, mark := p.Now(), p.Mark()
		p.Wait(p.Order("go"))
		logf("%v %v", p.Now().Sub(before) > time.Hour, p.Passed(mark, time.Minute))
	})
	s.runUntil(time.Second)
	if err := s.Inject(fault.Fault{Kind: fault.JumpClock, Node: "a", By: 2 * time.Hour}); err != nil {
		t.Fatal(err)
	}
	s.giveOrder(0, "go")
	s.runUntil(2 * time.Second)
	s.expect("a: true false") // only the wall clock moved
}

// A fault that is not applicable is rejected without adding an event.
func TestImpossibleFaultsAreRejected(t *testing.T) {
	s := newFixture(t, 6*time.Second, func(p *fakezk.Process, logf func(string, ...any)) {})
	s.runUntil(time.Second)
	for _, test := range []struct {
		fault fault.Fault
		want  string
	}{
		{fault.Fault{Kind: fault.Restart, Node: "a"}, "restart a: it has not crashed"},
		{fault.Fault{Kind: fault.Resume, Node: "a"}, "resume a: it is not paused"},
		{fault.Fault{Kind: fault.Heal, Node: "a"}, "heal a: it is not partitioned"},
		{fault.Fault{Kind: fault.Crash, Node: "q"}, `crash q: unknown client or server "q"`},
		{fault.Fault{Kind: fault.Cut, Node: "a", Peer: "q"}, `cut a from q: the peer "q" must be another client or server`},
	} {
		n := s.Trace().Len()
		err := s.Inject(test.fault)
		if err == nil || err.Error() != test.want {
			t.Errorf("%v: got %v, want %s", test.fault, err, test.want)
		}
		if s.Trace().Len() != n {
			t.Errorf("%v: the rejected fault added an event", test.fault)
		}
	}
}
