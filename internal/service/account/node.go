package account

import (
	"slices"

	"lockstep/sim"
	"lockstep/trace"
)

// Node is a simulated node that serves an [Account].
type Node struct {
	account Account
	conns   []sim.Connection
}

// NewNode returns a node with a new account.
func NewNode() *Node { return &Node{account: Open()} }

// Start drops all connections. The account survives a restart.
func (n *Node) Start(sim.Handle) { n.conns = nil }

// Recv applies an [Access] from a client and replies with the result.
func (n *Node) Recv(p sim.Handle, from trace.Node, m sim.Message) {
	n.conns = slices.DeleteFunc(n.conns, func(c sim.Connection) bool { return c.Peer == from })
	if q, ok := m.(*sim.Request); ok {
		n.conns = append(n.conns, sim.Connection{Peer: from, Conn: q.Conn})
		p.Send(from, &sim.Response{Conn: q.Conn, Message: n.account.Use(q.Message.(Access))})
	}
}

// Fire does nothing, because the node sets no timers.
func (n *Node) Fire(sim.Handle, sim.Timer) {}

// Connections returns the connections to clients.
func (n *Node) Connections() []sim.Connection { return n.conns }

// Use sends an access from a client's program to the resource at the given node, and returns the resulting balance.
func Use(rt *sim.Runtime, node trace.Node, a Access) (balance int64, err error) {
	reply, err := rt.Request(node, a, 0)
	if err != nil {
		return 0, err
	}
	r := reply.(Reply)
	return r.Holds, r.Err()
}
