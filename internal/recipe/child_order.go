package recipe

import (
	"maps"
	"slices"

	"go.starlark.net/syntax"

	"lockstep/trace"
)

// UnorderedListings returns the lines that list the children of a znode but cannot observe their order, because they
// only sort, count or search the names. For by_number, that assumes that no two names have the same number. It returns
// no lines if the recipe has background tasks, whose requests are not always attributed to their own line. The second
// result reports whether any other listing exists.
func (r *Recipe) UnorderedListings() (lines map[trace.SourcePos]bool, others bool) {
	order := r.cache().order.get(r.findListingOrder)
	return maps.Clone(order.unordered), order.hasOthers
}

func (r *Recipe) findListingOrder() listingOrder {
	var listings []*syntax.Ident
	blind := map[syntax.Expr]bool{}            // expressions whose order does not matter to the enclosing node
	calls := map[syntax.Expr]syntax.Expr{}     // by callee
	targets := map[syntax.Expr]*syntax.Ident{} // variables that receive a list, by call
	uses := map[any][]*syntax.Ident{}          // by bindingKey
	r.walk(func(n syntax.Node) {
		for _, e := range orderBlindOperands(n) {
			blind[e] = true
		}
		switch n := n.(type) {
		case *syntax.Ident:
			uses[bindingKey(n)] = append(uses[bindingKey(n)], n)
			if slices.Contains([]string{"children", "get_children", "watch_children"}, n.Name) && isPredeclared(n) {
				listings = append(listings, n)
			}
		case *syntax.CallExpr:
			calls[n.Fn] = n
		case *syntax.AssignStmt:
			if id := listTarget(n); id != nil {
				targets[n.RHS], blind[id] = id, true
			}
		}
	})
	_, background := r.Uses("background")
	lines := map[trace.SourcePos]bool{}
	others := false
	for _, id := range listings {
		call, at := calls[id], trace.SourcePos{File: id.NamePos.Filename(), Line: id.NamePos.Line}
		unordered := blind[call]
		if target := targets[call]; target != nil {
			unordered = !slices.ContainsFunc(uses[bindingKey(target)], func(use *syntax.Ident) bool { return !blind[use] })
		}
		if !unordered || background {
			lines[at] = false // one such listing disqualifies its whole line
			others = true
		} else if _, seen := lines[at]; !seen {
			lines[at] = true
		}
	}
	return listingOrder{lines, others}
}

// listTarget returns the variable that receives the names if the right side of an assignment is a listing, or nil if
// there is no such variable.
func listTarget(a *syntax.AssignStmt) *syntax.Ident {
	call, ok := a.RHS.(*syntax.CallExpr)
	if !ok || a.Op != syntax.EQ {
		return nil
	}
	target := a.LHS
	if isIdent(call.Fn, "watch_children") {
		pair, ok := target.(*syntax.TupleExpr)
		if !ok {
			return nil
		}
		target = pair.List[0]
	}
	id, _ := target.(*syntax.Ident)
	return id
}

// orderBlindOperands returns the operands of n that can be reordered, if they are lists, without affecting n.
func orderBlindOperands(n syntax.Node) []syntax.Expr {
	switch n := n.(type) {
	case *syntax.CallExpr:
		fn, ok := n.Fn.(*syntax.Ident)
		if ok && isPredeclared(fn) && len(n.Args) > 0 &&
			(fn.Name == "by_number" || len(n.Args) == 1 && slices.Contains([]string{"sorted", "len", "min", "max"}, fn.Name)) {
			return n.Args[:1]
		}
	case *syntax.BinaryExpr:
		if n.Op == syntax.IN || n.Op == syntax.NOT_IN {
			return []syntax.Expr{n.Y}
		}
	case *syntax.UnaryExpr:
		if n.Op == syntax.NOT {
			return []syntax.Expr{n.X}
		}
	case *syntax.IfStmt:
		return []syntax.Expr{n.Cond}
	case *syntax.WhileStmt:
		return []syntax.Expr{n.Cond}
	}
	return nil
}
