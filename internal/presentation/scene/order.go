package scene

import (
	"cmp"
	"slices"

	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
	"lockstep/zk"
)

// orderClients reorders the clients that create sequential znodes, so that their columns follow the order in which they
// first join a queue. The other clients keep their columns.
func (l *Layout) orderClients() {
	var queued []trace.Node
	var columns []int
	seen := map[trace.Node]bool{}
	for _, u := range l.run.paths {
		if column, ok := l.column[u.creator]; ok && isSequential(u.path) && !seen[u.creator] {
			seen[u.creator] = true
			queued = append(queued, u.creator)
			columns = append(columns, column)
		}
	}
	slices.Sort(columns)
	for i, n := range queued {
		l.clients[columns[i]] = n
		l.column[n] = columns[i]
	}
}

// NewLayoutBeside returns the layout for t on a screen that also shows other runs. A run without a queue orders its clients as
// the first run that has one, because only the wires of a queue depend on that order.
func NewLayoutBeside(t *trace.Trace, others []*trace.Trace) *Layout {
	l := NewLayout(t)
	if l.privateRows > 0 || l.run.isTree() {
		return l
	}
	for _, other := range others {
		if beside := NewLayout(other); beside.run.hasQueue && !beside.run.isTree() {
			l.keepOrder(beside)
			break
		}
	}
	return l
}

// keepOrder reorders the clients as in an earlier layout. The clients that it does not have come last.
func (l *Layout) keepOrder(earlier *Layout) {
	columns := map[string]int{} // by name, because another run may number its nodes differently
	for column, n := range earlier.clients {
		columns[earlier.run.trace.Name(n)] = column
	}
	earlierColumn := func(n trace.Node) int {
		if column, ok := columns[l.run.trace.Name(n)]; ok {
			return column
		}
		return len(columns)
	}
	slices.SortStableFunc(l.clients, func(a, b trace.Node) int { return cmp.Compare(earlierColumn(a), earlierColumn(b)) })
	for column, n := range l.clients {
		l.column[n] = column
	}
}

// orderQueues exchanges the positions of sequential siblings, so that each queue reads from left to right. An entry
// leaves its owner's column only if the clients have joined a queue out of their order, or one has several znodes in it.
func orderQueues(s *Scene) {
	var private []int
	positions := make([]position, len(s.Entries))
	for i, e := range s.Entries {
		if !e.Shared {
			private = append(private, i)
			positions[i] = position{e.Slot, e.Row}
		}
	}
	slices.SortFunc(private, func(a, b int) int {
		return cmp.Or(cmp.Compare(positions[a].column, positions[b].column), cmp.Compare(positions[a].row, positions[b].row))
	})
	for at, i := range s.InQueueOrder(private) {
		p := positions[private[at]]
		s.Entries[i].Slot, s.Entries[i].Row = p.column, p.row
	}
}

// InQueueOrder returns a copy of a list of indexes in s.Entries, in which the znodes of each queue have exchanged their
// places so that they are in order.
func (s *Scene) InQueueOrder(entries []int) []int {
	queues := map[string][]int{} // places in the list, by parent
	for at, i := range entries {
		if path := s.Entries[i].Path; isSequential(path) {
			queues[zk.Parent(path)] = append(queues[zk.Parent(path)], at)
		}
	}
	ordered := slices.Clone(entries)
	for _, places := range queues {
		queue := make([]int, len(places))
		for k, at := range places {
			queue[k] = entries[at]
		}
		slices.SortFunc(queue, func(a, b int) int { return lockname.ComparePaths(s.Entries[a].Path, s.Entries[b].Path) })
		for k, at := range places {
			ordered[at] = queue[k]
		}
	}
	return ordered
}
