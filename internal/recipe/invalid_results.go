package recipe

import (
	"math/big"
	"slices"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/recipe/instrument"
	"lockstep/internal/recipe/slips"
)

// acquireResultError returns the error for a result of "acquire" that has no meaning.
func (r *Recipe) acquireResultError(result starlark.Value) error {
	at, suspects := r.locateResult("acquire", result)
	found := "acquire returned " + result.String()
	switch {
	case !is[starlark.Int](result):
		return r.errorAt(at, newDiagnostic(found, "a string, True or None, or False to give up"))
	case slices.ContainsFunc(suspects, r.mayReturnToken):
		return r.errorAt(at, diagnosticf("%s; %s", found, hintFor("result.token")))
	}
	return r.errorAt(at, diagnosticf("%s; %s", found, hintFor("result.number")))
}

// shareResultError is like acquireResultError for "share".
func (r *Recipe) shareResultError(result starlark.Value) error {
	at, _ := r.locateResult("share", result)
	return r.errorAt(at, newDiagnostic("share returned "+result.String(), "a number of permits, 0 for all, or a list of resource names"))
}

// locateResult returns the statements that may have returned an invalid result of an entry point, and the position to
// report. The call has ended, so only the source can tell. If it leaves a choice, the position is that of the function.
func (r *Recipe) locateResult(entryPoint string, result starlark.Value) (at syntax.Position, suspects []*syntax.ReturnStmt) {
	at = r.globals[entryPoint].(*starlark.Function).Position()
	r.walk(func(n syntax.Node) {
		if def, ok := n.(*syntax.DefStmt); ok && instrument.SiteOf(def.Def) == instrument.SiteOf(at) {
			suspects = slips.Returns(def.Body)
		}
	})
	suspects = slices.DeleteFunc(suspects, func(s *syntax.ReturnStmt) bool { return !mayEvaluateTo(s.Result, result) })
	if len(suspects) == 1 {
		return suspects[0].Return, suspects
	}
	if i := slices.IndexFunc(suspects, returnsLiteral); i >= 0 { // it is wrong even if it is not the one that ran
		return suspects[i].Return, suspects[i : i+1]
	}
	return at, suspects
}

func returnsLiteral(s *syntax.ReturnStmt) bool {
	_, ok := s.Result.(*syntax.Literal)
	return ok
}

// mayEvaluateTo reports whether an expression can have the value v. It rules out only other constants. A nil expression is
// the result of a bare "return".
func mayEvaluateTo(e syntax.Expr, v starlark.Value) bool {
	switch e := e.(type) {
	case nil:
		return v == starlark.None
	case *syntax.Literal:
		if n, isBig := e.Value.(*big.Int); isBig {
			return n.String() == v.String()
		}
		return scalarValue(e.Value).String() == v.String()
	case *syntax.Ident:
		return !isConstant(e.Name) || e.Name == v.String()
	}
	return true
}

// mayReturnToken reports whether a statement returns what looks like a fencing token: a field of a stat, a parsed
// sequence number, or the result of a server's counter or script.
func (r *Recipe) mayReturnToken(s *syntax.ReturnStmt) bool {
	return slices.ContainsFunc(r.valueFlow().origins(s.Result), func(origin syntax.Node) bool {
		switch e := origin.(type) {
		case *syntax.DotExpr:
			return statFields[e.Name.Name] != nil
		case *syntax.CallExpr:
			return isIdent(e.Fn, "int") || isIdent(e.Fn, "incr") || isIdent(e.Fn, "eval")
		}
		return false
	})
}
