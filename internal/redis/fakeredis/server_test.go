package fakeredis_test

import (
	"strconv"
	"testing"
	"time"

	"lockstep/internal/redis"
	"lockstep/internal/redis/fakeredis"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// do sends a command to the process's first master, and converts an error reply into an error.
func do(p *fakeredis.Process, command ...string) (redis.Reply, error) {
	reply, err := p.Redis()[0].Do(command...)
	if reply.Kind == redis.Failure {
		return redis.Reply{}, redis.Error(reply.Text)
	}
	return reply, err
}

// setKey returns a program that sets a key and logs the result.
func setKey(key, value string, options ...string) program {
	return func(tc *testCluster, p *fakeredis.Process) {
		reply, err := do(p, append([]string{"SET", key, value}, options...)...)
		tc.logf("%s: %v %v", p.Name(), reply.Kind == redis.Status, err)
	}
}

// A master replies before its replicas have received the write.
func TestAsynchronousReplication(t *testing.T) {
	tc := newTestCluster(t, clusterConfig{servers: 3, Lag: time.Second}, setKey("x", "1"))
	tc.run(10 * time.Millisecond)
	tc.expect("a: true <nil>")
	if tc.key("r1", "x") != "1" || tc.key("r2", "x") != "" {
		t.Error("right after the reply, want the key on the master and not on the replica")
	}
	tc.run(time.Second)
	if tc.key("r2", "x") != "1" || tc.key("r3", "x") != "1" {
		t.Error("the replicas do not have the key after the lag")
	}
}

// A write that is both in a full sync and in the master's lag queue is applied only once.
func TestFullSyncWithLaggedWrite(t *testing.T) {
	tc := newTestCluster(t, clusterConfig{servers: 3, Lag: time.Second}, func(tc *testCluster, p *fakeredis.Process) {
		p.Wait(p.Order("count"))
		do(p, "INCR", "x")
	})
	tc.inject(fault.Fault{Kind: fault.Crash, Node: "r3"})
	tc.run(time.Second)
	if err := tc.w.Order(0, "count"); err != nil {
		t.Fatal(err)
	}
	tc.run(500 * time.Millisecond)
	tc.inject(fault.Fault{Kind: fault.Restart, Node: "r3"})
	tc.run(time.Second)
	if r2, r3 := tc.key("r2", "x"), tc.key("r3", "x"); r2 != "1" || r3 != "1" {
		t.Errorf("r2 has %s, r3 has %s", r2, r3)
	}
}

// A replica that loses its master retries once a second, even if a retry timer was already pending.
func TestReplicaRetriesSync(t *testing.T) {
	tc := newTestCluster(t, clusterConfig{servers: 2})
	tc.run(500 * time.Millisecond) // the timer of the initial sync is still pending
	tc.inject(fault.Fault{Kind: fault.Crash, Node: "r1"})
	tc.run(600 * time.Millisecond)
	before := tc.w.Trace().Len()
	tc.run(5 * time.Second)
	if events := tc.w.Trace().Len() - before; events != 5*2 { // each attempt is one send and one loss
		t.Errorf("%d events in five seconds, want 10", events)
	}
}

// WAIT returns when enough replicas have the connection's writes, or when it times out.
func TestWaitCommand(t *testing.T) {
	tc := newTestCluster(t, clusterConfig{servers: 3}, func(tc *testCluster, p *fakeredis.Process) {
		for _, need := range []int{1, 2, 3} {
			do(p, "SET", "x", "1")
			start := p.Now()
			reply, err := do(p, "WAIT", strconv.Itoa(need), "500")
			tc.logf("wait for %d: %d %v after %v", need, reply.Int, err, p.Now().Sub(start))
		}
	})
	tc.run(time.Second)
	tc.expect("wait for 1: 1 <nil> after 4ms", "wait for 2: 2 <nil> after 4ms", "wait for 3: 2 <nil> after 502ms")
}

// A restarted server has the data that it had saved to disk.
func TestPersistencePolicies(t *testing.T) {
	for disk, want := range map[fakeredis.Disk]string{fakeredis.Never: "", fakeredis.EverySecond: "old", fakeredis.Always: "new"} {
		tc := newTestCluster(t, clusterConfig{servers: 1, Disk: disk}, func(tc *testCluster, p *fakeredis.Process) {
			do(p, "SET", "x", "old")
			p.Wait(p.After(1500 * time.Millisecond))
			do(p, "SET", "x", "new")
		})
		tc.run(1600 * time.Millisecond)
		tc.inject(fault.Fault{Kind: fault.Crash, Node: "r1"})
		tc.inject(fault.Fault{Kind: fault.Restart, Node: "r1"})
		if got := tc.key("r1", "x"); got != want {
			t.Errorf("disk %v: %q, want %q", disk, got, want)
		}
	}
}

// Keys expire by their master's wall clock. A replica's clock has no effect.
func TestExpiryFollowsMasterClock(t *testing.T) {
	tc := newTestCluster(t, clusterConfig{servers: 2}, setKey("x", "1", "PX", "10000"))
	tc.run(time.Second)
	tc.inject(fault.Fault{Kind: fault.JumpClock, Node: "r2", By: time.Hour})
	tc.run(time.Second)
	if tc.key("r1", "x") != "1" || tc.key("r2", "x") != "1" {
		t.Error("the key was deleted after the replica's clock jumped")
	}
	tc.inject(fault.Fault{Kind: fault.JumpClock, Node: "r1", By: 7 * time.Second})
	tc.run(900 * time.Millisecond)
	if tc.key("r1", "x") != "1" {
		t.Error("the key expired too early")
	}
	tc.run(300 * time.Millisecond)
	if tc.key("r1", "x") != "" || tc.key("r2", "x") != "" {
		t.Error("the key did not expire")
	}
}

// After a clock jump, the trace still attributes the expiry to the SET. It shows the expiry time by the new clock,
// which may be in the past.
func TestExpiryAfterClockJump(t *testing.T) {
	for jump, want := range map[time.Duration]time.Duration{time.Second: 9 * time.Second, time.Hour: 10*time.Second - time.Hour} {
		tc := newTestCluster(t, clusterConfig{servers: 1}, func(_ *testCluster, p *fakeredis.Process) {
			do(p, "SET", "x", p.Unique(), "PX", "10000")
		})
		tc.run(time.Second)
		tc.inject(fault.Fault{Kind: fault.JumpClock, Node: "r1", By: jump})
		c := tc.w.Trace().Cursor()
		c.Seek(tc.w.Trace().Len())
		r1, _ := tc.w.Trace().NodeNamed("r1")
		shown := c.State().Keys[trace.KeyID{Server: r1, Name: "x"}].Expires
		tc.run(10 * time.Second)
		expired := c.At(tc.w.Trace().Len() - 1)
		set := c.At(expired.Cause)
		if expired.Kind != trace.Expired || set.Kind != trace.Recv || set.Msg.Op != trace.Command("SET") {
			t.Fatalf("after a jump by %v: %v because of %v %s", jump, expired.Kind, set.Kind, set.Text)
		}
		if live := shown.Sub(set.At).Round(100 * time.Millisecond); live != want {
			t.Errorf("after a jump by %v, the key's lifetime is %v, want %v", jump, live, want)
		}
	}
}

// A fast clock shortens TTLs, and a slow one lengthens them.
func TestClockDrift(t *testing.T) {
	for drift, want := range map[int]time.Duration{0: 10 * time.Second, 25: 8 * time.Second, -50: 20 * time.Second} {
		tc := newTestCluster(t, clusterConfig{servers: 1, Drift: drift}, setKey("x", "1", "PX", "10000"))
		tc.run(want - 100*time.Millisecond)
		if tc.key("r1", "x") != "1" {
			t.Errorf("drift %d %%: the key expired before %v", drift, want)
		}
		tc.run(300 * time.Millisecond)
		if tc.key("r1", "x") != "" {
			t.Errorf("drift %d %%: the key still exists after %v", drift, want)
		}
	}
}

// A subscriber receives messages until its connection breaks, and resubscribes with its next command.
func TestResubscribeAfterRestart(t *testing.T) {
	tc := newTestCluster(t, clusterConfig{servers: 1}, func(tc *testCluster, p *fakeredis.Process) {
		sub, _ := p.Redis()[0].Subscribe("news")
		for range 3 {
			p.Wait(sub)
			tc.logf("wakes")
			do(p, "EXISTS", "x")
		}
		tc.logf("close: %v", sub.Close())
	}, func(tc *testCluster, p *fakeredis.Process) {
		for _, text := range []string{"one", "lost", "two", "late"} {
			p.Wait(p.Order("publish"))
			reply, err := do(p, "PUBLISH", "news", text)
			tc.logf("%s: %d %v", text, reply.Int, err)
		}
	})
	publish := func() {
		b, _ := tc.w.Trace().NodeNamed("b")
		tc.run(20 * time.Millisecond)
		if err := tc.w.Order(b, "publish"); err != nil {
			t.Fatal(err)
		}
		tc.run(20 * time.Millisecond)
	}
	publish()
	tc.expect("wakes", "one: 1 <nil>")
	tc.inject(fault.Fault{Kind: fault.Pause, Node: "a"}) // prevent it from resubscribing
	tc.inject(fault.Fault{Kind: fault.Crash, Node: "r1"})
	tc.inject(fault.Fault{Kind: fault.Restart, Node: "r1"})
	publish()
	tc.expect("lost: 0 <nil>")
	tc.inject(fault.Fault{Kind: fault.Resume, Node: "a"})
	tc.run(20 * time.Millisecond)
	tc.expect("wakes")
	publish()
	tc.expect("wakes", "two: 1 <nil>", "close: <nil>")
	publish()
	tc.expect("late: 0 <nil>")
}

// A request to a crashed server fails immediately, whereas a request across a partition times out.
func TestUnreachableServer(t *testing.T) {
	ask := func(tc *testCluster, p *fakeredis.Process) {
		for {
			p.Wait(p.Order("ask"))
			start := p.Now()
			_, err := do(p, "INCR", "x")
			tc.logf("%v after %v", err, p.Now().Sub(start))
		}
	}
	tc := newTestCluster(t, clusterConfig{servers: 1, timeout: time.Second, Disk: fakeredis.Always}, ask)
	order := func() {
		if err := tc.w.Order(0, "ask"); err != nil {
			t.Fatal(err)
		}
		tc.run(1500 * time.Millisecond)
	}
	order()
	tc.expect("<nil> after 2ms")
	tc.inject(fault.Fault{Kind: fault.Crash, Node: "r1"})
	tc.run(10 * time.Millisecond)
	order()
	tc.expect("redis: connection lost after 2ms")
	tc.inject(fault.Fault{Kind: fault.Restart, Node: "r1"})
	order()
	tc.inject(fault.Fault{Kind: fault.Cut, Node: "a"})
	order()
	tc.inject(fault.Fault{Kind: fault.Heal, Node: "a"})
	order()
	tc.expect("<nil> after 2ms", "redis: request timed out after 1s", "<nil> after 2ms")
	// The command sent during the partition arrives after it heals.
	if got := tc.key("r1", "x"); got != "4" {
		t.Errorf("x is %s, want 4", got)
	}
	tc.inject(fault.Fault{Kind: fault.DropReply, Node: "a"})
	order()
	tc.expect("redis: connection lost after 2ms")
	if got := tc.key("r1", "x"); got != "5" {
		t.Errorf("x is %s, want 5", got)
	}
}

// An expiry is caused by the command that set the TTL, not by a later write or a restart.
func TestCauseOfExpiry(t *testing.T) {
	for _, disk := range []fakeredis.Disk{fakeredis.Always, fakeredis.EverySecond} {
		tc := newTestCluster(t, clusterConfig{servers: 1, Disk: disk}, func(tc *testCluster, p *fakeredis.Process) {
			do(p, "SET", "x", "1", "PX", "5000")
			p.Wait(p.After(500 * time.Millisecond))
			do(p, "INCR", "x")
			if disk == fakeredis.EverySecond { // the crash loses this renewal
				p.Wait(p.After(time.Second))
				do(p, "SET", "x", "3", "PX", "60000")
			}
		})
		tc.run(1600 * time.Millisecond)
		tc.inject(fault.Fault{Kind: fault.Crash, Node: "r1"})
		tc.inject(fault.Fault{Kind: fault.Restart, Node: "r1"})
		tc.run(5 * time.Second)
		var age time.Duration
		c := tc.w.Trace().Cursor()
		for n := range tc.w.Trace().Len() {
			if e := c.At(n); e.Kind == trace.Work && e.Work.Kind == trace.KeyExpires {
				age = e.At.Sub(c.At(e.Cause).At)
			}
		}
		if age.Truncate(200*time.Millisecond) != 5*time.Second {
			t.Errorf("disk %v: the key expired %v after its cause, want 5 s", disk, age)
		}
	}
}

func TestSubscribeNeedsOneChannel(t *testing.T) {
	tc := newTestCluster(t, clusterConfig{servers: 1}, func(tc *testCluster, p *fakeredis.Process) {
		for _, command := range [][]string{{"SUBSCRIBE"}, {"unsubscribe"}, {"SUBSCRIBE", "a", "b"}} {
			reply, err := p.Redis()[0].Do(command...)
			tc.logf("a: %s %v", reply.Text, err)
		}
	})
	tc.run(time.Second)
	tc.expect("a: ERR the simulator's 'subscribe' command takes exactly one channel <nil>",
		"a: ERR the simulator's 'unsubscribe' command takes exactly one channel <nil>",
		"a: ERR the simulator's 'subscribe' command takes exactly one channel <nil>")
}
