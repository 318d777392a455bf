package scene

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/record/label"
	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
	"lockstep/zk"
)

// A Row is one line of the outline of a znode tree.
type Row struct {
	Entry        int      // index in Scene.Entries
	Name         string   // the last element of the path
	Depth        int      // 0 for the root
	Parent       int      // index of the parent's row, or -1 for the root
	Last         bool     // no later row has the same parent
	Owner        string   // name of the client whose session owns the znode, or ""
	Watchers     string   // describes the watches on the znode and the notifications about it
	WatcherNames []string // the clients that Watchers describes
}

// top returns the path of the first row of a tree.
func (s *Scene) top() string { return cmp.Or(s.root, "/") }

// addTree adds an entry for every znode, and notes the znodes that the step has changed. The step starts at the event
// numbered from.
func (b *builder) addTree(from int) {
	isDrawn := func(at trace.ZnodeKey) bool { return at.Server == b.view.Servers().Shown && isWithin(at.Path, b.top()) }
	for n := max(from, b.cursor.N()-maxLookBackEvents); n < b.cursor.N(); n++ {
		for z := range trace.ChangesOf[*trace.ZnodeChange](b.cursor.At(n).Changes) {
			if isDrawn(z.Key) {
				e := b.editEntry(z.Key.Path)
				e.changed = true
				if e.Missing {
					e.Label = msg.T("entry.deleted")
				}
			}
		}
	}
	var paths []string
	for at := range b.state.Znodes {
		if isDrawn(at) {
			paths = append(paths, at.Path)
		}
	}
	slices.Sort(paths)
	for _, path := range paths {
		b.entry(path)
	}
	b.addAncestors()
}

// editEntry returns the entry at path, creating it if necessary. The pointer is valid until another entry is added.
func (b *builder) editEntry(path string) *Entry {
	i := b.entry(path) // may reallocate b.Entries
	return &b.Entries[i]
}

// addAncestors adds the missing ancestors of all entries. A proxy sees only the znodes that its clients use, so an
// ancestor can exist although the trace says nothing about it. Such an entry has no label.
func (b *builder) addAncestors() {
	if root := b.editEntry(b.top()); root.Path == "/" {
		root.Missing, root.Label = false, ""
	}
	for _, e := range b.Entries {
		for path := e.Path; path != b.top(); {
			path = zk.Parent(path)
			if parent := b.editEntry(path); parent.Missing && !e.Missing {
				parent.Missing, parent.Label = false, ""
			}
		}
	}
}

// Outline returns at most limit rows of a scene that is a tree, with each parent above its children. If the tree is
// larger, it prefers the znodes that have just changed, then those that are watched, then the ephemeral ones, and then
// those near the root.
func (s *Scene) Outline(limit int) []Row {
	edges := s.edgesByEntry()
	index := map[string]int{}
	for i, e := range s.Entries {
		index[e.Path] = i
	}
	aboveTop := len(lineage(s.top())) - 1 // these ancestors have no rows
	chosen := chooseWithAncestors(s.pathsByRank(edges), limit+aboveTop)

	var rows []Row
	rowOf := map[string]int{}
	lastChild := map[int]int{} // by the row of the parent
	for _, path := range slices.SortedFunc(maps.Keys(chosen), lockname.ComparePaths) {
		i, hasEntry := index[path]
		if !hasEntry {
			continue
		}
		row := Row{Entry: i, Name: path, Parent: -1, Last: true, Watchers: s.describeWatchers(edges[i])}
		if path != s.top() {
			row.Parent = rowOf[zk.Parent(path)]
			row.Name = label.ZnodeName(path)
			if s.ShortNames {
				row.Name = label.ZnodeName(story.ShortName(path))
			}
			row.Depth = rows[row.Parent].Depth + 1
			if sibling, ok := lastChild[row.Parent]; ok {
				rows[sibling].Last = false
			}
			lastChild[row.Parent] = len(rows)
		}
		if j := slices.IndexFunc(edges[i], func(e Edge) bool { return e.Kind == Owns }); j >= 0 {
			row.Owner = s.Clients[edges[i][j].Client].Name
		}
		for _, e := range edges[i] {
			if e.Kind != Owns {
				row.WatcherNames = append(row.WatcherNames, s.Clients[e.Client].Name)
			}
		}
		row.WatcherNames = slices.Compact(row.WatcherNames)
		rowOf[path] = len(rows)
		rows = append(rows, row)
	}
	return rows
}

// pathsByRank returns the paths of the entries in the order in which an outline prefers them.
func (s *Scene) pathsByRank(edges [][]Edge) []string {
	byRank := map[int][]string{}
	for i, e := range s.Entries {
		rank := outlineRank(e, edges[i])
		byRank[rank] = append(byRank[rank], e.Path)
	}
	paths := make([]string, 0, len(s.Entries))
	for _, rank := range slices.Sorted(maps.Keys(byRank)) {
		slices.SortFunc(byRank[rank], lockname.ComparePaths) // quick, because addTree adds most entries in this order
		paths = append(paths, byRank[rank]...)
	}
	return paths
}

// edgesByEntry returns the edges of each entry.
func (s *Scene) edgesByEntry() [][]Edge {
	edges := make([][]Edge, len(s.Entries))
	for _, e := range s.Edges {
		edges[e.Entry] = append(edges[e.Entry], e)
	}
	return edges
}

// outlineRank returns the priority of an entry in an outline. The lowest rank is shown first.
func outlineRank(e Entry, edges []Edge) int {
	switch {
	case e.changed:
		return 0
	case slices.ContainsFunc(edges, func(e Edge) bool { return e.Kind != Owns }):
		return 1
	case len(edges) > 0:
		return 2
	case e.System:
		return math.MaxInt
	}
	return 3 + strings.Count(e.Path, "/")
}

// lineage returns path and its ancestors, ending with the root.
func lineage(path string) []string {
	paths := []string{path}
	for path != "/" {
		path = zk.Parent(path)
		paths = append(paths, path)
	}
	return paths
}

// chooseWithAncestors returns a set of at most limit paths. It takes each path in turn, if there is room for it and its
// ancestors.
func chooseWithAncestors(paths []string, limit int) map[string]bool {
	chosen := map[string]bool{}
	for _, path := range paths {
		if len(chosen) >= limit {
			break
		}
		needed := slices.DeleteFunc(lineage(path), func(p string) bool { return chosen[p] })
		if len(chosen)+len(needed) <= limit {
			for _, p := range needed {
				chosen[p] = true
			}
		}
	}
	return chosen
}

// describeWatchers names the clients at the ends of one entry's edges, except for its owner.
func (s *Scene) describeWatchers(edges []Edge) string {
	names := map[string][]string{}
	for _, e := range edges {
		key := string(e.Kind)
		if e.Kind == Watches && e.Scope != "" {
			key += "." + e.Scope
		}
		names[key] = append(names[key], s.Clients[e.Client].Name)
	}
	var clauses []string
	for _, key := range []string{"notifies", "watches", "watches.children", "watches.subtree", "suspended"} {
		if len(names[key]) > 0 {
			clauses = append(clauses, clientSentence("tree."+key, names[key]))
		}
	}
	return i18n.JoinClauses(clauses...)
}
