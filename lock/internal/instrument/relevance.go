package instrument

import (
	"slices"
	"strconv"

	"go.starlark.net/syntax"
)

// Relevance tells which variables and fields can influence what a recipe does. The others are used only to compute
// messages, delays or each other, so a snapshot can omit the numbers and strings that they hold.
type Relevance struct {
	*Program
	inputs      map[slot][]slot      // the slots from which the value of each slot is computed
	destination map[syntax.Expr]slot // the slot that the value of each computation ends up in
	relevant    map[slot]bool
}

// These slots stand for the uses of a value.
var (
	decision = slot{name: "(decision)"} // a condition, a request or anything else that is not one of the following
	delay    = slot{name: "(delay)"}
	message  = slot{name: "(message)"}
)

// argumentUses lists the built-ins whose arguments do not feed a decision.
var argumentUses = map[string]slot{"pause": delay, "fail": message, "print": message}

// Relevance analyzes the program. If ignoreDelays is true, the length of a pause is irrelevant.
func (p *Program) Relevance(ignoreDelays bool) *Relevance {
	r := &Relevance{p, map[slot][]slot{}, map[syntax.Expr]slot{}, map[slot]bool{}}
	p.eachStatement(r.addStatement)
	for _, a := range p.aliases {
		r.addInput(a[0], a[1])
	}
	for _, def := range slices.Concat(p.functions[slot{name: "share"}], p.functions[slot{name: "holds"}]) {
		r.addInput(decision, resultSlot(def))
	}
	r.markRelevant(decision)
	r.markRelevant(fieldSlot("fence"))
	if !ignoreDelays {
		r.markRelevant(delay)
	}
	return r
}

// Variable reports whether the local variable that is first bound at the given site is relevant.
func (r *Relevance) Variable(at Site) bool { return r.relevant[slot{Site: at}] }

// Field reports whether a field of "my" is relevant.
func (r *Relevance) Field(name string) bool { return r.relevant[fieldSlot(name)] }

// IgnoresDelays reports whether an irrelevant local variable or field can change the length of a pause.
func (r *Relevance) IgnoresDelays() bool {
	return slices.ContainsFunc(r.inputs[delay], func(s slot) bool {
		isGlobal := s.Site == Site{} && s.name[0] != '.'
		return !r.relevant[s] && !isGlobal && s != fieldSlot("lease")
	})
}

// isUnused reports whether e is a computation whose result is irrelevant.
func (r *Relevance) isUnused(e syntax.Expr) bool {
	to, found := r.destination[e]
	return found && !r.relevant[to]
}

func (r *Relevance) addInput(to, from slot) { r.inputs[to] = append(r.inputs[to], from) }

func (r *Relevance) markRelevant(s slot) {
	if !r.relevant[s] {
		r.relevant[s] = true
		for _, input := range r.inputs[s] {
			r.markRelevant(input)
		}
	}
}

func (r *Relevance) addStatement(s syntax.Stmt, def *syntax.DefStmt) {
	switch s := s.(type) {
	case *syntax.AssignStmt:
		r.addAssignment(s)
	case *syntax.DefStmt:
		r.addAll(defaults(s.Params), decision)
	case *syntax.ExprStmt:
		r.add(s.X, message)
	case *syntax.ReturnStmt:
		r.add(s.Result, resultSlot(def))
	case *syntax.IfStmt:
		if test, ok := s.Cond.(*syntax.BinaryExpr); ok && !isShortCircuit(test) && onlyPrints(s.True) && onlyPrints(s.False) {
			r.addAll(operands(test), message)
		} else {
			r.add(s.Cond, decision)
		}
	case *syntax.WhileStmt:
		r.add(s.Cond, decision)
	case *syntax.ForStmt:
		r.add(s.X, decision)
		r.addAll(targetOperands(s.Vars), decision)
	}
}

// onlyPrints reports whether every statement is a call of print whose arguments have no side effects.
func onlyPrints(body []syntax.Stmt) bool {
	return !slices.ContainsFunc(body, func(s syntax.Stmt) bool {
		statement, ok := s.(*syntax.ExprStmt)
		if !ok {
			return true
		}
		call, ok := statement.X.(*syntax.CallExpr)
		return !ok || builtinName(call.Fn) != "print" || mayHaveEffects(allElements(call.Args))
	})
}

func mayHaveEffects(list []*syntax.Expr) bool {
	return slices.ContainsFunc(list, func(e *syntax.Expr) bool {
		if inputs, ok := computation(*e); ok {
			return mayHaveEffects(inputs)
		}
		return hasCall(*e)
	})
}

func (r *Relevance) addAssignment(s *syntax.AssignStmt) {
	r.addAll(targetOperands(s.LHS), decision)
	to := decision
	switch target := s.LHS.(type) {
	case *syntax.Ident:
		to = variableSlot(target)
	case *syntax.DotExpr:
		to = fieldSlot(target.Name.Name)
	}
	switch s.Op {
	case syntax.EQ, syntax.MINUS_EQ, syntax.STAR_EQ, syntax.LTLT_EQ:
	case syntax.PLUS_EQ:
		if _, computed := computation(s.RHS); computed { // the result may extend a list that has another name
			to = decision
		}
	default:
		to = decision
	}
	r.add(s.RHS, to)
}

func (r *Relevance) addAll(list []*syntax.Expr, to slot) {
	for _, e := range list {
		r.add(*e, to)
	}
}

// add records that the value of e is used to compute the value of a slot.
func (r *Relevance) add(e syntax.Expr, to slot) {
	if inputs, ok := computation(e); ok {
		r.destination[e] = to
		r.addAll(inputs, to)
		return
	}
	switch e := e.(type) {
	case *syntax.Ident:
		r.addInput(to, variableSlot(e))
		for _, def := range r.definitions(e) { // the function is used as a value, so its caller is unknown
			r.addInput(decision, resultSlot(def))
		}
	case *syntax.DotExpr:
		r.addInput(to, fieldSlot(e.Name.Name))
	case *syntax.LambdaExpr:
		r.add(e.Body, decision)
	case *syntax.CallExpr:
		r.addCall(e, to)
		return
	}
	r.addAll(operands(e), decision)
}

func (r *Relevance) addCall(e *syntax.CallExpr, to slot) {
	if use, ok := argumentUses[builtinName(e.Fn)]; ok {
		r.addAll(allElements(e.Args), use)
		return
	}
	defs := r.definitions(e.Fn)
	if defs == nil {
		r.add(e.Fn, decision)
		for _, arg := range e.Args {
			if keyword, value := splitArgument(arg); keyword == "timeout" && builtinName(e.Fn) == "wait" {
				r.add(value, delay)
			} else {
				r.add(value, decision)
			}
		}
		return
	}
	for _, def := range defs {
		r.addInput(to, resultSlot(def))
	}
	for i, arg := range allElements(e.Args) {
		passed := slot{SiteOf(e.Lparen), strconv.Itoa(i)}
		r.add(*arg, passed)
		for _, def := range defs {
			if param := parameterFor(def.Params, e.Args, i); param != nil {
				r.addInput(variableSlot(param), passed)
			} else {
				r.addInput(decision, passed)
			}
		}
	}
}

// computation returns the inputs of e if it only does arithmetic or formats a string. A division qualifies only if its
// divisor is a constant, because it fails on zero.
func computation(e syntax.Expr) (inputs []*syntax.Expr, ok bool) {
	switch e := e.(type) {
	case *syntax.ParenExpr:
		return operands(e), true
	case *syntax.BinaryExpr:
		if e.Op == syntax.PERCENT && isStringLiteral(e.X) {
			if values, ok := unparenthesize(e.Y).(*syntax.TupleExpr); ok {
				return operands(values), true
			}
			return operands(e), true
		}
		_, constant := e.Y.(*syntax.Literal)
		return operands(e), slices.Contains([]syntax.Token{syntax.PLUS, syntax.MINUS, syntax.STAR, syntax.LTLT}, e.Op) ||
			constant && slices.Contains([]syntax.Token{syntax.SLASH, syntax.SLASHSLASH, syntax.PERCENT}, e.Op)
	case *syntax.CallExpr:
		method, _ := e.Fn.(*syntax.DotExpr)
		hasKey := slices.ContainsFunc(e.Args, func(arg syntax.Expr) bool { keyword, _ := splitArgument(arg); return keyword == "key" })
		return allElements(e.Args), method != nil && method.Name.Name == "format" && isStringLiteral(method.X) ||
			!hasKey && slices.Contains([]string{"min", "max", "int", "float", "abs", "str"}, builtinName(e.Fn))
	}
	return nil, false
}
