package zkcore

import (
	"slices"

	"lockstep/zk"
)

// A tree stores znodes in a slab and identifies them by position, so that copying it takes a few memmoves. A pointer
// into the slab is valid until the next create.
//
// After initialization, only the code in apply.go adds, removes or modifies znodes.
type tree struct {
	owner  *ownerToken
	sorted bool // keep name sets in sorted order
	nodes  []znode
	free   []int32 // positions of deleted znodes, reused last in, first out
	paths  index   // all znodes except the root, by path

	// Positions of the znodes that Sweep examines, in no particular order.
	containers, ttls []int32
}

// A znode corresponds to ZooKeeper's DataNode and its StatPersisted.
type znode struct {
	path     string
	data     []byte // nil represents null, which differs from empty
	acl      []zk.ACL
	children *nameSet // nil until the first child is created

	czxid, mzxid, pzxid int64
	ctime, mtime        int64
	owner               int64 // owning session ID if ephemeral, TTL in milliseconds if a TTL znode, otherwise 0

	hash              uint32 // hash of path
	version, aversion int32
	createCount       int32 // number of children ever created; the next sequence number
	parent            int32 // position of the parent; the root is its own parent
	sweepIndex        int32 // index in tree.containers or tree.ttls

	// mode determines the znode's lifetime: Persistent, Ephemeral, Container or PersistentTTL.
	mode zk.Mode
}

const root = 0 // position of the root znode

// none is the position that stands for no znode, session or watch.
const none int32 = -1

// newTree returns a tree with the znodes that a new ZooKeeper server has.
func newTree(owner *ownerToken, sorted bool) tree {
	t := tree{owner: owner, sorted: sorted}
	t.nodes = []znode{{path: "/", hash: hashString("/"), data: []byte{}, acl: openACL, mode: zk.Persistent}}
	for _, path := range SystemPaths() {
		t.add(t.find(zk.Parent(path)), znode{path: path, data: []byte{}, acl: openACL, mode: zk.Persistent})
	}
	config := &t.nodes[t.find(configPath)]
	config.acl, config.aversion = readOnlyACL, -1
	return t
}

const configPath = "/zookeeper/config"

// SystemPaths returns the built-in znodes below the root. A parent precedes its children.
func SystemPaths() []string { return []string{"/zookeeper", "/zookeeper/quota", configPath} }

// IsSystemPath reports whether path is one of the built-in znodes, which cannot be deleted.
func IsSystemPath(path string) bool { return path == "/" || slices.Contains(SystemPaths(), path) }

// find returns the position of the znode at path, or none. Like ZooKeeper's DataTree, it treats "" as the root, so that
// the text before a path's last slash always names the parent.
func (t *tree) find(path string) int32 {
	if len(path) <= 1 {
		if path == "" || path == "/" {
			return root
		}
		return none
	}
	hash := hashString(path)
	for i, mask := t.paths.probe(hash); ; i = (i + 1) & mask {
		s := t.paths.slots[i]
		if s.ref == 0 {
			return none
		}
		if s.hash == hash && t.nodes[s.ref-1].path == path {
			return s.ref - 1
		}
	}
}

// add inserts n as a child of the znode at position parent and returns n's position. It does not increment the parent's
// create counter.
func (t *tree) add(parent int32, n znode) int32 {
	n.parent, n.hash = parent, hashString(n.path)
	var at int32
	if last := len(t.free) - 1; last >= 0 {
		at = t.free[last]
		t.free = t.free[:last]
	} else {
		at = int32(len(t.nodes))
		t.nodes = append(t.nodes, znode{})
	}
	if list := t.sweepList(n.mode); list != nil {
		n.sweepIndex = int32(len(*list))
		*list = append(*list, at)
	}
	t.nodes[at] = n
	t.paths.insert(n.hash, at)
	t.mutableChildren(parent).add(t.name(at), at)
	return at
}

// name returns the last element of a znode's path, or "" for the root.
func (t *tree) name(at int32) string {
	n := &t.nodes[at]
	if n.parent == root {
		return n.path[1:]
	}
	return n.path[len(t.nodes[n.parent].path)+1:]
}

// remove deletes a znode, which must have no children.
func (t *tree) remove(at int32) {
	n := &t.nodes[at]
	t.mutableChildren(n.parent).remove(t.name(at))
	t.paths.remove(n.hash, at)
	if list := t.sweepList(n.mode); list != nil {
		last := len(*list) - 1
		moved := (*list)[last]
		(*list)[n.sweepIndex] = moved
		t.nodes[moved].sweepIndex = n.sweepIndex
		*list = (*list)[:last]
	}
	*n = znode{}
	t.free = append(t.free, at)
}

// sweepList returns the list that tracks znodes of the given mode, or nil if they are never swept.
func (t *tree) sweepList(mode zk.Mode) *[]int32 {
	switch mode {
	case zk.Container:
		return &t.containers
	case zk.PersistentTTL:
		return &t.ttls
	}
	return nil
}

// mutableChildren returns a znode's set of children for modification or listing, copying it first if it is shared with
// a clone.
func (t *tree) mutableChildren(at int32) *nameSet {
	set := &t.nodes[at].children
	if *set == nil {
		*set = t.newSet(childrenCapacity)
	} else if (*set).owner != t.owner {
		*set = (*set).copy(t.owner)
	}
	return *set
}

// newSet returns an empty set with the given Java table length, or a sorted set if t.sorted is set.
func (t *tree) newSet(table uint32) *nameSet {
	if t.sorted {
		table = 0
	}
	return newNameSet(t.owner, table)
}

// list returns the names of a znode's children. It never modifies a set that is shared with a clone. If a shared set
// has an up-to-date cached listing, list returns those names in a new Listing whose memory is never reused. Otherwise
// it copies the shared set first.
func (t *tree) list(at int32) *Listing {
	set := t.nodes[at].children
	switch {
	case set == nil:
		return emptyListing
	case set.owner != t.owner && set.cacheValid():
		return &Listing{set.cachedListing.names, 1}
	}
	return t.mutableChildren(at).list()
}

func (n *znode) numChildren() int32 {
	if n.children == nil {
		return 0
	}
	return int32(n.children.size)
}

// fillStat sets s to the Stat that clients see (DataNode.copyStat). Cversion counts both creations and deletions of
// children. Deletions are not stored, so they are computed as the number of creations minus the number of remaining
// children.
func (n *znode) fillStat(s *zk.Stat) {
	children := n.numChildren()
	*s = zk.Stat{
		Czxid: n.czxid, Mzxid: n.mzxid, Ctime: n.ctime, Mtime: n.mtime,
		Version: n.version, Cversion: 2*n.createCount - children, Aversion: n.aversion,
		DataLength: int32(len(n.data)), NumChildren: children, Pzxid: n.pzxid,
	}
	if n.mode == zk.Ephemeral {
		s.EphemeralOwner = n.owner
	}
}

// countDescendants returns the number of descendants of the znode at position pos.
func (t *tree) countDescendants(pos int32) int32 {
	if pos == root {
		return int32(t.paths.used)
	}
	count := int32(0)
	for todo := []int32{pos}; len(todo) > 0; {
		set := t.nodes[todo[len(todo)-1]].children
		todo = todo[:len(todo)-1]
		if set == nil {
			continue
		}
		count += int32(set.size)
		set.forEach(func(_ string, child int32) { todo = append(todo, child) })
	}
	return count
}

func (t *tree) clone(owner *ownerToken) tree {
	return tree{
		owner: owner, sorted: t.sorted, nodes: slices.Clone(t.nodes), free: slices.Clone(t.free),
		paths: t.paths.clone(), containers: slices.Clone(t.containers), ttls: slices.Clone(t.ttls),
	}
}
