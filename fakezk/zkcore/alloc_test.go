package zkcore

import (
	"testing"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// A request allocates at most its reply, and a failed request allocates nothing. Stat replies are allocated in batches.
func TestAllocations(t *testing.T) {
	c, ids := newCoreWithSessions(t, 10)
	c.Request(0, ids[0], 1, zk.NewCreate("/e", nil, zk.Ephemeral, nil, 0), nil)
	out := &countingSink{}
	now := int64(0)
	exists := &wire.ExistsRequest{Path: "/no", Watch: true}
	for _, r := range []struct {
		name string
		want float64
		do   func() zk.Error
	}{
		{"ping", 0, func() zk.Error { return request(c, now, ids[0], &wire.PingRequest{}, out) }},
		{"ping in a new bucket", 0, func() zk.Error {
			now += 2000
			return request(c, now, ids[0], &wire.PingRequest{}, out)
		}},
		{"failed create", 0, func() zk.Error { return request(c, now, ids[1], createExisting, out) }},
		{"failed create below an ephemeral", 0, func() zk.Error { return request(c, now, ids[1], createUnderEphemeral, out) }},
		{"failed delete", 0, func() zk.Error { return request(c, now, ids[1], deleteMissing, out) }},
		{"failed set", 0, func() zk.Error { return request(c, now, ids[1], setBadVersion, out) }},
		{"failed get", 0, func() zk.Error { return request(c, now, ids[1], getMissing, out) }},
		{"failed exists with a watch", 0, func() zk.Error { return request(c, now, ids[1], exists, out) }},
		{"exists", 0, func() zk.Error { return request(c, now, ids[1], existsLock, out) }},
		{"get", 1, func() zk.Error { return request(c, now, ids[1], getLock, out) }},
		{"children again", 1, func() zk.Error { return request(c, now, ids[1], listLock, out) }},
		{"set", 0, func() zk.Error { return request(c, now, ids[1], setAnyVersion, out) }},
		{"set that fires a watch", 1, func() zk.Error {
			request(c, now, ids[2], getWithWatch, out)
			return request(c, now, ids[1], setAnyVersion, out)
		}},
		{"sync", 1, func() zk.Error { return request(c, now, ids[1], syncRoot, out) }},
		{"create and delete", 1, func() zk.Error {
			request(c, now, ids[1], createChild, out)
			return request(c, now, ids[1], deleteChild, out)
		}},
	} {
		if got := testing.AllocsPerRun(100, func() { r.do() }); got != r.want {
			t.Errorf("%s: %v allocations, want %v", r.name, got, r.want)
		}
	}
}

var (
	createExisting       = zk.NewCreate("/l", nil, zk.Ephemeral, nil, 0)
	createUnderEphemeral = zk.NewCreate("/e/x", nil, zk.Ephemeral, nil, 0)
	createChild          = zk.NewCreate("/l/x", nil, zk.Ephemeral, nil, 0)
	deleteChild          = &zk.DeleteRequest{Path: "/l/x", Version: -1}
	deleteMissing        = &zk.DeleteRequest{Path: "/no", Version: -1}
	setBadVersion        = &zk.SetDataRequest{Path: "/l", Version: 1 << 30}
	setAnyVersion        = &zk.SetDataRequest{Path: "/l", Version: -1}
	getMissing           = &wire.GetDataRequest{Path: "/no"}
	getLock              = &wire.GetDataRequest{Path: "/l"}
	getWithWatch         = &wire.GetDataRequest{Path: "/l", Watch: true}
	syncRoot             = &wire.SyncRequest{Path: "/"}
	existsLock           = &wire.ExistsRequest{Path: "/l"}
	listLock             = &wire.GetChildrenRequest{Path: "/l"}
)

func request(c *Core, now, session int64, r zk.Request, out Sink) zk.Error {
	hdr, _, _ := c.Request(now, session, 1, r, out)
	return hdr.Err
}

// Memory use depends on the live state, not on the number of past requests.
func TestMemoryIsReused(t *testing.T) {
	c := New(Options{ServerID: 1})
	for i := range int64(2000) {
		now := i * 1000
		s, _ := c.Connect(now, &wire.ConnectRequest{Timeout: 4000})
		request(c, now, s.Session, zk.NewCreate("/e-", nil, zk.EphemeralSequential, nil, 0), nil)
		request(c, now, s.Session, &wire.ExistsRequest{Path: "/no", Watch: true}, nil)
		request(c, now, s.Session, &wire.GetChildrenRequest{Path: "/", Watch: true}, nil)
		request(c, now, s.Session, &wire.MultiRequest{Ops: []zk.Request{createChild, deleteChild}}, nil)
		c.Expire(now, nil)
	}
	for name, n := range map[string]int{
		"znodes": len(c.tree.nodes), "sessions": len(c.sessions.all), "buckets": len(c.sessions.buckets),
		"watches": len(c.watches.all), "watched paths": len(c.watches.paths), "pending": len(c.pending.log) + len(c.pending.byPath),
		"path slots": len(c.tree.paths.slots), "session slots": len(c.sessions.byID.slots), "watch slots": len(c.watches.byKey.slots),
	} {
		if n > 64 {
			t.Errorf("%d %s", n, name)
		}
	}
}
