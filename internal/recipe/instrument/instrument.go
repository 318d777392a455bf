// Package instrument prepares a Starlark file so that a blocked thread can be identified by its state.
//
// The interpreter exposes local variables, but not its operand stack or its iterators. [Analysis.File] inserts calls
// that report both, and computes which variables are live during each call.
package instrument

import (
	"slices"

	"go.starlark.net/syntax"
)

// The names of the functions that instrumented code calls. They are not valid identifiers, so a script cannot refer to
// them.
const (
	Statement = "·statement" // called with an index into Analysis.Statements before each statement; returns True
	Operand   = "·operand"   // returns its argument, which stays on the operand stack during a later call
	Loop      = "·loop"      // wraps the sequence of a "for" loop or comprehension
	Repeat    = "·repeat"    // replaces Loop if the loop variable is irrelevant
	Subscript = "·subscript" // wraps a value that is indexed or sliced
)

// Site is a source position that can be compared with == and used as a map key.
type Site struct {
	File      string
	Line, Col int32
}

// SiteOf returns the Site of a syntax position.
func SiteOf(p syntax.Position) Site { return Site{p.Filename(), p.Line, p.Col} }

// Analysis accumulates the results for all files of a program.
type Analysis struct {
	Statements []Site
	// Live maps each call to the variables that may be read after it returns. A call is identified by the position of
	// its opening parenthesis.
	Live   map[Site]Names
	Fields Names // names of the attributes that are read anywhere

	Relevance    *Relevance
	CutsSequence bool // set by the implementation of Subscript

	heads         map[syntax.Node]Names // variables that are live at the head of each loop
	readsVariable map[*syntax.ForStmt]bool
}

// New returns an empty analysis for the program that r describes.
func New(r *Relevance) *Analysis {
	return &Analysis{Relevance: r,
		Live: map[Site]Names{}, Fields: Names{}, heads: map[syntax.Node]Names{}, readsVariable: map[*syntax.ForStmt]bool{}}
}

// File analyzes a file and then instruments it in place.
func (a *Analysis) File(f *syntax.File) {
	a.liveBlock(f.Stmts, Names{}, loopExits{})
	for _, s := range f.Stmts {
		a.instrumentStmt(s)
	}
}

func (a *Analysis) instrumentBlock(body []syntax.Stmt) (out []syntax.Stmt) {
	for _, s := range body {
		at := syntax.Start(s)
		id := int64(len(a.Statements))
		a.Statements = append(a.Statements, SiteOf(at))
		mark := newCall(Statement, &syntax.Literal{Token: syntax.INT, TokenPos: at, Value: id})
		a.instrumentStmt(s)
		if loop, ok := s.(*syntax.WhileStmt); ok {
			loop.Cond = &syntax.BinaryExpr{X: mark, OpPos: at, Op: syntax.AND, Y: loop.Cond}
		} else {
			out = append(out, &syntax.ExprStmt{X: mark})
		}
		out = append(out, s)
	}
	return out
}

func (a *Analysis) instrumentStmt(s syntax.Stmt) {
	switch s := s.(type) {
	case *syntax.AssignStmt:
		instrumentAssign(s)
	case *syntax.DefStmt:
		instrumentSequence(defaults(s.Params))
		s.Body = a.instrumentBlock(s.Body)
	case *syntax.ExprStmt:
		instrumentExpr(s.X)
	case *syntax.ReturnStmt:
		instrumentExpr(s.Result)
	case *syntax.IfStmt:
		instrumentExpr(s.Cond)
		s.True, s.False = a.instrumentBlock(s.True), a.instrumentBlock(s.False)
	case *syntax.WhileStmt:
		instrumentExpr(s.Cond)
		s.Body = a.instrumentBlock(s.Body)
	case *syntax.ForStmt:
		instrumentExpr(s.X)
		wrapper := Repeat
		if a.readsVariable[s] {
			wrapper = Loop
		}
		s.X, s.Body = newCall(wrapper, s.X), a.instrumentBlock(s.Body)
	}
}

func instrumentAssign(s *syntax.AssignStmt) {
	if s.Op == syntax.EQ {
		instrumentSequence(append([]*syntax.Expr{&s.RHS}, targetOperands(s.LHS)...))
		return
	}
	// In "x.f += g()", x.f is loaded before the call and another task may change it meanwhile, so report its old value
	// as an operand.
	if old, exact := CopyTarget(s.LHS); exact && HasCall(s.RHS) {
		at := syntax.Start(s.RHS)
		s.RHS = &syntax.IndexExpr{X: &syntax.TupleExpr{List: []syntax.Expr{old, s.RHS}}, Lbrack: at, Rbrack: at,
			Y: &syntax.Literal{Token: syntax.INT, TokenPos: at, Value: int64(1)}}
		instrumentExpr(s.RHS)
		return
	}
	instrumentSequence(append(targetOperands(s.LHS), &s.RHS))
}

// CopyTarget returns an expression that reads an assignment target and has no side effects. Any subexpression other
// than a name, literal, field or index is replaced by None, in which case exact is false.
func CopyTarget(e syntax.Expr) (_ syntax.Expr, exact bool) {
	switch e := e.(type) {
	case *syntax.Ident:
		return &syntax.Ident{NamePos: e.NamePos, Name: e.Name}, true
	case *syntax.Literal:
		return e, true
	case *syntax.DotExpr:
		x, exact := CopyTarget(e.X)
		return &syntax.DotExpr{X: x, Dot: e.Dot, NamePos: e.NamePos, Name: e.Name}, exact
	case *syntax.IndexExpr:
		x, exactX := CopyTarget(e.X)
		y, exactY := CopyTarget(e.Y)
		return &syntax.IndexExpr{X: x, Lbrack: e.Lbrack, Y: y, Rbrack: e.Rbrack}, exactX && exactY
	case *syntax.CallExpr:
		if fn, ok := e.Fn.(*syntax.Ident); ok && fn.Name == Subscript { // the target has already been instrumented
			return CopyTarget(e.Args[0])
		}
	}
	return &syntax.Ident{NamePos: syntax.Start(e), Name: "None"}, false
}

func instrumentExpr(e syntax.Expr) {
	switch e := e.(type) {
	case *syntax.LambdaExpr:
		instrumentExpr(e.Body)
	case *syntax.Comprehension:
		instrumentComprehension(e)
		return
	}
	if !isShortCircuit(e) {
		instrumentSequence(operands(e))
		switch e := e.(type) {
		case *syntax.IndexExpr:
			e.X = newCall(Subscript, e.X)
		case *syntax.SliceExpr:
			e.X = newCall(Subscript, e.X)
		}
		return
	}
	for _, x := range operands(e) {
		instrumentExpr(*x)
	}
}

func instrumentComprehension(e *syntax.Comprehension) {
	calls := HasCall(e)
	for _, x := range operands(e) {
		instrumentExpr(*x)
	}
	if !calls {
		return
	}
	for _, c := range e.Clauses {
		if loop, ok := c.(*syntax.ForClause); ok {
			loop.X = newCall(Loop, loop.X)
		}
	}
	for _, x := range elements(&e.Body) { // the partial result stays on the operand stack
		*x = newCall(Operand, *x)
	}
}

// instrumentSequence instruments a list of expressions that the interpreter evaluates in order. Each result stays on
// the operand stack while the later ones are evaluated, so it is reported as an operand if a call follows.
func instrumentSequence(list []*syntax.Expr) {
	callFollows := false
	for _, x := range slices.Backward(list) {
		if IsSpread(*x) { // the collection stays on the stack, and is unpacked only by the call
			x = &(*x).(*syntax.UnaryExpr).X
		}
		calls := HasCall(*x)
		instrumentExpr(*x)
		if _, constant := (*x).(*syntax.Literal); callFollows && !constant {
			*x = newCall(Operand, *x)
		}
		callFollows = callFollows || calls
	}
}

// IsTest reports whether op is a comparison or a test of membership, whose result is True or False.
func IsTest(op syntax.Token) bool {
	switch op {
	case syntax.EQL, syntax.NEQ, syntax.LT, syntax.LE, syntax.GT, syntax.GE, syntax.IN, syntax.NOT_IN:
		return true
	}
	return false
}

// HasCall reports whether e contains a call.
func HasCall(e syntax.Expr) (found bool) {
	syntax.Walk(e, func(n syntax.Node) bool {
		_, isCall := n.(*syntax.CallExpr)
		found = found || isCall
		return !found
	})
	return found
}

func newCall(name string, arg syntax.Expr) syntax.Expr {
	at := syntax.Start(arg)
	return &syntax.CallExpr{Fn: &syntax.Ident{NamePos: at, Name: name}, Lparen: at, Args: []syntax.Expr{arg}, Rparen: at}
}
