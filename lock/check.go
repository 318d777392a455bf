package lock

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"unicode/utf8"

	"go.starlark.net/resolve"
	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/database"
	"lockstep/internal/textfile"
	"lockstep/mistake"
	"lockstep/redis/lua"
)

// check finds what can be found before a script runs: names that nothing has, fields of my that nothing sets, and calls
// that cannot be right.
func (m *module) check() error {
	words := vocabulary[m.on]
	known := func(name string) bool { return words[name] != nil || guards[name] != nil }
	if err := resolve.File(m.tree, known, isConstant); err != nil {
		return mistake.Tidy(m.unresolved(err, m.names()))
	}
	var all mistake.Errors
	complain := func(at syntax.Position, err error) {
		elsewhere, ok := err.(*mistake.Error)
		if !ok {
			elsewhere = m.fault(at, err)
		}
		all = append(all, elsewhere)
	}
	var reads []*syntax.Ident
	syntax.Walk(m.tree, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.AssignStmt:
			m.sets(n.LHS)
		case *syntax.ForStmt:
			m.sets(n.Vars)
		case *syntax.DotExpr:
			if id, ok := n.X.(*syntax.Ident); ok && id.Name == "my" {
				reads = append(reads, n.Name)
			} else if name := n.Name.Name; name == "format" || name == "replace" { // their results can be arbitrarily large
				complain(n.Name.NamePos, problem(".%s is not supported; %s", name, hintFor("name."+name)))
			}
		case *syntax.CallExpr:
			for _, a := range n.Args {
				if u, ok := a.(*syntax.UnaryExpr); ok && (u.Op == syntax.STAR || u.Op == syntax.STARSTAR) {
					complain(u.OpPos, problem("argument unpacking with %v is not supported; pass each argument separately", u.Op))
					return true
				}
			}
			if w := m.word(n.Fn); w != nil {
				w.examine(m, n.Args, syntax.End(n.Fn), complain)
			}
		}
		return true
	})
	for _, f := range reads {
		if !m.fields[f.Name] {
			w := wrong("my."+f.Name+" is never assigned", "one of my."+strings.Join(keys(m.fields), ", my."))
			if near := mistake.Nearest(f.Name, keys(m.fields)); near != "" {
				w.suggestion = "my." + near
			}
			if hint := m.hint(f.Name); hint != "" {
				w = problem("%s; %s", w.found, hint)
			}
			complain(f.NamePos, w)
		}
	}
	return mistake.Tidy(all)
}

func isConstant(name string) bool { return name == "None" || name == "True" || name == "False" }

// sets notes the fields of my that are assigned to.
func (m *module) sets(to syntax.Expr) {
	switch to := to.(type) {
	case *syntax.DotExpr:
		if id, ok := to.X.(*syntax.Ident); ok && id.Name == "my" {
			m.fields[to.Name.Name] = true
		}
	case *syntax.ParenExpr:
		m.sets(to.X)
	case *syntax.TupleExpr:
		for _, one := range to.List {
			m.sets(one)
		}
	case *syntax.ListExpr:
		for _, one := range to.List {
			m.sets(one)
		}
	}
}

// word is the word that an expression stands for, nil if it is something else.
func (m *module) word(e syntax.Expr) *word {
	id, ok := e.(*syntax.Ident)
	if !ok {
		return nil
	}
	if b, ok := id.Binding.(*resolve.Binding); !ok || b.Scope != resolve.Predeclared {
		return nil
	}
	w, _ := vocabulary[m.on][id.Name].(*word)
	return w
}

// value is what an expression is known to be before the run, nil if it is not.
func (m *module) value(e syntax.Expr) starlark.Value {
	switch e := e.(type) {
	case *syntax.Literal:
		switch v := e.Value.(type) {
		case string:
			return starlark.String(v)
		case int64:
			return starlark.MakeInt64(v)
		case float64:
			return starlark.Float(v)
		}
	case *syntax.Ident:
		if b, ok := e.Binding.(*resolve.Binding); ok && b.Scope == resolve.Predeclared && guards[e.Name] == nil {
			return predeclared[m.on][e.Name]
		} else if ok && b.Scope == resolve.Universal {
			return starlark.Universe[e.Name]
		} else if t, known := m.texts[e.Name]; known && ok && b.Scope == resolve.Global {
			return starlark.String(t.Value.(string))
		}
	}
	return nil
}

// lua finds what is wrong with a text in Lua, where it stands.
func (m *module) lua(e syntax.Expr) error {
	t := m.text(e)
	var no *lua.Error
	if _, err := lua.Read(t.Value.(string)); !errors.As(err, &no) {
		return nil
	}
	if lines := strings.Split(t.Value.(string), "\n"); no.Line >= 1 && no.Line <= len(lines) {
		// Lua counts columns in bytes.
		line := lines[no.Line-1]
		at := min(no.Column-1, len(line))
		column := 1 + utf8.RuneCountInString(line[:at])
		if l, i := textfile.FindLookalike(line[at:]); i == 0 {
			return t.within(no.Line, column, problem("Lua syntax error: %s", l.Message()))
		}
	}
	if no.Open.Word != "" {
		return t.within(no.Open.Line, no.Open.Column, notLua(no))
	}
	return t.within(no.Line, no.Column, notLua(no))
}

// sql checks a statement, given the arguments that follow it.
func (m *module) sql(e syntax.Expr, args []syntax.Expr) error {
	if i := slices.IndexFunc(args, isDriverStyle); i >= 0 {
		return m.fault(syntax.Start(args[i]), problem("%s", hints.T("sql.parameters")))
	}
	table := ""
	if known, ok := m.texts["table"]; ok {
		table = known.Value.(string)
	} else if m.declared("service") == nil || slices.Contains(m.names(), "table") {
		return nil // only the run knows the table
	}
	values := slices.DeleteFunc(slices.Clone(args), func(a syntax.Expr) bool {
		keyword, _ := splitArgument(a)
		return keyword != ""
	})
	t := m.text(e)
	at, err := database.Check(table, t.Value.(string), len(values))
	if err == nil {
		return nil
	}
	f := sqlProblem(err)
	if !f.unsupported && table != "" {
		f = problem("invalid SQL: %v (the table is %q)", err, table)
	}
	if l, i := textfile.FindLookalike(err.Error()); i >= 0 {
		f = problem("invalid SQL: %s", l.Message())
	}
	before := t.Value.(string)[:at]
	line := strings.LastIndex(before, "\n")
	return t.within(strings.Count(before, "\n")+1, len([]rune(before[line+1:]))+1, f)
}

// text is the one that an expression is known to be.
func (m *module) text(e syntax.Expr) text {
	if l, ok := e.(*syntax.Literal); ok {
		return text{m.Source, l}
	}
	return m.texts[e.(*syntax.Ident).Name]
}

// within is what is wrong at a place of the text.
func (t text) within(line, column int, f *flaw) error {
	at := t.TokenPos
	if !strings.Contains(t.Raw, `\`) { // else nobody knows how the text was written
		if line == 1 {
			quote := strings.IndexAny(t.Raw, `"'`)
			column += int(at.Col) - 1 + len(t.Raw) - len(strings.TrimLeft(t.Raw[quote:], t.Raw[quote:quote+1]))
		}
		at = syntax.MakePosition(nil, at.Line+int32(line)-1, int32(column))
	}
	return t.fault(at, f)
}

// names are all that a script can use.
func (m *module) names() []string {
	names := append(keys(vocabulary[m.on]), "None", "True", "False")
	names = append(names, keys(guards)...)
	syntax.Walk(m.tree, func(n syntax.Node) bool {
		if id, ok := n.(*syntax.Ident); ok && id.Binding != nil && id.Binding.(*resolve.Binding).Scope != resolve.Undefined {
			names = append(names, id.Name)
		}
		return true
	})
	slices.Sort(names)
	return slices.Compact(names)
}

// hint returns advice on a name from the client libraries of the module's service, or "".
func (m *module) hint(name string) string { return hintFor(serviceWords[m.on] + ".name." + name) }

// unknown says that there is no such name, and what there is instead.
func (m *module) unknown(name string, names []string) *flaw {
	if f := unknownRedisName(m.on, name); f != nil {
		return f
	}
	if hint := cmp.Or(m.hint(name), hintFor("name."+name)); hint != "" {
		return problem("undefined: %s; %s", name, hint)
	}
	if slices.Contains(catchable[m.on], canonicalErrorName(name)) {
		return problem("undefined: %s; %s", name, hints.T("error.unquoted", "name", name))
	}
	for on, words := range vocabulary {
		if words[name] != nil {
			return problem("undefined: %s; this built-in requires service = %q, but the recipe uses %v", name, serviceWords[on], m.on)
		}
	}
	w := problem("undefined: %s", name)
	w.suggestion = mistake.Nearest(name, names)
	if hint := m.receiverHint(name); hint != "" && (w.suggestion == "" || len(name) <= 2 || vocabulary[m.on][w.suggestion] != nil) {
		return problem("undefined: %s; %s", name, hint)
	}
	return w
}

// receiverHint returns advice for a name that is used like the client object of a library, as in zk.create, or "".
func (m *module) receiverHint(name string) (hint string) {
	syntax.Walk(m.tree, func(n syntax.Node) bool {
		if dot, ok := n.(*syntax.DotExpr); ok && hint == "" {
			if id, ok := dot.X.(*syntax.Ident); ok && id.Name == name {
				method := dot.Name.Name
				if hint = m.hint(method); hint == "" && vocabulary[m.on][method] != nil {
					hint = hints.T("receiver", "function", method)
				}
			}
		}
		return true
	})
	return hint
}

func keys[V any](m map[string]V) []string {
	names := make([]string, 0, len(m))
	for n := range m {
		names = append(names, n)
	}
	slices.Sort(names)
	return names
}
