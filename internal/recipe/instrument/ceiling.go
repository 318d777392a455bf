package instrument

import (
	"math"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// Ceiling is the value from which on a recipe treats all integers in a variable alike. For example, a counter that is
// only incremented and used in min(n, 8) has the ceiling 8, so a search need not follow it any further.
type Ceiling int64

const (
	// Irrelevant is the ceiling of a variable whose value makes no difference at all.
	Irrelevant Ceiling = 0

	exact     Ceiling = math.MaxInt64 // every value makes a difference
	inherited Ceiling = 0             // an input needs the same ceiling as the slot that it is stored in
)

// operandCeiling returns the ceiling that the operands of e need if its result needs the ceiling c.
func (r *Relevance) operandCeiling(e syntax.Expr, c Ceiling) Ceiling {
	switch e := e.(type) {
	case *syntax.ParenExpr:
		return c
	case *syntax.BinaryExpr:
		switch e.Op {
		case syntax.EQL, syntax.NEQ, syntax.LT, syntax.LE, syntax.GT, syntax.GE:
			return r.aboveConstant(e.X, e.Y)
		}
		if neverLowers(e.Op, e.X) || neverLowers(e.Op, e.Y) {
			return c
		}
	case *syntax.CallExpr:
		if builtinName(e.Fn) == "min" {
			return r.aboveConstant(e.Args...)
		}
	}
	return exact
}

// neverLowers reports whether applying op to a positive integer and the operand gives at least that integer.
func neverLowers(op syntax.Token, operand syntax.Expr) bool {
	n, ok := smallInteger(operand)
	return ok && n > 0 && (op == syntax.PLUS || op == syntax.STAR)
}

// aboveConstant returns a ceiling above the first constant in the list, or exact if there is none.
func (r *Relevance) aboveConstant(list ...syntax.Expr) Ceiling {
	for _, e := range list {
		if n, ok := r.constant(e); ok {
			return Ceiling(max(n, 0)) + 1
		}
	}
	return exact
}

// constant returns the value of an integer literal or global, the length of a global, or a difference of those.
func (r *Relevance) constant(e syntax.Expr) (n int, ok bool) {
	switch e := Unparen(e).(type) {
	case *syntax.Literal:
		return smallInteger(e)
	case *syntax.Ident:
		if v, isInt := r.global(e).(starlark.Int); isInt {
			n, err := starlark.AsInt32(v)
			return n, err == nil
		}
	case *syntax.CallExpr:
		if builtinName(e.Fn) == "len" && len(e.Args) == 1 {
			n := starlark.Len(r.global(e.Args[0]))
			return n, n >= 0
		}
	case *syntax.BinaryExpr:
		if e.Op == syntax.MINUS {
			x, okX := r.constant(e.X)
			y, okY := r.constant(e.Y)
			return x - y, okX && okY
		}
	}
	return 0, false
}

// global returns the value of e if it names a global of the main file, and nil otherwise.
func (r *Relevance) global(e syntax.Expr) starlark.Value {
	if id, ok := e.(*syntax.Ident); ok && id.NamePos.Filename() == r.files[0].Path && variableSlot(id).name != "" {
		return r.globals[id.Name]
	}
	return nil
}

// smallInteger returns the value of an integer literal.
func smallInteger(e syntax.Expr) (_ int, ok bool) {
	if l, isLiteral := e.(*syntax.Literal); isLiteral {
		n, isInt := l.Value.(int64)
		return int(n), isInt && n <= math.MaxInt32
	}
	return 0, false
}
