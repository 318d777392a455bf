package zkcore

import (
	"testing"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

func TestSequentialSuffix(t *testing.T) {
	for _, c := range []struct {
		n    int32
		want string
	}{
		{0, "a-0000000000"},
		{7, "a-0000000007"},
		{2147483647, "a-2147483647"},
		{-1, "a--000000001"},
		{-3, "a--000000003"},
		{-2147483647, "a--2147483647"},
		{-2147483648, "a--2147483648"}, // eleven characters instead of ten
	} {
		if got := appendSequence("a-", c.n); got != c.want {
			t.Errorf("%d: %s, want %s", c.n, got, c.want)
		}
	}
}

// The sequence number counts all creates under the parent, sequential or not.
func TestSequenceCountsAllCreates(t *testing.T) {
	b := newTestbed(t, Options{}, "A")
	b.create("A", "/p", zk.Persistent)
	seq := func(prefix, want string) {
		t.Helper()
		if got := b.create("A", prefix, zk.PersistentSequential); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
	seq("/p/a-", "/p/a-0000000000")
	seq("/p/a-", "/p/a-0000000001")
	b.create("A", "/p/n1", zk.Ephemeral) // consumes number 2
	seq("/p/b-", "/p/b-0000000003")
	b.delete("A", "/p/b-0000000003")
	b.set("A", "/p/n1")
	b.set("A", "/p")
	seq("/p/a-", "/p/a-0000000004")
	seq("/p/", "/p/0000000005") // the name may consist of the number only
	b.create("A", "/p/a-0000000004/child", zk.Persistent)
	seq("/p/a-", "/p/a-0000000006")
}

// Only successful creates consume a sequence number (kazoo#429).
func TestFailedCreateKeepsSequence(t *testing.T) {
	b := newTestbed(t, Options{}, "A")
	b.create("A", "/p", zk.Persistent)
	seq := func(prefix, want string) {
		t.Helper()
		if got := b.create("A", prefix, zk.PersistentSequential); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
	plain := zk.NewCreate("/p/x", nil, zk.Persistent, nil, 0)
	seq("/p/a-", "/p/a-0000000000")
	b.must("A", plain)
	b.wantError("A", plain, zk.ErrNodeExists)
	seq("/p/b-", "/p/b-0000000002")
	b.delete("A", "/p/a-0000000000")
	b.delete("A", "/p/b-0000000002")
	seq("/p/a-", "/p/a-0000000003")
	reply := b.must("A", &wire.MultiRequest{Ops: []zk.Request{
		zk.NewCreate("/p/m-", nil, zk.PersistentSequential, nil, 0),
		zk.NewCreate("/p/m-", nil, zk.PersistentSequential, nil, 0),
		&zk.DeleteRequest{Path: "/p/missing", Version: -1},
	}})
	if got := reply.(*wire.MultiReply).Results[2].Err; got != zk.ErrNoNode {
		t.Errorf("the multi fails with %v", got)
	}
	seq("/p/a-", "/p/a-0000000004")

	for _, name := range []string{"x", "a-0000000003", "a-0000000004"} {
		b.delete("A", "/p/"+name)
	}
	b.delete("A", "/p")
	b.create("A", "/p", zk.Persistent)
	seq("/p/a-", "/p/a-0000000000")
}

// See ZOOKEEPER-2944 and ZOOKEEPER-3249.
func TestSequenceOverflow(t *testing.T) {
	counter := func(o Overflow) *testbed {
		b := newTestbed(t, Options{Overflow: o}, "A")
		b.create("A", "/p", zk.Persistent)
		b.core.tree.nodes[b.core.tree.find("/p")].createCount = 2147483646
		return b
	}
	create := zk.NewCreate("/p/s-", nil, zk.PersistentSequential, nil, 0)
	path := func(b *testbed) string { return b.must("A", create).(*zk.CreateReply).Path }
	expect := func(t *testing.T, got, want string) {
		t.Helper()
		if got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}

	t.Run("stuck", func(t *testing.T) {
		b := counter(OverflowStuck)
		expect(t, path(b), "/p/s-2147483646")
		before := b.hdr.Zxid
		expect(t, path(b), "/p/s-2147483647")
		if got := b.stat("/p").Pzxid; got != before {
			t.Errorf("pzxid %d, want %d: an uncounted create must not change it", got, before)
		}
		for range 3 {
			b.wantError("A", create, zk.ErrNodeExists)
		}
		b.create("A", "/p/plain", zk.Persistent) // non-sequential creates succeed but are not counted
		b.delete("A", "/p/s-2147483647")
		expect(t, path(b), "/p/s-2147483647")
		b.wantError("A", create, zk.ErrNodeExists)
	})
	t.Run("wrap", func(t *testing.T) {
		b := counter(OverflowWrap)
		for _, want := range []string{"/p/s-2147483646", "/p/s-2147483647", "/p/s--2147483648", "/p/s--2147483647"} {
			expect(t, path(b), want)
			if s := b.stat("/p"); s.Pzxid != b.hdr.Zxid {
				t.Errorf("after %s: pzxid %d, want %d", want, s.Pzxid, b.hdr.Zxid)
			}
		}
		b.core.tree.nodes[b.core.tree.find("/p")].createCount = -2
		for _, want := range []string{"/p/s--000000002", "/p/s--000000001", "/p/s-0000000000"} {
			expect(t, path(b), want)
		}
	})
	t.Run("stuck in a multi", func(t *testing.T) { // within a multi, the pending counter wraps
		b := counter(OverflowStuck)
		results := b.must("A", &wire.MultiRequest{Ops: []zk.Request{create, create, create}}).(*wire.MultiReply).Results
		for i, want := range []string{"/p/s-2147483646", "/p/s-2147483647", "/p/s--2147483648"} {
			expect(t, results[i].Reply.(*zk.CreateReply).Path, want)
		}
	})
}

// If the generated name exists, the create fails without advancing the counter, so retries fail too.
func TestSequentialNameCollision(t *testing.T) {
	b := newTestbed(t, Options{}, "A")
	b.create("A", "/p", zk.Persistent)
	b.create("A", "/p/s-0000000001", zk.Persistent)
	create := zk.NewCreate("/p/s-", nil, zk.PersistentSequential, nil, 0)
	b.wantError("A", create, zk.ErrNodeExists)
	b.wantError("A", create, zk.ErrNodeExists)
	b.create("A", "/p/other", zk.Persistent)
	if got := b.must("A", create).(*zk.CreateReply).Path; got != "/p/s-0000000002" {
		t.Error(got)
	}
}
