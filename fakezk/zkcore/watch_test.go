package zkcore

import (
	"testing"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// Each kind of watch on /p/x fires for the expected changes only.
func TestWatchEvents(t *testing.T) {
	type change = func(b *testbed)
	var (
		created  change = func(b *testbed) { b.create("A", "/p/x", zk.Persistent) }
		set      change = func(b *testbed) { b.set("A", "/p/x") }
		deleted  change = func(b *testbed) { b.delete("A", "/p/x") }
		added    change = func(b *testbed) { b.create("A", "/p/x/c", zk.Persistent) }
		removed  change = func(b *testbed) { b.delete("A", "/p/x/c") }
		setChild change = func(b *testbed) { b.set("A", "/p/x/c") }
		setACL   change = func(b *testbed) {
			b.must("A", &wire.SetACLRequest{Path: "/p/x", ACL: zk.OpenACL, Version: -1})
		}
		failed change = func(b *testbed) {
			b.wantError("A", &zk.SetDataRequest{Path: "/p/x", Version: 77}, zk.ErrBadVersion)
			b.wantError("A", &zk.DeleteRequest{Path: "/p/x", Version: 77}, zk.ErrBadVersion)
			b.wantError("A", create("/p/x", zk.Persistent), zk.ErrNodeExists)
			b.must("A", &wire.MultiRequest{Ops: []zk.Request{
				&zk.SetDataRequest{Path: "/p/x", Version: -1}, &zk.DeleteRequest{Path: "/no", Version: -1}}})
		}
	)
	exists := func(b *testbed) { b.watchExists("B", "/p/x") }
	data := func(b *testbed) { b.watchData("B", "/p/x") }
	children := func(b *testbed) { b.watchChildren("B", "/p/x") }
	for _, c := range []struct {
		name    string
		present bool // whether /p/x exists and has a child
		watch   change
		change  change
		want    string
	}{
		{"exists, missing, created", false, exists, created, "B Created /p/x"},
		{"getData, missing, created", false, data, created, ""}, // sets no watch
		{"getChildren, missing, created", false, children, created, ""},
		{"exists, set", true, exists, set, "B DataChanged /p/x"},
		{"exists, deleted", true, exists, func(b *testbed) { removed(b); deleted(b) }, "B Deleted /p/x"},
		{"exists, child added", true, exists, func(b *testbed) { removed(b); added(b) }, ""},
		{"getData, set", true, data, set, "B DataChanged /p/x"},
		{"getData, deleted", true, data, func(b *testbed) { removed(b); deleted(b) }, "B Deleted /p/x"},
		{"getData, child removed", true, data, removed, ""},
		{"getChildren, set", true, children, set, ""},
		{"getChildren, child removed", true, children, removed, "B ChildrenChanged /p/x"},
		{"getChildren, child set", true, children, setChild, ""},
		{"exists, ACL set", true, exists, setACL, ""},
		{"getChildren, ACL set", true, children, setACL, ""},
		{"all, failures", true, func(b *testbed) { exists(b); children(b) }, failed, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := newTestbed(t, Options{}, "A", "B")
			b.create("A", "/p", zk.Persistent)
			if c.present {
				created(b)
				added(b)
			}
			c.watch(b)
			c.change(b)
			b.wantEvents(c.want)
			if got := b.watches("B"); (got != "") != (c.want == "" && c.present) {
				t.Errorf("watches left: %s", got)
			}
		})
	}
	t.Run("getChildren, deleted", func(t *testing.T) {
		b := newTestbed(t, Options{}, "A", "B")
		b.create("A", "/p", zk.Persistent)
		created(b)
		children(b)
		deleted(b)
		b.wantEvents("B Deleted /p/x")
	})
}

func TestOneShotWatch(t *testing.T) {
	b := newTestbed(t, Options{}, "A", "B", "C")
	b.create("A", "/x", zk.Persistent)
	b.watchData("B", "/x")
	b.watchData("B", "/x")
	b.watchExists("B", "/x") // same watch as getData
	b.watchData("C", "/x")
	b.set("A", "/x")
	b.set("A", "/x")
	b.wantEvents("B DataChanged /x, C DataChanged /x") // one event per client

	// Watching both data and children produces a single Deleted event.
	b.watchData("B", "/x")
	b.watchChildren("B", "/x")
	b.watchChildren("C", "/x")
	b.delete("A", "/x")
	b.wantEvents("B Deleted /x, C Deleted /x")
	for _, name := range []string{"B", "C"} {
		if got := b.watches(name); got != "" {
			t.Errorf("%s still watches %s", name, got)
		}
	}
}

// A znode's event precedes its parent's, and both precede the reply to the write.
func TestEventOrder(t *testing.T) {
	b := newTestbed(t, Options{}, "A", "B")
	b.create("A", "/p", zk.Persistent)
	b.watchChildren("B", "/p")
	b.watchExists("B", "/p/x")
	b.create("A", "/p/x", zk.Persistent)
	b.wantEvents("B Created /p/x, B ChildrenChanged /p")
	b.watchChildren("B", "/p")
	b.watchExists("B", "/p/x")
	b.watchChildren("B", "/p/x")
	b.delete("A", "/p/x")
	b.wantEvents("B Deleted /p/x, B ChildrenChanged /p")
	b.watchChildren("B", "/")
	b.create("B", "/own", zk.Persistent) // a session is also notified of its own writes
	b.wantEvents("B ChildrenChanged /")
}

func TestPersistentWatch(t *testing.T) {
	b := newTestbed(t, Options{}, "A", "B")
	b.must("B", &wire.AddWatchRequest{Path: "/x", Mode: zk.WatchPersistent})
	for range 2 {
		b.create("A", "/x", zk.Persistent)
		b.wantEvents("B Created /x")
		b.set("A", "/x")
		b.set("A", "/x")
		b.wantEvents("B DataChanged /x, B DataChanged /x")
		b.create("A", "/x/c", zk.Persistent)
		b.wantEvents("B ChildrenChanged /x")
		b.set("A", "/x/c")
		b.wantEvents("")
		b.delete("A", "/x/c")
		b.wantEvents("B ChildrenChanged /x")
		b.delete("A", "/x")
		b.wantEvents("B Deleted /x") // one event, although there is a watch of each kind
	}
	if got := b.watches("B"); got != "child /x lasting, data /x lasting" {
		t.Errorf("watches: %s", got)
	}
}

func TestRecursiveWatch(t *testing.T) {
	b := newTestbed(t, Options{}, "A", "B")
	b.must("B", &wire.AddWatchRequest{Path: "/x", Mode: zk.WatchPersistentRecursive})
	b.create("A", "/x", zk.Persistent)
	b.create("A", "/x/c", zk.Persistent)
	b.create("A", "/x/c/d", zk.Persistent)
	b.wantEvents("B Created /x, B Created /x/c, B Created /x/c/d") // recursive watches never report ChildrenChanged
	b.set("A", "/x/c/d")
	b.set("A", "/x")
	b.create("A", "/xy", zk.Persistent) // not a descendant of /x
	b.wantEvents("B DataChanged /x/c/d, B DataChanged /x")
	// Overlapping watches produce one event.
	b.must("B", &wire.AddWatchRequest{Path: "/", Mode: zk.WatchPersistentRecursive})
	b.must("B", &wire.AddWatchRequest{Path: "/x/c/d", Mode: zk.WatchPersistent})
	b.watchChildren("B", "/x/c")
	b.delete("A", "/x/c/d")
	b.wantEvents("B Deleted /x/c/d, B ChildrenChanged /x/c")
}

// A session has one watch of each kind on a path, and the latest request sets its mode.
func TestWatchModes(t *testing.T) {
	b := newTestbed(t, Options{}, "A", "B")
	b.create("A", "/x", zk.Persistent)
	add := func(mode zk.AddWatchMode) { b.must("B", &wire.AddWatchRequest{Path: "/x", Mode: mode}) }
	for _, c := range []struct {
		do   func()
		want string
	}{
		{func() { add(zk.WatchPersistent) }, "child /x lasting, data /x lasting"},
		{func() { add(zk.WatchPersistentRecursive) }, "child /x recursive, data /x recursive"},
		{func() { b.watchExists("B", "/x") }, "child /x recursive, data /x"},
		{func() { b.set("A", "/x") }, "child /x recursive"},
		{func() { b.watchChildren("B", "/x") }, "child /x"},
		{func() { add(zk.WatchPersistent) }, "child /x lasting, data /x lasting"},
	} {
		c.do()
		if got := b.watches("B"); got != c.want {
			t.Errorf("watches: %s, want %s", got, c.want)
		}
	}
	if got := b.core.watches.recursive; got != [numWatchKinds]int{} {
		t.Errorf("recursive: %v", got)
	}
}

func TestRemoveWatches(t *testing.T) {
	for _, c := range []struct {
		remove zk.WatcherType
		left   string
	}{
		{zk.WatcherChildren, "data /x"},
		{zk.WatcherData, "child /x"},
		{zk.WatcherAny, ""},
	} {
		b := newTestbed(t, Options{}, "A", "B")
		b.create("A", "/x", zk.Persistent)
		b.watchExists("B", "/x")
		b.watchChildren("B", "/x")
		b.wantError("A", &wire.RemoveWatchesRequest{Path: "/x", Type: c.remove}, zk.ErrNoWatcher) // A cannot remove B's watch
		b.must("B", &wire.CheckWatchesRequest{Path: "/x", Type: c.remove})
		b.must("A", &wire.CheckWatchesRequest{Path: "/x", Type: c.remove}) // 3.8.0 accepts any session's watch
		b.must("B", &wire.RemoveWatchesRequest{Path: "/x", Type: c.remove})
		b.wantError("B", &wire.RemoveWatchesRequest{Path: "/x", Type: c.remove}, zk.ErrNoWatcher)
		b.wantError("B", &wire.CheckWatchesRequest{Path: "/x", Type: c.remove}, zk.ErrNoWatcher)
		if got := b.watches("B"); got != c.left {
			t.Errorf("after removing type %d: watches %s, want %s", c.remove, got, c.left)
		}
		b.wantEvents("") // removing a watch sends no event
	}
}

// A session without read permission is not notified, but still loses its one-shot watch.
func TestEventsNeedPermission(t *testing.T) {
	b := newTestbed(t, Options{}, "A", "B")
	b.must("A", &wire.AuthRequest{Scheme: "digest", Auth: []byte("u:p")})
	b.watchExists("B", "/x")
	b.watchExists("A", "/x")
	b.watchChildren("B", "/")
	b.must("A", zk.NewCreate("/x", nil, zk.Persistent, zk.CreatorACL, 0))
	b.wantEvents("A Created /x, B ChildrenChanged /")
	b.watchExists("B", "/x")
	b.set("A", "/x")
	b.wantEvents("")
	if got := b.watches("B"); got != "" {
		t.Errorf("remaining watches: %s", got)
	}
}

// A watch on an invalid path is accepted and does not fire.
func TestWatchOnInvalidPath(t *testing.T) {
	b := newTestbed(t, Options{}, "A")
	for _, path := range []string{"", "a", "/a/", "//"} {
		b.watchExists("A", path)
		b.must("A", &wire.AddWatchRequest{Path: path, Mode: zk.WatchPersistentRecursive})
	}
	b.create("A", "/a", zk.Persistent)
	b.set("A", "/")
	b.delete("A", "/a")
	b.wantEvents("")
}

// After a reconnect, setWatches either fires or restores each watch, depending on the changes made while the client was
// disconnected.
func TestSetWatches(t *testing.T) {
	for _, c := range []struct {
		name string
		list string // request field that lists the path
		away func(b *testbed)
		want string
		left string
	}{
		{"data, nothing", "data", func(*testbed) {}, "", "data /x"},
		{"data, set", "data", func(b *testbed) { b.set("A", "/x") }, "B DataChanged /x", ""},
		{"data, deleted", "data", func(b *testbed) { b.delete("A", "/x") }, "B Deleted /x", ""},
		{"data, recreated", "data", func(b *testbed) { b.delete("A", "/x"); b.create("A", "/x", zk.Persistent) }, "B DataChanged /x", ""},
		{"data, child added", "data", func(b *testbed) { b.create("A", "/x/c", zk.Persistent) }, "", "data /x"},
		{"data, ACL set", "data", func(b *testbed) {
			b.must("A", &wire.SetACLRequest{Path: "/x", ACL: zk.OpenACL, Version: -1})
		}, "", "data /x"},
		{"exist, nothing", "exist", func(b *testbed) {}, "", "data /y"},
		{"exist, created", "exist", func(b *testbed) { b.create("A", "/y", zk.Persistent) }, "B Created /y", ""},
		{"exist, created and deleted", "exist", func(b *testbed) { b.create("A", "/y", zk.Persistent); b.delete("A", "/y") }, "", "data /y"},
		{"child, nothing", "child", func(b *testbed) {}, "", "child /x"},
		{"child, set", "child", func(b *testbed) { b.set("A", "/x") }, "", "child /x"},
		{"child, added", "child", func(b *testbed) { b.create("A", "/x/c", zk.Persistent) }, "B ChildrenChanged /x", ""},
		{"child, added and removed", "child", func(b *testbed) { b.create("A", "/x/c", zk.Persistent); b.delete("A", "/x/c") }, "B ChildrenChanged /x", ""},
		{"child, deleted", "child", func(b *testbed) { b.delete("A", "/x") }, "B Deleted /x", ""},
		{"child, recreated", "child", func(b *testbed) { b.delete("A", "/x"); b.create("A", "/x", zk.Persistent) }, "B ChildrenChanged /x", ""},
		{"persistent", "persistent", func(b *testbed) { b.set("A", "/x") }, "", "child /x lasting, data /x lasting"},
		{"recursive", "recursive", func(b *testbed) { b.set("A", "/x") }, "", "child /x recursive, data /x recursive"},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := newTestbed(t, Options{}, "A", "B")
			b.create("A", "/x", zk.Persistent)
			b.watchData("B", "/x")
			lastZxid := b.hdr.Zxid
			b.core.Disconnect(b.id("B"))
			if got := b.watches("B"); got != "" {
				t.Fatalf("the disconnected session still has the watches %s", got)
			}
			c.away(b)
			b.wantEvents("")
			if v := b.reconnect("B"); v != (ConnectResult{Status: Renewed}) {
				t.Fatalf("%+v", v)
			}
			r := &wire.SetWatchesRequest{Code: zk.OpSetWatches2, RelativeZxid: lastZxid}
			*map[string]*[]string{"data": &r.Data, "child": &r.Child, "persistent": &r.Persistent, "recursive": &r.Recursed, "exist": &r.Exist}[c.list] = []string{"/x"}
			if c.list == "exist" {
				r.Exist = []string{"/y"}
			}
			b.must("B", r)
			b.wantEvents(c.want)
			if got := b.watches("B"); got != c.left {
				t.Errorf("armed: %s, want %s", got, c.left)
			}
		})
	}
}

// These reconnects occur in lock recipes. The client classifies each watch by the state that it last saw.
func TestWatchesAfterReconnect(t *testing.T) {
	whileDisconnected := func(b *testbed, change func()) {
		b.core.Disconnect(b.id("B"))
		change()
		b.reconnect("B")
	}
	t.Run("predecessor deleted", func(t *testing.T) {
		b := newTestbed(t, Options{}, "A", "B")
		b.create("A", "/l", zk.Ephemeral)
		b.watchExists("B", "/l")
		lastZxid := b.hdr.Zxid
		whileDisconnected(b, func() { b.delete("A", "/l") })
		b.must("B", &wire.SetWatchesRequest{Code: zk.OpSetWatches, RelativeZxid: lastZxid, Data: []string{"/l"}})
		b.wantEvents("B Deleted /l")
	})
	t.Run("absent, created and deleted: still armed", func(t *testing.T) {
		b := newTestbed(t, Options{}, "A", "B")
		b.watchExists("B", "/l")
		lastZxid := b.hdr.Zxid
		whileDisconnected(b, func() { b.create("A", "/l", zk.Ephemeral); b.delete("A", "/l") })
		b.must("B", &wire.SetWatchesRequest{Code: zk.OpSetWatches, RelativeZxid: lastZxid, Exist: []string{"/l"}})
		b.wantEvents("")
		b.create("A", "/l", zk.Ephemeral)
		b.wantEvents("B Created /l")
	})
	t.Run("several changes produce one event per watch", func(t *testing.T) {
		b := newTestbed(t, Options{}, "A", "B")
		b.create("A", "/l", zk.Persistent)
		b.watchExists("B", "/l")
		b.watchChildren("B", "/l")
		lastZxid := b.hdr.Zxid
		whileDisconnected(b, func() {
			b.delete("A", "/l")
			b.create("A", "/l", zk.Persistent)
			b.set("A", "/l")
			b.create("A", "/l/c", zk.Persistent)
			b.delete("A", "/l/c")
		})
		b.must("B", &wire.SetWatchesRequest{Code: zk.OpSetWatches, RelativeZxid: lastZxid, Data: []string{"/l"}, Child: []string{"/l"}})
		b.wantEvents("B DataChanged /l, B ChildrenChanged /l")
	})
}
