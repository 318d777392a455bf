package scene

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/zk"
)

var treeText = i18n.Area("tree")

// findHierarchy sets l.treeRoot if the run has several locks, creates znodes under several parents, or has a client that holds
// a lock in two modes. One row of znodes would hide that structure. It keeps the form of previous, which may be nil.
func (l *Layout) findHierarchy(previous *Layout) {
	if l.needsRow() {
		return
	}
	parents := map[string]bool{}
	paths := slices.Collect(maps.Keys(l.run.trace.Permits))
	for _, u := range l.run.paths {
		_, createdByClient := l.column[u.creator]
		if createdByClient && !u.directory {
			parents[zk.Parent(u.path)] = true
		}
		if createdByClient || u.watched || l.run.values.has(u.path) {
			paths = append(paths, u.path)
		}
	}
	hasSeveralParents := len(parents) > 1 || len(l.run.trace.Permits) > 1
	wasTree := previous != nil && previous.treeRoot != ""
	if !hasSeveralParents && !l.run.mixesHolds && !wasTree {
		return
	}
	l.treeRoot = commonAncestor(paths)
	for _, u := range l.run.paths {
		if isWithin(u.path, l.treeRoot) {
			l.treeSize++
		}
	}
}

// needsRow reports whether the run has something that a tree has no place for: keys, an account, the stages of a write, or room
// for later moves.
func (l *Layout) needsRow() bool {
	hasAccount := slices.ContainsFunc(l.run.trace.Nodes, func(n trace.NodeInfo) bool { return n.Role == trace.Resource })
	return l.run.hasKeys || hasAccount || l.run.replication != nil || l.growing
}

// areMixed reports whether the holds differ in their locks or modes.
func areMixed(holds trace.Holds) bool { return len(slices.Compact(slices.Collect(holds.All()))) > 1 }

// isWithin reports whether path is root or one of its descendants.
func isWithin(path, root string) bool {
	return root == "/" || path == root || strings.HasPrefix(path, root+"/")
}

// commonAncestor returns the deepest znode that all the paths are within.
func commonAncestor(paths []string) string {
	root := ""
	for _, path := range paths {
		root = cmp.Or(root, path)
		for !isWithin(path, root) {
			root = cmp.Or(zk.Parent(root), "/")
		}
	}
	return cmp.Or(root, "/")
}

// addHierarchy turns a finished scene into a tree, if its run is drawn as one. The step starts at the event numbered from.
func (b *builder) addHierarchy(from int) {
	if b.treeRoot == "" {
		return
	}
	paths := []string{b.treeRoot}
	for _, e := range b.Entries { // a long run can use znodes that the layout has not seen
		paths = append(paths, e.Path)
	}
	b.root = commonAncestor(paths)
	b.placed = len(b.Entries)
	b.Tree = true
	b.TreeSize = b.treeSize
	b.ShortNames = true
	b.addTree(from)
	b.addValues() // of the znodes that only the tree has
	for i, c := range b.Clients {
		b.Clients[i].Label = cmp.Or(b.describeParts(c.Node), c.Label)
	}
	for i := b.placed; i < len(b.Entries); i++ {
		if e := &b.Entries[i]; b.isPlainDirectory(e.Path) {
			e.Label = ""
		}
	}
}

// isPlainDirectory reports whether a znode only groups others, so that its type would distract from them.
func (b *builder) isPlainDirectory(path string) bool {
	z := b.znode(path)
	return z.Mode == trace.PersistentZnode && !isLeaf(z) && z.Size == 0
}

// IsRecipeTree reports whether the scene is a tree although its clients run recipes.
func (s *Scene) IsRecipeTree() bool { return s.root != "" }

// AsRow returns the scene for a screen that has room for only one row of entries. It differs from s only if [Scene.IsRecipeTree].
func (s *Scene) AsRow() *Scene {
	if !s.IsRecipeTree() {
		return s
	}
	row := *s
	row.Tree = false
	row.root = ""
	row.Entries = slices.Clip(s.Entries[:s.placed])
	return &row
}
