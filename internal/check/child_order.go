package check

import (
	"math/rand/v2"
	"slices"

	"lockstep/internal/check/client"
	"lockstep/internal/check/store"
	"lockstep/internal/zookeeper/wire"
	"lockstep/scenarios"
)

// ZooKeeper lists children in no particular order. If a recipe can observe the order of a listing, the search has one
// serve move for each order, whose argument is an index into store.ChildOrders.

// Reduction: orders of children.
//
// Invariant: a listing has a single move only if it has fewer than two names, or if its line only sorts, counts or
// searches them; see [recipe.Recipe.UnorderedListings]. Sorting with by_number counts only while no two numbers are equal.
//
// Soundness: every order of such a listing leads to the same behavior of the client.
//
// Weakens: beyond store.MaxPermuted children, the search tries only the rotations and their reversals. The verdict then
// lists that as an assumption.
//
// Tests: TestEnvironmentDependentBugs, TestSampledOrdersCoverEveryPair, TestUnorderedListings.

// childOrders returns the orders in which the server may answer client i's first pending request. It returns nil unless
// the request is a listing of several children whose order the recipe can observe.
func (m *model) childOrders(w *world, i int) [][]int {
	call := w.clients[i].Calls[0]
	if _, lists := call.ZK.(*wire.GetChildrenRequest); !lists {
		return nil
	}
	orderBreaksTies := m.sortsByNumber && w.server.HasTiedNumbers
	if !orderBreaksTies && m.unorderedListings[call.At] {
		return nil
	}
	reply, ok := m.preview(w, i).Reply.ZK.(*wire.ChildrenReply)
	if !ok || len(reply.Children) < 2 {
		return nil
	}
	m.observed.sampledOrders = m.observed.sampledOrders || len(reply.Children) > store.MaxPermuted
	return store.ChildOrders(len(reply.Children))
}

// serveInOrder is like serve, but answers a listing in the order with the given index.
func (m *model) serveInOrder(w *world, i, order int) {
	if m.childOrders(w, i) == nil {
		m.serve(w, i, store.Serve)
		return
	}
	e := m.execute(w, i, w.clients[i].Calls[0], store.Serve)
	m.applyInput(w, i, client.Input{Kind: client.Reply, Message: m.server.Reorder(e.Reply, order)})
}

// orderChildren makes the simulated server answer a serve move in the same order as the model.
func (r *replay) orderChildren(mv move) {
	if orders := r.model.childOrders(r.state, int(mv.client)); orders != nil && !slices.Equal(orders[mv.arg], r.childOrder) {
		r.setChildOrder(orders[mv.arg])
	}
}

func (m *monitor) setChildOrder(order []int) {
	m.childOrder = order
	m.perform(scenarios.ScriptStep{Kind: scenarios.OrderChildren, Order: order})
}

// randomChildOrder returns the order in which the server lists children during the random run with the given seed.
func randomChildOrder(seed uint64) []int {
	order := rand.New(rand.NewPCG(seed, 1)).Perm(MaxClients)
	for i := range order {
		order[i]++
	}
	return order
}

// observesChildOrder reports whether the order of children may affect the plan's recipe.
func observesChildOrder(p *scenarios.Plan) bool {
	_, observes := p.Recipe.UnorderedListings()
	return observes
}
