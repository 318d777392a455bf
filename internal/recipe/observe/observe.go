// Package observe rewrites a Starlark file so that its functions report the lines that they run, the value of each, and
// the operands of their tests. Every expression is still evaluated once and in the same order.
package observe

import (
	"strings"

	"go.starlark.net/syntax"

	"lockstep/internal/recipe/instrument"
)

// The names of the functions that rewritten code calls. The first argument of each is an index into the result of
// [File]. They are not valid identifiers, so a recipe cannot refer to them.
const (
	Begin   = "·begin"   // the line starts to run
	Operand = "·keep"    // called with the index of an operand and its value, which it returns
	End     = "·produce" // called with the result of Begin and the line's value, which it returns
	Item    = "·item"    // called with each item of a "for" loop, whose sequence is operand 0
)

// A Role says what the value of a line is.
type Role int

// These are the roles.
const (
	Value  Role = iota // it is assigned or returned
	Effect             // it is the result of a call statement, where None says nothing
	Test               // it is a condition or a comparison; see Line.Test
	Silent             // it is not worth showing, as in "while True"
)

// A Line describes the first statement on a line.
type Line struct {
	Number   int32
	Role     Role
	Test     *Term
	Variable string // of a "for" loop
	Operands int    // number of operands
	Field    string // that the statement sets, if any
	IsLoop   bool   // it is the header of a loop that can end by itself
	Ranks    bool   // it contains <, >, <= or >=
	Compares bool   // the statement, without its blocks, contains a comparison

	ReadsDigits bool // it may take a name apart or order names as text, so their digits matter
}

// A Term is a test, or a part of one.
type Term struct {
	Op      syntax.Token // AND, OR, NOT, LPAREN for parentheses, a comparison, DOT for a method, or IDENT for an operand
	Method  string
	Terms   []*Term
	Operand int // index of the operand
}

// File rewrites the functions of a file in place, and returns the lines that report.
func File(f *syntax.File) []*Line {
	r := new(rewriter)
	for _, s := range f.Stmts {
		if def, ok := s.(*syntax.DefStmt); ok {
			def.Body = r.block(def.Body)
		}
	}
	return r.lines
}

type rewriter struct{ lines []*Line }

func (r *rewriter) block(block []syntax.Stmt) (out []syntax.Stmt) {
	for _, s := range block {
		if site := r.newSite(s); site != nil {
			out = append(out, site.rewrite(s)...)
		} else {
			out = append(out, s)
		}
		switch s := s.(type) {
		case *syntax.DefStmt:
			s.Body = r.block(s.Body)
		case *syntax.ForStmt:
			s.Body = r.block(s.Body)
		case *syntax.WhileStmt:
			s.Body = r.block(s.Body)
		case *syntax.IfStmt:
			s.True = r.block(s.True)
			s.False = r.block(s.False)
		}
	}
	return out
}

// newSite returns nil for a statement that does not report. Only the first on each line does, so that "if x: return"
// keeps the value of its test.
func (r *rewriter) newSite(s syntax.Stmt) *site {
	at := syntax.Start(s)
	if _, isDef := s.(*syntax.DefStmt); isDef || isGenerated(s) {
		return nil
	}
	if n := len(r.lines); n > 0 && r.lines[n-1].Number == at.Line {
		return nil
	}
	line := &Line{Number: at.Line, ReadsDigits: readsDigits(s), Field: assignedField(s), Compares: compares(s),
		Ranks: ranks(s), IsLoop: isBoundedLoop(s)}
	r.lines = append(r.lines, line)
	return &site{Line: line, index: len(r.lines) - 1, at: at}
}

// isGenerated reports whether an earlier pass has added the statement to compute part of the next one.
func isGenerated(s syntax.Stmt) bool {
	a, ok := s.(*syntax.AssignStmt)
	if !ok {
		return false
	}
	id, ok := a.LHS.(*syntax.Ident)
	return ok && strings.HasPrefix(id.Name, "·")
}

// A site builds the calls with which one line reports.
type site struct {
	*Line
	index int
	at    syntax.Position
}

// rewrite returns the statements that replace s. It leaves the blocks of s to the caller.
func (p *site) rewrite(s syntax.Stmt) []syntax.Stmt {
	begin := &syntax.ExprStmt{X: p.call(Begin)}
	switch s := s.(type) {
	case *syntax.IfStmt:
		s.Cond = p.test(s.Cond)
	case *syntax.WhileStmt:
		s.Cond = p.test(s.Cond)
	case *syntax.ForStmt:
		p.loop(s)
	case *syntax.ExprStmt:
		if _, isComment := s.X.(*syntax.Literal); isComment {
			return []syntax.Stmt{begin, s}
		}
		p.Role = Effect
		s.X = p.value(s.X)
	case *syntax.ReturnStmt:
		if s.Result == nil {
			return []syntax.Stmt{begin, s}
		}
		s.Result = p.value(s.Result)
	case *syntax.AssignStmt:
		if s.Op != syntax.EQ { // the value of "n += 1" is the new n
			target, _ := instrument.CopyTarget(s.LHS)
			return []syntax.Stmt{begin, s, &syntax.ExprStmt{X: p.report(target)}}
		}
		s.RHS = p.value(s.RHS)
	default:
		return []syntax.Stmt{begin, s}
	}
	return []syntax.Stmt{s}
}

// loop reports the sequence when the loop starts, and then each item.
func (p *site) loop(s *syntax.ForStmt) {
	id, ok := s.Vars.(*syntax.Ident)
	if !ok {
		s.X = p.report(s.X)
		return
	}
	p.Variable = id.Name
	p.operand(&s.X)
	s.X = p.report(s.X)
	item := p.call(Item, &syntax.Ident{NamePos: p.at, Name: id.Name})
	s.Body = append([]syntax.Stmt{&syntax.ExprStmt{X: item}}, s.Body...)
}

func (p *site) value(e syntax.Expr) syntax.Expr {
	if b, ok := instrument.Unparen(e).(*syntax.BinaryExpr); ok && instrument.IsTest(b.Op) {
		return p.test(e)
	}
	if _, isLiteral := e.(*syntax.Literal); isLiteral || isConstant(e) {
		p.Role = Silent
	}
	return p.report(e)
}

func (p *site) test(e syntax.Expr) syntax.Expr {
	if isConstant(e) {
		p.Role = Silent
		return p.report(e)
	}
	p.Role = Test
	p.Test = p.term(&e)
	return p.report(e)
}

func isConstant(e syntax.Expr) bool {
	id, ok := e.(*syntax.Ident)
	return ok && (id.Name == "True" || id.Name == "False" || id.Name == "None")
}

// term makes the operands within a test report their values.
func (p *site) term(slot *syntax.Expr) *Term {
	switch e := (*slot).(type) {
	case *syntax.ParenExpr:
		return &Term{Op: syntax.LPAREN, Terms: []*Term{p.term(&e.X)}}
	case *syntax.UnaryExpr:
		if e.Op == syntax.NOT {
			return &Term{Op: e.Op, Terms: []*Term{p.term(&e.X)}}
		}
	case *syntax.BinaryExpr:
		if e.Op == syntax.AND || e.Op == syntax.OR {
			return &Term{Op: e.Op, Terms: []*Term{p.term(&e.X), p.term(&e.Y)}}
		}
		if instrument.IsTest(e.Op) {
			return &Term{Op: e.Op, Terms: []*Term{p.operand(&e.X), p.operand(&e.Y)}}
		}
	case *syntax.CallExpr:
		if method := affixTest(e); method != nil {
			return &Term{Op: syntax.DOT, Method: method.Name.Name, Terms: []*Term{p.operand(&method.X), p.operand(&e.Args[0])}}
		}
	}
	return p.operand(slot)
}

// affixTest returns the method of a call such as name.startswith(prefix), or nil for any other call.
func affixTest(call *syntax.CallExpr) *syntax.DotExpr {
	method, ok := call.Fn.(*syntax.DotExpr)
	if !ok || len(call.Args) != 1 || method.Name.Name != "startswith" && method.Name.Name != "endswith" {
		return nil
	}
	if keyword, ok := call.Args[0].(*syntax.BinaryExpr); ok && keyword.Op == syntax.EQ {
		return nil
	}
	if instrument.IsSpread(call.Args[0]) {
		return nil
	}
	return method
}

func (p *site) operand(slot *syntax.Expr) *Term {
	t := &Term{Op: syntax.IDENT, Operand: p.Operands}
	p.Operands++
	*slot = p.call(Operand, p.number(t.Operand), *slot)
	return t
}

// report returns an expression that begins the line, evaluates e, and reports and returns its value.
func (p *site) report(e syntax.Expr) syntax.Expr { return p.call(End, p.call(Begin), e) }

func (p *site) call(function string, args ...syntax.Expr) syntax.Expr {
	args = append([]syntax.Expr{p.number(p.index)}, args...)
	return &syntax.CallExpr{Fn: &syntax.Ident{NamePos: p.at, Name: function}, Lparen: p.at, Args: args, Rparen: p.at}
}

func (p *site) number(n int) syntax.Expr {
	return &syntax.Literal{Token: syntax.INT, TokenPos: p.at, Value: int64(n)}
}
