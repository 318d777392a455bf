package store

import (
	"slices"
	"strings"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// MaxPermuted is the largest number of children that [ChildOrders] arranges in every possible order.
const MaxPermuted = 4

// allOrders holds the permutations of each number of children, because the search asks for them at every listing.
var allOrders = func() (orders [MaxPermuted + 1][][]int) {
	for n := range orders {
		orders[n] = permutations(n)
	}
	return orders
}()

// ChildOrders returns orders in which to list n children. An order gives the rank of each name in sorted order,
// counting from 1, and the first order is the sorted one. For more than [MaxPermuted] children, the result has only the
// rotations of that order and their reversals, which put each name first and last, and each pair both ways around.
// The caller must not modify the result.
func ChildOrders(n int) (orders [][]int) {
	if n <= MaxPermuted {
		return allOrders[n]
	}
	for first := range n {
		forward, backward := make([]int, n), make([]int, n)
		for i := range n {
			forward[i] = (first+i)%n + 1
			backward[n-1-i] = forward[i]
		}
		orders = append(orders, forward, backward)
	}
	return orders
}

func permutations(n int) (all [][]int) {
	if n == 0 {
		return [][]int{nil}
	}
	for _, shorter := range permutations(n - 1) {
		for at := n - 1; at >= 0; at-- {
			all = append(all, slices.Insert(slices.Clone(shorter), at, n))
		}
	}
	return all
}

// Reorder returns a reply to getChildren with its names in the order that has the given index in [ChildOrders].
func (m *Model) Reorder(reply *Message, order int) *Message {
	if known := m.reordered[reply]; known != nil && known[order] != nil {
		return known[order]
	}
	sorted := slices.Sorted(slices.Values(reply.ZK.(*wire.ChildrenReply).Children))
	orders := ChildOrders(len(sorted))
	if m.reordered[reply] == nil {
		m.reordered[reply] = make([]*Message, len(orders)) // filled on demand, because a solo run needs only one
	}
	names := make([]string, len(sorted))
	for i, rank := range orders[order] {
		names[i] = sorted[rank-1]
	}
	m.reordered[reply][order] = m.internMessage(&Message{ZK: &wire.ChildrenReply{Children: names}})
	return m.reordered[reply][order]
}

// hasTiedNumbers reports whether two children of one znode end in the same sequence number.
func hasTiedNumbers(records []Record) bool {
	type child struct{ parent, number string }
	seen := make([]child, 0, 16)
	for k := range records {
		name := records[k].Name
		c := child{parent: name[:strings.LastIndexByte(name, '/')+1], number: zk.SequenceNumber(name)}
		if c.number != "" && slices.Contains(seen, c) {
			return true
		}
		seen = append(seen, c)
	}
	return false
}
