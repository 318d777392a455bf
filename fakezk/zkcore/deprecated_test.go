package zkcore

import (
	"math/rand/v2"
	"testing"

	"pgregory.net/rapid"

	"lockstep/zk"
)

// States that clients cannot distinguish have the same fingerprint.
func TestFingerprintIgnoresUnobservableState(t *testing.T) {
	build := func(o Options, order []int, do func(b *testbed, i int)) string {
		b := newTestbed(t, o, "A", "B", "C")
		b.create("A", "/p", zk.Persistent)
		for _, i := range order {
			do(b, i)
		}
		return dumpState(b.core)
	}
	names := []string{"A", "B", "C"}
	for _, c := range []struct {
		name string
		do   func(b *testbed, i int)
	}{
		{"order of watches", func(b *testbed, i int) {
			b.watchExists(names[i], "/p")
			b.watchChildren("A", "/p")
			b.watchExists("A", []string{"/x", "/y", "/z"}[i])
		}},
		{"order of pings", func(b *testbed, i int) { b.now = 2000; b.must(names[i], &zk.PingRequest{}) }},
		{"watches that were removed", func(b *testbed, i int) {
			b.watchExists("A", "/p")
			b.must("A", &zk.RemoveWatchesRequest{Path: "/p", Type: zk.WatcherAny})
		}},
		{"failed writes", func(b *testbed, i int) {
			b.request("A", &zk.DeleteRequest{Path: []string{"/no", "/p/no", ""}[i], Version: -1})
		}},
	} {
		for _, sorted := range []bool{false, true} {
			o := Options{Sorted: sorted}
			if x, y := build(o, []int{0, 1, 2}, c.do), build(o, []int{2, 0, 1}, c.do); x != y {
				t.Errorf("%s, sorted %v:\n%s\n%s", c.name, sorted, x, y)
			}
		}
	}
	// A reused slab slot is equivalent to a new one.
	used := func(b *testbed, i int) {
		if i == 0 {
			b.create("A", "/q", zk.Persistent)
			b.watchExists("A", "/q")
			b.delete("A", "/q")
		} else if i == 1 {
			b.request("A", &zk.CheckRequest{Path: "/p", Version: 5}) // consume the same number of zxids
			b.request("A", &zk.CheckRequest{Path: "/p", Version: 5})
			b.core.tree.nodes[root].pzxid += 2
			b.core.tree.nodes[root].createCount++
		} else {
			b.create("A", "/p/c", zk.Ephemeral)
		}
	}
	if x, y := build(Options{}, []int{0, 2}, used), build(Options{}, []int{1, 2}, used); x != y {
		t.Errorf("a reused slab slot changed the fingerprint:\n%s\n%s", x, y)
	}
}

// Creation order affects the fingerprint in Java's order, but not with Options.Sorted.
func TestFingerprintChildOrder(t *testing.T) {
	build := func(sorted bool, names ...string) string {
		b := newTestbed(t, Options{Sorted: sorted}, "A")
		b.must("A", &zk.MultiRequest{Ops: []zk.Request{create(names[0], zk.Ephemeral), create(names[1], zk.Ephemeral)}})
		return dumpState(b.core)
	}
	if x, y := build(true, "/a", "/i"), build(true, "/i", "/a"); x != y { // both names hash to the same bucket
		t.Errorf("sorted:\n%s\n%s", x, y)
	}
	if x, y := build(false, "/a", "/i"), build(false, "/i", "/a"); x == y {
		t.Error("the fingerprint ignores the order of children")
	}
}

// States that clients can distinguish have different fingerprints.
func TestFingerprintDistinguishesStates(t *testing.T) {
	seen := map[string]string{}
	for name, do := range map[string]func(b *testbed){
		"nothing":          func(b *testbed) {},
		"znode":            func(b *testbed) { b.create("A", "/p/x", zk.Persistent) },
		"other name":       func(b *testbed) { b.create("A", "/p/y", zk.Persistent) },
		"other parent":     func(b *testbed) { b.create("A", "/x", zk.Persistent) },
		"ephemeral":        func(b *testbed) { b.create("A", "/p/x", zk.Ephemeral) },
		"other owner":      func(b *testbed) { b.create("B", "/p/x", zk.Ephemeral) },
		"container":        func(b *testbed) { b.create("A", "/p/x", zk.Container) },
		"ttl":              func(b *testbed) { b.create("A", "/p/x", zk.PersistentTTL) },
		"another ttl":      func(b *testbed) { b.must("A", zk.NewCreate("/p/x", nil, zk.PersistentTTL, nil, 7)) },
		"empty data":       func(b *testbed) { b.must("A", zk.NewCreate("/p/x", []byte{}, zk.Persistent, nil, 0)) },
		"data":             func(b *testbed) { b.must("A", zk.NewCreate("/p/x", []byte("d"), zk.Persistent, nil, 0)) },
		"acl":              func(b *testbed) { b.must("A", zk.NewCreate("/p/x", nil, zk.Persistent, zk.ReadOnlyACL, 0)) },
		"version":          func(b *testbed) { b.set("A", "/p") },
		"aversion":         func(b *testbed) { b.must("A", &zk.SetACLRequest{Path: "/p", ACL: zk.OpenACL, Version: -1}) },
		"counter":          func(b *testbed) { b.create("A", "/p/x", zk.Persistent); b.delete("A", "/p/x") },
		"later ctime":      func(b *testbed) { b.now = 5; b.create("A", "/p/x", zk.Persistent) },
		"data watch":       func(b *testbed) { b.watchData("A", "/p") },
		"child watch":      func(b *testbed) { b.watchChildren("A", "/p") },
		"other watcher":    func(b *testbed) { b.watchChildren("B", "/p") },
		"other watch path": func(b *testbed) { b.watchExists("A", "/q") },
		"persistent watch": func(b *testbed) { b.must("A", &zk.AddWatchRequest{Path: "/p"}) },
		"recursive watch":  func(b *testbed) { b.must("A", &zk.AddWatchRequest{Path: "/p", Mode: 1}) },
		"identity":         func(b *testbed) { b.must("A", &zk.AuthRequest{Scheme: "digest", Auth: []byte("u:p")}) },
		"no connection":    func(b *testbed) { b.core.Disconnect(b.id("A")) },
		"no session":       func(b *testbed) { b.must("A", &zk.CloseRequest{}) },
		"later deadline":   func(b *testbed) { b.now = 3000; b.must("A", &zk.PingRequest{}) },
		"another session":  func(b *testbed) { b.open("C", 30000) },
		"prepared":         func(b *testbed) { b.core.Prepare(0, b.id("A"), nil, create("/p/x", zk.Persistent)) },
		"prepared delete":  func(b *testbed) { b.core.Prepare(0, b.id("A"), nil, &zk.DeleteRequest{Path: "/p", Version: -1}) },
	} {
		b := newTestbed(t, Options{}, "A", "B")
		b.create("A", "/p", zk.Persistent)
		do(b)
		got := dumpState(b.core)
		if other, ok := seen[got]; ok {
			t.Errorf("%q and %q have the same fingerprint", name, other)
		}
		seen[got] = name
	}
}

// Computing a fingerprint does not modify the core.
func TestFingerprintIsPure(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		o, seed := randomOptions(t), rapid.Uint64().Draw(t, "seed")
		a, b := newRandomDriver(o), newRandomDriver(o)
		ra, rb := rand.New(rand.NewPCG(seed, 0)), rand.New(rand.NewPCG(seed, 0))
		for range 60 {
			if x, y := a.step(ra), b.step(rb); x != y {
				t.Fatalf("\n%s\nand with a fingerprint before\n%s", x, y)
			}
			if x, y := dumpState(b.core), dumpState(b.core); x != y {
				t.Fatalf("\n%s\n%s", x, y)
			}
		}
	})
}
