package check

import (
	"slices"

	"lockstep/trace"
)

// A role is the part that a node plays in a simulated run.
type role uint8

const (
	noRole role = iota // the sender of a timer
	clientRole
	operatorRole
	serverRole
	accountRole
)

// nodeRoles identifies the nodes of a simulated run.
type nodeRoles struct {
	clients  []trace.Node // in the order of the plan's processes, like the clients of the model
	servers  []trace.Node // in the order of the plan's servers
	operator trace.Node   // NoNode if the run has no operator
	account  trace.Node   // NoNode if no job uses the account
}

// newNodeRoles assigns a role to each node of a trace. A process that is not one of the named clients is the operator.
func newNodeRoles(t *trace.Trace, clients []string) nodeRoles {
	r := nodeRoles{clients: make([]trace.Node, len(clients)), operator: trace.NoNode, account: trace.NoNode}
	for n, info := range t.Nodes {
		node := trace.Node(n)
		i := slices.Index(clients, info.Name)
		switch {
		case info.Role == trace.Server:
			r.servers = append(r.servers, node)
		case info.Role == trace.Resource:
			r.account = node
		case i >= 0:
			r.clients[i] = node
		default:
			r.operator = node
		}
	}
	return r
}

// roleOf returns the role of a node and, for a client or a server, its index among the nodes with that role.
func (r *nodeRoles) roleOf(node trace.Node) (_ role, index int) {
	switch node {
	case trace.NoNode:
		return noRole, 0
	case r.operator:
		return operatorRole, 0
	case r.account:
		return accountRole, 0
	}
	if i := slices.Index(r.clients, node); i >= 0 {
		return clientRole, i
	}
	return serverRole, slices.Index(r.servers, node)
}

// standalone returns the only server of a replay, which is also the first server of a random run.
func (r *nodeRoles) standalone() trace.Node { return r.servers[0] }
