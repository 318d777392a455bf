package recipe

import (
	"cmp"
	"slices"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/text/mistake"
)

// fieldGuard is the name under which compiled recipes call requireField.
const fieldGuard = ".?"

// requireField takes a value and a field name. It returns the value if it has that field, and an error otherwise. Where
// possible it consults AttrNames instead of reading the field, because a read may block or have side effects.
func requireField(_ *starlark.Thread, args starlark.Tuple) (starlark.Value, error) {
	name := string(args[1].(starlark.String))
	if x, ok := args[0].(starlark.HasAttrs); ok {
		if !is[starlark.Iterable](x) && slices.Contains(x.AttrNames(), name) {
			return x, nil
		}
		if v, err := x.Attr(name); v != nil || err != nil {
			return x, err
		}
	}
	return nil, unknownField(args[0], name)
}

// unknownField returns the diagnostic for a field that v does not have. The diagnostic gives advice for that name or,
// if there is none, lists the valid fields.
func unknownField(v starlark.Value, name string) *diagnostic {
	f := diagnosticf("%s has no .%s field or method", v.Type(), name)
	if function, ok := v.(starlark.Callable); ok {
		f.found = describeValue(v) + " has no ." + name + " field or method; " + messages.English().T("argument.uncalled", "function", function.Name())
		f.invalid = true
		return f
	}
	if hint := hintFor("field." + name); hint != "" {
		f.found, f.invalid = f.found+"; "+hint, true
		return f
	}
	// A request returns one of these values instead of its usual result, so the lock has overlooked an outcome.
	f.invalid = !is[starlark.NoneType](v) && !isBool(v) && !is[lostReply](v) && !is[*caughtError](v)
	if hint := misplacedFieldHint(name); hint != "" && f.invalid {
		f.found += "; " + hint
		return f
	}
	if x, ok := v.(starlark.HasAttrs); ok {
		withoutGetter := strings.TrimPrefix(name, "get") // as in Java's getCzxid
		f.expected = mistake.Either(x.AttrNames())
		f.suggestion = cmp.Or(mistake.Nearest(name, x.AttrNames()), mistake.Nearest(withoutGetter, x.AttrNames()))
	}
	return f
}

// misplacedFieldHint returns advice for a field that belongs to a stat or to another language, or "" for any other.
func misplacedFieldHint(name string) string {
	if strings.HasSuffix(name, "zxid") && statFields[name] != nil {
		return hintFor("error.stat")
	}
	return hintFor("foreign." + name)
}

// mentionsField reports whether a file has an expression of the form x.name, which is the only way to read a field.
func (m *module) mentionsField(name string) (found bool) {
	syntax.Walk(m.tree, func(n syntax.Node) bool {
		dot, ok := n.(*syntax.DotExpr)
		found = found || ok && dot.Name.Name == name
		return !found
	})
	return found
}
