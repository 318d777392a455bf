package traceindex

import (
	"strings"
	"unicode"

	"lockstep/internal/record/label"
	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
	"lockstep/zk"
)

// IsSharedData reports whether a znode holds a value that any client may have written, such as a counter or the holder of a
// compare-and-set lock. It then says nothing about its creator.
func IsSharedData(path string, z trace.Znode) bool {
	return z.Mode == trace.PersistentZnode && z.Version > 0 && !lockname.IsSequential(path)
}

// Markers holds the kinds of znode that the clients of a run create besides their own, and that exclude nobody.
type Markers map[kind]bool

// CanBeClaim reports whether a client may hold a lock with a znode, or queue for it. A parent, shared data and a marker are
// not claims.
func (m Markers) CanBeClaim(path string, z trace.Znode) bool {
	isMarker := len(m) > 0 && m[kindOf(path, z)]
	return isClientsLeaf(z) && !IsSharedData(path, z) && !isMarker
}

// isClientsLeaf reports whether a client has created z, and z has never had a child.
func isClientsLeaf(z trace.Znode) bool {
	return z.Mode != trace.NoZnode && z.Creator != trace.NoNode && z.Children == 0 && z.Pzxid <= z.Czxid
}

// A kind is what the znodes from one call of create have in common. It omits the parent, in which the parts of a multi-lock differ.
type kind struct {
	letters    string // of the name
	mode       trace.ZnodeMode
	sequential bool
}

func kindOf(path string, z trace.Znode) kind {
	words := strings.FieldsFunc(label.ZnodeName(path), func(r rune) bool { return !unicode.IsLetter(r) })
	return kind{strings.Join(words, ""), z.Mode, lockname.IsSequential(path)}
}

func (z *Znode) kind() kind { return kindOf(z.Path, z.State) }

// markers returns the markers among the znodes so far. If in doubt, it leaves a znode out.
func (r *reader) markers() Markers {
	leaves := map[trace.Node][]*Znode{} // by creator
	kinds := map[kind]bool{}
	for _, z := range r.Znodes {
		if isClientsLeaf(z.State) && !z.IsParent {
			leaves[z.State.Creator] = append(leaves[z.State.Creator], z)
			kinds[z.kind()] = true
		}
	}
	if len(kinds) < 2 { // the usual case, which needs no search
		return nil
	}
	r.findOwn()
	excluding := r.excludingKinds()
	markers := Markers{}
	for _, a := range r.Attempts {
		for _, z := range leaves[a.Client] {
			if len(a.Own) > 0 && a.doesWithout(z) && !excluding[z.kind()] {
				markers[z.kind()] = true
			}
		}
	}
	return markers
}

// excludingKinds returns the kinds that may keep a client waiting: those of own znodes, those that a client other than the
// creator has asked for, and all those of an attempt that has acquired the lock with an unknown znode.
func (r *reader) excludingKinds() map[kind]bool {
	kinds := map[kind]bool{}
	for _, a := range r.Attempts {
		own := a.Own
		if a.Acquired && len(own) == 0 {
			own = a.created
		}
		for _, z := range own {
			kinds[z.kind()] = true
		}
	}
	for _, z := range r.Znodes {
		if r.isContended(z) {
			kinds[z.kind()] = true
		}
	}
	return kinds
}

// doesWithout reports whether z, which the attempt's client has created, is no second stage of the lock. A semaphore, for
// example, may guard its leases with a queue in another directory.
func (a *Attempt) doesWithout(z *Znode) bool {
	own := a.Own[0]
	isQueue := isSequential(own)
	isSibling := zk.Parent(z.Path) == zk.Parent(own.Path)
	outlivesRelease := a.ReleaseEnd != Never && z.ExistsAfter(a.ReleaseEnd)
	switch {
	case outlivesRelease:
		return true
	case lockname.IsSequential(z.Path):
		return isQueue && isSibling
	}
	return isQueue || isSibling
}
