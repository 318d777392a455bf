package zkinfer

import (
	"lockstep/internal/zookeeper/wire"
	"lockstep/trace"
	"lockstep/zk"
)

// A WatchKey identifies a watch on a connection.
type WatchKey struct {
	Path string
	Kind trace.WatchKind
}

// Watches holds the inferred watches of one connection.
type Watches struct {
	onChange func(key WatchKey, active bool)
	active   map[WatchKey]int64 // watches that are set, each with the server's last zxid at that time
	outdated map[WatchKey]bool  // watches that fired while a setWatches request was pending, and so are not restored
}

// NewWatches returns an empty set. It calls onChange for every watch that is set or removed.
func NewWatches(onChange func(key WatchKey, active bool)) *Watches {
	return &Watches{onChange: onChange, active: map[WatchKey]int64{}, outdated: map[WatchKey]bool{}}
}

// Active returns the watches that are set, each with the server's last zxid at the time.
func (w *Watches) Active() map[WatchKey]int64 { return w.active }

// IsSetWatches reports whether r restores watches after a reconnect.
func IsSetWatches(r zk.Request) bool { return r.Op() == zk.OpSetWatches || r.Op() == zk.OpSetWatches2 }

// Fires reports whether a one-time watch of kind k fires on an event of type t at its path.
func Fires(k trace.WatchKind, t zk.EventType) bool {
	switch t {
	case zk.EventCreated:
		return k == trace.ExistWatch
	case zk.EventDataChanged:
		return k != trace.ChildWatch
	case zk.EventDeleted:
		return true
	case zk.EventChildrenChanged:
		return k == trace.ChildWatch
	}
	return false
}

// Removes reports whether a removeWatches request of type t removes a watch of kind k.
func Removes(t zk.WatcherType, k trace.WatchKind) bool {
	switch t {
	case zk.WatcherAny:
		return true
	case zk.WatcherChildren:
		return k == trace.ChildWatch
	case zk.WatcherPersistent:
		return k == trace.PersistentWatch
	case zk.WatcherPersistentRecursive:
		return k == trace.RecursiveWatch
	}
	return k != trace.ChildWatch // as in ZooKeeper 3.8.0, because a connection does not reveal the server's version
}

// HandleReply records the watches that a request set or removed. A new watch covers the changes after hdr.Zxid.
func (w *Watches) HandleReply(req zk.Request, hdr wire.Header) {
	set := func(path string, kind trace.WatchKind) {
		key := WatchKey{path, kind}
		w.active[key] = hdr.Zxid
		w.onChange(key, true)
	}
	switch r := req.(type) {
	case *wire.ExistsRequest:
		switch {
		case r.Watch && hdr.Err == zk.OK:
			set(r.Path, trace.DataWatch)
		case r.Watch && hdr.Err == zk.ErrNoNode:
			set(r.Path, trace.ExistWatch)
		}
	case *wire.GetDataRequest:
		if r.Watch && hdr.Err == zk.OK {
			set(r.Path, trace.DataWatch)
		}
	case *wire.GetChildrenRequest:
		if r.Watch && hdr.Err == zk.OK {
			set(r.Path, trace.ChildWatch)
		}
	case *wire.AddWatchRequest:
		switch {
		case hdr.Err == zk.OK && r.Mode == zk.WatchPersistentRecursive:
			set(r.Path, trace.RecursiveWatch)
		case hdr.Err == zk.OK:
			set(r.Path, trace.PersistentWatch)
		}
	case *wire.RemoveWatchesRequest:
		for key := range w.active {
			if hdr.Err == zk.OK && key.Path == r.Path && Removes(r.Type, key.Kind) {
				w.remove(key)
			}
		}
	case *wire.SetWatchesRequest:
		for i, paths := range [][]string{r.Data, r.Exist, r.Child, r.Persistent, r.Recursed} {
			kind := [...]trace.WatchKind{trace.DataWatch, trace.ExistWatch, trace.ChildWatch, trace.PersistentWatch, trace.RecursiveWatch}[i]
			for _, path := range paths {
				if hdr.Err == zk.OK && !w.outdated[WatchKey{path, kind}] {
					set(path, kind)
				}
			}
		}
		clear(w.outdated)
	}
}

// HandleEvent removes the one-time watches that an event fired.
//
// The caller must set restoring while a setWatches request is pending. If a znode changed while the client was
// disconnected, the server fires its watch instead of restoring it. HandleEvent remembers such watches, so that
// [Watches.HandleReply] does not record them as set.
func (w *Watches) HandleEvent(e zk.Event, restoring bool) {
	for _, kind := range []trace.WatchKind{trace.DataWatch, trace.ExistWatch, trace.ChildWatch} {
		key := WatchKey{e.Path, kind}
		if !Fires(kind, e.Type) && !(kind == trace.DataWatch && e.Type == zk.EventCreated) {
			continue
		}
		if _, active := w.active[key]; active {
			w.remove(key)
		} else if restoring {
			w.outdated[key] = true
		}
	}
}

// ZxidFor finds the one-time watch that e fires, and returns the server's last zxid at the time that watch was set. It
// returns 0 if there is no such watch.
func (w *Watches) ZxidFor(e zk.Event) int64 {
	for _, kind := range []trace.WatchKind{trace.DataWatch, trace.ExistWatch, trace.ChildWatch} {
		if zxid, active := w.active[WatchKey{e.Path, kind}]; active && Fires(kind, e.Type) {
			return zxid
		}
	}
	return 0
}

// Clear removes all watches. It is called when the connection ends.
func (w *Watches) Clear() {
	for key := range w.active {
		w.remove(key)
	}
}

func (w *Watches) remove(key WatchKey) {
	delete(w.active, key)
	w.onChange(key, false)
}
