package slips

import (
	"slices"
	"strings"

	"go.starlark.net/resolve"
	"go.starlark.net/syntax"

	"lockstep/internal/recipe/instrument"
)

// kinds is a set of the kinds of values that an expression may have. It may be too large, but never too small.
type kinds uint16

const (
	text kinds = 1 << iota
	number
	boolean
	names // a list of strings
	list  // any other list
	stat
	watch
	fired // a watch or subscription that "wait" has returned
	function
	none
	lost
	other

	anything = other<<1 - 1
)

// mayEqual reports whether a value of one of the kinds a can equal a value of one of the kinds b.
func mayEqual(a, b kinds) bool {
	for _, group := range []kinds{names | list, watch | fired} {
		if a&group != 0 {
			a |= group
		}
	}
	return a&b != 0 || a&other != 0 || b&other != 0 // an error or a connection state equals its name
}

var kindKeys = map[kinds]string{text: "string", number: "number", boolean: "boolean", names: "list", list: "list",
	names | list: "list", stat: "stat", watch: "watch", fired: "source", function: "function"}

// String returns an English phrase such as "a stat or None", or "" if the set has no short name.
func (k kinds) String() string {
	switch {
	case k == none:
		return "None"
	case k == lost:
		return "LOST"
	case kindKeys[k] != "":
		return messages.English().T("value." + kindKeys[k])
	case k&lost != 0 && (k&^lost).String() != "":
		return messages.English().T("value.or-lost", "text", k&^lost)
	case k&none != 0 && kindKeys[k&^none] != "":
		return messages.English().T("value.or-none", "text", k&^none)
	}
	return ""
}

// The results of the built-ins that every service has, of ZooKeeper's, and of the methods of strings and lists.
var (
	commonResults = map[string]kinds{"unique": text, "wait": fired | none, "pause": none, "clock": number, "len": number,
		"int": number, "str": text, "bool": boolean, "any": boolean, "all": boolean, "sorted": list, "list": list}
	zooKeeperResults = map[string]kinds{"create": text | none, "delete": boolean, "exists": stat | none, "watch": watch,
		"children": names, "get_children": names, "by_number": names, "sync": boolean}
	methodResults = map[string]kinds{"index": number, "find": number, "startswith": boolean, "endswith": boolean,
		"split": names, "rsplit": names, "strip": text, "lstrip": text, "rstrip": text, "replace": text, "format": text,
		"lower": text, "upper": text, "removeprefix": text, "removesuffix": text, "zfill": text}
	constants = map[string]kinds{"None": none, "True": boolean, "False": boolean, "LOST": lost}
)

func (c *checker) kindsOf(e syntax.Expr) kinds {
	switch e := instrument.Unparen(e).(type) {
	case *syntax.Literal:
		return map[syntax.Token]kinds{syntax.STRING: text, syntax.INT: number, syntax.FLOAT: number, syntax.BYTES: anything}[e.Token]
	case *syntax.ListExpr:
		return list
	case *syntax.LambdaExpr:
		return function
	case *syntax.Ident:
		return c.kindsOfName(e)
	case *syntax.DotExpr:
		return c.kindsOfField(e)
	case *syntax.CallExpr:
		return c.kindsOfCall(e.Fn, e.Args)
	case *syntax.CondExpr:
		return c.kindsOf(e.True) | c.kindsOf(e.False)
	case *syntax.BinaryExpr:
		return c.kindsOfOperation(e)
	case *syntax.UnaryExpr:
		if e.Op == syntax.NOT {
			return boolean
		}
	case *syntax.IndexExpr:
		return c.kindsOfElements(e.X)
	case *syntax.SliceExpr:
		if k := c.kindsOf(e.X) &^ (none | lost); k == text || k == names { // slicing None or LOST fails
			return k
		}
	}
	return anything
}

func (c *checker) kindsOfName(id *syntax.Ident) kinds {
	switch name := builtinName(id); {
	case constants[name] != 0:
		return constants[name]
	case name != "" && name == strings.ToLower(name), c.functionOf(id) != nil: // the other constants are in upper case
		return function
	case name != "", scopeOf(id) == resolve.Global: // a setting can be overridden, or come from another file
		return anything
	}
	return c.kindsOfVariable(c.of(id))
}

func (c *checker) kindsOfField(dot *syntax.DotExpr) kinds {
	if !isNamed(dot.X, "my") || !c.IsAlone {
		return anything
	}
	return c.kindsOfVariable(c.of(dot)) | none // until it is set
}

func (c *checker) kindsOfVariable(v *variable) kinds {
	if !v.isAssigned() || v.isOpen || v.def != nil {
		return anything
	}
	if v.kinds == 0 {
		v.kinds = anything // in case its value depends on itself
		var all kinds
		for _, value := range v.values {
			all |= c.kindsOf(value)
		}
		for _, sequence := range v.elements {
			all |= c.kindsOfElements(sequence)
		}
		v.kinds = all
	}
	return v.kinds
}

func (c *checker) kindsOfElements(sequence syntax.Expr) kinds {
	if c.kindsOf(sequence)&^(none|lost) == names && c.IsAlone && c.hasPlainLists() {
		return text
	}
	return anything
}

func (c *checker) kindsOfOperation(e *syntax.BinaryExpr) kinds {
	if instrument.IsTest(e.Op) {
		return boolean
	}
	switch left := c.kindsOf(e.X); {
	case e.Op == syntax.AND, e.Op == syntax.OR:
		return left | c.kindsOf(e.Y)
	case left == text && (e.Op == syntax.PLUS || e.Op == syntax.PERCENT) && !c.CoercesSQL:
		return text
	case left == number && (e.Op == syntax.PLUS || e.Op == syntax.MINUS) && !c.CoercesSQL:
		return number
	}
	return anything
}

func (c *checker) kindsOfCall(fn syntax.Expr, args []syntax.Expr) kinds {
	if def := c.functionOf(fn); def != nil {
		return c.kindsReturned(def)
	}
	if method := c.methodName(fn); methodResults[method] != 0 {
		return methodResults[method]
	}
	switch name := builtinName(fn); {
	case slices.ContainsFunc(args, instrument.IsSpread): // it may hold an option that changes the result
		return anything
	case name == "attempt" && len(args) > 0:
		return c.kindsOfCall(args[0], args[1:]) | lost
	case name == "retry" && len(args) > 0 && slices.ContainsFunc(args, isKeyword): // its deadline may pass
		return c.kindsOfCall(args[0], args[1:]) | lost
	case name == "retry" && len(args) > 0:
		return orAnything(c.kindsOfCall(args[0], args[1:]) &^ lost)
	case commonResults[name] != 0:
		return commonResults[name]
	case c.IsZooKeeper && name == "get" && len(args) == 1:
		return text | none
	case c.IsZooKeeper:
		return orAnything(zooKeeperResults[name])
	}
	return anything
}

func orAnything(k kinds) kinds {
	if k == 0 {
		return anything
	}
	return k
}

func isKeyword(arg syntax.Expr) bool {
	b, ok := arg.(*syntax.BinaryExpr)
	return ok && b.Op == syntax.EQ
}

// methodName returns the name of the method that fn selects, or "" if fn is no method or may be a field of "my".
func (c *checker) methodName(fn syntax.Expr) string {
	if dot, ok := fn.(*syntax.DotExpr); ok && c.IsAlone && !c.of(dot).isAssigned() {
		return dot.Name.Name
	}
	return ""
}

func (c *checker) kindsReturned(def *syntax.DefStmt) kinds {
	if known := c.results[def]; known != 0 {
		return known
	}
	c.results[def] = anything // in case it calls itself
	var all kinds
	if MayComplete(def.Body) {
		all = none
	}
	for _, r := range Returns(def.Body) {
		if r.Result == nil {
			all |= none
		} else {
			all |= c.kindsOf(r.Result)
		}
	}
	c.results[def] = orAnything(all)
	return c.results[def]
}
