package scene

import (
	"path"
	"slices"

	"lockstep/trace"
)

// deletedZnodes returns the sequential znodes that a request or a list of children names, although they were deleted
// before event n.
func (b *builder) deletedZnodes(m *trace.Msg, n int) []string {
	var paths []string
	if m.Class == trace.Request {
		paths = []string{m.Path}
	} else if m.Class == trace.Reply && m.Op == trace.GetChildren {
		for _, name := range m.Names() {
			paths = append(paths, path.Join(m.Path, name))
		}
	}
	return slices.DeleteFunc(paths, func(p string) bool {
		deleted, ok := b.deleted[p]
		return !ok || deleted >= n || !isSequential(p) || b.znode(p).Mode != trace.NoZnode
	})
}

// addOutdated shows what the clients wrongly believe to exist. It keeps a deleted znode in its place while a message in
// flight names it, and marks the clients that are acting on a stale reply which arrived in this step.
func (b *builder) addOutdated(from int) {
	for _, e := range b.inFlight {
		for _, path := range b.deletedZnodes(&e.Msg, b.cursor.N()) {
			place, reserved := b.private[path]
			occupies := func(e Entry) bool { other, ok := b.private[e.Path]; return ok && other == place }
			if reserved && !slices.ContainsFunc(b.Entries, occupies) {
				b.editEntry(path).Label = msg.T("entry.deleted")
			}
		}
		column, isClient := b.column[e.Node]
		if !isClient || e.Msg.Class != trace.Request || e.Cause < from || b.Clients[column].Note != "" {
			continue
		}
		if cause := b.cursor.At(e.Cause); cause.Kind == trace.Recv && len(b.deletedZnodes(&cause.Msg, cause.N)) > 0 {
			b.Clients[column].Note = msg.T("message.stale")
		}
	}
}
