package instrument

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// Relevance tells which variables and fields can influence what a recipe does. The others are used only to compute
// messages, delays or each other, so a snapshot can omit the numbers and strings that they hold. A relevant
// counter may still have a [Ceiling].
type Relevance struct {
	*Program
	inputs      map[slot][]input     // the slots from which the value of each slot is computed
	destination map[syntax.Expr]slot // the slot that the value of each computation ends up in
	ceilings    map[slot]Ceiling
	parsed      map[slot]bool // the slots whose strings may reach int() or float()
	owners      map[slot]ownership
	globals     starlark.StringDict
}

// Use tells how much of a value can influence what a recipe does.
type Use struct {
	Ceiling  Ceiling
	IsParsed bool // a string matters even if the Ceiling is Irrelevant, because its conversion to a number can fail
	IsLog    bool // the value is None, or a list that has no aliases and whose elements are never read
	IsTable  bool // the value is None, or a list that has no aliases and whose elements are irrelevant
}

// Whole is the use of a value that matters in every detail.
var Whole = Use{Ceiling: exact}

// input is a slot whose value is used to compute another.
type input struct {
	from    slot
	ceiling Ceiling // the ceiling that this use needs if the result is relevant, or inherited
}

// These slots stand for the uses of a value.
var (
	decision = slot{name: "(decision)"} // a condition, a request or anything else that is not one of the following
	delay    = slot{name: "(delay)"}
	message  = slot{name: "(message)"}

	conversion = slot{name: "(conversion)"} // an argument of int() or float(), whatever becomes of the result
)

// argumentUses lists the built-ins whose arguments do not feed a decision.
var argumentUses = map[string]slot{"pause": delay, "fail": message, "print": message}

// IsDelay reports whether an argument of a built-in is the length of a pause or a wait. The keyword is "" for a positional one.
func IsDelay(builtin, keyword string) bool {
	return argumentUses[builtin] == delay || builtin == "wait" && keyword == "timeout"
}

// Relevance analyzes the program, given any known globals of its first file. If ignoreDelays is true, the length of a
// pause is irrelevant.
func (p *Program) Relevance(globals starlark.StringDict, ignoreDelays bool) *Relevance {
	r := &Relevance{
		Program:     p,
		inputs:      map[slot][]input{},
		destination: map[syntax.Expr]slot{},
		ceilings:    map[slot]Ceiling{},
		parsed:      map[slot]bool{},
		owners:      p.findOwners(),
		globals:     globals,
	}
	p.eachStatement(r.addStatement)
	for _, a := range p.aliases {
		r.addInput(a[0], a[1], inherited)
	}
	for _, def := range slices.Concat(p.functions[slot{name: "share"}], p.functions[slot{name: "holds"}]) {
		r.addInput(decision, resultSlot(def), exact)
	}
	r.markParsed(conversion)
	r.raise(decision, exact)
	r.raise(fieldSlot("fence"), exact)
	if !ignoreDelays {
		r.raise(delay, exact)
	}
	return r
}

// Variable returns the use of the local variable that is first bound at the given site.
func (r *Relevance) Variable(at Site) Use { return r.use(slot{Site: at}) }

// Field returns the use of a field of "my".
func (r *Relevance) Field(name string) Use { return r.use(fieldSlot(name)) }

func (r *Relevance) use(s slot) Use {
	irrelevant := r.ceilings[s] == Irrelevant
	return Use{
		Ceiling:  r.ceilings[s],
		IsParsed: r.parsed[s],
		IsLog:    irrelevant && r.owners[s] == newLists,
		IsTable:  irrelevant && r.owners[s] == tables,
	}
}

// markParsed records that the strings in s, and in the slots from which it is computed, may be converted to numbers.
func (r *Relevance) markParsed(s slot) {
	if !r.parsed[s] {
		r.parsed[s] = true
		for _, in := range r.inputs[s] {
			r.markParsed(in.from)
		}
	}
}

// IgnoresDelays reports whether the length of a pause can depend on what the ceiling of a variable, field or key hides.
func (r *Relevance) IgnoresDelays() bool {
	withDelays := Relevance{inputs: r.inputs, ceilings: maps.Clone(r.ceilings)}
	withDelays.raise(delay, exact)
	for s, c := range withDelays.ceilings {
		isInSnapshot := s.name == "" || s.name[0] == '.' || s.name[0] == '['
		if isInSnapshot && s != fieldSlot("lease") && c != r.ceilings[s] {
			return true
		}
	}
	return false
}

// isUnused reports whether e is a computation whose result is irrelevant.
func (r *Relevance) isUnused(e syntax.Expr) bool {
	to, found := r.destination[e]
	_, isParen := e.(*syntax.ParenExpr) // it may enclose a dict, which is irrelevant although some of its entries are not
	return found && !isParen && r.ceilings[to] == Irrelevant
}

func (r *Relevance) addInput(to, from slot, c Ceiling) {
	r.inputs[to] = append(r.inputs[to], input{from, c})
}

// raise makes the ceiling of s at least c, and raises those of its inputs to match.
func (r *Relevance) raise(s slot, c Ceiling) {
	if r.ceilings[s] < c {
		r.ceilings[s] = c
		for _, in := range r.inputs[s] {
			r.raise(in.from, cmp.Or(in.ceiling, c))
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

// onlyPrints reports whether every statement is a call of print whose arguments have no side effects. The failure of a
// conversion or a subscript counts as one.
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
			return isConversion(*e) || mayHaveEffects(inputs)
		}
		_, isSubscript := (*e).(*syntax.IndexExpr)
		return isSubscript || HasCall(*e)
	})
}

func (r *Relevance) addAssignment(s *syntax.AssignStmt) {
	if !r.addTableAssignment(s) && !r.addContainerAssignment(s) {
		r.addAll(targetOperands(s.LHS), decision)
		to := cmp.Or(namedSlot(s.LHS), decision)
		r.addStore(s, to, to)
	}
}

// addStore records that an assignment stores its right side in the slot to. If it also reads its target, that value is
// in the slot old.
func (r *Relevance) addStore(s *syntax.AssignStmt, old, to slot) {
	if s.Op == syntax.EQ {
		r.add(s.RHS, to)
		return
	}
	if !neverLowers(s.Op-syntax.PLUS_EQ+syntax.PLUS, s.RHS) {
		r.addInput(old, old, exact)
	}
	switch s.Op {
	case syntax.MINUS_EQ, syntax.STAR_EQ, syntax.LTLT_EQ:
	case syntax.PLUS_EQ:
		if _, computed := computation(s.RHS); computed { // the result may extend a list that has another name
			to = decision
		}
	default:
		to = decision
	}
	r.addUpTo(s.RHS, to, exact)
}

func (r *Relevance) addAll(list []*syntax.Expr, to slot) {
	for _, e := range list {
		r.add(*e, to)
	}
}

// add records that the value of e is used to compute the value of a slot.
func (r *Relevance) add(e syntax.Expr, to slot) { r.addUpTo(e, to, inherited) }

// addUpTo is like add for a use that needs the value of e only up to the ceiling c.
func (r *Relevance) addUpTo(e syntax.Expr, to slot, c Ceiling) {
	if inputs, ok := computation(e); ok {
		r.destination[e] = to
		if isConversion(e) {
			argument := slot{SiteOf(syntax.Start(e)), "converted"}
			r.addInput(to, argument, exact)
			r.addInput(conversion, argument, exact)
			to = argument
		}
		for _, x := range inputs {
			if isSummary(e) {
				r.addSummary(*x, to, exact)
			} else {
				r.addUpTo(*x, to, r.operandCeiling(e, c))
			}
		}
		return
	}
	if r.addContainerUse(e, to, c) {
		return
	}
	if r.isLog(e) || r.isTable(e) { // this use may read an element or create an alias
		r.addInput(decision, namedSlot(e), exact)
	}
	switch e := e.(type) {
	case *syntax.Ident:
		r.addInput(to, variableSlot(e), c)
		for _, def := range r.definitions(e) { // the function is used as a value, so its caller is unknown
			r.addInput(decision, resultSlot(def), exact)
		}
	case *syntax.DotExpr:
		r.addInput(to, fieldSlot(e.Name.Name), c)
	case *syntax.LambdaExpr:
		r.add(e.Body, decision)
	case *syntax.CallExpr:
		r.addCall(e, to, c)
		return
	}
	for _, x := range operands(e) {
		r.addUpTo(*x, decision, r.operandCeiling(e, exact))
	}
}

// isConversion reports whether e is a call of int or float, which fails on a string that is not a number.
func isConversion(e syntax.Expr) bool {
	call, ok := e.(*syntax.CallExpr)
	return ok && slices.Contains([]string{"int", "float"}, builtinName(call.Fn))
}

func (r *Relevance) addCall(e *syntax.CallExpr, to slot, c Ceiling) {
	if use, ok := argumentUses[builtinName(e.Fn)]; ok {
		for _, arg := range allElements(e.Args) {
			r.addSummary(*arg, use, inherited)
		}
		return
	}
	defs := r.definitions(e.Fn)
	if defs == nil {
		r.add(e.Fn, decision)
		for _, arg := range e.Args {
			if keyword, value := SplitArgument(arg); IsDelay(builtinName(e.Fn), keyword) {
				r.add(value, delay)
			} else {
				r.add(value, decision)
			}
		}
		return
	}
	for _, def := range defs {
		r.addInput(to, resultSlot(def), c)
	}
	for i, arg := range allElements(e.Args) {
		passed := slot{SiteOf(e.Lparen), strconv.Itoa(i)}
		r.add(*arg, passed)
		for _, def := range defs {
			if param := parameterFor(def.Params, e.Args, i); param != nil {
				r.addInput(variableSlot(param), passed, inherited)
			} else {
				r.addInput(decision, passed, exact)
			}
		}
	}
}

// computation returns the inputs of e if it only does arithmetic, takes a length or formats a string. A division qualifies
// only if its divisor is a constant, because it fails on zero.
func computation(e syntax.Expr) (inputs []*syntax.Expr, ok bool) {
	switch e := e.(type) {
	case *syntax.ParenExpr:
		return operands(e), true
	case *syntax.BinaryExpr:
		if e.Op == syntax.PERCENT && isStringLiteral(e.X) {
			if values, ok := Unparen(e.Y).(*syntax.TupleExpr); ok {
				return operands(values), true
			}
			return operands(e), true
		}
		_, constant := e.Y.(*syntax.Literal)
		switch e.Op {
		case syntax.PLUS, syntax.MINUS, syntax.STAR, syntax.LTLT:
			return operands(e), true
		case syntax.SLASH, syntax.SLASHSLASH, syntax.PERCENT:
			return operands(e), constant
		}
		return operands(e), false
	case *syntax.CallExpr:
		if method, ok := e.Fn.(*syntax.DotExpr); ok && isStringLiteral(method.X) {
			return allElements(e.Args), method.Name.Name == "format" || method.Name.Name == "join"
		}
		hasKey := slices.ContainsFunc(e.Args, func(arg syntax.Expr) bool {
			keyword, _ := SplitArgument(arg)
			return keyword == "key"
		})
		onlyComputes := slices.Contains([]string{"min", "max", "int", "float", "abs", "pow", "str", "len"}, builtinName(e.Fn))
		return allElements(e.Args), onlyComputes && !hasKey // a key function can run any code
	}
	return nil, false
}
