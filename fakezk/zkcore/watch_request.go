package zkcore

import (
	"bytes"
	"encoding/binary"
	"strings"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// This file handles the requests that only add, check or remove watches. Arguments named session are positions in the
// session table.

var (
	bothKinds = []WatchKind{DataWatch, ChildWatch}
	dataKind  = []WatchKind{DataWatch}
	childKind = []WatchKind{ChildWatch}
)

// persistentKinds returns the kinds of watch that make up a persistent or recursive watch.
func (c *Core) persistentKinds(mode WatchMode) []WatchKind {
	if mode == Recursive && c.options.Version.RecursiveWatchIsDataOnly() {
		return dataKind
	}
	return bothKinds
}

func (c *Core) setPersistentWatch(session int32, path string, mode WatchMode) {
	for _, kind := range c.persistentKinds(mode) {
		c.setWatch(session, path, kind, mode)
	}
}

// selectedBy returns the kinds and the mode of the watches that t selects. It returns no kinds if t is invalid.
func (c *Core) selectedBy(t zk.WatcherType) ([]WatchKind, WatchMode) {
	version := c.options.Version
	mode := anyMode
	if version.WatcherTypesSelectOneTime() {
		mode = OneShot
	}
	switch {
	case t == zk.WatcherChildren:
		return childKind, mode
	case t == zk.WatcherData:
		return dataKind, mode
	case t == zk.WatcherAny:
		return bothKinds, anyMode
	case t == zk.WatcherPersistent && version.HasPersistentWatcherTypes():
		return c.persistentKinds(Persistent), Persistent
	case t == zk.WatcherPersistentRecursive && version.HasPersistentWatcherTypes():
		return c.persistentKinds(Recursive), Recursive
	}
	return nil, anyMode
}

func (c *Core) addWatch(session int32, r *wire.AddWatchRequest) zk.Error {
	switch r.Mode {
	case zk.WatchPersistent:
		c.setPersistentWatch(session, r.Path, Persistent)
	case zk.WatchPersistentRecursive:
		c.setPersistentWatch(session, r.Path, Recursive)
	default:
		return zk.ErrMarshalling
	}
	return zk.OK
}

func (c *Core) removeWatches(session int32, r *wire.RemoveWatchesRequest) zk.Error {
	kinds, mode := c.selectedBy(r.Type)
	if kinds == nil {
		return zk.ErrMarshalling
	}
	err := zk.ErrNoWatcher
	for _, kind := range kinds {
		for {
			at := c.watches.find(r.Path, session, kind, mode)
			if at == none {
				break
			}
			c.deleteWatch(at)
			err = zk.OK
		}
	}
	return err
}

// checkWatches succeeds if there is a watch of the given type on the path.
func (c *Core) checkWatches(session int32, r *wire.CheckWatchesRequest) zk.Error {
	kinds, mode := c.selectedBy(r.Type)
	if kinds == nil {
		return zk.ErrMarshalling
	}
	if !c.options.Version.ChecksOwnWatches() {
		return c.checkAllWatches(r.Path, kinds)
	}
	for _, kind := range kinds {
		if c.watches.find(r.Path, session, kind, mode) != none {
			return zk.OK
		}
	}
	return zk.ErrNoWatcher
}

// checkNullPath answers a checkWatches request whose record holds a null path and a watcher type.
func (c *Core) checkNullPath(record []byte) zk.Error {
	watcherType, ok := bytes.CutPrefix(record, nullString)
	if !ok || len(watcherType) < 4 || !c.options.Version.ChecksOwnWatches() {
		return zk.ErrMarshalling
	}
	if kinds, _ := c.selectedBy(zk.WatcherType(binary.BigEndian.Uint32(watcherType))); kinds == nil {
		return zk.ErrMarshalling
	}
	return zk.ErrNoWatcher
}

// checkAllWatches succeeds if any session has a watch of one of the kinds on path. This matches ZooKeeper 3.8.0, whose
// WatchManager.containsWatcher does not check who owns a watch on the path itself.
func (c *Core) checkAllWatches(path string, kinds []WatchKind) zk.Error {
	err := zk.ErrNoWatcher
	p := c.watches.lookup(path, hashString(path))
	for _, kind := range kinds {
		found := path != "" && p != none && c.watches.paths[p].lists[kind] != noWatches[kind]
		if found {
			err = zk.OK
		}
		if parentIteratorFails(path, found || c.watches.recursive[kind] == 0) {
			return zk.ErrMarshalling
		}
	}
	return err
}

// parentIteratorFails reports whether ZooKeeper's PathParentIterator would throw an exception for path, which can
// happen if the path does not start with a slash. If stopsAtPath is true, the iterator does not go on to the path's
// ancestors.
func parentIteratorFails(path string, stopsAtPath bool) bool {
	if path == "" || path[0] == '/' {
		return false
	}
	return !stopsAtPath || strings.IndexByte(path, '/') < 0
}

// setWatches restores a client's watches after a reconnect (DataTree.setWatches). A data or child watch fires
// immediately if its znode is missing or has changed since the last zxid that the client saw. A watch in r.Exist fires
// if its znode exists.
func (c *Core) setWatches(session int32, r *wire.SetWatchesRequest, out Sink) {
	fire := func(eventType zk.EventType, path string) {
		c.notify(session, zk.Event{Type: eventType, State: zk.StateConnected, Path: path}, nil, c.nextTrigger(), out)
	}
	restore := func(paths []string, kind WatchKind, changed zk.EventType) {
		for _, path := range paths {
			switch at := c.tree.find(path); {
			case at == none:
				fire(zk.EventDeleted, path)
			case kind == DataWatch && c.tree.nodes[at].mzxid > r.RelativeZxid,
				kind == ChildWatch && c.tree.nodes[at].pzxid > r.RelativeZxid:
				fire(changed, path)
			default:
				c.setWatch(session, path, kind, OneShot)
			}
		}
	}
	restore(r.Data, DataWatch, zk.EventDataChanged)
	for _, path := range r.Exist {
		if c.tree.find(path) != none {
			fire(zk.EventCreated, path)
		} else {
			c.setWatch(session, path, DataWatch, OneShot)
		}
	}
	restore(r.Child, ChildWatch, zk.EventChildrenChanged)
	if r.Code != zk.OpSetWatches2 {
		return
	}
	for _, path := range r.Persistent {
		c.setPersistentWatch(session, path, Persistent)
	}
	for _, path := range r.Recursed {
		c.setPersistentWatch(session, path, Recursive)
	}
}
