package instrument

import (
	"math/bits"
	"strings"

	"go.starlark.net/syntax"
)

// Contents is a set of the kinds of data that a value may contain, at any depth.
type Contents uint16

// The exported kinds are the values that a ZooKeeper recipe cannot choose.
const (
	sequenceText   Contents = 1 << iota // a string with a sequence number
	sequenceNumber                      // a sequence number as an integer
	Version                             // the version of a znode
	Zxid                                // a czxid, mzxid or pzxid
	Token                               // a string with a result of unique()
	number                              // any other number, except a negative constant
	digits                              // a string with any other digits
	mutable                             // a list or dict
	dict

	Sequence   = sequenceText | sequenceNumber
	counters   = sequenceNumber | Version | Zxid
	everything = Sequence | Version | Zxid | Token
)

// Observed returns the kinds of data whose actual values a ZooKeeper recipe may depend on. The recipe compares any
// other sequence number, version or zxid only with those of its own kind, and any other token only for equality.
//
// One case is left to be detected when it happens: a subscript that cuts through a sequence number. See [Subscript].
func (p *Program) Observed() Contents {
	a := &contentAnalysis{Relevance: p.Relevance(nil, false), slots: map[slot]Contents{znodeNames: sequenceText}}
	a.solve()
	a.textKnown = true
	a.solve()
	a.observe(a.slots[fieldSlot("fence")] &^ Zxid) // a fencing token of zero has a special meaning
	a.combine(a.slots[fieldSlot("fence")])
	if a.observed&Sequence != 0 {
		a.observed |= Sequence
	}
	return a.observed & everything
}

// contentAnalysis computes the contents of every slot by iterating until nothing changes.
type contentAnalysis struct {
	*Relevance
	slots    map[slot]Contents
	observed Contents
	changed  bool
	// textKnown is set once it is known which strings contain sequence numbers. Only then can the result of int() be
	// taken for an ordinary number.
	textKnown bool
}

func (a *contentAnalysis) solve() {
	for a.changed = true; a.changed; {
		a.changed = false
		a.eachStatement(a.statement)
		for _, alias := range a.aliases {
			a.store(alias[0], a.slots[alias[1]])
		}
	}
}

var (
	znodeNames = slot{name: "(names)"}
	znodeData  = slot{name: "(data)"}
	heap       = slot{name: "(heap)"} // whatever is added to an existing list or dict, which may have several names
)

var fieldContents = map[string]Contents{"version": Version, "czxid": Zxid, "mzxid": Zxid, "pzxid": Zxid,
	"cversion": number, "aversion": number, "ctime": number, "mtime": number, "ephemeralOwner": number, "dataLength": number,
	"numChildren": number, "lease": number}

func (a *contentAnalysis) store(s slot, c Contents) {
	a.changed = a.changed || c&^a.slots[s] != 0
	a.slots[s] |= c
}

func (a *contentAnalysis) observe(c Contents) { a.observed |= c }

// combine records that the parts of c may be compared with each other, and returns c.
func (a *contentAnalysis) combine(c Contents) Contents {
	if c&digits != 0 {
		a.observe(c & (sequenceText | Token))
	}
	if bits.OnesCount16(uint16(c&(counters|number))) > 1 {
		a.observe(c & counters)
	}
	return c
}

// order is like combine for a comparison that is not a test for equality.
func (a *contentAnalysis) order(c Contents) Contents {
	a.observe(c & Token)
	return a.combine(c)
}

// use records that the numbers in c are computed with or tested for zero, and returns c.
func (a *contentAnalysis) use(c Contents) Contents {
	a.observe(c & counters)
	return c
}

// format returns the contents of the string form of a value.
func (a *contentAnalysis) format(c Contents) Contents {
	if a.use(c)&(number|counters) != 0 {
		c |= digits
	}
	return c & (sequenceText | Token | digits)
}

func (a *contentAnalysis) statement(s syntax.Stmt, def *syntax.DefStmt) {
	switch s := s.(type) {
	case *syntax.AssignStmt:
		c := a.eval(s.RHS)
		if s.Op != syntax.EQ {
			old := a.eval(s.LHS)
			c = a.binary(s.Op-syntax.PLUS_EQ+syntax.PLUS, old, c)
			if old&mutable != 0 {
				a.store(heap, c)
			}
		}
		a.assign(s.LHS, c)
	case *syntax.DefStmt:
		a.setDefaults(s.Params)
	case *syntax.ExprStmt:
		a.eval(s.X)
	case *syntax.ReturnStmt:
		a.store(resultSlot(def), a.eval(s.Result))
		if def.Name.Name == "share" || def.Name.Name == "holds" {
			a.use(a.slots[resultSlot(def)])
		}
	case *syntax.IfStmt:
		a.use(a.eval(s.Cond))
	case *syntax.WhileStmt:
		a.use(a.eval(s.Cond))
	case *syntax.ForStmt:
		a.assign(s.Vars, a.eval(s.X))
	}
}

func (a *contentAnalysis) setDefaults(params []syntax.Expr) {
	for _, param := range params {
		if b, ok := param.(*syntax.BinaryExpr); ok {
			a.assign(b.X, a.eval(b.Y))
		}
	}
}

func (a *contentAnalysis) assign(lhs syntax.Expr, c Contents) {
	for _, target := range Targets(lhs) {
		switch t := target.(type) {
		case *syntax.Ident:
			a.store(variableSlot(t), c)
		case *syntax.DotExpr:
			a.eval(t.X)
			a.store(fieldSlot(t.Name.Name), c)
		case *syntax.IndexExpr:
			a.store(heap, c)
			if a.eval(t)&dict != 0 {
				a.store(heap, a.eval(t.Y))
			}
		}
	}
}

func (a *contentAnalysis) evalAll(list []*syntax.Expr) (c Contents) {
	for _, e := range list {
		c |= a.eval(*e)
	}
	return c
}

// eval returns the contents of an expression, and records what its evaluation observes.
func (a *contentAnalysis) eval(e syntax.Expr) Contents {
	if a.isUnused(e) {
		inputs, _ := computation(e)
		a.evalAll(inputs)
		return 0
	}
	c := a.evalOperation(e)
	if c&mutable != 0 {
		c |= a.slots[heap]
	}
	return c
}

func (a *contentAnalysis) evalOperation(e syntax.Expr) Contents {
	switch e := e.(type) {
	case *syntax.Literal:
		return literalContents(e)
	case *syntax.Ident:
		return a.slots[variableSlot(e)]
	case *syntax.DotExpr:
		a.eval(e.X)
		return a.slots[fieldSlot(e.Name.Name)] | fieldContents[e.Name.Name]
	case *syntax.CallExpr:
		return a.call(e.Fn, e.Args)
	case *syntax.UnaryExpr:
		return a.unary(e)
	case *syntax.BinaryExpr:
		return a.binary(e.Op, a.eval(e.X), a.eval(e.Y))
	case *syntax.CondExpr:
		a.use(a.eval(e.Cond))
		return a.eval(e.True) | a.eval(e.False)
	case *syntax.IndexExpr:
		x, index := a.eval(e.X), a.eval(e.Y)
		if x&dict != 0 {
			a.combine(x | index)
		} else {
			a.use(index)
		}
		return x
	case *syntax.SliceExpr:
		a.use(a.evalAll(operands(e)[1:]))
		return a.eval(e.X)
	case *syntax.ListExpr:
		return a.evalAll(operands(e)) | mutable
	case *syntax.DictExpr:
		return a.combine(a.evalAll(operands(e)) | mutable | dict)
	case *syntax.Comprehension:
		return a.comprehension(e)
	}
	return a.evalAll(operands(e))
}

func literalContents(e *syntax.Literal) Contents {
	switch text, isText := e.Value.(string); {
	case !isText:
		return number
	case strings.ContainsAny(text, "0123456789"):
		return digits
	}
	return 0
}

func (a *contentAnalysis) unary(e *syntax.UnaryExpr) Contents {
	if l, ok := e.X.(*syntax.Literal); ok && e.Op == syntax.MINUS && l.Token == syntax.INT && l.Value != int64(0) {
		return 0 // less than every counter
	}
	if c := a.use(a.eval(e.X)); e.Op != syntax.NOT {
		return c
	}
	return 0
}

func (a *contentAnalysis) binary(op syntax.Token, x, y Contents) Contents {
	switch op {
	case syntax.EQL, syntax.NEQ, syntax.IN, syntax.NOT_IN:
		a.combine(x | y)
		return 0
	case syntax.LT, syntax.LE, syntax.GT, syntax.GE:
		a.order(x | y)
		return 0
	case syntax.AND, syntax.OR:
		return a.use(x) | y
	case syntax.PERCENT:
		if x&(number|counters) == 0 {
			return x | a.format(y)
		}
		return a.use(x) | y&number | a.format(y)
	}
	return a.use(x | y)
}

func (a *contentAnalysis) comprehension(e *syntax.Comprehension) Contents {
	for _, clause := range e.Clauses {
		switch clause := clause.(type) {
		case *syntax.ForClause:
			a.assign(clause.Vars, a.eval(clause.X))
		case *syntax.IfClause:
			a.use(a.eval(clause.Cond))
		}
	}
	c := a.evalAll(elements(&e.Body)) | mutable
	if e.Curly {
		return a.combine(c | dict)
	}
	return c
}
