package fakeredis_test

import (
	"testing"
	"time"

	"lockstep/internal/redis"
	"lockstep/internal/redis/fakeredis"
	"lockstep/internal/service/simenv"
	"lockstep/trace/fault"
)

// setRepeatedly returns a program that sets key in a loop and logs each change in the outcome.
func setRepeatedly(key string) program {
	return func(tc *testCluster, p *fakeredis.Process) {
		last := ""
		for n := 1; ; n++ {
			_, err := do(p, "SET", key, p.Unique())
			if now := ""; err != nil {
				now = err.Error()
				if now != last {
					tc.logf("%v: %s", p.Now().Sub(simenv.Epoch).Truncate(time.Second), now)
				}
				last = now
			} else if last != "" || n == 1 {
				tc.logf("%v: works", p.Now().Sub(simenv.Epoch).Truncate(time.Second))
				last = ""
			}
			p.Wait(p.Pause(100 * time.Millisecond))
		}
	}
}

// An unresponsive master is replaced by the most up-to-date replica, and becomes a replica itself when it returns.
func TestFailover(t *testing.T) {
	tc := newTestCluster(t, clusterConfig{servers: 3, sentinels: 3, timeout: time.Second}, setRepeatedly("x"))
	tc.run(2 * time.Second)
	tc.inject(fault.Fault{Kind: fault.Cut, Node: "r2", Peer: "r1"}) // make r2 fall behind
	tc.run(2 * time.Second)
	tc.inject(fault.Fault{Kind: fault.Crash, Node: "r1"})
	tc.run(9 * time.Second)
	tc.expect("0s: works", "4s: redis: connection lost", "9s: works")
	for server, want := range map[string]string{"r2": "replica r3", "r3": "master ", "s1": "sentinel r3", "s2": "sentinel r3", "s3": "sentinel r3"} {
		if got := tc.role(server); got != want {
			t.Errorf("%s is %s, want %s", server, got, want)
		}
	}
	tc.inject(fault.Fault{Kind: fault.Restart, Node: "r1"})
	if got := tc.role("r1"); got != "master " {
		t.Errorf("r1 is %s after its restart, want master", got)
	}
	tc.run(12 * time.Second)
	if got := tc.role("r1"); got != "replica r3" {
		t.Errorf("r1 is finally %s, want replica r3", got)
	}
	if a, b := tc.key("r1", "x"), tc.key("r3", "x"); a != b || a == "" {
		t.Errorf("r1 has %q, r3 has %q", a, b)
	}
}

// A replica that missed a failover follows the former master until the sentinels reconfigure it.
func TestReplicaOfFormerMaster(t *testing.T) {
	tc := newTestCluster(t, clusterConfig{servers: 3, sentinels: 3, timeout: time.Second}, setKey("x", "1"))
	tc.inject(fault.Fault{Kind: fault.Crash, Node: "r3"})
	tc.run(time.Second)
	tc.inject(fault.Fault{Kind: fault.Crash, Node: "r1"})
	tc.run(10 * time.Second)
	tc.inject(fault.Fault{Kind: fault.Restart, Node: "r3"})
	tc.run(time.Minute)
	if got := tc.role("r3"); got != "replica r1" {
		t.Errorf("r3 is %s after its restart, want replica r1", got)
	}
	tc.run(3 * time.Minute)
	if got := tc.role("r3"); got != "replica r2" || tc.key("r3", "x") != "1" {
		t.Errorf("r3 is finally %s with x = %q, want replica r2 with x = 1", got, tc.key("r3", "x"))
	}
}

// If the chosen replica crashes during a failover, the sentinel eventually promotes another.
func TestFailoverWhenChosenReplicaCrashes(t *testing.T) {
	tc := newTestCluster(t, clusterConfig{servers: 3, sentinels: 1, timeout: time.Second}, setRepeatedly("x"))
	tc.inject(fault.Fault{Kind: fault.Cut, Node: "r3", Peer: "r1"}) // r3 falls behind, so r2 is chosen
	tc.run(time.Second)
	tc.inject(fault.Fault{Kind: fault.Crash, Node: "r1"})
	tc.run(3 * time.Second)
	tc.inject(fault.Fault{Kind: fault.Crash, Node: "r2"})
	tc.run(5 * time.Minute)
	tc.expect("0s: works", "1s: redis: connection lost")
	tc.run(5 * time.Minute)
	if got := tc.role("r3"); got != "master " {
		t.Errorf("r3 is %s, want master", got)
	}
}

// A sentinel that missed a failover directs a client to the former master. The client can subscribe there but cannot
// write, and can still unsubscribe after it has abandoned that server.
func TestOutdatedSentinel(t *testing.T) {
	tc := newTestCluster(t, clusterConfig{servers: 2, sentinels: 3, timeout: time.Second}, func(tc *testCluster, p *fakeredis.Process) {
		p.Wait(p.Order("go"))
		sub, err := p.Redis()[0].Subscribe("news")
		tc.logf("subscribe: %v", err)
		_, err = do(p, "SET", "x", "1")
		tc.logf("set: %v", err)
		tc.logf("close: %v", sub.Close())
	})
	for _, other := range []string{"r1", "r2", "s2", "s3"} {
		tc.inject(fault.Fault{Kind: fault.Cut, Node: "s1", Peer: other})
	}
	tc.inject(fault.Fault{Kind: fault.Crash, Node: "r1"})
	tc.run(10 * time.Second)
	tc.inject(fault.Fault{Kind: fault.Restart, Node: "r1"})
	tc.run(10 * time.Second)
	if err := tc.w.Order(0, "go"); err != nil {
		t.Fatal(err)
	}
	tc.run(time.Second)
	tc.expect("subscribe: <nil>", "set: "+redis.ErrReadOnly.Error(), "close: <nil>")
}

// One sentinel out of three cannot start a failover on its own.
func TestFailoverRequiresQuorum(t *testing.T) {
	tc := newTestCluster(t, clusterConfig{servers: 2, sentinels: 3, timeout: time.Second}, setRepeatedly("x"))
	tc.inject(fault.Fault{Kind: fault.Cut, Node: "s1", Peer: "r1"})
	tc.run(time.Minute)
	tc.expect("0s: works")
	if got := tc.role("r1"); got != "master " {
		t.Errorf("r1 is %s, want master", got)
	}
}

// A partition produces two masters, and the writes that the old master accepts in the meantime are lost.
func TestPartitionLosesWrites(t *testing.T) {
	tc := newTestCluster(t, clusterConfig{servers: 2, sentinels: 3, timeout: time.Second}, func(tc *testCluster, p *fakeredis.Process) {
		do(p, "SET", "x", "before")
		p.Wait(p.After(8 * time.Second))
		reply, err := do(p, "SET", "x", "lost", "XX")
		tc.logf("set: %v %v", reply.Kind == redis.Status, err)
		p.Wait(p.After(20 * time.Second))
		reply, err = do(p, "GET", "x")
		tc.logf("get: %s %v", reply.Text, err)
	})
	tc.run(time.Second)
	for _, other := range []string{"r2", "s1", "s2", "s3"} {
		tc.inject(fault.Fault{Kind: fault.Cut, Node: "r1", Peer: other})
	}
	tc.run(12 * time.Second)
	if r1, r2 := tc.role("r1"), tc.role("r2"); r1 != "master " || r2 != "master " {
		t.Errorf("r1 is %s, and r2 is %s", r1, r2)
	}
	for _, other := range []string{"r2", "s1", "s2", "s3"} {
		tc.inject(fault.Fault{Kind: fault.Heal, Node: "r1", Peer: other})
	}
	tc.run(20 * time.Second)
	tc.expect("set: true <nil>", "get: before <nil>")
}

// A completed failover does not delay the next one.
func TestRepeatedFailovers(t *testing.T) {
	tc := newTestCluster(t, clusterConfig{servers: 4, sentinels: 3, timeout: time.Second}, setKey("x", "1"))
	tc.run(2 * time.Second)
	for _, masters := range [][2]string{{"r1", "r2"}, {"r2", "r3"}, {"r3", "r4"}} {
		tc.inject(fault.Fault{Kind: fault.Crash, Node: masters[0]})
		tc.run(8 * time.Second)
		if got := tc.role(masters[1]); got != "master " {
			t.Fatalf("8 s after %s crashed, %s is %s", masters[0], masters[1], got)
		}
	}
}
