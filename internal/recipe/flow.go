package recipe

import (
	"slices"

	"lockstep/internal/recipe/instrument"

	"go.starlark.net/resolve"
	"go.starlark.net/syntax"
)

// valueFlow records which expressions may reach each variable, field and function result of a recipe. It ignores the
// order of statements, and does not distinguish between the calls of a function.
type valueFlow struct {
	nodes   []syntax.Node         // every node of the recipe
	sources map[any][]syntax.Node // by bindingKey, by "." and a field name, or by *syntax.DefStmt for its results
}

// bindingKey returns a value that is equal for all occurrences of a variable. Globals of the same name in different
// files count as one variable.
func bindingKey(id *syntax.Ident) any {
	if b, ok := id.Binding.(*resolve.Binding); ok && b.First != nil && b.Scope != resolve.Global {
		return b.First
	}
	return id.Name
}

// isPredeclared reports whether an identifier refers to a built-in.
func isPredeclared(id *syntax.Ident) bool {
	b, ok := id.Binding.(*resolve.Binding)
	return ok && (b.Scope == resolve.Predeclared || b.Scope == resolve.Universal)
}

func (r *Recipe) valueFlow() *valueFlow {
	f := &valueFlow{sources: map[any][]syntax.Node{}}
	r.walk(func(n syntax.Node) {
		f.nodes = append(f.nodes, n)
		switch n := n.(type) {
		case *syntax.AssignStmt:
			f.assign(n.LHS, n.RHS)
		case *syntax.ForStmt:
			f.assign(n.Vars, &syntax.UnaryExpr{Op: syntax.IN, X: n.X})
		case *syntax.ForClause:
			f.assign(n.Vars, &syntax.UnaryExpr{Op: syntax.IN, X: n.X})
		case *syntax.LoadStmt:
			for i, to := range n.To {
				f.add(bindingKey(to), &syntax.Ident{Name: n.From[i].Name})
			}
		case *syntax.DefStmt:
			f.define(n)
		}
	})
	for range 2 { // the second pass covers functions that are passed as arguments
		for _, n := range f.nodes {
			if call, ok := n.(*syntax.CallExpr); ok {
				f.passArguments(call)
			}
		}
	}
	return f
}

func (f *valueFlow) add(key any, source syntax.Node) {
	if !slices.Contains(f.sources[key], source) {
		f.sources[key] = append(f.sources[key], source)
	}
}

func (f *valueFlow) define(def *syntax.DefStmt) {
	f.add(bindingKey(def.Name), def)
	for _, param := range def.Params {
		if withDefault, ok := param.(*syntax.BinaryExpr); ok {
			f.assign(withDefault.X, withDefault.Y)
		}
	}
	syntax.Walk(def, func(n syntax.Node) bool {
		if ret, ok := n.(*syntax.ReturnStmt); ok && ret.Result != nil {
			f.add(def, ret.Result)
		}
		_, nested := n.(*syntax.DefStmt)
		return !nested || n == def
	})
}

func (f *valueFlow) assign(target, value syntax.Expr) {
	switch target := target.(type) {
	case *syntax.Ident:
		f.add(bindingKey(target), value)
	case *syntax.DotExpr:
		f.add("."+target.Name.Name, value)
	case *syntax.TupleExpr:
		if values, ok := value.(*syntax.TupleExpr); ok && len(values.List) == len(target.List) {
			for i, t := range target.List {
				f.assign(t, values.List[i])
			}
		}
	}
}

// passArguments assigns the arguments of a call to the parameters of its callee. A built-in such as "retry" is assumed
// to call a function among its arguments with the arguments that follow.
func (f *valueFlow) passArguments(call *syntax.CallExpr) {
	operands := append([]syntax.Expr{call.Fn}, call.Args...)
	for i, e := range operands {
		callees := f.functions(e)
		for _, def := range callees {
			for k, arg := range operands[i+1:] {
				keyword, value := instrument.SplitArgument(arg)
				for at, param := range def.Params {
					if withDefault, ok := param.(*syntax.BinaryExpr); ok {
						param = withDefault.X
					}
					if keyword == "" && at == k || isIdent(param, keyword) {
						f.assign(param, value)
					}
				}
			}
		}
		if callees != nil {
			return
		}
	}
}

func (f *valueFlow) functions(e syntax.Expr) (all []*syntax.DefStmt) {
	for _, n := range f.origins(e) {
		if def, ok := n.(*syntax.DefStmt); ok {
			all = append(all, def)
		}
	}
	return all
}

// origins returns n and every node whose value n may have.
func (f *valueFlow) origins(n syntax.Node) []syntax.Node {
	return (&originSearch{f, map[syntax.Node][]syntax.Node{}}).origins(n)
}

// originSearch memoizes the origins of nodes. A node that depends on itself sees only itself as its origin.
type originSearch struct {
	*valueFlow
	found map[syntax.Node][]syntax.Node
}

func (s *originSearch) origins(n syntax.Node) []syntax.Node {
	if all, known := s.found[n]; known {
		return all
	}
	all, seen := []syntax.Node{n}, map[syntax.Node]bool{n: true}
	s.found[n] = all
	for _, source := range s.directSources(n) {
		for _, origin := range s.origins(source) {
			if !seen[origin] {
				all, seen[origin] = append(all, origin), true
			}
		}
	}
	s.found[n] = all
	return all
}

func (s *originSearch) directSources(n syntax.Node) []syntax.Node {
	switch n := n.(type) {
	case *syntax.Ident:
		return s.sources[bindingKey(n)]
	case *syntax.DotExpr:
		return s.sources["."+n.Name.Name]
	case *syntax.ParenExpr:
		return []syntax.Node{n.X}
	case *syntax.CondExpr:
		return []syntax.Node{n.True, n.False}
	case *syntax.BinaryExpr:
		if n.Op == syntax.OR || n.Op == syntax.AND {
			return []syntax.Node{n.X, n.Y}
		}
	case *syntax.UnaryExpr:
		if n.Op == syntax.IN { // stands for the variable of a loop over n.X
			return members(s.origins(n.X), dictKey)
		}
	case *syntax.IndexExpr:
		return members(s.origins(n.X), dictValue)
	case *syntax.CallExpr:
		return s.results(n)
	}
	return nil
}

// results returns the expressions whose value a call may return.
func (s *originSearch) results(call *syntax.CallExpr) (all []syntax.Node) {
	if method, ok := call.Fn.(*syntax.DotExpr); ok {
		switch method.Name.Name {
		case "get":
			return members(s.origins(method.X), dictValue)
		case "keys", "lower", "upper", "strip":
			return []syntax.Node{method.X}
		}
	}
	if isIdent(call.Fn, "str") && len(call.Args) == 1 {
		return []syntax.Node{call.Args[0]}
	}
	for _, callee := range s.origins(call.Fn) {
		all = append(all, s.sources[callee]...)
	}
	return all
}

func dictKey(e *syntax.DictEntry) syntax.Expr   { return e.Key }
func dictValue(e *syntax.DictEntry) syntax.Expr { return e.Value }

// members returns the elements of the lists and tuples among nodes, and one part of each entry of the dicts.
func members(nodes []syntax.Node, part func(*syntax.DictEntry) syntax.Expr) (all []syntax.Node) {
	for _, n := range nodes {
		var list []syntax.Expr
		switch n := n.(type) {
		case *syntax.ListExpr:
			list = n.List
		case *syntax.TupleExpr:
			list = n.List
		case *syntax.DictExpr:
			list = n.List
		}
		for _, e := range list {
			if entry, ok := e.(*syntax.DictEntry); ok {
				e = part(entry)
			}
			all = append(all, e)
		}
	}
	return all
}
