package recipe

import (
	"reflect"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/recipe/instrument"
)

// This file limits how much a recipe may compute between two blocking calls. The interpreter counts instructions, but
// not their cost: x + x doubles a value in one step, and forty such steps exhaust any memory. Before a recipe is
// compiled, each operation that grows or traverses a value is therefore rewritten into a call of a guard function. The
// guard charges one step per element or per 16 bytes, and then performs the operation.

// maxSteps limits both the computation between two blocking calls and the size of the values retained across them.
const maxSteps = 2_000_000

// maxCallSteps limits the total work in one call of an entry point. Without this limit, a loop that computes a lot
// between its requests would take hours to reach the simulator's limit on calls. The first freeSteps steps between two
// blocking calls do not count towards it.
const (
	freeSteps    = 1000
	maxCallSteps = 50_000_000
)

var (
	errCallStepLimit = diagnosticf("possible infinite loop: 50 million steps without returning")
	errStepLimit     = diagnosticf("possible infinite loop: 2 million steps without a request or a wait")
	errRetainedLimit = diagnosticf("memory limit exceeded: the client's variables hold more than 32 MB")
	errAllocLimit    = diagnosticf("memory limit exceeded: more than 32 MB allocated without a request or a wait")
)

// cancelOnMaxSteps stops a thread that has exceeded maxSteps.
func cancelOnMaxSteps(t *starlark.Thread) { t.Cancel(errStepLimit.found) }

// chargeSteps adds steps to the thread's count. It returns an error if the count would exceed maxSteps.
func chargeSteps(t *starlark.Thread, steps int) error {
	if steps < 0 || t.Steps+uint64(steps) > maxSteps {
		return errAllocLimit
	}
	t.Steps += uint64(steps)
	return nil
}

// maxValueDepth limits the nesting of values.
const maxValueDepth = 1000

// deepSize returns the size in steps of v and everything it contains. It stops early, with a result greater than limit,
// if v is too large or too deeply nested.
func deepSize(v starlark.Value, limit, depth int) int {
	return visitingSize(v, limit, depth, func(starlark.Value) {})
}

// visitingSize is like deepSize, and calls visit for v and for everything it contains.
func visitingSize(v starlark.Value, limit, depth int, visit func(starlark.Value)) int {
	visit(v)
	if names, ok := v.(*childNames); ok {
		if names.items == nil {
			return 1 + len(names.list)
		}
		v = names.items
	}
	n := shallowSize(v)
	inner, ok := v.(starlark.Iterable)
	if !ok || n > limit || v.Type() == "range" {
		return n
	}
	if depth == maxValueDepth {
		return limit + 1
	}
	for elem := range starlark.Elements(inner) {
		n += visitingSize(elem, limit-n, depth+1, visit)
		if n > limit {
			return n
		}
		if d, ok := v.(*starlark.Dict); ok {
			value, _, _ := d.Get(elem)
			n += visitingSize(value, limit-n, depth+1, visit)
			if n > limit {
				return n
			}
		}
	}
	return n
}

// shallowSize returns the size of v in steps. Each element of a sequence counts as one step, regardless of its
// contents. Strings and large integers count in proportion to their length.
func shallowSize(v starlark.Value) int {
	switch v := v.(type) {
	case starlark.String:
		return 1 + len(v)/16
	case starlark.Bytes:
		return 1 + len(v)/16
	case starlark.Int:
		if _, small := v.Int64(); small {
			return 1
		}
		return 1 + v.BigInt().BitLen()/128
	case starlark.Sequence:
		return 1 + v.Len()
	}
	return 1
}

// guards holds the guarded versions of Starlark's own functions, and the functions that replace operators. The names of
// the latter are not valid identifiers, so a recipe cannot refer to them.
var guards = makeGuards()

// The names of the guards for copying by a slice or by unpacking, for hashing a key and for method selection.
const (
	copyGuard   = "[:]"
	keyGuard    = "[]"
	methodGuard = "."
)

func makeGuards() starlark.StringDict {
	all := standardFunctions()
	guard := func(name string, impl func(*starlark.Thread, starlark.Tuple) (starlark.Value, error)) {
		all[name] = starlark.NewBuiltin(name, func(t *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple, _ []starlark.Tuple) (starlark.Value, error) {
			return impl(t, args)
		})
	}
	for _, op := range []syntax.Token{syntax.PLUS, syntax.STAR, syntax.PERCENT, syntax.PIPE, syntax.IN, syntax.NOT_IN, syntax.EQL, syntax.NEQ,
		syntax.LT, syntax.LE, syntax.GT, syntax.GE} {
		guard(op.String(), func(t *starlark.Thread, args starlark.Tuple) (starlark.Value, error) {
			if err := chargeSteps(t, operatorCost(op, args[0], args[1])); err != nil {
				return nil, err
			}
			x, y, err := sqlOperands(t, op, args[0], args[1])
			if err != nil {
				return nil, err
			}
			result, err := applyOperator(t, op, x, y)
			if err != nil {
				return nil, withOperands(err, x, y)
			}
			return result, nil
		})
	}
	// The guard of an augmented assignment receives the target's value and the right operand. It charges for the
	// operation and returns the right operand.
	for assign, op := range map[syntax.Token]syntax.Token{syntax.PLUS_EQ: syntax.PLUS, syntax.STAR_EQ: syntax.STAR,
		syntax.PERCENT_EQ: syntax.PERCENT, syntax.PIPE_EQ: syntax.PIPE} {
		guard(assign.String(), func(t *starlark.Thread, args starlark.Tuple) (starlark.Value, error) {
			if is[*starlark.List](args[0]) && op == syntax.PLUS { // the list is extended in place
				return args[1], chargeSteps(t, shallowSize(args[1]))
			}
			return args[1], chargeSteps(t, operatorCost(op, args[0], args[1]))
		})
	}
	guard(copyGuard, func(t *starlark.Thread, args starlark.Tuple) (starlark.Value, error) {
		return args[0], chargeSteps(t, shallowSize(args[0]))
	})
	guard(keyGuard, func(t *starlark.Thread, args starlark.Tuple) (starlark.Value, error) {
		return args[0], chargeSteps(t, deepSize(args[0], maxSteps, 0)-1)
	})
	guard(methodGuard, guardedAttr)
	guard(fieldGuard, requireField)
	guard(loopGuard, checkLoop)
	return all
}

// operatorCost returns the number of steps to charge for x op y.
func operatorCost(op syntax.Token, x, y starlark.Value) int {
	if isComparison(op) { // applyOperator charges for it
		return 0
	}
	a, b := shallowSize(x), shallowSize(y)
	switch op {
	case syntax.STAR:
		if n, ok := x.(starlark.Int); ok && !isNumber(y) {
			x, y, a = y, n, b
		}
		if n, ok := y.(starlark.Int); ok && !isNumber(x) {
			times, err := starlark.AsInt32(n)
			if err != nil || times > maxSteps {
				return maxSteps + 1
			}
			return a * max(times, 1)
		}
	case syntax.PERCENT:
		if is[starlark.String](x) {
			return a + deepSize(y, maxSteps, 0)
		}
	case syntax.IN, syntax.NOT_IN:
		return b + deepSize(x, maxSteps, 0) - 1
	}
	return a + b
}

// insertGuards rewrites a file so that its costly operations call guards.
func insertGuards(tree *syntax.File) {
	for _, s := range tree.Stmts {
		guardChildren(reflect.ValueOf(s))
	}
	guardLoops(tree.Stmts, 0)
}

var exprType = reflect.TypeFor[syntax.Expr]()

// guardChildren inserts guards into the expressions below a syntax node. It does not replace assignment targets.
func guardChildren(node reflect.Value) {
	for node.Kind() == reflect.Interface || node.Kind() == reflect.Pointer {
		if node.IsNil() {
			return
		}
		node = node.Elem()
	}
	if node.Kind() != reflect.Struct {
		return
	}
	var target syntax.Expr
	if a, ok := node.Addr().Interface().(*syntax.AssignStmt); ok {
		target, _ = instrument.CopyTarget(a.LHS) // before it contains guards; see hoistTargets
	}
	for i := range node.NumField() {
		f, name := node.Field(i), node.Type().Field(i).Name
		switch {
		case !f.CanSet():
		case name == "LHS" || name == "Vars":
			for _, target := range instrument.Targets(f.Interface().(syntax.Expr)) {
				guardChildren(reflect.ValueOf(target))
			}
		case f.Type() == exprType:
			guardExpr(f)
		case f.Kind() == reflect.Slice:
			for j := range f.Len() {
				if f.Type().Elem() == exprType {
					guardExpr(f.Index(j))
				} else {
					guardChildren(f.Index(j))
				}
			}
		}
	}
	switch n := node.Addr().Interface().(type) {
	case *syntax.AssignStmt:
		if guards[n.Op.String()] != nil {
			n.RHS = guardCall(n.Op.String(), n.OpPos, target, n.RHS)
		}
	case *syntax.CallExpr:
		for _, arg := range n.Args {
			if spread, ok := arg.(*syntax.UnaryExpr); ok && instrument.IsSpread(spread) {
				spread.X = guardCall(copyGuard, spread.OpPos, spread.X)
			}
		}
	case *syntax.IndexExpr:
		n.Y = guardKey(n.Y)
	case *syntax.DictEntry:
		n.Key = guardKey(n.Key)
	}
}

// guardKey guards an index or a dict key unless it is certainly cheap to hash.
func guardKey(key syntax.Expr) syntax.Expr {
	b, binary := key.(*syntax.BinaryExpr)
	if _, literal := key.(*syntax.Literal); literal || binary && b.Op == syntax.MINUS {
		return key
	}
	return guardCall(keyGuard, syntax.Start(key), key)
}

// guardExpr replaces the expression in slot with a call of a guard, if it needs one.
func guardExpr(slot reflect.Value) {
	if slot.IsNil() {
		return
	}
	guardChildren(slot)
	var replacement syntax.Expr
	switch e := slot.Interface().(type) {
	case *syntax.BinaryExpr:
		if guards[e.Op.String()] != nil {
			replacement = guardCall(e.Op.String(), e.OpPos, e.X, e.Y)
		}
	case *syntax.SliceExpr:
		replacement = guardCall(copyGuard, e.Lbrack, e)
	case *syntax.DotExpr:
		name := &syntax.Literal{Token: syntax.STRING, TokenPos: e.NamePos, Value: e.Name.Name}
		if costlyMethods[e.Name.Name] {
			replacement = guardCall(methodGuard, e.Dot, e.X, name)
		} else if !isIdent(e.X, "my") {
			e.X = guardCall(fieldGuard, e.Dot, e.X, name)
		}
	}
	if replacement != nil {
		slot.Set(reflect.ValueOf(replacement))
	}
}

func guardCall(guard string, at syntax.Position, args ...syntax.Expr) syntax.Expr {
	return &syntax.CallExpr{Fn: &syntax.Ident{NamePos: at, Name: guard}, Lparen: at, Args: args, Rparen: at}
}
