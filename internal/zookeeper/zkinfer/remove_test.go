package zkinfer

import (
	"testing"

	"lockstep/internal/zookeeper/wire"
	"lockstep/trace"
	"lockstep/zk"
)

// ZooKeeper 3.9 removes a persistent watch by its type, and keeps the other watches on that path.
func TestRemoveWatchesByType(t *testing.T) {
	all := []trace.WatchKind{trace.DataWatch, trace.ChildWatch, trace.PersistentWatch, trace.RecursiveWatch}
	for watcher, removed := range map[zk.WatcherType]trace.WatchKind{
		zk.WatcherChildren:            trace.ChildWatch,
		zk.WatcherPersistent:          trace.PersistentWatch,
		zk.WatcherPersistentRecursive: trace.RecursiveWatch,
	} {
		w := NewWatches(func(WatchKey, bool) {})
		for _, request := range []zk.Request{
			&wire.GetDataRequest{Path: "/a", Watch: true},
			&wire.GetChildrenRequest{Path: "/a", Watch: true},
			&wire.AddWatchRequest{Path: "/a", Mode: zk.WatchPersistent},
			&wire.AddWatchRequest{Path: "/a", Mode: zk.WatchPersistentRecursive},
			&wire.RemoveWatchesRequest{Path: "/a", Type: watcher},
		} {
			w.HandleReply(request, wire.Header{Err: zk.OK})
		}
		for _, kind := range all {
			_, got := w.Active()[WatchKey{"/a", kind}]
			if want := kind != removed; got != want {
				t.Errorf("after removing type %d, the watch of kind %v is set: %t, want %t", watcher, kind, got, want)
			}
		}
	}
}
