package ensemble_test

import (
	"testing"
	"time"

	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/zookeeper/wire"
	"lockstep/realzk/ensemble"
	"lockstep/zk"
)

func setIsolated(t *testing.T, e *ensemble.Ensemble, i int, cut bool) {
	t.Helper()
	for j := range e.Addrs() {
		if j != i {
			must(t, e.Cut(i, j, cut))
		}
	}
}

func TestPartition(t *testing.T) {
	t.Parallel()
	e := testserver.ZooKeeper(t, ensemble.Config{Servers: 3, TickTime: 500 * time.Millisecond})
	serves := func(i int) bool { return e.Status(t.Context())[i].Mode != "" }
	old := leaderOf(t, e)

	setIsolated(t, e, old, true)
	tier.Eventually(t, "the majority to elect a new leader", func() bool { return leaderOf(t, e) != old })
	tier.Eventually(t, "the partitioned leader to stop serving", func() bool { return !serves(old) })
	leader := leaderOf(t, e)
	dial(t, e.Addrs()[leader]).call(zk.NewCreate("/meanwhile", []byte("hello"), zk.Persistent, nil, 0))

	setIsolated(t, e, old, false)
	awaitReady(t, e)
	if got := leaderOf(t, e); got != leader {
		t.Errorf("after healing, leader = %d, want %d", got, leader)
	}
	c := dial(t, e.Addrs()[old])
	c.call(&wire.SyncRequest{Path: "/"})
	if got := c.call(&wire.GetDataRequest{Path: "/meanwhile"}).(*wire.DataReply); string(got.Data) != "hello" {
		t.Errorf("the previously partitioned server has %q, want %q", got.Data, "hello")
	}

	setIsolated(t, e, old, true)
	tier.Eventually(t, "the partitioned follower to stop serving", func() bool { return !serves(old) })
	if got := leaderOf(t, e); got != leader {
		t.Errorf("with a follower partitioned, leader = %d, want %d", got, leader)
	}
	setIsolated(t, e, old, false)
	awaitReady(t, e)

	const delay = 150 * time.Millisecond
	for j := range e.Addrs() {
		if j != leader {
			must(t, e.Delay(leader, j, delay))
		}
	}
	c = dial(t, e.Addrs()[leader])
	before := time.Now()
	c.call(zk.NewCreate("/late", nil, zk.Persistent, nil, 0))
	if took := time.Since(before); took < 2*delay {
		t.Errorf("a write took %v, want %v at least for the round trip to a follower", took, 2*delay)
	}

	wantError(t, e.Cut(1, 1, true), "server 2 has no link to itself")
	wantError(t, e.Cut(0, 3, true), "unknown server 4; expected 1 to 3")
	wantError(t, e.Delay(0, 1, -time.Second), "the delay -1s must not be negative")
	must(t, e.Stop())
	wantError(t, e.Cut(0, 1, true), "has been stopped")
}
