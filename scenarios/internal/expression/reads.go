package expression

import (
	"slices"

	"github.com/expr-lang/expr/ast"
)

// MayRead reports whether the result can depend on a field of some variables. It can if the expression selects that
// field, or uses a variable as a whole, as a == b and string(a) do.
func (f *Formula) MayRead(field string, variables []string) bool {
	r := wholeUseFinder{variables: variables, wholes: map[ast.Node]bool{}}
	root := f.root
	ast.Walk(&root, &r)
	return slices.Contains(f.Fields, field) || len(r.wholes) > 0
}

type wholeUseFinder struct {
	variables []string
	wholes    map[ast.Node]bool // uses of a variable or an element from which no named field is selected
}

// Visit implements ast.Visitor. Children are visited first, so a use counts as whole until its parent narrows it.
func (r *wholeUseFinder) Visit(ptr *ast.Node) {
	switch n := (*ptr).(type) {
	case *ast.IdentifierNode:
		if slices.Contains(r.variables, n.Value) {
			r.wholes[n] = true
		}
	case *ast.PointerNode:
		r.wholes[n] = true
	case *ast.MemberNode:
		if _, isNamed := n.Property.(*ast.StringNode); isNamed {
			delete(r.wholes, n.Node)
		}
	case *ast.BuiltinNode:
		for _, element := range predicateElements(n) {
			delete(r.wholes, element)
		}
	}
}

// predicateElements returns the elements of a list that only a predicate sees, as in all([a, b], .holds).
func predicateElements(call *ast.BuiltinNode) []ast.Node {
	if len(call.Arguments) != 2 || call.Name == "filter" { // filter also returns the elements
		return nil
	}
	list, isList := call.Arguments[0].(*ast.ArrayNode)
	_, hasPredicate := call.Arguments[1].(*ast.PredicateNode)
	if !isList || !hasPredicate {
		return nil
	}
	return list.Nodes
}
