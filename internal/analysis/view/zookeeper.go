package view

import (
	"slices"
	"strings"

	"lockstep/internal/analysis/traceindex"
	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
	"lockstep/zk"
)

// IsZnode reports whether name is a znode path rather than, for example, a Redis channel or a database row.
func IsZnode(name string) bool { return strings.HasPrefix(name, "/") }

// znode returns the znode at path on the server given by Servers.Shown.
func (v *View) znode(path string) trace.Znode {
	return v.state.Znodes[trace.ZnodeKey{Server: v.Servers().Shown, Path: path}]
}

// znodeClaims returns the claims that are stored as znodes; see znodeClaim. It reads the tree of the server given by
// Servers.Shown.
func (v *View) znodeClaims() []Claim {
	var claims []Claim
	for at := range v.state.Znodes {
		if at.Server != v.Servers().Shown {
			continue
		}
		if c, ok := v.znodeClaim(at.Path); ok {
			claims = append(claims, c)
		}
	}
	return claims
}

// znodeClaim returns the claim that a znode represents, if a process created it for a lock; see
// [traceindex.Markers.CanBeClaim]. An ephemeral znode's claim ends with its session. Other claims never expire.
func (v *View) znodeClaim(path string) (Claim, bool) {
	z := v.znode(path)
	if !v.markers().CanBeClaim(path, z) {
		return Claim{}, false
	}
	lock := v.lockOfZnode(path, z)
	if lock == "" || v.isNewParent(path, z) {
		return Claim{}, false
	}
	c := Claim{Lock: lock, Name: path, Owner: z.Creator, Ends: trace.Forever, Has: 1, Of: 1, order: z.Czxid}
	if z.Owner != 0 {
		c.Ends, c.Former = v.state.Sessions[z.Owner].Deadline, v.state.Procs[z.Creator].Session != z.Owner
	}
	return c, true
}

func (v *View) markers() traceindex.Markers {
	if v.knownMarkers == nil {
		markers := traceindex.MarkersOf(v.trace)
		v.knownMarkers = &markers
	}
	return *v.knownMarkers
}

// isNewParent reports whether an acquiring client has just created z because its attempt to create a child of z failed.
func (v *View) isNewParent(path string, z trace.Znode) bool {
	const maxLookBack = 200
	if z.Mode != trace.PersistentZnode || v.state.Procs[z.Creator].Phase != trace.Acquiring || !v.trace.Kept() {
		return false
	}
	for n := v.cursor.N() - 1; n >= max(0, v.cursor.N()-maxLookBack); n-- {
		if e := v.cursor.At(n); e.Node == z.Creator && e.Msg.Op == trace.Create && strings.HasPrefix(e.Msg.Path, path+"/") {
			return true
		}
	}
	return false
}

// keepsStateInData reports whether a lock has no claims, but a znode with shared data. Its holder may then be recorded
// in that data, as in a compare-and-set lock, and the view cannot tell whom the servers grant it.
func (v *View) keepsStateInData(lock string) bool {
	if slices.ContainsFunc(v.Claims(), func(c Claim) bool { return v.isFor(&c, lock) }) {
		return false
	}
	for at, z := range v.state.Znodes {
		if traceindex.IsSharedData(at.Path, z) && v.trace.EnclosingLock(at.Path) == lock {
			return true
		}
	}
	return false
}

// expiredOutOfQueue reports whether a client's session has expired, and the latest change to the children of its lock is a
// deletion. Such a lock has an empty queue, even if it keeps shared data, such as the name of a leader, beside it.
func (v *View) expiredOutOfQueue(p *trace.Proc, lock string) bool {
	return v.state.Sessions[p.Session].State == trace.SessionTimeout && v.endsWithDeletion(lock)
}

// endsWithDeletion reports whether the latest change to the children of a lock is a deletion.
func (v *View) endsWithDeletion(lock string) bool {
	parent := v.znode(lock)
	if parent.Pzxid <= parent.Czxid {
		return false
	}
	for at, z := range v.state.Znodes {
		if zk.Parent(at.Path) == lock && z.Czxid == parent.Pzxid {
			return false
		}
	}
	return true
}

// lostQueueEntry reports whether a queue entry that a holder had created for its lock has been deleted during its hold, for
// example by an operator. Such a lock has a queue, even if it is empty and keeps shared data beside it.
func (v *View) lostQueueEntry(holder trace.Node, lock string) bool {
	if !v.trace.Kept() || !v.endsWithDeletion(lock) {
		return false
	}
	acquired := v.acquiredAt(holder, lock)
	deletesEntry := func(change trace.Change) bool {
		z, ok := change.(*trace.ZnodeChange)
		if !ok || z.New.Mode != trace.NoZnode || z.Old.Creator != holder {
			return false
		}
		return zk.Parent(z.Key.Path) == lock && looksLikeEntry(z.Key.Path, z.Old)
	}
	for n := v.cursor.N() - 1; n >= 0; n-- {
		e := v.cursor.At(n)
		if e.At <= acquired {
			break
		}
		if slices.ContainsFunc(e.Changes, deletesEntry) {
			return true
		}
	}
	return false
}

// lockOfZnode returns the lock that a leaf znode belongs to, or "" if there is none. For a client recorded from a real
// application, only single-znode locks and queue entries count, because the application may store other data next to
// its locks.
func (v *View) lockOfZnode(path string, z trace.Znode) string {
	parent, maker := zk.Parent(path), &v.state.Procs[z.Creator]
	recorded := maker.Phase == trace.NotStarted && maker.Session != 0
	switch {
	case recorded && z.Mode == trace.EphemeralZnode && v.trace.Permits[path] > 0:
		return path
	case recorded && v.trace.Permits[parent] > 0 && looksLikeEntry(path, z):
		return parent
	case !recorded && v.trace.EnclosingLock(parent) != "":
		return parent
	}
	return ""
}

// looksLikeEntry reports whether a znode has a sequence number, or is ephemeral and has a path that suggests a lock.
func looksLikeEntry(path string, z trace.Znode) bool {
	if lockname.IsSequential(path) {
		return true
	}
	return z.Mode == trace.EphemeralZnode && lockname.IsLockPath(path)
}

// waitsForZnode reports whether a recorded client is waiting for a single-znode lock: it watches
// the znode, or it has competed for the znode and watches the parent's children.
func (v *View) waitsForZnode(n trace.Node, c *Claim) bool {
	if c.Lock != c.Name || c.Owner == n {
		return false
	}
	return slices.Contains(v.Watchers(c.Name, false), n) ||
		v.state.Procs[n].LatestHold.Lock == c.Lock && slices.Contains(v.Watchers(zk.Parent(c.Name), true), n)
}

// watchedBy returns the sorted paths that process n watches.
func (v *View) watchedBy(n trace.Node) []string {
	var paths []string
	for w := range v.state.Watches {
		if v.state.Client(w.Session) == n {
			paths = append(paths, w.Path)
		}
	}
	slices.Sort(paths)
	return slices.Compact(paths)
}

// watch identifies the target of a watch: a znode, or the list of its children.
type watch struct {
	path     string
	children bool
}

// Watchers returns the processes with a child watch on path if children is true, or with any other kind of watch on
// path otherwise. Each server stores only the watches of its own clients, and loses them when it crashes, so the result
// combines those of all other servers. The caller must not modify the result.
func (v *View) Watchers(path string, children bool) []trace.Node {
	if v.watchers == nil {
		v.watchers = map[watch][]trace.Node{}
		for key := range v.state.Watches {
			if n := v.state.Client(key.Session); n != trace.NoNode && v.state.Procs[key.Server].Health != trace.Crashed {
				w := watch{key.Path, key.Kind == trace.ChildWatch}
				v.watchers[w] = append(v.watchers[w], n)
			}
		}
		for w, nodes := range v.watchers {
			slices.Sort(nodes)
			v.watchers[w] = slices.Compact(nodes)
		}
	}
	return v.watchers[watch{path, children}]
}
