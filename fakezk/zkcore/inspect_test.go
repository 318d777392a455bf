package zkcore

import (
	"slices"
	"testing"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// The inspection methods report the current state without changing it.
func TestInspectionIsReadOnly(t *testing.T) {
	b := newTestbed(t, Options{}, "a", "b")
	if n := b.core.ZnodeCount(); n != 5 {
		t.Errorf("a new server reports %d znodes, want 5", n)
	}
	b.request("a", zk.NewCreate("/e", []byte("x"), zk.Ephemeral, nil, 0))
	b.request("a", zk.NewCreate("/gone", nil, zk.Persistent, nil, 0))
	b.request("a", &zk.DeleteRequest{Path: "/gone", Version: -1})
	b.request("b", &wire.GetDataRequest{Path: "/e", Watch: true})
	b.request("b", &wire.AddWatchRequest{Path: "/", Mode: zk.WatchPersistentRecursive})

	before, zxid := b.core.Deadline(b.id("a")), b.core.Zxid()
	b.now += 10_000
	var paths []string
	for z := range b.core.Znodes() {
		paths = append(paths, z.Path)
		if z.Path == "/e" && (string(z.Data) != "x" || z.Stat.EphemeralOwner != b.id("a")) {
			t.Errorf("/e is %+v", z)
		}
	}
	slices.Sort(paths)
	if !slices.Equal(paths, []string{"/", "/e", "/zookeeper", "/zookeeper/config", "/zookeeper/quota"}) {
		t.Errorf("znodes: %v", paths)
	}
	got := slices.Collect(b.core.Watches())
	slices.SortFunc(got, func(a, b Watch) int { return len(b.Path) - len(a.Path) + int(a.Kind) - int(b.Kind) })
	want := []Watch{{b.id("b"), "/e", DataWatch, OneShot}, {b.id("b"), "/", DataWatch, Recursive}, {b.id("b"), "/", ChildWatch, Recursive}}
	if !slices.Equal(got, want) {
		t.Errorf("watches: %v, want %v", got, want)
	}
	if got := b.core.Ephemerals(b.id("a")); !slices.Equal(got, []string{"/e"}) || b.core.Ephemerals(b.id("b")) != nil {
		t.Errorf("ephemerals: %v", got)
	}
	if b.core.Timeout(b.id("a")) != 30_000 || b.core.Timeout(1) != 0 {
		t.Error("the timeouts are wrong")
	}
	if b.core.Deadline(b.id("a")) != before || b.core.Zxid() != zxid {
		t.Error("inspection changed the state")
	}
}

// With Options.Refuse, unsupported features fail with errors that all clients understand.
func TestRefuseUnsupportedFeatures(t *testing.T) {
	b := newTestbed(t, Options{Refuse: true}, "a")
	b.wantError("a", &wire.UnknownRequest{Code: zk.OpReconfig, Body: []byte{1}}, zk.ErrUnimplemented)
	b.wantError("a", &wire.UnknownRequest{Code: zk.OpSASL, Body: []byte{0, 0, 0, 0}}, zk.ErrAuthFailed)
	if b.next != Close {
		t.Error("the connection stays open without authentication")
	}
}
