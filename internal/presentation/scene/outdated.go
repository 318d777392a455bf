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
		for _, name := range m.Children() {
			paths = append(paths, path.Join(m.Path, name))
		}
	}
	return slices.DeleteFunc(paths, func(p string) bool {
		deleted, ok := b.deleted[p]
		deletedEarlier := ok && deleted < n
		isGone := deletedEarlier && isSequential(p) && b.znode(p).Mode == trace.NoZnode
		return !isGone
	})
}

// isOutdated reports whether a message names a sequential znode that was deleted before event n.
func (b *builder) isOutdated(m *trace.Msg, n int) bool { return len(b.deletedZnodes(m, n)) > 0 }

// addOutdated shows what the clients wrongly believe to exist. It keeps a deleted znode in its place while a message in
// flight names it, and marks the clients that are acting on a stale reply which arrived in this step.
func (b *builder) addOutdated(from int) {
	for _, e := range b.inFlight {
		for _, path := range b.deletedZnodes(&e.Msg, b.cursor.N()) {
			if place, reserved := b.private[path]; reserved && !b.isOccupied(place) {
				b.editEntry(path).Label = msg.T("entry.deleted")
			}
		}
		column, isClient := b.column[e.Node]
		if isClient && b.Clients[column].Note == "" && b.followsStaleReply(&e, from) {
			b.Clients[column].Note = msg.T("message.stale")
		}
	}
}

// isOccupied reports whether the scene has an entry for which a position in the private band is reserved.
func (b *builder) isOccupied(place position) bool {
	return slices.ContainsFunc(b.Entries, func(e Entry) bool {
		other, reserved := b.private[e.Path]
		return reserved && other == place
	})
}

// followsStaleReply reports whether a message is a request that was prompted by an outdated reply, which arrived at the
// event numbered from or later.
func (b *builder) followsStaleReply(send *trace.Event, from int) bool {
	if send.Msg.Class != trace.Request || send.Cause < from {
		return false
	}
	cause := b.cursor.At(send.Cause)
	return cause.Kind == trace.Recv && b.isOutdated(&cause.Msg, cause.N)
}
