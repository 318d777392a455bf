package zkclient

import (
	"strings"
	"testing"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

func checkLimit(t *testing.T, err error, want string) {
	t.Helper()
	if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want %q", err, want)
	}
}

var (
	createPersistent = zk.NewCreate("/a", nil, zk.Persistent, nil, 0)
	createContainer  = zk.NewCreate("/a", nil, zk.Container, nil, 0)
	createTTL        = zk.NewCreate("/a", nil, zk.PersistentTTL, nil, 1)
)

func TestReleaseCheck(t *testing.T) {
	for _, c := range []struct {
		version string
		req     zk.Request
		want    string
	}{
		{"ZooKeeper 3.4.13", createPersistent, ""},
		{"ZooKeeper 3.4.13", createContainer, "zk:1 runs ZooKeeper 3.4.13, but the request createContainer needs ZooKeeper 3.5.1 or later"},
		{"ZooKeeper 3.4.13", &wire.MultiRequest{Ops: []zk.Request{createPersistent, createContainer}}, "createContainer"},
		{"ZooKeeper 3.5.3", createTTL, ""},
		{"ZooKeeper 3.5.10", createTTL, ""},
		{"ZooKeeper 3.5.10", &wire.AddWatchRequest{Path: "/a"}, "needs ZooKeeper 3.6.0"},
		{"", createContainer, ""},
	} {
		checkLimit(t, Release{"zk:1", c.version}.Check(c.req), c.want)
	}
}

func TestCheckReply(t *testing.T) {
	unknown, disabled := wire.Header{Zxid: -1, Err: zk.ErrUnimplemented}, wire.Header{Zxid: 7, Err: zk.ErrUnimplemented}
	checkLimit(t, CheckReply("zk:1", createContainer, unknown), "needs ZooKeeper 3.5.1")
	checkLimit(t, CheckReply("zk:1", createTTL, unknown), "needs ZooKeeper 3.5.3")
	checkLimit(t, CheckReply("zk:1", createTTL, disabled), "extendedTypesEnabled=true")
	checkLimit(t, CheckReply("zk:1", createTTL, wire.Header{Zxid: 7, Err: zk.ErrNodeExists}), "")
}
