package expression

import (
	"slices"

	"github.com/expr-lang/expr/ast"
)

// A ComparedString is a string literal that an expression tests for equality or membership.
type ComparedString struct {
	Text   string
	Offset int // position in the expression, in characters
	// Subject names the source of the other operand or of its elements: a variable, or a field such as ".phase".
	Subject string
}

// ComparedStrings returns the compared literals that have a known subject.
func (f *Formula) ComparedStrings() []ComparedString {
	var finder comparisonFinder
	root := f.root
	ast.Walk(&root, &finder)
	return slices.DeleteFunc(finder.found, func(c ComparedString) bool { return c.Subject == "" })
}

// elementSubject stands for the element in a predicate, until the call around the predicate is visited.
const elementSubject = "#"

type comparisonFinder struct{ found []ComparedString }

// Visit implements ast.Visitor. Children are visited first, and predicates are never nested.
func (c *comparisonFinder) Visit(ptr *ast.Node) {
	switch n := (*ptr).(type) {
	case *ast.BinaryNode:
		if n.Operator == "==" || n.Operator == "!=" || n.Operator == "in" {
			c.add(n.Left, subjectOf(n.Right))
			c.add(n.Right, subjectOf(n.Left))
		}
	case *ast.BuiltinNode:
		if !slices.ContainsFunc(n.Arguments, containsPredicate) {
			return
		}
		for i := range c.found {
			if c.found[i].Subject == elementSubject {
				c.found[i].Subject = subjectOf(n.Arguments[0])
			}
		}
	}
}

func (c *comparisonFinder) add(operand ast.Node, subject string) {
	switch n := operand.(type) {
	case *ast.StringNode:
		c.found = append(c.found, ComparedString{n.Value, n.Location().From, subject})
	case *ast.ArrayNode:
		for _, element := range n.Nodes {
			c.add(element, subject)
		}
	}
}

// subjectOf returns the [ComparedString.Subject] of an operand, or "" if it has several or is computed.
func subjectOf(operand ast.Node) string {
	switch n := operand.(type) {
	case *ast.IdentifierNode:
		return n.Value
	case *ast.PointerNode:
		return elementSubject
	case *ast.MemberNode:
		if field, ok := n.Property.(*ast.StringNode); ok {
			return "." + field.Value
		}
		return subjectOf(n.Node)
	case *ast.SliceNode:
		return subjectOf(n.Node)
	case *ast.ArrayNode:
		return commonSubject(n.Nodes)
	case *ast.BuiltinNode:
		if selectsElements(n) {
			return subjectOf(n.Arguments[0])
		}
	}
	return ""
}

func commonSubject(elements []ast.Node) (common string) {
	for i, element := range elements {
		subject := subjectOf(element)
		if i > 0 && subject != common {
			return ""
		}
		common = subject
	}
	return common
}
