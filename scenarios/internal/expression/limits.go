package expression

import (
	"fmt"

	"github.com/expr-lang/expr/ast"
)

// A short expression can be very expensive, for example if it builds lists of lists or searches one list for each
// element of another. Its cost is therefore estimated before it is evaluated.

// maxExprCost limits the number of values that an expression may read or create. It is enough to search a list of 2,000
// clients once for each of them.
const maxExprCost = 5_000_000

var errTooExpensive = fmt.Errorf("the expression would process more than %d million values", maxExprCost/1_000_000)

// A valueSize estimates the size of a value as its number of elements and the size of the largest element. A string
// counts as one element, plus one for every 16 bytes.
type valueSize struct{ count, elemSize float64 }

var scalarSize = valueSize{1, 1}

func (s valueSize) total() float64 { return s.count * s.elemSize }

// element returns an upper bound on the size of one element of a list.
func (s valueSize) element() valueSize {
	if s.elemSize <= 1 {
		return scalarSize
	}
	return valueSize{s.elemSize, s.elemSize}
}

func maxSize(a, b valueSize) valueSize {
	return valueSize{max(a.count, b.count), max(a.elemSize, b.elemSize)}
}

// sizeOf estimates the size of a variable's value.
func sizeOf(v any) valueSize {
	size := valueSize{0, 1}
	switch v := v.(type) {
	case string:
		return valueSize{1 + float64(len(v)/16), 1}
	case []string:
		for _, text := range v {
			size.elemSize = max(size.elemSize, sizeOf(text).total())
		}
		size.count = float64(len(v))
	case []any:
		for _, element := range v {
			size.elemSize = max(size.elemSize, sizeOf(element).total())
		}
		size.count = float64(len(v))
	default:
		return scalarSize
	}
	return size
}

// A costEstimator accumulates the cost of an expression. Every syntax node costs at least 1.
type costEstimator struct {
	values  map[string]any
	current valueSize // size of "#", the current element in a predicate
	cost    float64
}

// visit adds the cost of evaluating n and returns the size of its value.
func (e *costEstimator) visit(n ast.Node) valueSize {
	e.cost++
	switch n := n.(type) {
	case *ast.IdentifierNode:
		return sizeOf(e.values[n.Value])
	case *ast.StringNode:
		return sizeOf(n.Value)
	case *ast.PointerNode:
		return e.current
	case *ast.ArrayNode:
		size := valueSize{float64(len(n.Nodes)), 1}
		for _, element := range n.Nodes {
			size.elemSize = max(size.elemSize, e.visit(element).total())
		}
		return size
	case *ast.ConditionalNode:
		e.visit(n.Cond)
		return maxSize(e.visit(n.Exp1), e.visit(n.Exp2))
	case *ast.MemberNode:
		e.visit(n.Property)
		return e.visit(n.Node).element()
	case *ast.SliceNode:
		return e.visit(n.Node)
	case *ast.UnaryNode:
		return e.visit(n.Node)
	case *ast.BinaryNode:
		return e.combine(n.Left, n.Right)
	case *ast.CallNode:
		return e.combine(n.Arguments...)
	case *ast.BuiltinNode:
		return e.builtin(n)
	}
	return scalarSize
}

// combine adds the cost of an operation that reads all of its operands, and returns the size of their concatenation.
func (e *costEstimator) combine(operands ...ast.Node) valueSize {
	size := valueSize{0, 1}
	for _, operand := range operands {
		size.count += e.visit(operand).total()
	}
	e.cost += size.count
	return size
}

func (e *costEstimator) builtin(n *ast.BuiltinNode) valueSize {
	if len(n.Arguments) == 2 {
		if p, ok := n.Arguments[1].(*ast.PredicateNode); ok {
			list, before := e.visit(n.Arguments[0]), e.cost
			e.current = list.element()
			resultSize := e.visit(p.Node).total()
			e.cost = before + list.count*(e.cost-before)
			if n.Name == "map" {
				list.elemSize = resultSize
			}
			return list
		}
	}
	return e.combine(n.Arguments...) // assume that the function reads all of its arguments
}
