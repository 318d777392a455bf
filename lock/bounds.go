package lock

import (
	"reflect"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// A script is bounded by what it computes between two calls that ask or wait. The interpreter counts its steps, but not
// what a step does: x + x makes a value that is twice as large, and forty of them fill any memory. So whatever grows a
// value, or goes through one, is replaced before the script is compiled by a call of a guard, which counts a step for
// every 16 bytes or every element, before it does what was asked for.

// mostSteps is how much a script may compute between two calls, and keep from one to the next.
const mostSteps = 2_000_000

// A loop that computes a lot between its requests would take hours to reach the simulator's limit on calls.
// Steps beyond the first freeSteps between two requests count towards maxCallSteps for one call of an entry point.
const (
	freeSteps    = 1000
	maxCallSteps = 50_000_000
)

var (
	errNoReturn = problem("possible infinite loop: 50 million steps without returning")
	errTooLong  = problem("possible infinite loop: 2 million steps without a request or a wait")
	errKeeps    = problem("memory limit exceeded: the client's variables hold more than 32 MB")
	errTooMuch  = problem("memory limit exceeded: more than 32 MB allocated without a request or a wait")
)

// tooLong ends a thread that computes without end.
func tooLong(t *starlark.Thread) { t.Cancel(errTooLong.found) }

// spend counts steps.
func spend(t *starlark.Thread, steps int) error {
	if steps < 0 || t.Steps+uint64(steps) > mostSteps {
		return errTooMuch
	}
	t.Steps += uint64(steps)
	return nil
}

// deepest is how deep values may lie within each other.
const deepest = 1000

// weigh gives what a value takes in steps, with all that is in it, or more than most.
func weigh(v starlark.Value, most, depth int) int {
	n := sizeOf(v)
	inner, ok := v.(starlark.Iterable)
	if !ok || n > most || is[*names](v) || v.Type() == "range" {
		return n
	}
	if depth == deepest {
		return most + 1
	}
	for one := range starlark.Elements(inner) {
		if n += weigh(one, most-n, depth+1); n > most {
			return n
		}
		if d, ok := v.(*starlark.Dict); ok {
			value, _, _ := d.Get(one)
			if n += weigh(value, most-n, depth+1); n > most {
				return n
			}
		}
	}
	return n
}

// sizeOf is what a value takes by itself.
func sizeOf(v starlark.Value) int {
	switch v := v.(type) {
	case starlark.String:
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

// weight is what a process keeps: in its my, and in the functions that it is in.
func (l *Lock) weight(t *starlark.Thread) int {
	n := 0
	for _, f := range l.my.fields {
		n += weigh(f.value, mostSteps-n, 0)
	}
	for i := range t.CallStackDepth() {
		f := t.DebugFrame(i)
		for j := range f.NumLocals() {
			if _, v := f.Local(j); v != nil && n <= mostSteps {
				n += weigh(v, mostSteps-n, 0)
			}
		}
	}
	return n
}

// guards are the functions that every script has without a server, and what stands for its operators. Names that are none
// in the language cannot be said in it.
var guards = makeGuards()

const (
	sliced = "[:]"
	member = "."
)

func makeGuards() starlark.StringDict {
	all := starlark.StringDict{}
	for _, name := range []string{"abs", "all", "any", "bool", "dict", "enumerate", "float", "int", "len", "list", "max", "min", "range",
		"reversed", "sorted", "str", "tuple", "type", "zip"} {
		all[name] = guarded(starlark.Universe[name].(*starlark.Builtin))
	}
	guard := func(name string, do func(*starlark.Thread, starlark.Tuple) (starlark.Value, error)) {
		all[name] = starlark.NewBuiltin(name, func(t *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple, _ []starlark.Tuple) (starlark.Value, error) {
			return do(t, args)
		})
	}
	for _, op := range []syntax.Token{syntax.PLUS, syntax.STAR, syntax.PERCENT, syntax.PIPE, syntax.IN, syntax.NOT_IN, syntax.EQL, syntax.NEQ} {
		guard(op.String(), func(t *starlark.Thread, args starlark.Tuple) (starlark.Value, error) {
			if err := spend(t, cost(op, args[0], args[1])); err != nil {
				return nil, err
			}
			x, y, err := sqlOperands(t, op, args[0], args[1])
			if err != nil {
				return nil, err
			}
			return applyOperator(op, x, y)
		})
	}
	// Of an assignment that changes a value, the guard stands for what is added.
	for assign, op := range map[syntax.Token]syntax.Token{syntax.PLUS_EQ: syntax.PLUS, syntax.STAR_EQ: syntax.STAR,
		syntax.PERCENT_EQ: syntax.PERCENT, syntax.PIPE_EQ: syntax.PIPE} {
		guard(assign.String(), func(t *starlark.Thread, args starlark.Tuple) (starlark.Value, error) {
			if is[*starlark.List](args[0]) && op == syntax.PLUS { // it grows in its place
				return args[1], spend(t, sizeOf(args[1]))
			}
			return args[1], spend(t, cost(op, args[0], args[1]))
		})
	}
	guard(sliced, func(t *starlark.Thread, args starlark.Tuple) (starlark.Value, error) {
		return args[0], spend(t, sizeOf(args[0]))
	})
	guard(member, memberOf)
	guard(fieldGuard, requireField)
	return all
}

// memberOf is what a dot gives, where it may be a method that goes through a value.
func memberOf(_ *starlark.Thread, args starlark.Tuple) (v starlark.Value, err error) {
	name := string(args[1].(starlark.String))
	if x, ok := args[0].(starlark.HasAttrs); ok {
		v, err = x.Attr(name)
	}
	if v == nil && err == nil {
		return nil, unknownField(args[0], name)
	}
	if b, ok := v.(*starlark.Builtin); ok && !is[*names](args[0]) {
		return guarded(b).BindReceiver(args[0]), err
	}
	return v, err
}

// guarded counts what a function is given, and whose method it is.
func guarded(b *starlark.Builtin) *starlark.Builtin {
	return starlark.NewBuiltin(b.Name(), func(t *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple, named []starlark.Tuple) (starlark.Value, error) {
		steps := 0
		if r := b.Receiver(); r != nil {
			steps = sizeOf(r)
		}
		for _, v := range args {
			switch b.Name() {
			case "len", "type", "bool", "range":
				continue
			case "str":
				steps += weigh(v, mostSteps, 0)
			case "join":
				steps += weigh(v, mostSteps, 0) + steps*sizeOf(v)
			default:
				steps += sizeOf(v)
			}
		}
		if err := spend(t, steps); err != nil {
			return nil, err
		}
		return b.CallInternal(t, args, named)
	})
}

// growing are methods that go through a value, or make another as large.
var growing = func() map[string]bool {
	all := map[string]bool{}
	for _, v := range []starlark.HasAttrs{starlark.String(""), &starlark.List{}, &starlark.Dict{}} {
		for _, name := range v.AttrNames() {
			all[name] = true
		}
	}
	for _, quick := range []string{"append", "pop", "get", "setdefault", "clear", "popitem"} {
		delete(all, quick)
	}
	return all
}()

// cost is what an operator takes.
func cost(op syntax.Token, x, y starlark.Value) int {
	if op == syntax.EQL || op == syntax.NEQ {
		return 0
	}
	a, b := sizeOf(x), sizeOf(y)
	switch op {
	case syntax.STAR:
		if n, ok := x.(starlark.Int); ok && !isNumber(y) {
			x, y, a = y, n, b
		}
		if n, ok := y.(starlark.Int); ok && !isNumber(x) {
			times, err := starlark.AsInt32(n)
			if err != nil || times > mostSteps {
				return mostSteps + 1
			}
			return a * max(times, 1)
		}
	case syntax.PERCENT:
		if is[starlark.String](x) {
			return a + weigh(y, mostSteps, 0)
		}
	case syntax.IN, syntax.NOT_IN:
		return b
	}
	return a + b
}

// bound puts guards into a script.
func bound(tree *syntax.File) {
	for _, s := range tree.Stmts {
		guardIn(reflect.ValueOf(s))
	}
}

var exprType = reflect.TypeFor[syntax.Expr]()

// guardIn replaces the expressions within a node. What a value is assigned to stays.
func guardIn(node reflect.Value) {
	for node.Kind() == reflect.Interface || node.Kind() == reflect.Pointer {
		if node.IsNil() {
			return
		}
		node = node.Elem()
	}
	if node.Kind() != reflect.Struct {
		return
	}
	for i := range node.NumField() {
		f, name := node.Field(i), node.Type().Field(i).Name
		switch {
		case !f.CanSet():
		case name == "LHS" || name == "Vars":
			target(f.Interface().(syntax.Expr))
		case f.Type() == exprType:
			replace(f)
		case f.Kind() == reflect.Slice:
			for j := range f.Len() {
				if f.Type().Elem() == exprType {
					replace(f.Index(j))
				} else {
					guardIn(f.Index(j))
				}
			}
		}
	}
	if a, ok := node.Addr().Interface().(*syntax.AssignStmt); ok && guards[a.Op.String()] != nil {
		a.RHS = call(a.Op.String(), a.OpPos, again(a.LHS), a.RHS)
	}
}

// target guards the expressions within what a value is assigned to.
func target(e syntax.Expr) {
	switch e := e.(type) {
	case *syntax.ParenExpr:
		target(e.X)
	case *syntax.TupleExpr:
		for _, one := range e.List {
			target(one)
		}
	case *syntax.ListExpr:
		for _, one := range e.List {
			target(one)
		}
	default:
		guardIn(reflect.ValueOf(e))
	}
}

// replace puts a guard in the place of an expression, if it needs one.
func replace(place reflect.Value) {
	if place.IsNil() {
		return
	}
	guardIn(place)
	var with syntax.Expr
	switch e := place.Interface().(type) {
	case *syntax.BinaryExpr:
		if guards[e.Op.String()] != nil {
			with = call(e.Op.String(), e.OpPos, e.X, e.Y)
		}
	case *syntax.SliceExpr:
		with = call(sliced, e.Lbrack, e)
	case *syntax.DotExpr:
		name := &syntax.Literal{Token: syntax.STRING, TokenPos: e.NamePos, Value: e.Name.Name}
		if growing[e.Name.Name] {
			with = call(member, e.Dot, e.X, name)
		} else if id, ok := e.X.(*syntax.Ident); !ok || id.Name != "my" {
			e.X = call(fieldGuard, e.Dot, e.X, name)
		}
	}
	if with != nil {
		place.Set(reflect.ValueOf(with))
	}
}

func call(guard string, at syntax.Position, args ...syntax.Expr) syntax.Expr {
	return &syntax.CallExpr{Fn: &syntax.Ident{NamePos: at, Name: guard}, Lparen: at, Args: args, Rparen: at}
}

// again is what a value is assigned to, as a value. What may do something when it is asked for is left out.
func again(e syntax.Expr) syntax.Expr {
	switch e := e.(type) {
	case *syntax.Ident:
		return &syntax.Ident{NamePos: e.NamePos, Name: e.Name}
	case *syntax.Literal:
		return e
	case *syntax.DotExpr:
		return &syntax.DotExpr{X: again(e.X), Dot: e.Dot, NamePos: e.NamePos, Name: e.Name}
	case *syntax.IndexExpr:
		return &syntax.IndexExpr{X: again(e.X), Lbrack: e.Lbrack, Y: again(e.Y), Rbrack: e.Rbrack}
	}
	return &syntax.Ident{NamePos: syntax.Start(e), Name: "None"}
}
