package recipe

import (
	"math"
	"slices"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// Modes returns the values of my.mode that the recipe distinguishes from the default. If the recipe declares its modes,
// Modes returns those. Otherwise it infers them, starting with [Recipe.ComparedModes]. It
// then tries every other string in the source as a mode, and adds the string if the recipe's "share" function returns a
// new number of permits for it.
func (r *Recipe) Modes() []string {
	modes := r.DeclaredModes()
	if modes != nil || !r.Mentions(".mode") {
		return modes
	}
	var literals []string
	r.walk(func(n syntax.Node) {
		if n, ok := n.(*syntax.Literal); ok {
			literals = append(literals, r.stringConstants(n)...)
		}
	})
	modes = r.ComparedModes()
	shares := map[string]bool{"": true, r.permitsFor(""): true}
	for i, mode := range slices.Concat(modes, literals) {
		if share := r.permitsFor(mode); !shares[share] {
			shares[share] = true
			if i >= len(modes) && !slices.Contains(modes, mode) {
				modes = append(modes, mode)
			}
		}
	}
	return modes
}

// DeclaredModes returns the value of the recipe's global "modes" if it is a list of strings, and nil otherwise.
func (r *Recipe) DeclaredModes() []string { return stringsOf(r.globals["modes"]) }

// Defines reports whether the recipe defines or loads a global name.
func (r *Recipe) Defines(name string) bool { return r.globals[name] != nil }

// stringConstants returns the non-empty strings that an expression contains, directly or in global variables.
func (r *Recipe) stringConstants(e syntax.Expr) (all []string) {
	syntax.Walk(e, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.Literal:
			if s, ok := n.Value.(string); ok {
				all = append(all, s)
			}
		case *syntax.Ident:
			if v := r.globals[n.Name]; v != nil {
				all = slices.Concat(all, stringsOf(v), stringsOf(starlark.Tuple{v}))
			}
		}
		return true
	})
	return slices.DeleteFunc(all, func(s string) bool { return s == "" })
}

// permitsFor calls the recipe's "share" function for a mode, outside any client, and returns the number of permits as a
// string. It returns "" if there is no such function, the call fails or its result is invalid.
func (r *Recipe) permitsFor(mode string) string {
	if !r.Defines("share") {
		return ""
	}
	v, err := starlark.Call(newThread(nil), r.globals["share"], starlark.Tuple{&clientVars{mode: mode}}, nil)
	if permits, _, ok := parseShare(v); err == nil && ok {
		return starlark.MakeInt(permits).String()
	}
	return ""
}

// parseShare interprets a result of the recipe's "share" function: a number of permits, or a list of resource names,
// which counts as one permit.
func parseShare(v starlark.Value) (permits int, resources []string, ok bool) {
	if n, isInt := v.(starlark.Int); isInt {
		count, small := n.Int64()
		return int(count), nil, small && count >= 0 && count <= math.MaxInt32
	}
	resources = stringsOf(v)
	return 1, resources, resources != nil
}

// Resources returns the resource names from the latest call of the recipe's "share" function. No two clients may hold
// the same resource.
func (l *Lock) Resources() []string { return l.resources }

// stringsOf returns the elements of a collection of strings, and nil for any other value.
func stringsOf(v starlark.Value) (all []string) {
	list, ok := v.(starlark.Iterable)
	if !ok {
		return nil
	}
	for x := range starlark.Elements(list) {
		s, ok := x.(starlark.String)
		if !ok {
			return nil
		}
		all = append(all, string(s))
	}
	return all
}

// IsSemaphore reports whether the recipe has several permits and no modes.
func (r *Recipe) IsSemaphore() bool { return r.Permits > 1 && r.Modes() == nil }
