package zkcore

import "slices"

// WatchKind distinguishes data watches from child watches, like the two WatchManagers of a DataTree. A persistent watch
// consists of one of each.
type WatchKind uint8

const (
	DataWatch  WatchKind = iota // set by exists, getData and addWatch requests
	ChildWatch                  // set by getChildren and addWatch requests
	numWatchKinds
)

// WatchMode determines a watch's lifetime and scope. In ZooKeeper 3.8.0, a session has at most one watch of each kind on
// a path, and the latest request sets its mode. An exists request with a watch therefore turns a persistent data watch
// on that path into a one-shot watch. In 3.9, a session can have one watch of each kind and mode.
type WatchMode uint8

const (
	OneShot    WatchMode = iota
	Persistent           // remains set after it fires
	Recursive            // persistent, and covers the whole subtree

	anyMode // in a search, matches every mode
)

// A watchTable stores watches in a slab. Each watch is linked into a list for its path and a list for its session, and
// is indexed by both, so lookup, insertion and removal take constant time.
//
// Watches refer to paths instead of znodes, because exists can watch a znode that does not exist yet.
type watchTable struct {
	all   []watch
	free  []int32
	byKey index

	paths     []watchedPath
	freePaths []int32
	byPath    index

	recursive   [numWatchKinds]int // number of recursive watches of each kind
	lastTrigger uint64             // last id returned by nextTrigger
}

type watch struct {
	path, session int32
	kind          WatchKind
	mode          WatchMode

	next, prev               int32 // positions of the neighbors in the path's watchList
	sessionNext, sessionPrev int32
}

// A watchedPath holds the watches on one path. Recursive watches have separate lists, because they are checked whenever
// a descendant changes.
type watchedPath struct {
	path  string
	hash  uint32
	lists [numWatchKinds][2]watchList // indexed by kind, then by directList or recursiveList
}

// Indexes into watchedPath.lists, which has two lists for each kind of watch.
const directList, recursiveList = 0, 1

// A watchList is a linked list of watches in the order in which they were set.
type watchList struct{ first, last int32 }

var noWatches = [numWatchKinds][2]watchList{{{none, none}, {none, none}}, {{none, none}, {none, none}}}

// lookup returns the position of a watched path, or none.
func (w *watchTable) lookup(path string, hash uint32) int32 {
	if w.byPath.used == 0 {
		return none
	}
	for i, mask := w.byPath.probe(hash); ; i = (i + 1) & mask {
		s := w.byPath.slots[i]
		if s.ref == 0 {
			return none
		}
		if s.hash == hash && w.paths[s.ref-1].path == path {
			return s.ref - 1
		}
	}
}

func (w *watchTable) intern(path string) int32 {
	hash := hashString(path)
	if p := w.lookup(path, hash); p != none {
		return p
	}
	var p int32
	if last := len(w.freePaths) - 1; last >= 0 {
		p = w.freePaths[last]
		w.freePaths = w.freePaths[:last]
	} else {
		p = int32(len(w.paths))
		w.paths = append(w.paths, watchedPath{})
	}
	w.paths[p] = watchedPath{path, hash, noWatches}
	w.byPath.insert(hash, p)
	return p
}

func watchHash(path, session int32, kind WatchKind) uint32 {
	return hashInt(uint64(path)<<33 | uint64(session)<<1 | uint64(kind))
}

// get returns the position of a session's watch of the given kind and mode on a path, or none. The arguments path and
// session are positions too.
func (w *watchTable) get(path, session int32, kind WatchKind, mode WatchMode) int32 {
	if w.byKey.used == 0 {
		return none
	}
	hash := watchHash(path, session, kind)
	for i, mask := w.byKey.probe(hash); ; i = (i + 1) & mask {
		s := w.byKey.slots[i]
		if s.ref == 0 {
			return none
		}
		if s.hash == hash {
			if e := &w.all[s.ref-1]; e.path == path && e.session == session && e.matches(kind, mode) {
				return s.ref - 1
			}
		}
	}
}

func (e *watch) matches(kind WatchKind, mode WatchMode) bool {
	if mode != anyMode && e.mode != mode {
		return false
	}
	return e.kind == kind
}

// find is like get, but takes the path itself.
func (w *watchTable) find(path string, session int32, kind WatchKind, mode WatchMode) int32 {
	p := w.lookup(path, hashString(path))
	if p == none {
		return none
	}
	return w.get(p, session, kind, mode)
}

// list returns the list that holds watches with the same path and kind as e. Recursive watches have a separate list.
func (w *watchTable) list(e *watch) *watchList {
	l := &w.paths[e.path].lists[e.kind]
	if e.mode == Recursive {
		return &l[recursiveList]
	}
	return &l[directList]
}

// link appends a watch to the list for its path and kind.
func (w *watchTable) link(at int32) {
	e := &w.all[at]
	if e.mode == Recursive {
		w.recursive[e.kind]++
	}
	l := w.list(e)
	e.next, e.prev = none, l.last
	if l.last != none {
		w.all[l.last].next = at
	} else {
		l.first = at
	}
	l.last = at
}

func (w *watchTable) unlink(at int32) {
	e := &w.all[at]
	if e.mode == Recursive {
		w.recursive[e.kind]--
	}
	l := w.list(e)
	if e.prev != none {
		w.all[e.prev].next = e.next
	} else {
		l.first = e.next
	}
	if e.next != none {
		w.all[e.next].prev = e.prev
	} else {
		l.last = e.prev
	}
}

// setWatch adds a watch for the session at the given position, or changes the mode of an existing watch. It does
// nothing for a disconnected session (WatchManager.isDeadWatcher).
func (c *Core) setWatch(session int32, path string, kind WatchKind, mode WatchMode) {
	if !c.sessions.all[session].connected {
		return
	}
	w := &c.watches
	p := w.intern(path)
	replaces := anyMode
	if c.options.Version.KeepsWatchModes() {
		replaces = mode
	}
	at := w.get(p, session, kind, replaces)
	if at != none {
		if w.all[at].mode == mode {
			return
		}
		w.unlink(at)
		w.all[at].mode = mode
		w.link(at)
	} else {
		if last := len(w.free) - 1; last >= 0 {
			at = w.free[last]
			w.free = w.free[:last]
		} else {
			at = int32(len(w.all))
			w.all = append(w.all, watch{})
		}
		head := &c.sessions.all[session].watches
		w.all[at] = watch{path: p, session: session, kind: kind, mode: mode, sessionNext: *head, sessionPrev: none}
		if *head != none {
			w.all[*head].sessionPrev = at
		}
		*head = at
		w.byKey.insert(watchHash(p, session, kind), at)
		w.link(at)
	}
	if c.observer != nil {
		c.observer.WatchArmed(c.sessions.all[session].id, path, kind, mode)
	}
}

// deleteWatch removes the watch at position pos.
func (c *Core) deleteWatch(pos int32) {
	w := &c.watches
	e := &w.all[pos]
	if c.observer != nil {
		c.reportWatchGone(e)
	}
	w.unlink(pos)
	if e.sessionPrev != none {
		w.all[e.sessionPrev].sessionNext = e.sessionNext
	} else {
		c.sessions.all[e.session].watches = e.sessionNext
	}
	if e.sessionNext != none {
		w.all[e.sessionNext].sessionPrev = e.sessionPrev
	}
	w.byKey.remove(watchHash(e.path, e.session, e.kind), pos)
	if p := &w.paths[e.path]; p.lists == noWatches {
		w.byPath.remove(p.hash, e.path)
		p.path = ""
		w.freePaths = append(w.freePaths, e.path)
	}
	w.free = append(w.free, pos)
}

// deleteSessionWatches removes all watches of the session at the given position.
func (c *Core) deleteSessionWatches(session int32) {
	for c.sessions.all[session].watches != none {
		c.deleteWatch(c.sessions.all[session].watches)
	}
}

func (w *watchTable) clone() watchTable {
	return watchTable{
		all: slices.Clone(w.all), free: slices.Clone(w.free), byKey: w.byKey.clone(),
		paths: slices.Clone(w.paths), freePaths: slices.Clone(w.freePaths), byPath: w.byPath.clone(),
		recursive: w.recursive, lastTrigger: w.lastTrigger,
	}
}
