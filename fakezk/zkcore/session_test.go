package zkcore

import (
	"testing"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

func TestTimeoutIsClamped(t *testing.T) {
	for _, c := range []struct {
		tick      int64
		ask, want int32
	}{
		{2000, 1, 4000}, {2000, 0, 4000}, {2000, -5, 4000}, {2000, 4000, 4000}, {2000, 5000, 5000},
		{2000, 40000, 40000}, {2000, 3_600_000, 40000}, {0, 1, 4000}, {500, 1, 1000}, {500, 30000, 10000},
	} {
		b := newTestbed(t, Options{Tick: c.tick})
		if got := b.open("A", c.ask).Timeout; got != c.want {
			t.Errorf("tick %d, requested timeout %d: got %d, want %d", c.tick, c.ask, got, c.want)
		}
	}
}

func TestUnknownSession(t *testing.T) {
	c := New(Options{})
	if _, ok := c.NextExpiry(); ok || c.Deadline(5) != 0 || c.Expire(1_000_000, nil) != nil || c.End(0, 5, nil) {
		t.Error("a new core reports a session")
	}
	if hdr, _, next := c.Request(0, 5, 1, &wire.PingRequest{}, nil); next != Drop || hdr.Err != zk.ErrSessionExpired {
		t.Errorf("%+v, next %d", hdr, next)
	}
	c.SetAddress(5, "10.0.0.1")
}

func TestSessionIDs(t *testing.T) {
	b := newTestbed(t, Options{ServerID: 3, Epoch: 0x0000018bcfe56800}, "A", "B")
	if a, next := b.id("A"), b.id("B"); a != 0x03_8bcfe56800_0000 || next != a+1 {
		t.Errorf("%#x and %#x", a, next)
	}
	if b.sessions["A"].Password == b.sessions["B"].Password || b.sessions["A"].Password == [16]byte{} {
		t.Error("passwords are equal or zero")
	}
	other := newTestbed(t, Options{ServerID: 3, Epoch: 0x0000018bcfe56800, Seed: 1}, "A")
	if b.sessions["A"].Password == other.sessions["A"].Password {
		t.Error("the seed does not change the password")
	}
}

func TestConnect(t *testing.T) {
	wrong := [16]byte{1}
	for _, c := range []struct {
		name string
		do   func(b *testbed) *wire.ConnectRequest
		want ConnectResult
		left bool // whether A's session still exists afterwards
	}{
		{"right password, live connection", func(b *testbed) *wire.ConnectRequest {
			return &wire.ConnectRequest{Session: b.id("A"), Password: b.sessions["A"].Password}
		}, ConnectResult{Renewed, true}, true},
		{"right password, no connection", func(b *testbed) *wire.ConnectRequest {
			b.core.Disconnect(b.id("A"))
			return &wire.ConnectRequest{Session: b.id("A"), Password: b.sessions["A"].Password}
		}, ConnectResult{Renewed, false}, true},
		{"wrong password, live connection", func(b *testbed) *wire.ConnectRequest {
			return &wire.ConnectRequest{Session: b.id("A"), Password: wrong}
		}, ConnectResult{Unknown, true}, true},
		{"wrong password, no connection", func(b *testbed) *wire.ConnectRequest {
			b.core.Disconnect(b.id("A"))
			return &wire.ConnectRequest{Session: b.id("A"), Password: wrong}
		}, ConnectResult{Unknown, false}, true},
		{"unknown", func(b *testbed) *wire.ConnectRequest { return &wire.ConnectRequest{Session: 77} }, ConnectResult{Unknown, false}, true},
		{"closed", func(b *testbed) *wire.ConnectRequest {
			b.must("A", &wire.CloseRequest{})
			return &wire.ConnectRequest{Session: b.id("A"), Password: b.sessions["A"].Password}
		}, ConnectResult{Unknown, false}, false},
		{"expired", func(b *testbed) *wire.ConnectRequest {
			b.core.Expire(100_000, nil)
			return &wire.ConnectRequest{Session: b.id("A"), Password: b.sessions["A"].Password}
		}, ConnectResult{Unknown, false}, false},
		{"client zxid ahead", func(b *testbed) *wire.ConnectRequest {
			return &wire.ConnectRequest{Session: b.id("A"), Password: b.sessions["A"].Password, LastZxid: b.core.Zxid() + 1}
		}, ConnectResult{Refused, false}, true},
		{"new session, client zxid ahead", func(b *testbed) *wire.ConnectRequest {
			return &wire.ConnectRequest{LastZxid: b.core.Zxid() + 1}
		}, ConnectResult{Refused, false}, true},
		{"client zxid equal", func(b *testbed) *wire.ConnectRequest {
			return &wire.ConnectRequest{Session: b.id("A"), Password: b.sessions["A"].Password, LastZxid: b.core.Zxid()}
		}, ConnectResult{Renewed, true}, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := newTestbed(t, Options{}, "A")
			b.create("A", "/e", zk.Ephemeral)
			b.watchData("A", "/e")
			r := c.do(b)
			r.Timeout = 7000
			zxid := b.core.Zxid()
			reply, v := b.core.Connect(0, r)
			if v != c.want {
				t.Errorf("%v, want %v", v, c.want)
			}
			want := wire.ConnectReply{}
			if v.Status == Renewed {
				want = wire.ConnectReply{Timeout: 7000, Session: b.id("A"), Password: b.sessions["A"].Password}
			}
			if reply != want {
				t.Errorf("%+v, want %+v", reply, want)
			}
			if b.core.Zxid() != zxid {
				t.Errorf("the connect request consumed a zxid")
			}
			if b.exists("/e") != c.left {
				t.Errorf("ephemeral znode exists = %v", !c.left)
			}
			if c.left && v.Status != Refused && r.Session == b.id("A") && b.watches("A") != "" {
				t.Errorf("watches left: %s", b.watches("A"))
			}
		})
	}
}

// The reply to a client older than 3.4 omits the read-only byte.
func TestConnectWithoutReadOnlyByte(t *testing.T) {
	c := New(Options{})
	for _, r := range []*wire.ConnectRequest{{NoReadOnly: true}, {Session: 5, NoReadOnly: true}} {
		if reply, _ := c.Connect(0, r); !reply.NoReadOnly {
			t.Errorf("%+v", reply)
		}
	}
}

// Closing a session consumes one zxid and fires the session's own watches. Later requests are dropped.
func TestCloseSession(t *testing.T) {
	b := newTestbed(t, Options{Sorted: true}, "A", "B") // zxids 1 and 2
	for _, path := range []string{"/e1", "/e2"} {
		b.create("A", path, zk.Ephemeral) // zxids 3 and 4
		b.watchData("A", path)
		b.watchExists("B", path)
	}
	b.create("A", "/p", zk.Persistent) // zxid 5
	b.watchChildren("B", "/")
	b.must("A", &wire.CloseRequest{}) // zxid 6
	if b.hdr.Zxid != 6 || b.next != Close {
		t.Errorf("%+v, next %d", b.hdr, b.next)
	}
	b.wantEvents("A Deleted /e1, B Deleted /e1, B ChildrenChanged /, A Deleted /e2, B Deleted /e2")
	if got := b.children("/"); got != "p zookeeper" {
		t.Errorf("remaining children: %s", got)
	}
	if got := b.stat("/").Pzxid; got != 6 {
		t.Errorf("pzxid %d, want 6", got)
	}
	for _, r := range []zk.Request{create("/late", zk.Persistent), &wire.ExistsRequest{Path: "/"}, &wire.PingRequest{}, &wire.CloseRequest{}} {
		b.request("A", r)
		if b.next != Drop {
			t.Errorf("%v: next is %d, want Drop", r.Op(), b.next)
		}
	}
	if b.exists("/late") || b.core.Zxid() != 6 {
		t.Errorf("a request took effect after the close; zxid = %d, want 6", b.core.Zxid())
	}
	b.core.Disconnect(b.id("A")) // no effect on a closed session
	b.core.Touch(0, b.id("A"))
	if b.core.Deadline(b.id("A")) != 0 {
		t.Error("the closed session has a deadline")
	}
}

func TestGetEphemerals(t *testing.T) {
	b := newTestbed(t, Options{Sorted: true}, "A", "B")
	for _, path := range []string{"/a", "/b"} {
		b.create("A", path, zk.Persistent)
		b.create("A", path+"/e", zk.Ephemeral)
		b.create("A", path+"/f", zk.Ephemeral)
		b.create("B", path+"/g", zk.Ephemeral)
	}
	b.delete("A", "/b/f")
	for prefix, want := range map[string]int{"": 3, "/": 3, " / ": 3, "/a": 2, "/a/": 2, "/a/e": 1, "/b": 1, "a": 0, "/c": 0} {
		got := b.must("A", &wire.GetEphemeralsRequest{Prefix: prefix}).(*wire.EphemeralsReply).Paths
		if len(got) != want || got == nil {
			t.Errorf("%q: %q, want %d", prefix, got, want)
		}
	}
}
