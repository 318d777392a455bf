package instrument

import (
	"slices"

	"go.starlark.net/syntax"
)

// call returns the contents of a call's result. A function that the analysis does not know may observe anything.
func (a *contentAnalysis) call(fn syntax.Expr, args []syntax.Expr) (c Contents) {
	if slices.ContainsFunc(args, IsSpread) {
		a.observe(everything)
	}
	name := builtinName(fn)
	if at, wraps := calleeIndexes[name]; wraps && at < len(args) {
		return a.call(args[at], slices.DeleteFunc(slices.Clone(args[at+1:]), func(arg syntax.Expr) bool {
			keyword, _ := SplitArgument(arg)
			return keyword == "until"
		}))
	}
	if name == "sorted" || name == "min" || name == "max" {
		return a.sort(name, args)
	}
	values := make([]Contents, len(args))
	for i, arg := range allElements(args) {
		values[i] = a.eval(*arg)
	}
	return a.apply(fn, args, values)
}

// calleeIndexes maps each built-in that calls a function with the remaining arguments to the position of that function.
var calleeIndexes = map[string]int{"attempt": 0, "retry": 0, "surely": 0, "background": 0, "catch": 1}

// apply is like call for arguments whose contents are known.
func (a *contentAnalysis) apply(fn syntax.Expr, args []syntax.Expr, values []Contents) (c Contents) {
	bind := func(params []syntax.Expr) {
		for i := range args {
			if param := parameterFor(params, args, i); param != nil {
				a.assign(param, values[i])
			} else {
				a.observe(everything)
			}
		}
	}
	switch fn := Unparen(fn).(type) {
	case *syntax.LambdaExpr:
		a.setDefaults(fn.Params)
		bind(fn.Params)
		return a.eval(fn.Body)
	case *syntax.DotExpr:
		if slices.Contains([]string{"create", "delete", "set_data", "check", "commit"}, fn.Name.Name) { // a transaction
			return a.eval(fn.X) | a.request(fn.Name.Name, args, values)
		}
		return a.method(fn.Name.Name, a.eval(fn.X), merge(values))
	}
	defs := a.definitions(fn)
	if defs == nil {
		return a.builtin(builtinName(fn), args, values)
	}
	for _, def := range defs {
		bind(def.Params)
		c |= a.slots[resultSlot(def)]
	}
	return c
}

func merge(values []Contents) (c Contents) {
	for _, v := range values {
		c |= v
	}
	return c
}

// sort analyzes a call of sorted, min or max.
func (a *contentAnalysis) sort(name string, args []syntax.Expr) (c Contents) {
	var key syntax.Expr
	for _, arg := range args {
		switch keyword, value := SplitArgument(arg); keyword {
		case "key":
			key = value
		case "reverse":
			a.use(a.eval(value))
		default:
			c |= a.eval(value)
		}
	}
	if key == nil {
		a.order(c)
	} else {
		a.order(a.apply(key, []syntax.Expr{&syntax.Ident{}}, []Contents{c}))
	}
	if name == "sorted" {
		c |= mutable
	}
	return c
}

func (a *contentAnalysis) builtin(name string, args []syntax.Expr, values []Contents) Contents {
	c := merge(values)
	switch name {
	case "fail", "print", "type", "transaction", "state", "watch_state", "stop":
		return 0
	case "unique":
		return Token
	case "len", "session_id", "wall_clock", "clock":
		return number
	case "pause", "deadline", "wait", "bool", "any", "all":
		a.use(c)
		return 0
	case "range", "abs", "pow", "sum":
		return a.use(c) | number
	case "str":
		return a.format(c)
	case "int":
		return a.parseInt(args, values)
	case "list", "tuple", "reversed", "zip":
		return c | mutable
	case "enumerate":
		a.use(merge(values[min(1, len(values)):]))
		return c | mutable | number
	case "dict":
		return a.combine(c) | mutable | dict
	case "by_number":
		return a.combine(c) | mutable
	}
	return a.request(name, args, values)
}

// parseInt analyzes a call of int.
func (a *contentAnalysis) parseInt(args []syntax.Expr, values []Contents) Contents {
	if len(args) == 0 {
		return number
	}
	if base, ok := args[len(args)-1].(*syntax.Literal); len(args) > 1 && (!ok || base.Value != int64(10)) {
		a.observe(merge(values))
	}
	c := a.combine(values[0])
	a.observe(c & Token)
	switch {
	case c&sequenceText != 0:
		return c&(counters|number) | sequenceNumber
	case a.textKnown && c&counters == 0, c&digits != 0:
		return c&counters | number
	}
	return c & (counters | number)
}

// request analyzes a call of a ZooKeeper built-in or of a method of a transaction.
func (a *contentAnalysis) request(name string, args []syntax.Expr, values []Contents) Contents {
	versionAt, hasVersion := map[string]int{"delete": 1, "check": 1, "set": 2, "set_data": 2}[name]
	for i, c := range values {
		switch keyword, _ := SplitArgument(args[i]); {
		case keyword == "version" || keyword == "" && hasVersion && i == versionAt:
			a.combine(c | Version)
		case keyword == "name" || keyword == "path" || keyword == "" && i == 0:
			a.combine(c | a.slots[znodeNames])
			if name == "create" || name == "ensure_path" {
				a.store(znodeNames, c)
			}
		case keyword == "ttl":
			a.use(c)
		default:
			a.store(znodeData, a.format(c))
		}
	}
	switch name {
	case "create", "ensure_path":
		return a.slots[znodeNames]
	case "children", "get_children", "watch_children", "commit":
		return a.slots[znodeNames] | mutable
	case "get", "watch_data":
		return a.slots[znodeData] | digits // a scenario may provide data too
	case "delete", "check", "set", "set_data", "exists", "watch", "sync":
		return 0
	}
	a.observe(everything)
	return 0
}

// method analyzes a call of a method of a string, list or dict.
func (a *contentAnalysis) method(name string, receiver, args Contents) Contents {
	switch name {
	case "startswith", "endswith", "remove":
		a.combine(receiver | args)
		return 0
	case "index", "rindex", "find", "rfind", "count":
		a.combine(receiver | args)
		return number
	case "isdigit", "isalpha", "isalnum", "clear":
		return 0
	case "append", "extend", "insert":
		a.store(heap, args)
		if name == "insert" {
			a.use(args)
		}
		return 0
	case "update", "setdefault":
		a.store(heap, args)
		return a.combine(receiver | args)
	case "get":
		return a.combine(receiver | args)
	case "pop":
		return a.combine(receiver | a.use(args))
	case "keys", "values", "items", "lower", "upper", "join":
		return receiver | args
	case "format":
		return receiver | a.format(args)
	case "strip", "lstrip", "rstrip":
		a.observe(args)
		return a.combine(receiver | args)
	case "replace", "removeprefix", "removesuffix", "partition", "rpartition":
		return a.combine(receiver | a.use(args)&^number)
	case "split", "rsplit":
		return a.combine(receiver|a.use(args)&^number) | mutable
	}
	a.observe(everything)
	return 0
}
