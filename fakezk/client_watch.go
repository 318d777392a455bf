package fakezk

import (
	"slices"
	"strings"

	"lockstep/internal/zookeeper/wire"
	"lockstep/sim"
	"lockstep/zk"
)

// The client keeps its own record of its watches, so that it can fire their sources and restore them after a reconnect.

type persistentWatch struct {
	path   string
	mode   zk.AddWatchMode
	source uint32
}

// setWatches returns the request that restores the client's watches on a new connection, or nil if it has none. Real
// clients split the request at 128 kB, but a simulated client has too few watches to need that.
func (c *client) setWatches() *wire.SetWatchesRequest {
	if len(c.dataWatches)+len(c.existWatches)+len(c.childWatches)+len(c.persistentWatches) == 0 {
		return nil
	}
	r := &wire.SetWatchesRequest{Code: zk.OpSetWatches, RelativeZxid: c.lastZxid,
		Data: c.dataWatches.paths(), Exist: c.existWatches.paths(), Child: c.childWatches.paths()}
	for _, w := range c.persistentWatches {
		r.Code = zk.OpSetWatches2
		if w.mode == zk.WatchPersistent {
			r.Persistent = append(r.Persistent, w.path)
		} else {
			r.Recursed = append(r.Recursed, w.path)
		}
	}
	return r
}

// registerWatch records the watch that a completed request has set, so that a later watch event can fire its source. A
// failed request sets no watch. The exception is an exists request for a missing znode, which watches for the znode's
// creation.
func (c *client) registerWatch(q call, err zk.Error) {
	switch r := q.msg.req.(type) {
	case *wire.ExistsRequest:
		switch err {
		case zk.OK:
			c.dataWatches.add(r.Path, q.watch)
		case zk.ErrNoNode:
			c.existWatches.add(r.Path, q.watch)
		}
	case *wire.GetDataRequest:
		if err == zk.OK {
			c.dataWatches.add(r.Path, q.watch)
		}
	case *wire.GetChildrenRequest:
		if err == zk.OK {
			c.childWatches.add(r.Path, q.watch)
		}
	case *wire.AddWatchRequest:
		if err == zk.OK {
			c.persistentWatches = append(c.persistentWatches, persistentWatch{r.Path, r.Mode, q.watch})
		}
	}
}

// unwatch discards the watches that a removeWatches request has removed. As in the Java client, each fires a last time, so
// that no task waits for it forever.
func (c *client) unwatch(p *sim.Proc, path string, kind zk.WatcherType) {
	removal := func(t zk.EventType) *eventAnswer {
		return &eventAnswer{Type: t, State: zk.StateConnected, Path: path}
	}
	if kind == zk.WatcherData || kind == zk.WatcherAny {
		c.dataWatches.fire(p, path, removal(zk.EventDataWatchRemoved))
		c.existWatches.fire(p, path, removal(zk.EventDataWatchRemoved))
	}
	if kind == zk.WatcherChildren || kind == zk.WatcherAny {
		c.childWatches.fire(p, path, removal(zk.EventChildWatchRemoved))
	}
	c.persistentWatches = slices.DeleteFunc(c.persistentWatches, func(w persistentWatch) bool {
		isRemoved := w.path == path && w.isSelectedBy(kind)
		if isRemoved {
			p.FireSource(w.source, removal(zk.EventPersistentWatchRemoved))
		}
		return isRemoved
	})
}

func (w persistentWatch) isSelectedBy(kind zk.WatcherType) bool {
	if w.mode == zk.WatchPersistent {
		return kind == zk.WatcherPersistent || kind == zk.WatcherAny
	}
	return kind == zk.WatcherPersistentRecursive || kind == zk.WatcherAny
}

// receives reports whether an event fires w. As in the Java client of ZooKeeper 3.9, a recursive watch ignores a change
// of children, which the server sends only because of another watch of the session.
func (w persistentWatch) receives(e *zk.Event) bool {
	switch {
	case w.mode == zk.WatchPersistent:
		return e.Path == w.path
	case e.Type == zk.EventChildrenChanged:
		return false
	}
	return e.Path == w.path || strings.HasPrefix(e.Path, zk.Join(w.path, ""))
}

// handleEvent fires the sources of the watches that match an event.
func (c *client) handleEvent(p *sim.Proc, e *zk.Event) {
	event := (*eventAnswer)(e)
	switch e.Type {
	case zk.EventCreated, zk.EventDataChanged:
		c.dataWatches.fire(p, e.Path, event)
		c.existWatches.fire(p, e.Path, event)
	case zk.EventDeleted:
		c.dataWatches.fire(p, e.Path, event)
		c.existWatches.fire(p, e.Path, event)
		c.childWatches.fire(p, e.Path, event)
	case zk.EventChildrenChanged:
		c.childWatches.fire(p, e.Path, event)
	}
	for _, w := range c.persistentWatches {
		if w.receives(e) {
			p.FireSource(w.source, event)
		}
	}
}
