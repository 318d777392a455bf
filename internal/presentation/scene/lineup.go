package scene

import (
	"slices"

	"lockstep/trace"
)

// A Lineup gives the same columns to the scenes of runs that have different clients. It identifies a client by its name.
// The zero value is ready to use.
type Lineup struct {
	// OnlyConnected gives a client no column until it has an edge in some scene.
	OnlyConnected bool

	clients       []string // indexed by column
	sharedColumns int
}

// Add reserves the columns that s needs. New clients go to the right.
func (l *Lineup) Add(s *Scene) {
	for i, c := range s.Clients {
		isConnected := slices.ContainsFunc(s.Edges, func(e Edge) bool { return e.Client == i })
		needsColumn := isConnected || !l.OnlyConnected
		if needsColumn && !slices.Contains(l.clients, c.Name) {
			l.clients = append(l.clients, c.Name)
		}
	}
	l.sharedColumns = max(l.sharedColumns, s.SharedColumns)
}

// Arrange adds s, and returns a copy of it that has the lineup's columns. A client that s lacks is idle.
func (l *Lineup) Arrange(s *Scene) *Scene {
	s = s.AsRow()
	l.Add(s)
	arranged := *s
	arranged.SharedColumns = l.sharedColumns
	arranged.Clients = make([]Client, len(l.clients))
	for i, name := range l.clients {
		arranged.Clients[i] = Client{Node: trace.NoNode, Name: name, State: Idle}
	}
	columns := make([]int, len(s.Clients))
	for i, c := range s.Clients {
		if column := slices.Index(l.clients, c.Name); column >= 0 {
			columns[i] = column
			arranged.Clients[column] = c
		}
	}
	arranged.Edges = slices.Clone(s.Edges)
	for i, e := range s.Edges {
		arranged.Edges[i].Client = columns[e.Client]
	}
	slices.SortFunc(arranged.Edges, compareEdges)
	arranged.Entries = slices.Clone(s.Entries)
	if s.Tree {
		return &arranged
	}
	for i, e := range s.Entries {
		if !e.Shared {
			arranged.Entries[i].Slot = columns[e.Slot]
		}
	}
	orderQueues(&arranged)
	return &arranged
}
