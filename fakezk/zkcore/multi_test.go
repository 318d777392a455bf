package zkcore

import (
	"reflect"
	"testing"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

func create(path string, mode zk.Mode) *zk.CreateRequest {
	return zk.NewCreate(path, nil, mode, nil, 1000)
}

func TestMulti(t *testing.T) {
	b := newTestbed(t, Options{Epoch: epoch}, "A", "B") // zxids 1 and 2
	b.create("A", "/p", zk.Persistent)                  // zxid 3
	before := dumpState(b.core)

	errorResults := func(want ...zk.Error) (results []zk.Result) {
		for _, err := range want {
			results = append(results, zk.Result{Op: zk.OpError, Err: err})
		}
		return results
	}
	multi := func(want []zk.Result, ops ...zk.Request) {
		t.Helper()
		got := b.must("A", &wire.MultiRequest{Ops: ops}).(*wire.MultiReply).Results
		if len(got) != len(want) {
			t.Fatalf("%d results, want %d", len(got), len(want))
		}
		for i := range got {
			if !reflect.DeepEqual(got[i], want[i]) {
				t.Errorf("operation %d: %+v %+v, want %+v %+v", i, got[i], got[i].Reply, want[i], want[i].Reply)
			}
		}
	}

	// A failure rolls back all operations, so the next multi does not see them either.
	b.watchChildren("B", "/p")
	b.watchExists("B", "/p/a")
	multi(errorResults(zk.OK, zk.OK, zk.ErrNoNode, zk.ErrRuntimeInconsistency), // zxid 4
		create("/p/a", zk.Persistent), &zk.SetDataRequest{Path: "/p/a", Version: 0},
		&zk.DeleteRequest{Path: "/no", Version: -1}, create("/p/b", zk.Persistent))
	multi(errorResults(zk.OK, zk.ErrNotEmpty), create("/p/a", zk.Persistent), &zk.DeleteRequest{Path: "/p", Version: -1}) // zxid 5
	multi(errorResults(zk.ErrNoNode), &zk.CheckRequest{Path: "/no", Version: -1})                                         // zxid 6
	multi(errorResults(zk.OK, zk.ErrBadVersion), &zk.CheckRequest{Path: "/p", Version: 0}, &zk.CheckRequest{Path: "/p", Version: 1})
	multi(errorResults(zk.ErrBadArguments), create("/p/..", zk.Persistent)) // zxid 8
	b.wantEvents("")
	b.reconnect("B") // clears B's watches
	if got := dumpState(b.core); got != before {
		t.Errorf("after failures:\n%s\nwant\n%s", got, before)
	}

	// Later operations see earlier ones, all share one zxid, and events follow the order of the operations.
	b.watchChildren("B", "/p")
	b.watchExists("B", "/p/a")
	b.now = 70
	a := zk.Stat{Czxid: 9, Mzxid: 9, Pzxid: 9, Ctime: epoch + 70, Mtime: epoch + 70, Version: 1, DataLength: 2}
	c := zk.Stat{Czxid: 9, Mzxid: 9, Pzxid: 9, Ctime: epoch + 70, Mtime: epoch + 70}
	multi([]zk.Result{
		{Op: zk.OpCreate, Reply: &zk.CreateReply{Path: "/p/a"}},
		{Op: zk.OpSetData, Reply: &zk.StatReply{Stat: a}},
		{Op: zk.OpCheck},
		{Op: zk.OpCreate, Reply: &zk.CreateReply{Path: "/p/a/s-0000000000"}},
		{Op: zk.OpDelete},
		{Op: zk.OpCreate, Reply: &zk.CreateReply{Path: "/p/two"}}, // create2 is treated as create in a multi
		{Op: zk.OpCreate2, Reply: &zk.CreateReply{Path: "/p/c", Stat: c, HasStat: true}},
		{Op: zk.OpCreate2, Reply: &zk.CreateReply{Path: "/p/t", Stat: c, HasStat: true}},
	},
		create("/p/a", zk.Persistent),
		&zk.SetDataRequest{Path: "/p/a", Data: []byte("hi"), Version: 0},
		&zk.CheckRequest{Path: "/p/a", Version: 1},
		create("/p/a/s-", zk.EphemeralSequential),
		&zk.DeleteRequest{Path: "/p/a/s-0000000000", Version: 0},
		&zk.CreateRequest{Code: zk.OpCreate2, Path: "/p/two", ACL: zk.OpenACL},
		create("/p/c", zk.Container),
		create("/p/t", zk.PersistentTTL))
	b.wantEvents("B Created /p/a, B ChildrenChanged /p")

	multi([]zk.Result{}) // an empty multi still consumes a zxid
	if b.hdr.Zxid != 10 {
		t.Errorf("zxid %d, want 10", b.hdr.Zxid)
	}
}

// nullPathOp returns an operation with a null path, as the decoder represents it.
func nullPathOp(op zk.Op) zk.Request { return &wire.UnknownRequest{Code: op, Body: nullString} }

// A multi with disallowed or malformed operations has no effect.
func TestMalformedMulti(t *testing.T) {
	for _, c := range []struct {
		name string
		r    zk.Request
		want zk.Error
		body zk.Reply
	}{
		{"reads", &wire.MultiRequest{Ops: []zk.Request{&wire.GetDataRequest{Path: "/"}}}, zk.ErrMarshalling, nil},
		{"a read after a write", &wire.MultiRequest{Ops: []zk.Request{create("/x", zk.Persistent), &wire.GetDataRequest{Path: "/"}}}, zk.ErrMarshalling, nil},
		{"a TTL mode without TTL", &wire.MultiRequest{Ops: []zk.Request{create("/x", zk.Persistent),
			&zk.CreateRequest{Code: zk.OpCreate, Path: "/y", ACL: zk.OpenACL, Mode: zk.PersistentTTL}}}, zk.ErrMarshalling, nil},
		{"a TTL mode without TTL after a failure", &wire.MultiRequest{Ops: []zk.Request{create("/", zk.Persistent),
			&zk.CreateRequest{Code: zk.OpCreate, Path: "/y", ACL: zk.OpenACL, Mode: zk.PersistentTTL}}}, zk.OK,
			&wire.MultiReply{Results: []zk.Result{{Op: zk.OpError, Err: zk.ErrNodeExists}, {Op: zk.OpError, Err: zk.ErrRuntimeInconsistency}}}},
		{"multiRead of writes", &wire.MultiReadRequest{Ops: []zk.Request{create("/x", zk.Persistent)}}, zk.ErrMarshalling, &wire.MultiReply{Results: []zk.Result{}}},
		{"a path that is null", &wire.MultiRequest{Ops: []zk.Request{create("/x", zk.Persistent), nullPathOp(zk.OpDelete)}}, zk.ErrMarshalling, &wire.MultiReply{}},
		{"a null path after a failure", &wire.MultiRequest{Ops: []zk.Request{create("/", zk.Persistent), nullPathOp(zk.OpSetData)}}, zk.ErrMarshalling, &wire.MultiReply{}},
		{"multiRead of null", &wire.MultiReadRequest{Ops: []zk.Request{&wire.GetDataRequest{Path: "/no"}, nullPathOp(zk.OpGetData), &wire.GetDataRequest{Path: "/"}}},
			zk.ErrMarshalling, &wire.MultiReply{Results: []zk.Result{{Op: zk.OpError, Err: zk.ErrNoNode}}}},
		{"multiRead with a write", &wire.MultiReadRequest{Ops: []zk.Request{&wire.GetDataRequest{Path: "/"}, create("/x", zk.Persistent)}}, zk.ErrMarshalling, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := newTestbed(t, Options{}, "A")
			body, err := b.request("A", c.r)
			if err != c.want || !reflect.DeepEqual(body, c.body) {
				t.Errorf("%v %+v, want %v %+v", err, body, c.want, c.body)
			}
			if b.exists("/x") || b.exists("/y") {
				t.Error("the failed multi created a znode")
			}
		})
	}
}

func TestMultiRead(t *testing.T) {
	b := newTestbed(t, Options{}, "A")
	b.must("A", zk.NewCreate("/p", []byte("d"), zk.Persistent, nil, 0))
	b.create("A", "/p/c", zk.Persistent)
	b.must("A", zk.NewCreate("/closed", nil, zk.Persistent, []zk.ACL{{Perms: zk.PermAdmin, Scheme: "world", ID: "anyone"}}, 0))
	got := b.must("A", &wire.MultiReadRequest{Ops: []zk.Request{
		&wire.GetDataRequest{Path: "/p", Watch: true},
		&wire.GetChildrenRequest{Path: "/p", Watch: true, WantStat: true},
		&wire.GetDataRequest{Path: "/no"},
		&wire.GetChildrenRequest{Path: "/closed"},
	}}).(*wire.MultiReply).Results
	want := []zk.Result{
		{Op: zk.OpGetData, Reply: &wire.DataReply{Data: []byte("d"), Stat: b.stat("/p")}},
		{Op: zk.OpGetChildren, Reply: &wire.ChildrenReply{Children: []string{"c"}}},
		{Op: zk.OpError, Err: zk.ErrNoNode},
		{Op: zk.OpError, Err: zk.ErrNoAuth},
	}
	for i := range want {
		if !reflect.DeepEqual(got[i], want[i]) {
			t.Errorf("read %d: %+v %+v, want %+v %+v", i, got[i], got[i].Reply, want[i], want[i].Reply)
		}
	}
	if got := b.watches("A"); got != "" {
		t.Errorf("multiRead set the watches %s, want none", got)
	}
}
