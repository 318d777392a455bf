package scene

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/story"
	"lockstep/internal/record/label"
	"lockstep/internal/text/cells"
	"lockstep/internal/zookeeper/lockname"
	"lockstep/zk"
)

// maxDirectoryWidth keeps a directory from crowding out the rest of the frame's title.
const maxDirectoryWidth = 24

// A FlatLayout converts the trees of a shell session into rows of entries, like the scenes of a recipe. Sequential znodes
// form the queue, and all others are shared.
type FlatLayout struct {
	lineup    Lineup
	directory string         // of the expected queue, or ""
	hasQueue  bool           // a queue is expected
	shared    []string       // the paths that have reserved slots
	owners    map[string]int // the column of the latest owner of each znode that has been in a row
}

// NewFlatLayout returns a layout that reserves places for the clients and znodes of the expected trees, which are the
// steps of one session.
func NewFlatLayout(expected []*Scene) *FlatLayout {
	l := &FlatLayout{owners: map[string]int{}}
	for _, tree := range slices.Backward(expected) { // the last has all the clients, in order
		l.lineup.Add(tree)
	}
	for _, tree := range expected {
		l.directory = cmp.Or(l.directory, tree.queueDirectory())
	}
	hasQueue := false
	var shared []string
	for _, tree := range expected {
		flat, _ := l.Flatten(tree, len(tree.Entries))
		hasQueue = hasQueue || flat.PrivateRows > 0
		for _, e := range flat.Entries {
			if e.Shared && !slices.Contains(shared, e.Path) {
				shared = append(shared, e.Path)
			}
		}
	}
	isAncestor := func(path string) bool {
		return slices.ContainsFunc(shared, func(other string) bool { return slices.Contains(lineage(other)[1:], path) })
	}
	l.shared = slices.DeleteFunc(slices.Clone(shared), isAncestor) // a parent's entry gives way to its child's
	l.hasQueue = hasQueue
	if hasQueue {
		l.lineup.sharedColumns = min(len(l.shared), maxSharedColumns)
	}
	return l
}

// queueDirectory returns the parent of the first sequential znode of a tree. It returns "" if there is no such znode, or
// if the parent's path is not worth showing in a title.
func (s *Scene) queueDirectory() string {
	for _, e := range s.Entries {
		if !isSequential(e.Path) || e.Missing {
			continue
		}
		if parent := zk.Parent(e.Path); parent != "/" && cells.Width(parent) <= maxDirectoryWidth {
			return parent
		}
	}
	return ""
}

// HasHierarchy reports whether a tree has a znode below the top level that is part of its structure, in that it is
// neither ephemeral nor in a queue.
func (s *Scene) HasHierarchy() bool {
	return slices.ContainsFunc(s.Entries, func(e Entry) bool {
		isNested := e.Path != "/" && zk.Parent(e.Path) != "/"
		return isNested && !e.Missing && !e.Tied && !isSequential(e.Path)
	})
}

// Flatten returns a tree as a row of at most limit entries. A client keeps its column from then on.
//
// A parent that has no data and no edges needs no entry, because the title or its children's paths show it. omitted counts
// the other znodes that do not fit. The order of preference is that of [Scene.Outline], after the holder's znode.
func (l *FlatLayout) Flatten(tree *Scene, limit int) (flat *Scene, omitted int) {
	f := newFlattener(l.lineup.Arrange(tree), cmp.Or(l.directory, tree.queueDirectory()))
	shown := f.choose(limit)
	for _, i := range shown {
		f.addEntry(i)
	}
	f.placeQueue(l.owners)
	if l.hasQueue && f.flat.PrivateRows > 0 {
		f.placeStrays(l.shared)
	}
	f.placeShared(l.shared, limit)
	return &f.flat, f.countOmitted(shown)
}

// A flattener converts one tree. Its methods refer to entries by their indexes in the tree.
type flattener struct {
	tree  *Scene
	edges [][]Edge // of the tree, by entry
	flat  Scene
}

func newFlattener(tree *Scene, directory string) *flattener {
	f := &flattener{tree: tree, edges: tree.edgesByEntry(), flat: *tree}
	f.flat.Tree = false
	f.flat.Entries, f.flat.Edges = nil, nil
	f.flat.Clients = slices.Clone(tree.Clients)
	if slices.ContainsFunc(tree.Entries, func(e Entry) bool { return e.Path == directory && !e.Missing }) {
		f.flat.Directory = directory
	} else if tree.hasSystemZnodes() {
		f.flat.Vacancy = msg.T("vacancy.system")
	}
	return f
}

// isOnlyPath reports whether the picture has nothing to say about an entry other than its path.
func (f *flattener) isOnlyPath(i int) bool {
	contents, _ := f.tree.Entries[i].Contents()
	return contents == "" && len(f.edges[i]) == 0
}

// isImplied reports whether an entry needs no place in the row, because its path is among the named ones or exists on every server.
func (f *flattener) isImplied(i int, named map[string]bool) bool {
	e := f.tree.Entries[i]
	isKnown := named[e.Path] || e.System
	return isKnown && f.isOnlyPath(i)
}

// namedBy returns the paths that the title and the names of the given entries spell out, other than the entries' own.
func (f *flattener) namedBy(entries []int) map[string]bool {
	named := map[string]bool{}
	for _, path := range lineage(cmp.Or(f.flat.Directory, "/")) {
		named[path] = true
	}
	for _, i := range entries {
		for _, ancestor := range lineage(f.tree.Entries[i].Path)[1:] {
			named[ancestor] = true
		}
	}
	return named
}

// choose returns the entries of the row, in the order of their paths.
func (f *flattener) choose(limit int) (chosen []int) {
	entries := f.tree.Entries
	var existing []int
	for i, e := range entries {
		if !e.Missing {
			existing = append(existing, i)
		}
	}
	named := f.namedBy(existing)
	for i, e := range entries {
		matters := !e.Missing || e.changed || len(f.edges[i]) > 0
		if matters && !f.isImplied(i, named) {
			chosen = append(chosen, i)
		}
	}
	byPath := func(i, j int) int { return lockname.ComparePaths(entries[i].Path, entries[j].Path) }
	slices.SortFunc(chosen, func(i, j int) int { return cmp.Or(cmp.Compare(f.rank(i), f.rank(j)), byPath(i, j)) })
	chosen = chosen[:min(len(chosen), limit)]
	slices.SortFunc(chosen, byPath)
	return chosen
}

// rank returns the priority of an entry. The lowest rank is chosen first.
func (f *flattener) rank(i int) int {
	if f.isHolders(i) {
		return -1
	}
	return outlineRank(f.tree.Entries[i], f.edges[i])
}

func (f *flattener) isHolders(i int) bool {
	return slices.ContainsFunc(f.edges[i], func(e Edge) bool {
		return e.Kind == Owns && f.tree.Clients[e.Client].State == Holding
	})
}

// countOmitted returns the number of znodes that the row does not show in full.
func (f *flattener) countOmitted(shown []int) (n int) {
	named := f.namedBy(shown)
	for i, e := range f.tree.Entries {
		matters := !e.Missing || len(f.edges[i]) > 0
		if matters && !f.isImplied(i, named) && !slices.Contains(shown, i) {
			n++
		}
	}
	return n
}

// addEntry appends an entry to the row, with its edges.
func (f *flattener) addEntry(i int) {
	e := f.tree.Entries[i]
	e.Name = e.Path
	e.Shared = !isSequential(e.Path)
	if !e.Shared && zk.Parent(e.Path) == f.flat.Directory {
		e.Name = label.ZnodeName(story.ShortName(e.Path))
	}
	for _, edge := range f.edges[i] {
		f.labelScope(edge)
		edge.Entry, edge.Scope = len(f.flat.Entries), ""
		if !slices.Contains(f.flat.Edges, edge) {
			f.flat.Edges = append(f.flat.Edges, edge)
		}
	}
	f.flat.Entries = append(f.flat.Entries, e)
}

var scopeLabels = map[string]string{"children": "client.watches.children", "subtree": "client.watches.subtree"}

// labelScope says what a client watches if that is not the znode itself, because all watches have the same arrow.
func (f *flattener) labelScope(e Edge) {
	if c := &f.flat.Clients[e.Client]; e.Scope != "" && c.Label == "" {
		c.Label = msg.T(scopeLabels[e.Scope])
	}
}

// placeShared gives the shared entries their reserved slots, and the others the following ones. It reserves none if that
// would take more than limit slots, or if only one entry is expected, which a learner may well give another name.
func (f *flattener) placeShared(reserved []string, limit int) {
	var present []string
	slots := slices.Clone(reserved)
	for _, e := range f.flat.Entries {
		if !e.Shared {
			continue
		}
		present = append(present, e.Path)
		if !slices.Contains(reserved, e.Path) {
			slots = append(slots, e.Path)
		}
	}
	if len(slots) > limit || len(reserved) == 1 {
		slots = present
	}
	f.flat.SharedSlots = len(slots)
	for i, e := range f.flat.Entries {
		if e.Shared {
			f.flat.Entries[i].Slot = slices.Index(slots, e.Path)
		}
	}
}

// placeQueue puts each sequential znode in its owner's column, or else beside the one before it. It updates owners, so that
// a znode stays in its column when it is deleted.
func (f *flattener) placeQueue(owners map[string]int) {
	for _, e := range f.flat.Edges {
		if e.Kind == Owns {
			owners[f.flat.Entries[e.Entry].Path] = e.Client
		}
	}
	rows, next := map[int]int{}, 0
	for i := range f.flat.Entries {
		e := &f.flat.Entries[i]
		if e.Shared {
			continue
		}
		column, isOwned := owners[e.Path]
		if !isOwned {
			column = max(0, min(next, len(f.flat.Clients)-1))
		}
		e.Slot, e.Row = column, rows[column]
		rows[column]++
		next = column + 1
		f.flat.PrivateRows = max(f.flat.PrivateRows, rows[column])
	}
	orderQueues(&f.flat)
}

// placeStrays puts each unexpected znode, such as a mistyped one, in the column of a client that owns or watches it. To the left
// of the queue, it would push the queue's znodes away from their owners, and its wire would cross theirs.
func (f *flattener) placeStrays(expected []string) {
	for _, edge := range f.flat.Edges {
		e := &f.flat.Entries[edge.Entry]
		if !e.Shared || slices.Contains(expected, e.Path) || e.Path == f.flat.Directory {
			continue
		}
		e.Slot, e.Row = edge.Client, f.freeRow(edge.Client)
		e.Shared = false
		f.flat.PrivateRows = max(f.flat.PrivateRows, e.Row+1)
	}
}

// freeRow returns the row after the last entry in a client's column.
func (f *flattener) freeRow(column int) (row int) {
	for _, e := range f.flat.Entries {
		if !e.Shared && e.Slot == column {
			row = max(row, e.Row+1)
		}
	}
	return row
}
