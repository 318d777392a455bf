package recipe

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"go.starlark.net/resolve"
	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/database"
	"lockstep/internal/recipe/instrument"
	"lockstep/internal/redis/lua"
	"lockstep/internal/text/mistake"
	"lockstep/internal/text/textfile"
)

// check reports the lines that are invalid in every run: those with an undefined name, and calls that a built-in cannot
// accept. A mistake that is only likely belongs in [module.warnings], because an error would reject a correct lock.
func (m *module) check() error {
	builtins := serviceBuiltins[m.service]
	known := func(name string) bool { return builtins[name] != nil || guards[name] != nil }
	resolveErr := resolve.File(m.tree, known, isConstant)
	var all mistake.Errors
	report := func(at syntax.Position, err error) {
		located, ok := err.(*mistake.Error)
		if !ok {
			located = m.errorAt(at, err)
		}
		all = append(all, located)
	}
	syntax.Walk(m.tree, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.AssignStmt:
			m.recordFields(n.LHS)
		case *syntax.ForStmt:
			m.recordFields(n.Vars)
		case *syntax.CallExpr:
			if b := m.builtinOf(n.Fn); b != nil {
				b.checkCall(m, n.Args, syntax.End(n.Fn), report)
			}
		}
		return true
	})
	if resolveErr != nil { // the advice depends on the fields that the file assigns
		all = append(m.resolveErrors(resolveErr, m.definedNames()), all...)
	}
	return sortErrors(all)
}

func isConstant(name string) bool { return name == "None" || name == "True" || name == "False" }

// isIdent reports whether e is an identifier with the given name.
func isIdent(e syntax.Expr, name string) bool {
	id, ok := e.(*syntax.Ident)
	return ok && id.Name == name
}

// builtinOf returns the built-in that e refers to, or nil.
func (m *module) builtinOf(e syntax.Expr) *builtin {
	id, ok := e.(*syntax.Ident)
	if !ok {
		return nil
	}
	if b, ok := id.Binding.(*resolve.Binding); !ok || b.Scope != resolve.Predeclared {
		return nil
	}
	fn, _ := serviceBuiltins[m.service][id.Name].(*builtin)
	return fn
}

// constantValue returns the value of e if it is a literal, a predeclared name or a top-level string constant, and nil
// otherwise.
func (m *module) constantValue(e syntax.Expr) starlark.Value {
	switch e := e.(type) {
	case *syntax.Literal:
		if v := scalarValue(e.Value); v != starlark.None {
			return v
		}
	case *syntax.Ident:
		if b, ok := e.Binding.(*resolve.Binding); ok && b.Scope == resolve.Predeclared && guards[e.Name] == nil {
			return predeclared[m.service][e.Name]
		} else if ok && b.Scope == resolve.Universal {
			return starlark.Universe[e.Name]
		} else if t, known := m.literals[e.Name]; known && ok && b.Scope == resolve.Global {
			return starlark.String(t.Value.(string))
		}
	}
	return nil
}

// checkLua parses the Lua script in the constant string expression e. It returns the syntax error, if any, with a
// position inside the string literal.
func (m *module) checkLua(e syntax.Expr) error {
	lit := m.literalOf(e)
	_, err := lua.Read(lit.Value.(string))
	syntaxErr, ok := errors.AsType[*lua.Error](err)
	if !ok {
		return nil
	}
	if lines := strings.Split(lit.Value.(string), "\n"); syntaxErr.Line >= 1 && syntaxErr.Line <= len(lines) {
		// Lua counts columns in bytes.
		line := lines[syntaxErr.Line-1]
		at := min(syntaxErr.Column-1, len(line))
		column := 1 + utf8.RuneCountInString(line[:at])
		if l, i := textfile.FindLookalike(line[at:]); i == 0 {
			return lit.errorWithin(syntaxErr.Line, column, diagnosticf("Lua syntax error: %s", l.Message()))
		}
	}
	if syntaxErr.Open.Word != "" {
		return lit.errorWithin(syntaxErr.Open.Line, syntaxErr.Open.Column, luaSyntaxError(syntaxErr))
	}
	return lit.errorWithin(syntaxErr.Line, syntaxErr.Column, luaSyntaxError(syntaxErr))
}

// checkSQL validates the SQL statement in the constant string expression e. The args are the call's remaining
// arguments. If the table is not known until run time, checkSQL checks only how those arguments are passed.
func (m *module) checkSQL(e syntax.Expr, args []syntax.Expr) error {
	if i := slices.IndexFunc(args, isDriverStyle); i >= 0 {
		return m.errorAt(syntax.Start(args[i]), diagnosticf("%s", messages.English().T("sql.parameters")))
	}
	table := ""
	if known, ok := m.literals["table"]; ok {
		table = known.Value.(string)
	} else if m.findAssignment("service") == nil || slices.Contains(m.definedNames(), "table") {
		return nil // the table is known only at run time
	}
	values := slices.DeleteFunc(slices.Clone(args), func(a syntax.Expr) bool {
		keyword, _ := instrument.SplitArgument(a)
		return keyword != ""
	})
	lit := m.literalOf(e)
	at, err := database.Check(table, lit.Value.(string), len(values))
	if err == nil {
		return nil
	}
	f := sqlDiagnostic(err)
	if !f.unsupported && table != "" {
		f = diagnosticf("invalid SQL: %v (the table is %q)", err, table)
	}
	if l, i := textfile.FindLookalike(err.Error()); i >= 0 {
		f = diagnosticf("invalid SQL: %s", l.Message())
	}
	before := lit.Value.(string)[:at]
	line := strings.LastIndex(before, "\n")
	return lit.errorWithin(strings.Count(before, "\n")+1, len([]rune(before[line+1:]))+1, f)
}

// literalOf returns the string literal that defines the value of e. The expression must be a string literal or the name
// of a top-level string constant.
func (m *module) literalOf(e syntax.Expr) stringLiteral {
	if l, ok := e.(*syntax.Literal); ok {
		return stringLiteral{m.Source, l}
	}
	return m.literals[e.(*syntax.Ident).Name]
}

// errorWithin returns an error at the given line and column of the string's contents, or at the start of the literal if
// it contains a backslash.
func (lit stringLiteral) errorWithin(line, column int, f *diagnostic) error {
	at := lit.TokenPos
	if !strings.Contains(lit.Raw, `\`) { // escapes make the source position unknown
		if line == 1 {
			quote := strings.IndexAny(lit.Raw, `"'`)
			column += int(at.Col) - 1 + len(lit.Raw) - len(strings.TrimLeft(lit.Raw[quote:], lit.Raw[quote:quote+1]))
		}
		at = syntax.MakePosition(nil, at.Line+int32(line)-1, int32(column))
	}
	return lit.errorAt(at, f)
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }
