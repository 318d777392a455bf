package expression

import (
	"slices"

	"github.com/expr-lang/expr/ast"
)

// An Input is a variable that an expression reads, such as max_holders, or one of its fields, such as c1.holds.
type Input struct {
	Name  string
	Field string // "" if the expression uses the variable as a whole
}

// Inputs returns every use of a variable in the expression.
func (f *Formula) Inputs() []Input {
	finder := inputFinder{names: f.Names, indexOf: map[ast.Node]int{}}
	root := f.root
	ast.Walk(&root, &finder)
	return finder.inputs
}

type inputFinder struct {
	names   []string
	inputs  []Input
	indexOf map[ast.Node]int // of each identifier in inputs
}

// Visit implements ast.Visitor. Children are visited first, so a variable is known before its field.
func (f *inputFinder) Visit(ptr *ast.Node) {
	switch n := (*ptr).(type) {
	case *ast.IdentifierNode:
		if slices.Contains(f.names, n.Value) {
			f.indexOf[n] = len(f.inputs)
			f.inputs = append(f.inputs, Input{Name: n.Value})
		}
	case *ast.MemberNode:
		i, isVariable := f.indexOf[n.Node]
		if field, isNamed := n.Property.(*ast.StringNode); isVariable && isNamed {
			f.inputs[i].Field = field.Value
		}
	}
}
