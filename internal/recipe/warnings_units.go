package recipe

import (
	"math"
	"slices"
	"strconv"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/recipe/instrument"
	"lockstep/internal/text/mistake"
)

// isLikelySeconds reports whether a TTL is more plausible in seconds than in milliseconds: it is short, or a whole
// number of minutes but not of half seconds.
func isLikelySeconds(n float64) bool {
	return n < 1000 || math.Mod(n, 60) == 0 && math.Mod(n, 500) != 0
}

// numberOf returns the value of e if it is a product of numbers and of variables with only one value, and otherwise 0.
func (m *module) numberOf(e syntax.Expr, assigned assignments) float64 {
	sources := assigned.sources(e)
	if len(sources) != 1 {
		return 0
	}
	if product, ok := sources[0].(*syntax.BinaryExpr); ok && product.Op == syntax.STAR {
		if product != e {
			assigned = nil // follow only one assignment, which rules out cycles
		}
		return m.numberOf(product.X, assigned) * m.numberOf(product.Y, assigned)
	}
	n, _ := starlark.AsFloat(m.constantValue(sources[0]))
	return n
}

// isInSeconds reports whether e converts milliseconds to seconds.
func (m *module) isInSeconds(e syntax.Expr) bool {
	quotient, ok := e.(*syntax.BinaryExpr)
	if !ok {
		return false
	}
	isDivision := quotient.Op == syntax.SLASH || quotient.Op == syntax.SLASHSLASH
	return isDivision && isLease(quotient.X) && m.numberOf(quotient.Y, nil) == 1000
}

// unitWarnings returns a warning for each argument of a call that seems to confuse seconds and milliseconds.
func (m *module) unitWarnings(call *syntax.CallExpr, assigned assignments) (all []*mistake.Error) {
	b, args := m.callee(call)
	if b == nil {
		return nil
	}
	onRedis := findRedisCommand(b.name) != nil
	for i, arg := range args {
		keyword, e := instrument.SplitArgument(arg)
		p := b.paramIndex(i, keyword)
		if p < 0 || keyword == "ms" {
			continue
		}
		n := m.numberOf(e, assigned)
		e = assigned.sources(e)[0]
		param, key := b.params[p].name, ""
		switch {
		case onRedis && (param == "ex" || param == "seconds" || param == "timeout"):
			if isLease(e) {
				key = "warning.seconds"
			}
		case b.name == "expire" && param == "ms" && m.isInSeconds(e):
			key = "warning.expire.lease"
		case n <= 0:
		case b.name == "expire" && param == "ms" && isLikelySeconds(n):
			key = "warning.expire"
		case (param == "ms" || param == "timeout") && n < 1:
			key = "warning.milliseconds"
		}
		if key != "" {
			ms := strconv.FormatFloat(n*1000, 'f', -1, 32)
			all = append(all, m.warningAt(syntax.Start(arg), key, "function", b.name, "parameter", param, "value", n, "ms", ms))
		}
	}
	return all
}

// callee returns the built-in that a call runs and its arguments, looking through wrappers such as "retry". It returns
// nil if the call unpacks its arguments, which are then unknown.
func (m *module) callee(call *syntax.CallExpr) (*builtin, []syntax.Expr) {
	if slices.ContainsFunc(call.Args, instrument.IsSpread) {
		return nil, nil
	}
	b, args := m.builtinOf(call.Fn), call.Args
	for b != nil && b.forwardsArgs && b.calleeIndex < len(args) {
		b, args = m.builtinOf(args[b.calleeIndex]), args[b.calleeIndex+1:]
	}
	return b, args
}

func isLease(e syntax.Expr) bool {
	dot, ok := e.(*syntax.DotExpr)
	return ok && isIdent(dot.X, "my") && dot.Name.Name == "lease"
}
