package recipe

import (
	"math"
	"math/big"
	"slices"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// This file provides Starlark's standard functions and methods within the limits of bounds.go.

// standardFunctions returns the guarded standard functions. It omits "getattr", "hasattr" and "dir", because the model
// checker must know from the source which fields a recipe reads. It adds Python's "pow" and "sum".
func standardFunctions() starlark.StringDict {
	all := starlark.StringDict{"pow": starlark.NewBuiltin("pow", pow), "sum": guardBuiltin(starlark.NewBuiltin("sum", sum))}
	for _, name := range []string{"abs", "all", "any", "bool", "bytes", "chr", "dict", "enumerate", "float", "hash", "int", "len", "list",
		"max", "min", "ord", "range", "repr", "reversed", "sorted", "str", "tuple", "zip"} {
		all[name] = guardBuiltin(starlark.Universe[name].(*starlark.Builtin))
	}
	for _, name := range []string{"sorted", "min"} {
		all[name] = reportingOrder(all[name].(*starlark.Builtin))
	}
	all["print"] = starlark.NewBuiltin("print", printValues)
	all["type"] = starlark.NewBuiltin("type", typeName)
	return all
}

// costlyMethods is the set of string, list and dict methods whose cost may grow with the receiver or the arguments.
var costlyMethods = func() map[string]bool {
	all := map[string]bool{"zfill": true}
	for _, v := range []starlark.HasAttrs{starlark.String(""), &starlark.List{}, &starlark.Dict{}} {
		for _, name := range v.AttrNames() {
			all[name] = true
		}
	}
	for _, name := range []string{"append", "clear", "popitem"} {
		delete(all, name)
	}
	return all
}()

// guardedAttr evaluates x.name, given x and name. If the result is one of Starlark's own methods, it returns a guarded
// version.
func guardedAttr(_ *starlark.Thread, args starlark.Tuple) (v starlark.Value, err error) {
	name := string(args[1].(starlark.String))
	if name == "zfill" && is[starlark.String](args[0]) {
		return starlark.NewBuiltin(name, zfill).BindReceiver(args[0]), nil
	}
	if x, ok := args[0].(starlark.HasAttrs); ok {
		v, err = x.Attr(name)
	}
	if v == nil && err == nil {
		return nil, unknownField(args[0], name)
	}
	if b, ok := v.(*starlark.Builtin); ok && !is[*childNames](b.Receiver()) {
		return guardBuiltin(b).BindReceiver(args[0]), err
	}
	return v, err
}

// guardBuiltin wraps b so that each call is charged for its cost.
func guardBuiltin(b *starlark.Builtin) *starlark.Builtin {
	return starlark.NewBuiltin(b.Name(), func(t *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple, kwargs []starlark.Tuple) (starlark.Value, error) {
		if err := chargeSteps(t, callCost(b, args, kwargs)); err != nil {
			return nil, err
		}
		return b.CallInternal(t, args, kwargs)
	})
}

// callCost returns the number of steps to charge for a call of a standard function or method.
func callCost(b *starlark.Builtin, args starlark.Tuple, kwargs []starlark.Tuple) int {
	receiver := 0
	if r := b.Receiver(); r != nil {
		receiver = shallowSize(r)
	}
	text, _ := b.Receiver().(starlark.String)
	switch b.Name() {
	case "len", "bool", "range":
		return 0
	case "get", "pop", "setdefault": // only the key is traversed
		return totalSize(args[:min(1, len(args))])
	case "str", "repr", "sorted", "min", "max", "index", "remove", "dict", "update":
		return receiver + totalSize(args)
	case "join":
		return receiver + totalSize(args) + receiver*totalLength(args)
	case "format": // any field may print any argument
		return receiver + strings.Count(string(text), "{")*max(totalSize(args), totalSize(slices.Concat(kwargs...)))
	case "replace":
		if len(args) >= 2 {
			old, _ := starlark.AsString(args[0])
			replacement, _ := starlark.AsString(args[1])
			return receiver + min(maxSteps, strings.Count(string(text), old))*(1+len(replacement)/16)
		}
	case "elems", "elem_ords", "codepoints", "codepoint_ords":
		return len(text)
	}
	return receiver + totalLength(args)
}

// totalSize returns the sum of the values' deep sizes.
func totalSize(values starlark.Tuple) (steps int) {
	for _, v := range values {
		steps += deepSize(v, maxSteps-steps, 0)
	}
	return steps
}

// totalLength returns the sum of the values' shallow sizes.
func totalLength(values starlark.Tuple) (steps int) {
	for _, v := range values {
		steps += shallowSize(v)
	}
	return steps
}

func typeName(_ *starlark.Thread, b *starlark.Builtin, args starlark.Tuple, kwargs []starlark.Tuple) (starlark.Value, error) {
	var v starlark.Value
	if err := starlark.UnpackPositionalArgs(b.Name(), args, kwargs, 1, &v); err != nil {
		return nil, err
	}
	if is[*childNames](v) {
		return starlark.String("list"), nil
	}
	return starlark.String(v.Type()), nil
}

func sum(_ *starlark.Thread, b *starlark.Builtin, args starlark.Tuple, kwargs []starlark.Tuple) (total starlark.Value, err error) {
	var items starlark.Iterable
	total = starlark.MakeInt(0)
	if err := starlark.UnpackArgs(b.Name(), args, kwargs, "iterable", &items, "start?", &total); err != nil {
		return nil, err
	}
	for item := range starlark.Elements(items) {
		if item = boolAsInt(item); !isNumber(item) {
			return nil, diagnosticf("sum needs numbers, but got %s", describeValue(item))
		}
		if total, err = starlark.Binary(syntax.PLUS, total, item); err != nil {
			return nil, err
		}
	}
	return total, nil
}

func pow(t *starlark.Thread, b *starlark.Builtin, args starlark.Tuple, kwargs []starlark.Tuple) (starlark.Value, error) {
	var x, y starlark.Value
	if err := starlark.UnpackPositionalArgs(b.Name(), args, kwargs, 2, &x, &y); err != nil {
		return nil, err
	}
	if !isNumber(x) || !isNumber(y) {
		return nil, diagnosticf("invalid operation: pow(%s, %s)", x.Type(), y.Type())
	}
	base, _ := starlark.AsFloat(x)
	exponent, _ := starlark.AsFloat(y)
	n, ok := x.(starlark.Int)
	if !ok || !is[starlark.Int](y) || exponent < 0 {
		return starlark.Float(math.Pow(base, exponent)), nil
	}
	bits := float64(max(1, n.BigInt().BitLen())) * exponent
	if err := chargeSteps(t, int(min(bits, maxSteps+1))); err != nil {
		return nil, err
	}
	return starlark.MakeBigInt(new(big.Int).Exp(n.BigInt(), big.NewInt(int64(exponent)), nil)), nil
}

// zfill implements Python's string method, which pads a number with zeros. Sequence numbers are written that way.
func zfill(t *starlark.Thread, b *starlark.Builtin, args starlark.Tuple, kwargs []starlark.Tuple) (starlark.Value, error) {
	var width int32
	if err := starlark.UnpackPositionalArgs(b.Name(), args, kwargs, 1, &width); err != nil {
		return nil, err
	}
	sign, digits := "", string(b.Receiver().(starlark.String))
	padding := max(0, int(width)-len(digits))
	if err := chargeSteps(t, (len(digits)+padding)/16); err != nil {
		return nil, err
	}
	if strings.HasPrefix(digits, "-") || strings.HasPrefix(digits, "+") {
		sign, digits = digits[:1], digits[1:]
	}
	return starlark.String(sign + strings.Repeat("0", padding) + digits), nil
}
