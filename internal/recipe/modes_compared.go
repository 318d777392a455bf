package recipe

import (
	"fmt"
	"regexp"
	"slices"

	"lockstep/internal/recipe/instrument"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// ComparedModes returns the strings that the recipe compares with my.mode, in sorted order. It follows the mode through
// variables, fields and function calls, and into Lua scripts. The keys of a dict that the mode indexes also count.
func (r *Recipe) ComparedModes() (modes []string) {
	if !r.Mentions(".mode") {
		return nil
	}
	f := modeFinder{r.valueFlow(), r}
	for _, n := range f.nodes {
		switch n := n.(type) {
		case *syntax.BinaryExpr:
			if slices.Contains([]syntax.Token{syntax.EQL, syntax.NEQ, syntax.IN, syntax.NOT_IN}, n.Op) {
				modes = slices.Concat(modes, f.compared(n.X, n.Y), f.compared(n.Y, n.X))
			}
		case *syntax.IndexExpr:
			modes = append(modes, f.compared(n.Y, n.X)...)
		case *syntax.CallExpr:
			modes = slices.Concat(modes, f.comparedByMethod(n), f.comparedByScript(n))
		}
	}
	slices.Sort(modes)
	return slices.DeleteFunc(slices.Compact(modes), func(mode string) bool { return mode == "" })
}

type modeFinder struct {
	*valueFlow
	recipe *Recipe
}

func (f modeFinder) isMode(e syntax.Node) bool {
	return slices.ContainsFunc(f.origins(e), func(n syntax.Node) bool {
		field, ok := n.(*syntax.DotExpr)
		return ok && field.Name.Name == "mode"
	})
}

// compared returns the strings that other may be or contain, provided that subject may be the mode.
func (f modeFinder) compared(subject, other syntax.Expr) []string {
	if !f.isMode(subject) {
		return nil
	}
	all := f.strings(other)
	for _, member := range members(f.origins(other), dictKey) {
		all = append(all, f.strings(member)...)
	}
	return all
}

// strings returns the string constants that e may be. It includes the members of global collections, which may have
// been computed.
func (f modeFinder) strings(e syntax.Node) (all []string) {
	for _, n := range f.origins(e) {
		switch n := n.(type) {
		case *syntax.Literal:
			if s, ok := n.Value.(string); ok {
				all = append(all, s)
			}
		case *syntax.Ident:
			if v := f.recipe.globals[n.Name]; v != nil && bindingKey(n) == n.Name {
				all = slices.Concat(all, stringsOf(v), stringsOf(starlark.Tuple{v}))
			}
		}
	}
	return all
}

func (f modeFinder) comparedByMethod(call *syntax.CallExpr) []string {
	if method, ok := call.Fn.(*syntax.DotExpr); ok && len(call.Args) > 0 {
		switch method.Name.Name {
		case "get", "index", "count":
			return f.compared(call.Args[0], method.X)
		case "startswith", "endswith":
			return f.compared(method.X, call.Args[0])
		}
	}
	return nil
}

// comparedByScript returns the strings that a Lua script compares with the mode, if the call passes it a script, a list
// of keys and a list of arguments that includes the mode.
func (f modeFinder) comparedByScript(call *syntax.CallExpr) (all []string) {
	for i := 2; i < len(call.Args); i++ {
		_, args := instrument.SplitArgument(call.Args[i])
		for k, arg := range members(f.origins(args), dictKey) {
			if !f.isMode(arg) {
				continue
			}
			for _, script := range f.strings(call.Args[i-2]) {
				all = append(all, luaComparisons(script, k+1)...)
			}
		}
	}
	return all
}

// luaComparisons returns the strings that a script compares with ARGV[index], or with a variable that is set to it.
func luaComparisons(script string, index int) (all []string) {
	subject := fmt.Sprintf(`ARGV\[%d\]`, index)
	for _, alias := range regexp.MustCompile(`(\w+)\s*=\s*`+subject).FindAllStringSubmatch(script, -1) {
		subject += `|\b` + alias[1] + `\b`
	}
	const operator, literal = `\s*[=~]=\s*`, `["']([^"']*)["']`
	comparison := regexp.MustCompile(`(?:` + subject + `)` + operator + literal + `|` + literal + operator + `(?:` + subject + `)`)
	for _, match := range comparison.FindAllStringSubmatch(script, -1) {
		all = append(all, match[1]+match[2])
	}
	return all
}
