package realzk

import (
	"maps"
	"slices"

	"lockstep/internal/realio/live"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkinfer"
	"lockstep/trace"
	"lockstep/zk"
)

// This file restores watches after a reconnect, and adds what the library lacks: persistent watches and the removal of
// watches.

// A watchSet is a set of watches by path and kind.
type watchSet map[zkinfer.WatchKey]bool

// noteWatchRequest updates the client's watches after a successful request.
func (c *client) noteWatchRequest(req zk.Request) {
	switch r := req.(type) {
	case *wire.AddWatchRequest:
		kind := trace.PersistentWatch
		if r.Mode == zk.WatchPersistentRecursive {
			kind = trace.RecursiveWatch
		}
		c.persistent[zkinfer.WatchKey{Path: r.Path, Kind: kind}] = true // the Java client also keeps both kinds for a path
	case *wire.RemoveWatchesRequest:
		maps.DeleteFunc(c.persistent, func(key zkinfer.WatchKey, _ bool) bool {
			selectsPersistent := r.Type != zk.WatcherData // the Java client keeps a persistent watch when data watches are removed
			return key.Path == r.Path && selectsPersistent && zkinfer.Removes(r.Type, key.Kind)
		})
		c.watches = slices.DeleteFunc(c.watches, func(w *watch) bool {
			return w.Path == r.Path && zkinfer.Removes(r.Type, w.kind)
		})
	}
}

// watchesPersistently reports whether the client has a persistent watch on path. The server may then suppress the events
// of a one-time watch on the same path, because it keeps one mode for both.
func (c *client) watchesPersistently(path string) bool {
	return c.persistent[zkinfer.WatchKey{Path: path, Kind: trace.PersistentWatch}] || c.persistent[zkinfer.WatchKey{Path: path, Kind: trace.RecursiveWatch}]
}

// allWatches returns the watches to restore on a new connection.
func (c *client) allWatches() watchSet {
	all := maps.Clone(c.persistent)
	for _, w := range c.watches {
		all[zkinfer.WatchKey{Path: w.Path, Kind: w.kind}] = true
	}
	return all
}

// watchLists returns the path lists of a setWatches request by kind.
func watchLists(r *wire.SetWatchesRequest) map[trace.WatchKind]*[]string {
	return map[trace.WatchKind]*[]string{trace.DataWatch: &r.Data, trace.ExistWatch: &r.Exist, trace.ChildWatch: &r.Child,
		trace.PersistentWatch: &r.Persistent, trace.RecursiveWatch: &r.Recursed}
}

// amend corrects one of the library's setWatches requests. It deletes the watches that are not in s, and adds the
// persistent watches of s. As with the Java client, they take precedence over one-time watches on the same path.
func (s watchSet) amend(r *wire.SetWatchesRequest) {
	lists := watchLists(r)
	for kind, paths := range lists {
		*paths = slices.DeleteFunc(*paths, func(path string) bool { return !s[zkinfer.WatchKey{Path: path, Kind: kind}] })
	}
	for key := range s {
		if key.Kind > trace.ChildWatch {
			r.Code, *lists[key.Kind] = zk.OpSetWatches2, append(*lists[key.Kind], key.Path)
		}
	}
}

// subtract deletes from s the watches that r lists.
func (s watchSet) subtract(r *wire.SetWatchesRequest) {
	for kind, paths := range watchLists(r) {
		for _, path := range *paths {
			delete(s, zkinfer.WatchKey{Path: path, Kind: kind})
		}
	}
}

// restorePersistent sends a setWatches request for amend to fill in, if one is needed and the library may send none.
func (c *client) restorePersistent() {
	if len(c.persistent) > 0 && len(c.watches) == 0 {
		c.conn.handleClientFrame(c.world.chroot.Encode(wire.XidSetWatches, &wire.SetWatchesRequest{Code: zk.OpSetWatches}))
	}
}

// flushEvents keeps the run from settling until the persistent watches have reported transaction zxid. Whether they
// fire depends on ACLs and on the server's version, so it pings their servers instead of predicting the events. A reply
// follows the events of all the transactions up to its own zxid.
func (w *World) flushEvents(zxid int64) {
	for _, cn := range w.conns {
		if len(cn.client.persistent) > 0 && cn.responsive() && max(cn.lastZxid, cn.awaitedZxid) < zxid {
			cn.awaitedZxid = zxid
			cn.handleClientFrame(w.chroot.Encode(wire.XidPing, &wire.PingRequest{}))
		}
	}
}

// responsive reports whether the process can exchange frames on the connection now.
func (cn *conn) responsive() bool {
	return cn.clientOpen && cn.client.ready && !cn.client.closing && cn.node.Life == trace.Alive && !cn.link().Cut
}

// watch is an event source that fires when one of the library's watch channels delivers an event.
type watch struct {
	live.Source
	kind  trace.WatchKind
	ch    <-chan libraryEvent
	event zk.Event
}

// Event returns the event that fired the watch.
func (w *watch) Event() zk.Event { return w.event }

func (c *client) newWatch(path string, kind trace.WatchKind) *watch {
	return &watch{Process: c.process, Path: path, Text: path, kind: kind}
}

// addWatch connects w to the library's event channel and adds it to the client's active watches. If the event has
// already arrived or the session has ended, it fires w immediately instead.
func (c *client) addWatch(w *watch, ch <-chan libraryEvent) {
	w.ch = ch
	switch {
	case c.ended():
		c.cancelWatch(w)
	case !c.pollWatch(w, c.cause):
		c.watches = append(c.watches, w)
	}
}
