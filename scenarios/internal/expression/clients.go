package expression

import (
	"slices"

	"github.com/expr-lang/expr/ast"
)

// A client is a record in c1.holds, but results such as holders list names. A record never equals a name, so this file
// replaces a client with its name where the two are compared, as in holders == [c1].

// A visitorFunc is a function that implements ast.Visitor.
type visitorFunc func(*ast.Node)

// Visit implements ast.Visitor.
func (f visitorFunc) Visit(n *ast.Node) { f(n) }

// nameComparedClients replaces each client that is compared with a name. It fails if that client is also needed as a record.
func (s Scope) nameComparedClients(root *ast.Node) *Error {
	flow := newValueFlow(root)
	var named, records []*ast.Node
	ast.Walk(root, visitorFunc(func(ptr *ast.Node) {
		switch n := (*ptr).(type) {
		case *ast.MemberNode:
			if selectsField(n) {
				records = append(records, flow.origins(&n.Node)...)
			}
		case *ast.BinaryNode:
			operands := slices.Concat(flow.origins(&n.Left), flow.origins(&n.Right))
			if slices.Contains(comparisonOps, n.Operator) && slices.ContainsFunc(operands, s.yieldsNames) {
				named = append(named, operands...)
			}
		}
	}))
	for _, ptr := range named {
		client, ok := (*ptr).(*ast.IdentifierNode)
		if !ok || !slices.Contains(s.Clients, client.Value) {
			continue
		}
		if slices.Contains(records, ptr) {
			return &Error{Offset: client.Location().From,
				Found: "the clients of this list are used both as names and for their fields; write a separate condition for each use"}
		}
		ast.Patch(ptr, &ast.StringNode{Value: client.Value})
	}
	return nil
}

// yieldsNames reports whether a value can be a client's name, or a list of names. Other strings do not count, so that
// c1 == "done" is an error instead of always false.
func (s Scope) yieldsNames(ptr *ast.Node) bool {
	switch n := (*ptr).(type) {
	case *ast.StringNode:
		return slices.Contains(s.Clients, n.Value)
	case *ast.BinaryNode:
		_, hasTextPrefix := n.Left.(*ast.StringNode) // "c" + string(n)
		return n.Operator == "+" && hasTextPrefix
	case *ast.IdentifierNode:
		value, _ := s.Lookup(n.Value)
		switch value.(type) {
		case string, []string:
			return true
		}
	}
	return false
}

func selectsField(n *ast.MemberNode) bool {
	_, isNamed := n.Property.(*ast.StringNode)
	return isNamed
}

// A valueFlow maps each # in an expression to the origins of the elements that it stands for.
type valueFlow map[*ast.PointerNode][]*ast.Node

func newValueFlow(root *ast.Node) valueFlow {
	flow := valueFlow{}
	ast.Walk(root, visitorFunc(func(ptr *ast.Node) {
		call, ok := (*ptr).(*ast.BuiltinNode)
		if !ok || len(call.Arguments) != 2 {
			return
		}
		if predicate, ok := call.Arguments[1].(*ast.PredicateNode); ok {
			flow.bind(predicate, flow.origins(&call.Arguments[0]))
		}
	}))
	return flow
}

func (f valueFlow) bind(predicate *ast.PredicateNode, elements []*ast.Node) {
	ast.Walk(&predicate.Node, visitorFunc(func(ptr *ast.Node) {
		if pointer, ok := (*ptr).(*ast.PointerNode); ok {
			f[pointer] = elements
		}
	}))
}

// origins returns the nodes from which the given values or their elements come unchanged. It lists each once, because
// nested calls of map could otherwise multiply them exponentially.
func (f valueFlow) origins(values ...*ast.Node) (all []*ast.Node) {
	for _, value := range values {
		for _, origin := range f.originsOf(value) {
			if !slices.Contains(all, origin) {
				all = append(all, origin)
			}
		}
	}
	return all
}

func (f valueFlow) originsOf(ptr *ast.Node) []*ast.Node {
	switch n := (*ptr).(type) {
	case *ast.ArrayNode:
		var elements []*ast.Node
		for i := range n.Nodes {
			elements = append(elements, &n.Nodes[i])
		}
		return f.origins(elements...)
	case *ast.ConditionalNode:
		return f.origins(&n.Exp1, &n.Exp2)
	case *ast.PointerNode:
		return f[n]
	case *ast.PredicateNode:
		return f.origins(&n.Node)
	case *ast.SliceNode:
		return f.origins(&n.Node)
	case *ast.MemberNode:
		if !selectsField(n) {
			return f.origins(&n.Node)
		}
	case *ast.BuiltinNode:
		if n.Name == "map" && len(n.Arguments) == 2 {
			return f.origins(&n.Arguments[1])
		}
		if selectsElements(n) {
			return f.origins(&n.Arguments[0])
		}
	}
	return []*ast.Node{ptr}
}

// selectsElements reports whether a call returns one or more elements of its first argument.
func selectsElements(call *ast.BuiltinNode) bool {
	return slices.Contains([]string{"first", "last", "filter"}, call.Name) && len(call.Arguments) > 0
}
