package pane

import (
	"slices"

	"lockstep/internal/presentation/look"
	"lockstep/trace"
)

// groupServers returns the servers to show in each column. Every server gets its own column if they all fit in room
// cells. Otherwise groupServers takes these steps until they do: it drops the column of the protected resource, merges
// the sentinels into one column, and merges the masters and replicas into one column.
func (m *Moment) groupServers(servers []trace.Node, room int) [][]trace.Node {
	var groups [][]trace.Node
	for _, n := range servers {
		groups = append(groups, []trace.Node{n})
	}
	fits := func() bool {
		pitch, last := m.serverPitch(groups)
		return (len(groups)-1)*pitch+last <= room
	}
	if last := len(groups) - 1; last > 0 && m.Trace().Nodes[groups[last][0]].Role == trace.Resource && !fits() {
		groups = groups[:last]
	}
	for _, roles := range [][]trace.ServerRoleKind{{trace.Sentinel}, {trace.Master, trace.Replica}} {
		if fits() {
			break
		}
		mergeable := func(g []trace.Node) bool { return slices.Contains(roles, m.State().ServerRoles[g[0]].Kind) }
		first := slices.IndexFunc(groups, mergeable)
		for i := len(groups) - 1; i > first && first >= 0; i-- {
			if mergeable(groups[i]) {
				groups[first] = slices.Insert(groups[first], 1, groups[i]...)
				groups = slices.Delete(groups, i, i+1)
			}
		}
	}
	return groups
}

// serverPitch returns the minimum spacing that the names of the server columns need, and the width of the last name.
func (m *Moment) serverPitch(groups [][]trace.Node) (pitch, last int) {
	for i, g := range groups {
		last = look.Width(m.groupName(g))
		if i < len(groups)-1 || i == 0 {
			pitch = max(pitch, last+serverPadding)
		}
	}
	return pitch, last
}

// groupName returns the heading of a column of servers. For several servers, it names the first and the last.
func (m *Moment) groupName(group []trace.Node) string {
	name := m.Trace().Name(group[0])
	if len(group) == 1 {
		return name
	}
	return m.label("lane.several", "first", name, "last", m.Trace().Name(group[len(group)-1]))
}

// displayedNode returns the column's first running node, or its first node if none is running.
func (c *column) displayedNode(procs []trace.Proc) trace.Node {
	for _, n := range c.others {
		if procs[c.node].Health != trace.Alive && procs[n].Health == trace.Alive {
			return n
		}
	}
	return c.node
}
