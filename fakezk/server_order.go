package fakezk

import (
	"slices"

	"lockstep/internal/zookeeper/wire"
)

// OrderChildren sets the order in which the server lists children from now on. The names are ranked in sorted order,
// counting from 1. Those with the given ranks come first, in the given order, and the others follow in sorted order.
// The ranks must be distinct.
func (s *Server) OrderChildren(ranks []int) { s.childOrder = ranks }

// reorder returns a copy of a reply with its names in the order that OrderChildren has set.
func (s *Server) reorder(reply wire.ChildrenReply) *wire.ChildrenReply {
	sorted := slices.Sorted(slices.Values(reply.Children))
	reply.Children = make([]string, 0, len(sorted))
	for _, rank := range s.childOrder {
		if 1 <= rank && rank <= len(sorted) {
			reply.Children = append(reply.Children, sorted[rank-1])
		}
	}
	for i, name := range sorted {
		if !slices.Contains(s.childOrder, i+1) {
			reply.Children = append(reply.Children, name)
		}
	}
	return &reply
}
