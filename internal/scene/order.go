package scene

import (
	"cmp"
	"slices"

	"lockstep/internal/lockname"
	"lockstep/trace"
)

// orderClients reorders the clients that create sequential znodes, so that their columns follow the order in which they
// first join a queue. The other clients keep their columns.
func (l *Layout) orderClients(usage []*pathUsage) {
	var queued []trace.Node
	var columns []int
	seen := map[trace.Node]bool{}
	for _, u := range usage {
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

// orderQueues exchanges the positions of sequential siblings, so that each queue reads from left to right. An entry
// leaves its owner's column only if a client has joined a queue again, or has several znodes in it.
func orderQueues(s *Scene) {
	queues := map[string][]*Entry{}
	for i := range s.Entries {
		if e := &s.Entries[i]; !e.Shared && isSequential(e.Path) {
			queues[trace.Parent(e.Path)] = append(queues[trace.Parent(e.Path)], e)
		}
	}
	for _, queue := range queues {
		var positions []position
		for _, e := range queue {
			positions = append(positions, position{e.Slot, e.Row})
		}
		slices.SortFunc(positions, func(a, b position) int { return cmp.Or(cmp.Compare(a.column, b.column), cmp.Compare(a.row, b.row)) })
		slices.SortFunc(queue, func(a, b *Entry) int { return lockname.ComparePaths(a.Path, b.Path) })
		for i, e := range queue {
			e.Slot, e.Row = positions[i].column, positions[i].row
		}
	}
}
