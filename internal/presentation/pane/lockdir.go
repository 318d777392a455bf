package pane

import (
	"slices"
	"strings"

	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
	"lockstep/zk"
)

// root returns the path of the lock's directory, whose contents the panes list. In a run recorded from a real
// application, the lock's path may instead name a single ephemeral znode. If that znode is ephemeral or does not exist,
// root returns its parent.
func (m *Moment) root() string {
	root := m.Trace().Root()
	z := m.State().Znodes[trace.ZnodeKey{Server: m.Server(), Path: root}]
	recorded := m.Rec != nil && m.Rec.Result != nil && m.Rec.Result.Backend == "serve"
	if recorded && root != "/" && (z.Mode == trace.EphemeralZnode || z.Mode == trace.NoZnode) {
		return zk.Parent(root)
	}
	return root
}

// lockEntries returns the znodes under the lock's directory, in sequence order.
func (m *Moment) lockEntries() []lockEntry {
	var entries []lockEntry
	root := m.root()
	for key, z := range m.State().Znodes {
		if name, ok := relativePath(root, key.Path); ok && key.Server == m.Server() {
			entries = append(entries, lockEntry{name, z})
		}
	}
	slices.SortFunc(entries, func(a, b lockEntry) int { return lockname.ComparePaths(a.name, b.name) })
	return entries
}

// A lockEntry is a znode under the lock's directory.
type lockEntry struct {
	name  string
	znode trace.Znode
}

// owner returns the client whose session owns the znode, or NoNode if the znode is not ephemeral.
func (e *lockEntry) owner() trace.Node {
	if e.znode.Owner == 0 {
		return trace.NoNode
	}
	return e.znode.Creator
}

// relativePath returns path relative to dir, and reports whether path is under dir.
func relativePath(dir, path string) (name string, ok bool) {
	name, ok = strings.CutPrefix(path, strings.TrimSuffix(dir, "/")+"/")
	return name, ok && name != ""
}
