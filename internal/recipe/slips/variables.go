package slips

import (
	"go.starlark.net/resolve"
	"go.starlark.net/syntax"

	"lockstep/internal/recipe/instrument"
)

// A variable is a name of the file or a field of "my". Fields are identified by their names alone, because "my" is the
// only value whose fields can be assigned, and a function may call it something else.
type variable struct {
	values   []syntax.Expr // the expressions that are assigned to it
	elements []syntax.Expr // the sequences over which it loops
	def      *syntax.DefStmt
	isOpen   bool // it also gets values that the source does not show, as a parameter does
	isRead   bool
	isWaited bool // it is passed to "wait"

	kinds kinds // cached result of kindsOfVariable, or 0
}

// variables describes all variables of a file, regardless of the order of its statements.
type variables struct {
	names        map[*syntax.Ident]*variable // by the identifier that first binds the name
	fields       map[string]*variable
	results      map[*syntax.DefStmt]kinds // cached results of kindsReturned
	changesLists bool                      // a list of names may come to hold other values
}

func findVariables(tree *syntax.File) *variables {
	all := &variables{names: map[*syntax.Ident]*variable{}, fields: map[string]*variable{}, results: map[*syntax.DefStmt]kinds{}}
	written := map[syntax.Expr]bool{}
	syntax.Walk(tree, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.AssignStmt:
			all.addAssignment(n)
			written[n.LHS] = n.Op == syntax.EQ
		case *syntax.ForStmt:
			all.addLoop(n.Vars, n.X)
		case *syntax.ForClause:
			all.addLoop(n.Vars, n.X)
		case *syntax.DefStmt:
			all.addFunction(n)
		case *syntax.LambdaExpr:
			all.addParameters(n.Function.(*resolve.Function))
		case *syntax.CallExpr:
			all.addCall(n)
		case *syntax.Ident, *syntax.DotExpr:
			if v := all.of(n.(syntax.Expr)); v != nil && !written[n.(syntax.Expr)] {
				v.isRead = true
			}
		}
		return true
	})
	return all
}

// of returns the variable to which e refers, or nil.
func (all *variables) of(e syntax.Expr) *variable {
	switch e := instrument.Unparen(e).(type) {
	case *syntax.Ident:
		if b, ok := e.Binding.(*resolve.Binding); ok && b.First != nil {
			return lookUp(all.names, b.First)
		}
	case *syntax.DotExpr:
		return lookUp(all.fields, e.Name.Name)
	}
	return nil
}

func lookUp[K comparable](table map[K]*variable, key K) *variable {
	if table[key] == nil {
		table[key] = new(variable)
	}
	return table[key]
}

// isAssigned reports whether the file gives the variable a value. It accepts nil.
func (v *variable) isAssigned() bool {
	return v != nil && (v.isOpen || v.values != nil || v.elements != nil)
}

func (all *variables) addAssignment(a *syntax.AssignStmt) {
	if v := all.of(a.LHS); v != nil && a.Op == syntax.EQ {
		v.values = append(v.values, a.RHS)
		return
	}
	all.openTargets(a.LHS)
	if _, isLiteral := a.RHS.(*syntax.Literal); a.Op == syntax.PLUS_EQ && !isLiteral {
		all.changesLists = true // += extends a list in place
	}
}

func (all *variables) addLoop(vars, sequence syntax.Expr) {
	if v := all.of(vars); v != nil {
		v.elements = append(v.elements, sequence)
		return
	}
	all.openTargets(vars)
}

func (all *variables) openTargets(lhs syntax.Expr) {
	for _, target := range instrument.Targets(lhs) {
		if v := all.of(target); v != nil {
			v.isOpen = true
		} else {
			all.changesLists = true // the target is an element
		}
	}
}

func (all *variables) addFunction(def *syntax.DefStmt) {
	if v := all.of(def.Name); v != nil {
		v.isOpen = v.isOpen || v.def != nil // it has two definitions
		v.def = def
	}
	all.addParameters(def.Function.(*resolve.Function))
}

func (all *variables) addParameters(f *resolve.Function) {
	for _, b := range f.Locals[:min(len(f.Params), len(f.Locals))] { // the parameters come first
		lookUp(all.names, b.First).isOpen = true
	}
}

func (all *variables) addCall(call *syntax.CallExpr) {
	if builtinName(call.Fn) != "wait" {
		return
	}
	for _, arg := range call.Args {
		if v := all.of(arg); v != nil {
			v.isWaited = true
		}
	}
}

// hasPlainLists reports whether every list of names holds only strings.
func (all *variables) hasPlainLists() bool {
	addsElements := all.fields["append"] != nil || all.fields["insert"] != nil || all.fields["extend"] != nil
	return !all.changesLists && !addsElements
}

// functionOf returns the definition of the function that e always refers to, or nil.
func (all *variables) functionOf(e syntax.Expr) *syntax.DefStmt {
	if v := all.of(e); v != nil && !v.isAssigned() {
		return v.def
	}
	return nil
}
