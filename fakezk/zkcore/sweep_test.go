package zkcore

import (
	"testing"

	"lockstep/zk"
)

// sweep prepares and applies one sweep.
func sweep(c *Core, now int64, out Sink) {
	for _, t := range c.Sweep(now) {
		c.Apply(t, out, false)
	}
}

// Empty containers are deleted, except those that never had a child (ZOOKEEPER-3546).
func TestSweepContainers(t *testing.T) {
	b := newTestbed(t, Options{Sorted: true}, "A")
	b.create("A", "/new", zk.Container)
	b.create("A", "/used", zk.Container)
	b.create("A", "/used/c", zk.Ephemeral)
	b.create("A", "/outer", zk.Container)
	b.create("A", "/outer/inner", zk.Container)
	b.create("A", "/outer/inner/c", zk.Persistent)
	b.delete("A", "/outer/inner/c")
	sweepAndCheck := func(want string) {
		t.Helper()
		b.now += SweepInterval
		sweep(b.core, b.now, &b.events)
		if got := b.children("/"); got != want {
			t.Errorf("after the sweep at %d: %s, want %s", b.now, got, want)
		}
	}
	sweepAndCheck("new outer used zookeeper")
	if b.exists("/outer/inner") {
		t.Error("the inner container was not swept")
	}
	b.delete("A", "/used/c")
	sweepAndCheck("new zookeeper") // also deletes /outer, which the previous sweep emptied
	for range 3 {
		sweepAndCheck("new zookeeper")
	}
}

func TestSweepSkipsContainerWithPendingChild(t *testing.T) {
	b := newTestbed(t, Options{Sorted: true}, "A")
	b.create("A", "/lock", zk.Container)
	b.create("A", "/lock/first", zk.Persistent)
	b.delete("A", "/lock/first")
	pending := b.core.Prepare(b.now, b.core.Sessions()[0], nil, zk.NewCreate("/lock/second", nil, zk.Ephemeral, nil, 0))
	if txns := b.core.Sweep(b.now); len(txns) != 0 {
		t.Fatalf("Sweep deletes %s, whose child is about to be created", txns[0].Path)
	}
	b.core.Apply(pending, &b.events, false)
	if !b.exists("/lock/second") {
		t.Error("the child was not created")
	}
}

// The opcode, not the mode, makes a znode a container.
func TestContainerOpcode(t *testing.T) {
	b := newTestbed(t, Options{Sorted: true}, "A")
	b.must("A", &zk.CreateRequest{Code: zk.OpCreate, Path: "/a", ACL: zk.OpenACL, Mode: zk.Container})
	b.must("A", &zk.CreateRequest{Code: zk.OpCreateContainer, Path: "/b", ACL: zk.OpenACL, Mode: zk.Persistent})
	for _, path := range []string{"/a", "/b"} {
		b.create("A", path+"/c", zk.Persistent)
		b.delete("A", path+"/c")
	}
	sweep(b.core, SweepInterval, nil)
	if got := b.children("/"); got != "a zookeeper" {
		t.Errorf("remaining children: %s", got)
	}
}

// A TTL runs from the last modification, and a znode with children does not expire.
func TestSweepTTL(t *testing.T) {
	b := newTestbed(t, Options{Epoch: epoch, Sorted: true}, "A")
	ttl := func(path string, ms int64) { b.must("A", zk.NewCreate(path, nil, zk.PersistentTTL, nil, ms)) }
	ttl("/short", 1000)
	ttl("/exact", 60_000)
	ttl("/set", 50_000)
	ttl("/long", zk.MaxTTL)
	ttl("/parent", 1)
	b.create("A", "/parent/c", zk.Persistent)
	b.now = 30_000
	b.set("A", "/set")
	b.watchExists("A", "/short")
	before := b.core.Zxid()
	sweep(b.core, 60_000, &b.events)
	b.wantEvents("A Deleted /short")
	if got := b.core.Zxid() - before; got != 1 {
		t.Errorf("%d transactions", got)
	}
	if got := b.children("/"); got != "exact long parent set zookeeper" {
		t.Errorf("after one sweep: %s", got)
	}
	sweep(b.core, 120_000, nil)
	if got := b.children("/"); got != "long parent zookeeper" {
		t.Errorf("after two: %s", got)
	}
	b.now = 130_000
	b.delete("A", "/parent/c") // does not update the parent's mtime
	sweep(b.core, 180_000, nil)
	if got := b.children("/"); got != "long zookeeper" {
		t.Errorf("after three: %s", got)
	}
}
