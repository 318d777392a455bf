package scene

import (
	"path"
	"slices"

	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/story"
	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
)

// addNameOrders marks each early holder whose znode comes first by name, but not by number, in the list of children that it acted
// on. A trace does not record how a client sorts, so the note only compares the names.
func (b *builder) addNameOrders() {
	for i := range b.Clients {
		if c := &b.Clients[i]; c.Note == "" && b.statuses[c.Node].Kind == status.Early {
			c.Note = b.describeNameOrder(c.Node)
		}
	}
}

func (b *builder) describeNameOrder(n trace.Node) string {
	list := b.latestReply(n)
	names := list.Children()
	isWholeList := list.Op == trace.GetChildren && len(names) > 0 && len(names) == int(list.Number)
	// The prefix of a reader or a writer is meant to affect its turn.
	isNoPlainEntry := func(name string) bool { return !lockname.IsSequential(name) || lockname.NamesMode(name) }
	if !isWholeList || slices.ContainsFunc(names, isNoPlainEntry) {
		return ""
	}
	byName := path.Join(list.Path, slices.Min(names))
	byNumber := path.Join(list.Path, slices.MinFunc(names, lockname.ComparePaths))
	if byName == byNumber || !b.hasClaim(n, byName) {
		return ""
	}
	return treeText.T("by_name", "own", story.ShortName(byName), "first", story.ShortName(byNumber))
}

// latestReply returns the latest reply that client n has received within maxLookBackEvents events, or the zero message.
func (b *builder) latestReply(n trace.Node) trace.Msg {
	for i := b.cursor.N() - 1; i >= max(0, b.cursor.N()-maxLookBackEvents); i-- {
		if e := b.cursor.At(i); e.Kind == trace.Recv && e.Node == n && e.Msg.Class == trace.Reply {
			return e.Msg
		}
	}
	return trace.Msg{}
}
