package instrument

import (
	"slices"

	"go.starlark.net/resolve"
	"go.starlark.net/syntax"
)

// Program is the set of resolved files that make up a recipe. Its analyses ignore the order of statements, and err on
// the side of reporting that a value can be observed.
type Program struct {
	files     []*syntax.File
	functions map[slot][]*syntax.DefStmt // the definitions that a name may refer to, if it can refer to nothing else
	aliases   [][2]slot                  // pairs of a loaded name and its original
}

// slot is a place that holds a value: a variable, a field or the result of a function. Globals and fields are
// identified by name alone.
type slot struct {
	Site
	name string
}

func variableSlot(id *syntax.Ident) slot {
	if b, ok := id.Binding.(*resolve.Binding); ok && b.First != nil && b.Scope != resolve.Global {
		return slot{Site: SiteOf(b.First.NamePos)}
	}
	return slot{name: id.Name}
}

func fieldSlot(name string) slot { return slot{name: "." + name} }

func resultSlot(def *syntax.DefStmt) slot { return slot{SiteOf(def.Def), "return"} }

// NewProgram returns the program that consists of the given files. It does not modify them.
func NewProgram(files []*syntax.File) *Program {
	p := &Program{files: files, functions: map[slot][]*syntax.DefStmt{}}
	assigned := map[slot]bool{}
	assign := func(targets ...syntax.Expr) {
		for _, t := range targets {
			if id := parameterName(t); id != nil {
				assigned[variableSlot(id)] = true
			}
		}
	}
	p.eachStatement(func(s syntax.Stmt, _ *syntax.DefStmt) {
		switch s := s.(type) {
		case *syntax.DefStmt:
			p.functions[variableSlot(s.Name)] = append(p.functions[variableSlot(s.Name)], s)
			assign(s.Params...)
		case *syntax.AssignStmt:
			assign(Targets(s.LHS)...)
		case *syntax.ForStmt:
			assign(Targets(s.Vars)...)
		case *syntax.LoadStmt:
			for i, to := range s.To {
				p.aliases = append(p.aliases, [2]slot{{name: to.Name}, {name: s.From[i].Name}})
			}
		}
	})
	for range files { // a name may be loaded through every file
		for _, a := range p.aliases {
			assigned[a[0]] = assigned[a[0]] || assigned[a[1]]
			for _, def := range p.functions[a[1]] {
				if !slices.Contains(p.functions[a[0]], def) {
					p.functions[a[0]] = append(p.functions[a[0]], def)
				}
			}
		}
	}
	for s, yes := range assigned {
		if yes {
			delete(p.functions, s)
		}
	}
	return p
}

// eachStatement calls visit for every statement and the function that contains it, which is nil at the top level.
func (p *Program) eachStatement(visit func(syntax.Stmt, *syntax.DefStmt)) {
	var walk func([]syntax.Stmt, *syntax.DefStmt)
	walk = func(body []syntax.Stmt, def *syntax.DefStmt) {
		for _, s := range body {
			switch visit(s, def); s := s.(type) {
			case *syntax.DefStmt:
				walk(s.Body, s)
			case *syntax.IfStmt:
				walk(s.True, def)
				walk(s.False, def)
			case *syntax.WhileStmt:
				walk(s.Body, def)
			case *syntax.ForStmt:
				walk(s.Body, def)
			}
		}
	}
	for _, f := range p.files {
		walk(f.Stmts, nil)
	}
}

// definitions returns the functions that e may name, or nil if it is not known to name one.
func (p *Program) definitions(e syntax.Expr) []*syntax.DefStmt {
	if id, ok := e.(*syntax.Ident); ok {
		return p.functions[variableSlot(id)]
	}
	return nil
}

// builtinName returns the name of the built-in that e refers to, or "".
func builtinName(e syntax.Expr) string {
	if id, ok := e.(*syntax.Ident); ok {
		if b, ok := id.Binding.(*resolve.Binding); ok && (b.Scope == resolve.Predeclared || b.Scope == resolve.Universal) {
			return id.Name
		}
	}
	return ""
}

// parameterName returns the variable of a parameter with or without a default. It returns nil for *args and **kwargs.
func parameterName(param syntax.Expr) *syntax.Ident {
	if b, ok := param.(*syntax.BinaryExpr); ok {
		param = b.X
	}
	id, _ := param.(*syntax.Ident)
	return id
}

// SplitArgument returns the keyword of an argument, or "" if it has none, and its value.
func SplitArgument(arg syntax.Expr) (keyword string, value syntax.Expr) {
	if b, ok := arg.(*syntax.BinaryExpr); ok && b.Op == syntax.EQ {
		return b.X.(*syntax.Ident).Name, b.Y
	}
	return "", arg
}

// IsSpread reports whether an argument or parameter has the form *x or **x.
func IsSpread(e syntax.Expr) bool {
	u, ok := e.(*syntax.UnaryExpr)
	return ok && (u.Op == syntax.STAR || u.Op == syntax.STARSTAR)
}

// parameterFor returns the parameter that receives args[i], or nil if that is not known.
func parameterFor(params, args []syntax.Expr, i int) *syntax.Ident {
	if slices.ContainsFunc(params, IsSpread) || slices.ContainsFunc(args, IsSpread) {
		return nil
	}
	keyword, _ := SplitArgument(args[i])
	for k, param := range params {
		if id := parameterName(param); id.Name == keyword || keyword == "" && k == i {
			return id
		}
	}
	return nil
}

func isStringLiteral(e syntax.Expr) bool {
	l, ok := e.(*syntax.Literal)
	return ok && l.Token == syntax.STRING
}

// Unparen returns e without any enclosing parentheses.
func Unparen(e syntax.Expr) syntax.Expr {
	if p, ok := e.(*syntax.ParenExpr); ok {
		return Unparen(p.X)
	}
	return e
}
