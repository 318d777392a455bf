package realzk

import (
	"maps"
	"slices"

	"lockstep/internal/zkinfer"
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
	case *zk.AddWatchRequest:
		c.persistent[r.Path] = trace.PersistentWatch
		if r.Mode == zk.WatchPersistentRecursive {
			c.persistent[r.Path] = trace.RecursiveWatch
		}
	case *zk.RemoveWatchesRequest:
		if r.Type == zk.WatcherAny {
			delete(c.persistent, r.Path)
		}
		c.watches = slices.DeleteFunc(c.watches, func(w *watch) bool {
			return w.Path == r.Path && (r.Type == zk.WatcherAny || (r.Type == zk.WatcherChildren) == (w.kind == trace.ChildWatch))
		})
	}
}

// allWatches returns the watches to restore on a new connection.
func (c *client) allWatches() watchSet {
	all := watchSet{}
	for _, w := range c.watches {
		all[zkinfer.WatchKey{Path: w.Path, Kind: w.kind}] = true
	}
	for path, kind := range c.persistent {
		all[zkinfer.WatchKey{Path: path, Kind: kind}] = true
	}
	return all
}

// watchLists returns the path lists of a setWatches request by kind.
func watchLists(r *zk.SetWatchesRequest) map[trace.WatchKind]*[]string {
	return map[trace.WatchKind]*[]string{trace.DataWatch: &r.Data, trace.ExistWatch: &r.Exist, trace.ChildWatch: &r.Child,
		trace.PersistentWatch: &r.Persistent, trace.RecursiveWatch: &r.Recursed}
}

// restrict deletes from r the watches that are not in s.
func (s watchSet) restrict(r *zk.SetWatchesRequest) {
	for kind, paths := range watchLists(r) {
		*paths = slices.DeleteFunc(*paths, func(path string) bool { return !s[zkinfer.WatchKey{Path: path, Kind: kind}] })
	}
}

// subtract deletes from s the watches that r lists.
func (s watchSet) subtract(r *zk.SetWatchesRequest) {
	for kind, paths := range watchLists(r) {
		for _, path := range *paths {
			delete(s, zkinfer.WatchKey{Path: path, Kind: kind})
		}
	}
}

// restorePersistent sends the persistent watches on a new connection. The library sends the others.
func (c *client) restorePersistent() {
	if len(c.persistent) == 0 {
		return
	}
	r := &zk.SetWatchesRequest{Code: zk.OpSetWatches2}
	lists := watchLists(r)
	for _, path := range slices.Sorted(maps.Keys(c.persistent)) {
		list := lists[c.persistent[path]]
		*list = append(*list, path)
	}
	c.conn.handleClientFrame(c.world.chroot.encode(zk.XidSetWatches, r))
}

// flushEvents keeps the run from settling until the persistent watches have reported transaction zxid. Whether they
// fire depends on ACLs and on the server's version, so it pings their servers instead of predicting the events. A reply
// follows the events of all the transactions up to its own zxid.
func (w *World) flushEvents(zxid int64) {
	for _, cn := range w.conns {
		if len(cn.client.persistent) > 0 && cn.responsive() && max(cn.lastZxid, cn.awaitedZxid) < zxid {
			cn.awaitedZxid = zxid
			cn.handleClientFrame(w.chroot.encode(zk.XidPing, &zk.PingRequest{}))
		}
	}
}

// responsive reports whether the process can exchange frames on the connection now.
func (cn *conn) responsive() bool {
	return cn.clientOpen && cn.client.ready && !cn.client.closing && cn.member.Life == trace.Alive && !cn.link().Cut
}
