package realzk_test

import (
	"testing"
	"time"

	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/realzk"
	"lockstep/realzk/ensemble"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// TestServersUnderFaults injects faults into a local ensemble. The subtests can share it because closing a world clears its
// faults.
func TestServersUnderFaults(t *testing.T) {
	t.Parallel()
	e := testserver.ZooKeeper(t, ensemble.Config{Servers: 3, TickTime: tick})
	for _, test := range []struct {
		name string
		run  func(t *testing.T, e *ensemble.Ensemble)
	}{
		{"fault validation", testServerFaultValidation},
		{"leader killed", testLeaderKilled},
		{"leader paused", testLeaderPaused},
		{"leader partitioned", testLeaderPartitioned},
		{"leader expires sessions", testLeaderExpiresSessions},
		{"no majority", testQuorumLoss},
	} {
		t.Run(test.name, func(t *testing.T) {
			if err := e.AwaitReady(tier.WaitContext(t)); err != nil {
				t.Fatal(err)
			}
			test.run(t, e)
		})
	}
}

// startQueue starts a holder and n-1 waiters in a world that allows server faults.
func startQueue(t *testing.T, e *ensemble.Ensemble, n int) driver {
	d := newWorld(t, realzk.Config{Servers: e.Addrs(), Machines: e, Processes: clientNames(n), Program: contender("queue"), Timeout: 4 * time.Second})
	for _, name := range clientNames(n) {
		d.start(name)
		d.settle()
	}
	return d
}

func (d driver) leader() string {
	d.t.Helper()
	name, err := d.Leader()
	if err != nil {
		d.t.Fatal(err)
	}
	return name
}

// checkHandoffs passes the lock to each of the n clients in turn, and checks that mutual exclusion, the queue order and
// all sessions survived.
func (d driver) checkHandoffs(n int) {
	d.t.Helper()
	for i, name := range clientNames(n) {
		d.runUntil(name+" holds", d.holds(name))
		if err := d.Order(name, "release"); err != nil {
			d.t.Fatal(err)
		}
		if i == n-1 {
			d.runUntil("no holder remains", func() bool { return len(d.Trace().Summary().Holders) == 0 })
		}
	}
	s := d.Trace().Summary()
	if s.MaxHolders != 1 || len(s.Acquired) != n {
		d.t.Errorf("%d concurrent holders and %d acquisitions, want 1 and %d\n%s", s.MaxHolders, len(s.Acquired), n, d.dump())
	}
	if c := d.Trace().Head().Counts; c.Expired != 0 || c.Opened != n {
		d.t.Errorf("%d sessions opened and %d expired, want %d and none\n%s", c.Opened, c.Expired, n, d.dump())
	}
}

func testLeaderKilled(t *testing.T, e *ensemble.Ensemble) {
	d := startQueue(t, e, 3)
	leader := d.leader()
	d.inject(fault.Crash, leader)
	if life := d.proc(leader).Health; life != trace.Crashed {
		t.Errorf("%s is shown as %v", leader, life)
	}
	d.runUntil("c1 is disconnected", d.hasView("c1", trace.Disconnected))
	if next := d.leader(); next == leader {
		t.Errorf("killed server %s is the leader", next)
	}
	d.runUntil("c1 has reconnected", d.hasView("c1", trace.Connected))
	d.settle()
	wantErrorContains(t, d.Inject(fault.Fault{Kind: fault.Pause, Node: leader}), "it is not running")
	wantErrorContains(t, d.Inject(fault.Fault{Kind: fault.Crash, Node: leader}), "it has already crashed")
	d.inject(fault.Restart, leader)
	d.checkHandoffs(3)
}

func testLeaderPaused(t *testing.T, e *ensemble.Ensemble) {
	d := startQueue(t, e, 3)
	leader := d.leader()
	d.inject(fault.Pause, leader)
	wantErrorContains(t, d.Inject(fault.Fault{Kind: fault.Restart, Node: leader}), "it has not crashed")
	// The followers time out after syncLimit ticks and elect a new leader.
	d.runUntil("c1 is disconnected", d.hasView("c1", trace.Disconnected))
	d.runUntil("c1 has reconnected", d.hasView("c1", trace.Connected))
	if next := d.leader(); next == leader {
		t.Errorf("paused server %s is the leader", next)
	}
	d.inject(fault.Resume, leader)
	d.checkHandoffs(3)
}

func testLeaderPartitioned(t *testing.T, e *ensemble.Ensemble) {
	d := startQueue(t, e, 3)
	leader := d.leader()
	d.inject(fault.Cut, leader)
	wantErrorContains(t, d.Inject(fault.Fault{Kind: fault.Cut, Node: leader}), "it is already partitioned")
	// For a few ticks the old leader keeps its role, and accepts clients that it cannot serve.
	tier.Eventually(t, "a new leader", func() bool { return d.leader() != leader })
	d.settle()
	d.inject(fault.Heal, leader)
	d.checkHandoffs(3)
}

// Only the leader expires a session, whichever server its client uses. That also holds after a failover.
func testLeaderExpiresSessions(t *testing.T, e *ensemble.Ensemble) {
	d := startQueue(t, e, 3)
	checkExpiry := func(client string) {
		t.Helper()
		d.inject(fault.Crash, client)
		d.runUntil(client+" has expired", func() bool { return d.Trace().Summary().Proc(d.node(client)).Expired >= 0 })
		expiry := d.mustFind("the expiry", func(e *trace.Event) bool { return e.Kind == trace.Expired && e.Peer == d.node(client) })
		if got, want := d.Trace().Name(expiry.Node), d.leader(); got != want {
			t.Errorf("%s expires %s's session, but %s is the leader\n%s", got, client, want, d.dump())
		}
	}
	checkExpiry("c1")
	checkExpiry("c2")
	d.inject(fault.Crash, d.leader())
	checkExpiry("c3")
}

// Without a quorum no client makes progress, but no session or queue position is lost.
func testQuorumLoss(t *testing.T, e *ensemble.Ensemble) {
	d := startQueue(t, e, 2)
	for _, server := range []string{"zk1", "zk2"} {
		d.inject(fault.Crash, server)
	}
	d.runUntil("c1 is disconnected", d.hasView("c1", trace.Disconnected))
	if err := d.RunFor(t.Context(), time.Second); err != nil {
		t.Fatal(err)
	}
	if d.proc("c1").ConnState != trace.Disconnected || len(d.Trace().Summary().Acquired) != 1 {
		t.Errorf("the ensemble served a client without a quorum\n%s", d.dump())
	}
	d.inject(fault.Restart, "zk1")
	// On a slow machine, a restart can take longer than any session timeout. The run must continue for that long.
	if err := e.Pause(0); err != nil {
		t.Fatal(err)
	}
	time.AfterFunc(8*time.Second, func() { e.Resume(0) })
	d.checkHandoffs(2)
}

func testServerFaultValidation(t *testing.T, e *ensemble.Ensemble) {
	d := newWorld(t, realzk.Config{Servers: e.Addrs(), Machines: e, Processes: clientNames(1), Program: contender("queue")})
	for _, c := range []struct {
		fault fault.Fault
		want  string // "" if the fault is supported
	}{
		{fault.Fault{Kind: fault.Crash, Node: "zk1"}, ""},
		{fault.Fault{Kind: fault.Cut, Node: "zk1", Peer: "zk2"}, ""},
		{fault.Fault{Kind: fault.Delay, Node: "zk1", By: time.Second}, ""},
		{fault.Fault{Kind: fault.Delay, Node: "zk1", By: -time.Second}, "must not be negative"},
		{fault.Fault{Kind: fault.JumpClock, Node: "zk1", By: time.Second}, "cannot change the clock"},
		{fault.Fault{Kind: fault.Expire, Node: "zk1"}, "a server has no session"},
	} {
		if err := d.Check(c.fault); c.want != "" {
			wantErrorContains(t, err, c.want)
		} else if err != nil {
			t.Errorf("%v: %v", c.fault, err)
		}
	}
	wantErrorContains(t, d.Inject(fault.Fault{Kind: fault.Restart, Node: "zk1"}), "it has not crashed")
	wantErrorContains(t, d.Inject(fault.Fault{Kind: fault.Resume, Node: "zk1"}), "it is not paused")
	wantErrorContains(t, d.Inject(fault.Fault{Kind: fault.Heal, Node: "zk1"}), "it is not partitioned")
}
