package wire

import "lockstep/zk"

// PersistentWatches tracks the persistent watches that a client has asked for, to tell when ZooKeeper 3.8.0 loses one.
// It does so if a request on the same path overwrites or removes the entry that the watch is stored in; see
// [zk.Version.KeepsWatchModes] and [zk.Version.WatcherTypesSelectOneTime]. ZooKeeper 3.9 loses none.
//
// A lost watch stays in the set, because the client does not know of the loss and restores it when it reconnects.
type PersistentWatches map[persistentWatch]bool

type persistentWatch struct {
	path string
	mode zk.AddWatchMode
}

// Update records a request and its result. It returns the paths on which the request makes ZooKeeper 3.8.0 lose all or
// part of a persistent watch.
func (w PersistentWatches) Update(r zk.Request, result zk.Error) (lost []string) {
	_, isExists := r.(*ExistsRequest)
	watchesMissingZnode := isExists && result == zk.ErrNoNode
	if result != zk.OK && !watchesMissingZnode {
		return nil
	}
	switch r := r.(type) {
	case *ExistsRequest:
		if r.Watch {
			return w.needingData(r.Path)
		}
	case *GetDataRequest:
		if r.Watch {
			return w.needingData(r.Path)
		}
	case *GetChildrenRequest:
		if r.Watch {
			return w.needingChildren(r.Path)
		}
	case *AddWatchRequest:
		return w.add(r.Path, r.Mode)
	case *RemoveWatchesRequest:
		return w.remove(r.Path, r.Type)
	case *SetWatchesRequest:
		// The server restores these after the one-time watches, so they lose only to each other.
		for _, path := range r.Persistent {
			lost = append(lost, w.add(path, zk.WatchPersistent)...)
		}
		for _, path := range r.Recursed {
			lost = append(lost, w.add(path, zk.WatchPersistentRecursive)...)
		}
	}
	return lost
}

// needingData returns path if a persistent watch depends on its data entry, as those of both modes do.
func (w PersistentWatches) needingData(path string) []string {
	return w.having(path, zk.WatchPersistent, zk.WatchPersistentRecursive)
}

// needingChildren returns path if a persistent watch depends on its child entry. A recursive watch does not, because it
// reports the events of the children themselves.
func (w PersistentWatches) needingChildren(path string) []string {
	return w.having(path, zk.WatchPersistent)
}

// having returns path if it has a watch of one of the modes, and nil otherwise.
func (w PersistentWatches) having(path string, modes ...zk.AddWatchMode) []string {
	for _, mode := range modes {
		if w[persistentWatch{path, mode}] {
			return []string{path}
		}
	}
	return nil
}

func (w PersistentWatches) add(path string, mode zk.AddWatchMode) (lost []string) {
	w[persistentWatch{path, mode}] = true
	if mode == zk.WatchPersistent {
		return w.having(path, zk.WatchPersistentRecursive)
	}
	return w.having(path, zk.WatchPersistent)
}

func (w PersistentWatches) remove(path string, t zk.WatcherType) (lost []string) {
	switch t {
	case zk.WatcherData:
		return w.needingData(path)
	case zk.WatcherChildren:
		return w.needingChildren(path)
	case zk.WatcherAny:
		delete(w, persistentWatch{path, zk.WatchPersistent})
		delete(w, persistentWatch{path, zk.WatchPersistentRecursive})
	}
	return nil
}
