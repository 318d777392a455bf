package zkcore

import (
	"testing"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// Writes consume a zxid and reads do not. Reply headers carry the expected zxid.
func TestZxidAllocation(t *testing.T) {
	b := newTestbed(t, Options{}, "A", "B") // zxids 1 and 2
	create := zk.NewCreate("/x", nil, zk.Persistent, nil, 0)
	nullPathMulti := &wire.MultiRequest{Ops: []zk.Request{create, &wire.UnknownRequest{Code: zk.OpDelete, Body: append(nullString, 0, 0, 0, 0)}}}
	fails := &wire.MultiRequest{Ops: []zk.Request{&zk.CheckRequest{Path: "/no", Version: -1}}}
	for i, c := range []struct {
		r    zk.Request
		err  zk.Error
		zxid int64 // expected zxid in the reply header
	}{
		{create, zk.OK, 3},
		{create, zk.ErrNodeExists, 4}, // a failed write consumes a zxid
		{&wire.ExistsRequest{Path: "/x"}, zk.OK, 4},
		{&wire.ExistsRequest{Path: "/y"}, zk.ErrNoNode, 4},
		{&wire.GetChildrenRequest{Path: "/"}, zk.OK, 4},
		{&wire.SyncRequest{Path: "/"}, zk.OK, 4},
		{&wire.PingRequest{}, zk.OK, 4},
		{&zk.SetDataRequest{Path: "/x", Version: 9}, zk.ErrBadVersion, 5},
		{&zk.SetDataRequest{Path: "/x", Version: 0}, zk.OK, 6},
		{&wire.SetACLRequest{Path: "/x", ACL: zk.OpenACL, Version: -1}, zk.OK, 7},
		{&wire.MultiRequest{}, zk.OK, 8},
		{fails, zk.OK, 9},
		{&wire.MultiRequest{Ops: []zk.Request{&zk.DeleteRequest{Path: "/x", Version: -1}, create}}, zk.OK, 10},
		{&wire.MultiReadRequest{}, zk.OK, 10},
		{&wire.AuthRequest{Scheme: "digest", Auth: []byte("u:p")}, zk.OK, 0},
		{&wire.UnknownRequest{Code: zk.OpCreate}, zk.ErrMarshalling, 11},
		{&wire.UnknownRequest{Code: zk.OpExists}, zk.ErrMarshalling, 11},
		{&wire.UnknownRequest{Code: zk.OpReconfig, Body: make([]byte, 20)}, errReconfigDisabled, 12},
		{&wire.UnknownRequest{Code: zk.OpReconfig}, zk.ErrMarshalling, 12},
		{&wire.UnknownRequest{Code: zk.OpSASL, Body: make([]byte, 4)}, zk.OK, 0},
		{&zk.CheckRequest{Path: "/no", Version: -1}, zk.ErrNoNode, 13},
		{nullPathMulti, zk.ErrMarshalling, 13}, // consumes zxid 14, which no reply reports
		{&wire.UnknownRequest{Code: zk.OpCreateSession, Body: make([]byte, 4)}, zk.OK, 15},
		{&wire.CloseRequest{}, zk.OK, 16},
	} {
		if _, err := b.request("A", c.r); err != c.err || b.hdr.Zxid != c.zxid {
			t.Errorf("%d: %v: %v with zxid %d, want %v with %d", i, c.r.Op(), err, b.hdr.Zxid, c.err, c.zxid)
		}
	}
	// An expiry consumes one zxid, however many ephemeral znodes it deletes.
	b.create("B", "/e1", zk.Ephemeral)
	b.create("B", "/e2", zk.Ephemeral)
	b.core.Expire(1_000_000, nil)
	if got := b.core.Zxid(); got != 19 {
		t.Errorf("zxid %d after the expiry, want 19", got)
	}
	for _, path := range []string{"/"} {
		if got := b.stat(path).Pzxid; got != 19 {
			t.Errorf("pzxid of %s is %d, want 19", path, got)
		}
	}
}

// A reply echoes the request's xid, except for a ping.
func TestReplyEchoesXid(t *testing.T) {
	b := newTestbed(t, Options{}, "A")
	for _, c := range []struct {
		sent int32
		r    zk.Request
		want int32
	}{
		{5, &wire.SyncRequest{Path: "/"}, 5},
		{5, &wire.PingRequest{}, -2},
		{-2, &wire.PingRequest{}, -2},
		{-4, &wire.AuthRequest{Scheme: "ip"}, -4},
		{-8, &wire.SetWatchesRequest{Code: zk.OpSetWatches}, -8},
		{-8, &wire.SetWatchesRequest{Code: zk.OpSetWatches2}, -8},
		{0, &wire.WhoAmIRequest{}, 0},
	} {
		hdr, _, _ := b.core.Request(0, b.id("A"), c.sent, c.r, &b.events)
		if hdr.Xid != c.want || hdr.Err != zk.OK {
			t.Errorf("%v with xid %d: %+v, want xid %d", c.r.Op(), c.sent, hdr, c.want)
		}
	}
}
