package zkcore

import (
	"fmt"
	"slices"
	"strings"
)

// dumpState returns the znodes, sessions and pending changes of c as text. It omits the order in which watches were set
// and sessions were touched, the next session ID and the last zxid.
func dumpState(c *Core) string {
	var b strings.Builder
	dumpZnode(&b, c, root)
	for _, pos := range c.sessions.appendSorted(nil) {
		dumpSession(&b, c, &c.sessions.all[pos])
	}
	for _, entry := range c.pending.log {
		fmt.Fprintln(&b, "pending", entry.path, entry.zxid)
		switch ch, ok := c.pending.byPath[entry.path]; {
		case !ok || ch.zxid != entry.zxid:
		case ch.exists:
			fmt.Fprintln(&b, ch.mode, ch.owner, ch.version, ch.aversion, ch.createCount, ch.children, ch.acl)
		default:
			fmt.Fprintln(&b, "deleted")
		}
	}
	return b.String()
}

// dumpZnode writes a znode and its descendants.
func dumpZnode(b *strings.Builder, c *Core, at int32) {
	n := &c.tree.nodes[at]
	fmt.Fprintf(b, "znode %q data %q null %t ", c.tree.name(at), n.data, n.data == nil)
	fmt.Fprintln(b, n.acl, n.czxid, n.mzxid, n.pzxid, n.ctime, n.mtime, n.mode, n.owner, n.version, n.aversion, n.createCount, n.numChildren())
	if n.children == nil {
		return
	}
	fmt.Fprintln(b, "table", n.children.tableLen) // the table length determines the order of future children
	for _, group := range n.children.groups {
		for _, child := range group {
			dumpZnode(b, c, child.ref)
		}
	}
}

func dumpSession(b *strings.Builder, c *Core, s *session) {
	fmt.Fprintln(b, "session", s.id, s.timeout, s.deadline, s.connected, s.closing, s.ids)
	// Java's order of ephemeral znodes depends on the session's history. The tree determines a sorted set.
	if s.ephemerals != nil && s.ephemerals.tableLen != 0 {
		fmt.Fprintln(b, "table", s.ephemerals.tableLen)
		for _, group := range s.ephemerals.groups {
			for _, ephemeral := range group {
				fmt.Fprintln(b, "ephemeral", ephemeral.name)
			}
		}
	}
	var watches []string
	for at := s.watches; at != none; at = c.watches.all[at].sessionNext {
		w := &c.watches.all[at]
		watches = append(watches, fmt.Sprintf("%q %d %d", c.watches.paths[w.path].path, w.kind, w.mode))
	}
	slices.Sort(watches)
	fmt.Fprintln(b, "watches", watches)
}
