package recipe

import (
	"strconv"

	"go.starlark.net/resolve"
	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// link looks up the built-ins that a file uses and binds their constant arguments, so that the interpreter need not do
// so on every call. It returns the resulting values, keyed by name. It also adds a load statement to the file, which
// imports those values from the module named by linkedModule.
func (m *module) link() starlark.StringDict {
	linked := starlark.StringDict{}
	syntax.Walk(m.tree, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.CallExpr:
			if fn := m.withConstants(n); fn != nil {
				name := fn.name + "#" + strconv.Itoa(len(linked))
				linked[name] = fn
				n.Fn, n.Args = &syntax.Ident{NamePos: syntax.Start(n), Name: name}, nil
			}
		case *syntax.Ident:
			if b, ok := n.Binding.(*resolve.Binding); ok && b.Scope == resolve.Predeclared {
				linked[n.Name] = predeclared[m.service][n.Name]
			}
		}
		return true
	})
	top := syntax.MakePosition(&m.File, 1, 1)
	load := &syntax.LoadStmt{Load: top, Module: &syntax.Literal{Value: m.linkedModule()}, Rparen: top}
	for _, name := range linked.Keys() {
		load.To = append(load.To, &syntax.Ident{NamePos: top, Name: name})
	}
	load.From = load.To
	m.tree.Stmts = append([]syntax.Stmt{load}, m.tree.Stmts...)
	return linked
}

// linkedModule returns the module name under which the results of [module.link] are loaded. It is the file's own name,
// which no load statement in the source can use.
func (m *module) linkedModule() string { return m.File }

// withConstants returns the built-in that a call refers to, with its arguments bound. It returns nil unless all
// arguments are valid positional constants.
func (m *module) withConstants(call *syntax.CallExpr) *builtin {
	fn := m.builtinOf(call.Fn)
	if fn == nil || len(call.Args) == 0 {
		return nil
	}
	args := make(starlark.Tuple, len(call.Args))
	for i, e := range call.Args {
		if l, ok := e.(*syntax.Literal); ok && l.Token == syntax.BYTES {
			return nil // constantValue would return it as a string
		}
		if args[i] = m.constantValue(e); args[i] == nil {
			return nil
		}
	}
	a, err := fn.bind(args, nil)
	if err != nil {
		return nil
	}
	return &builtin{fn.builtinDef, a}
}
