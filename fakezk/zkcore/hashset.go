package zkcore

import (
	"math"
	"slices"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"lockstep/zk"
)

// A nameSet is a set of strings with the iteration order of java.util.HashSet<String>. A real server lists children,
// and deletes a closing session's ephemeral znodes, in that order.
//
// A HashSet iterates over its buckets, and within a bucket in insertion order. The bucket is the low bits of
// h^(h>>>16). The table doubles when it is more than 3/4 full and never shrinks, and splitting a bucket preserves its
// order. A nameSet therefore keeps its elements sorted by bucket and then by insertion, in groups of bucketsPerGroup
// adjacent buckets. An insertion moves less than one group, and iteration reads memory sequentially.
//
// Java converts a bucket of nine or more elements into a tree, which changes the order. If the table has fewer than 64
// buckets, Java grows it instead, and so does nameSet. Trees are not modeled: they are rare unless the names are
// chosen to collide.
//
// If tableLen is 0, the set is sorted by name, in a single group.
type nameSet struct {
	owner         *ownerToken // the core that may modify the set in place; see Core.Clone
	groups        [][]element
	tableLen      uint32 // Java's table length, a power of two; 0 for a sorted set
	size          int
	cachedListing *Listing  // last result of list; nil after a resize or more than one change
	change        setChange // the change made since cachedListing was computed, if any
}

// A setChange is a single modification of a set since it was last listed. It allows the previous listing to be patched
// instead of rebuilt, which matters because a long lock queue is listed after every arrival and departure.
type setChange struct {
	kind  changeKind
	index int // index in the listing
	name  string
}

type changeKind uint8

const (
	changeNone changeKind = iota
	changeInsert
	changeRemove
)

type element struct {
	name string
	hash uint32 // hash code after mixing by spread; 0 in a sorted set
	ref  int32  // position of the named znode
}

const (
	bucketsPerGroup  = 64
	groupShift       = 6
	treeifyThreshold = 8  // HashMap.TREEIFY_THRESHOLD
	minTreeifyTable  = 64 // HashMap.MIN_TREEIFY_CAPACITY

	childrenCapacity   = 8  // initial capacity of the child set in ZooKeeper's DataNode
	ephemeralsCapacity = 16 // default HashSet capacity, used by DataTree
)

func newNameSet(owner *ownerToken, table uint32) *nameSet {
	return &nameSet{owner: owner, tableLen: table, groups: make([][]element, max(1, table/bucketsPerGroup))}
}

// javaHash computes java.lang.String.hashCode, which hashes UTF-16 code units.
func javaHash(s string) uint32 {
	var h uint32
	for i := 0; i < len(s); i++ {
		if s[i] >= utf8.RuneSelf {
			return javaHashUTF16(h, s[i:])
		}
		h = 31*h + uint32(s[i])
	}
	return h
}

func javaHashUTF16(h uint32, s string) uint32 {
	for _, r := range s {
		if hi, lo := utf16.EncodeRune(r); hi != utf8.RuneError {
			h = 31*(31*h+uint32(hi)) + uint32(lo)
		} else {
			h = 31*h + uint32(r)
		}
	}
	return h
}

// spread mixes the high bits of h into the low bits, like java.util.HashMap.hash.
func spread(h uint32) uint32 { return h ^ h>>16 }

func (s *nameSet) bucket(hash uint32) uint32 { return hash & (s.tableLen - 1) }

// find locates name's bucket. It returns the group that contains the bucket, the index in that group where the bucket
// starts, and the hash of name. A sorted set has no buckets, so the index is where name is or would be inserted.
func (s *nameSet) find(name string) (g *[]element, at int, hash uint32) {
	if s.tableLen == 0 {
		g = &s.groups[0]
		at, _ = slices.BinarySearchFunc(*g, name, func(e element, name string) int { return strings.Compare(e.name, name) })
		return g, at, 0
	}
	hash = spread(javaHash(name))
	b := s.bucket(hash)
	g = &s.groups[b>>groupShift]
	lo, hi := 0, len(*g)
	for lo < hi {
		mid := int(uint(lo+hi) >> 1)
		if s.bucket((*g)[mid].hash) < b {
			lo = mid + 1
		} else {
			hi = mid
		}
	}
	return g, lo, hash
}

// add inserts name, which must not be in the set.
func (s *nameSet) add(name string, ref int32) {
	s.size++
	g, first, hash := s.find(name)
	if s.tableLen == 0 {
		s.recordChange(changeInsert, g, first, name)
		*g = slices.Insert(*g, first, element{name, 0, ref})
		return
	}
	i := first
	for b := s.bucket(hash); i < len(*g) && s.bucket((*g)[i].hash) == b; {
		i++
	}
	s.recordChange(changeInsert, g, i, name)
	*g = slices.Insert(*g, i, element{name, hash, ref})
	if i-first >= treeifyThreshold && s.tableLen < minTreeifyTable {
		s.grow()
	}
	if s.size > int(s.tableLen)*3/4 {
		s.grow()
	}
}

// remove deletes name, which must be in the set.
func (s *nameSet) remove(name string) {
	s.size--
	g, i, _ := s.find(name)
	for (*g)[i].name != name {
		i++
	}
	s.recordChange(changeRemove, g, i, name)
	*g = slices.Delete(*g, i, i+1)
}

// recordChange records a change at index i of group g, if that is the first change since the set was last listed.
// Otherwise it discards the cached listing.
func (s *nameSet) recordChange(kind changeKind, g *[]element, i int, name string) {
	if s.cachedListing == nil || s.change.kind != changeNone {
		s.cachedListing = nil
		return
	}
	at := i
	for before := range s.groups {
		if &s.groups[before] == g {
			break
		}
		at += len(s.groups[before])
	}
	s.change = setChange{kind, at, name}
}

func (s *nameSet) contains(name string) bool {
	g, i, hash := s.find(name)
	for ; i < len(*g) && (s.tableLen == 0 || s.bucket((*g)[i].hash) == s.bucket(hash)); i++ {
		if (*g)[i].name == name {
			return true
		}
	}
	return false
}

// grow doubles the table. Each element of bucket b either stays there or moves to bucket b+n, where n is the old table
// length. Elements that end up in the same bucket keep their relative order.
func (s *nameSet) grow() {
	s.cachedListing = nil
	bit := s.tableLen
	s.tableLen *= 2
	for i, g := range s.groups {
		low, high := g[:0], []element(nil)
		for _, e := range g {
			if e.hash&bit == 0 {
				low = append(low, e)
			} else {
				high = append(high, e)
			}
		}
		clear(g[len(low):])
		if bit < bucketsPerGroup {
			low, high = append(low, high...), nil
		}
		s.groups[i] = low
		if bit >= bucketsPerGroup {
			s.groups = append(s.groups, high)
		}
	}
}

// cacheValid reports whether the cached listing matches the set's contents.
func (s *nameSet) cacheValid() bool { return s.cachedListing != nil && s.change.kind == changeNone }

// list returns the names in iteration order. It caches the result, so the caller must own the set. The previous listing
// is updated in place only if all of its readers have released it.
func (s *nameSet) list() *Listing {
	switch old, c := s.cachedListing, s.change; {
	case old == nil:
		s.cachedListing = &Listing{names: s.collect()}
	case c.kind == changeInsert && old.refs == 0:
		old.names = slices.Insert(old.names, c.index, c.name)
	case c.kind == changeRemove && old.refs == 0:
		old.names = slices.Delete(old.names, c.index, c.index+1)
	case c.kind == changeInsert:
		names := append(append(make([]string, 0, s.size), old.names[:c.index]...), c.name)
		s.cachedListing = &Listing{names: append(names, old.names[c.index:]...)}
	case c.kind == changeRemove:
		names := append(make([]string, 0, s.size), old.names[:c.index]...)
		s.cachedListing = &Listing{names: append(names, old.names[c.index+1:]...)}
	}
	s.change = setChange{}
	s.cachedListing.refs++
	return s.cachedListing
}

func (s *nameSet) collect() []string {
	names := make([]string, 0, s.size)
	for _, g := range s.groups {
		for i := range g {
			names = append(names, g[i].name)
		}
	}
	return names
}

// forEach calls f for every element in iteration order.
func (s *nameSet) forEach(f func(name string, ref int32)) {
	for _, g := range s.groups {
		for _, e := range g {
			f(e.name, e.ref)
		}
	}
}

// javaClone copies the set like HashSet.clone: it sizes the new table for the number of elements, and inserts them in
// iteration order.
func (s *nameSet) javaClone(v zk.Version) *nameSet {
	if s.tableLen == 0 {
		return s.copy(s.owner)
	}
	want := uint32(float32(s.size)/0.75 + 1)
	if v.ClonesSetsTightly() {
		want = uint32(math.Ceil(float64(s.size) / 0.75))
	}
	table := uint32(1)
	for table < want {
		table *= 2
	}
	c := newNameSet(s.owner, table)
	s.forEach(c.add)
	return c
}

// cloneOrder returns the names in the iteration order of a Java clone of the set. A real server uses such a clone for
// getEphemerals and for closing a session (DataTree.getEphemerals).
func (s *nameSet) cloneOrder(v zk.Version) []string {
	if s.tableLen == 0 || s.size <= 1 {
		return s.collect()
	}
	return s.javaClone(v).collect()
}

// copy returns a set with the same elements, table length and order, owned by owner.
func (s *nameSet) copy(owner *ownerToken) *nameSet {
	c := &nameSet{owner: owner, groups: make([][]element, len(s.groups)), tableLen: s.tableLen, size: s.size, change: s.change}
	if s.cachedListing != nil {
		c.cachedListing = &Listing{s.cachedListing.names, 1} // the names are shared, so count one reader to prevent updates in place
	}
	for i, g := range s.groups {
		c.groups[i] = slices.Clone(g)
	}
	return c
}
