package recipe

import (
	"io/fs"
	"slices"

	"go.starlark.net/resolve"
	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/text/mistake"
)

// Dialect identifies the database system whose SQL syntax and locking apply to a recipe.
type Dialect string

// The valid values of a recipe's "dialect" setting.
const (
	PostgreSQL Dialect = "postgresql"
	SQLite     Dialect = "sqlite"
)

// dialectName is the name of the global that selects a recipe's [Dialect]. Older recipes may use this name for an
// ordinary variable. For compatibility, the global is a setting only if no file of the recipe reads it, and an unknown
// value causes a warning rather than an error.
const dialectName = "dialect"

// dialectState records how a recipe's files use the name "dialect".
type dialectState struct {
	declared       Dialect        // last valid value assigned; the main file is read last
	invalidWarning *mistake.Error // warning for an invalid value, reported unless isVariable is set
	ignoredWarning *mistake.Error // warning that "sqlite" has no effect, reported if isVariable is set
	isVariable     bool           // the recipe uses the name for an ordinary variable or function
	implied        Dialect        // dialect to use if the recipe declares none; see Recipe.WithDialect
}

// Dialect returns the dialect that the recipe declares, or else the one given to [Recipe.WithDialect]. If there is
// neither, it returns "", and the database behaves like PostgreSQL.
func (r *Recipe) Dialect() Dialect {
	if d := r.dialect; d.declared != "" && !d.isVariable {
		return d.declared
	}
	return r.dialect.implied
}

// WithDialect returns a copy of the recipe that uses d unless the recipe declares a dialect itself.
func (r *Recipe) WithDialect(d Dialect) (*Recipe, error) {
	return r.reread(&reader{dialect: dialectState{implied: d}})
}

// reread compiles a new copy of the recipe from its stored sources, using the given reader.
func (r *Recipe) reread(rd *reader) (*Recipe, error) {
	rd.overrides, rd.open = r.overrides, func(file string) (string, error) {
		if i := slices.IndexFunc(r.Sources, func(s Source) bool { return s.File == file }); i >= 0 {
			return r.Sources[i].Text, nil
		}
		return "", fs.ErrNotExist
	}
	c, err := rd.readRecipe(r.Sources[0])
	if err != nil {
		return nil, err
	}
	c.Name, c.InOrder = r.Name, r.InOrder
	c.valueLog = r.valueLog
	if r.sharingFrom != nil {
		c.adoptSharing(r.sharingFrom)
	}
	return c, nil
}

// readsDialect reports whether the file uses a global named "dialect" other than by assigning to it or loading it. The
// module must have been checked.
func (m *module) readsDialect() (found bool) {
	a := m.findAssignment(dialectName)
	syntax.Walk(m.tree, func(n syntax.Node) bool {
		if _, isLoad := n.(*syntax.LoadStmt); isLoad {
			return false
		}
		if id, ok := n.(*syntax.Ident); ok && id.Name == dialectName && (a == nil || a.LHS != syntax.Expr(id)) {
			b, _ := id.Binding.(*resolve.Binding)
			found = found || b != nil && b.Scope == resolve.Global
		}
		return !found
	})
	return found
}

// recordSetting records the value that m assigns to "dialect", if m is a database recipe and has such an assignment.
// The module's globals must have been computed.
func (d *dialectState) recordSetting(m *module) {
	a := m.findAssignment(dialectName)
	if a == nil || m.service != Database {
		return
	}
	value, at := m.globals[dialectName], syntax.Start(a.LHS)
	switch text, _ := value.(starlark.String); Dialect(text) {
	case PostgreSQL:
		d.declared, d.ignoredWarning = PostgreSQL, nil
	case SQLite:
		d.declared, d.ignoredWarning = SQLite, m.errorAt(at, diagnosticf("%s", messages.English().T("warning.dialect.variable")))
	default:
		d.invalidWarning = m.errorAt(at, diagnosticf("%s", messages.English().T("warning.dialect.unknown", "value", describeValue(value))))
	}
}

// warnings returns a warning if the recipe's assignment to "dialect" is ignored. That happens if the value is invalid,
// or if the value is "sqlite" but the recipe uses the name as an ordinary variable.
func (d *dialectState) warnings() []*mistake.Error {
	switch {
	case d.isVariable && d.ignoredWarning != nil:
		return []*mistake.Error{d.ignoredWarning}
	case !d.isVariable && d.invalidWarning != nil:
		return []*mistake.Error{d.invalidWarning}
	}
	return nil
}

// DefinesDialect reports whether the recipe already uses the name "dialect", either for the setting or for a variable
// or function.
func (r *Recipe) DefinesDialect() bool { return r.dialect.isVariable || r.globals[dialectName] != nil }

// AppendDialect appends an assignment that selects the recipe's dialect to text, which is a version of the recipe's
// main file. It returns text unchanged if the recipe has no dialect or already uses the name "dialect".
func (r *Recipe) AppendDialect(text string) string {
	if r.Dialect() == "" || r.DefinesDialect() {
		return text
	}
	return text + "\n" + dialectName + ` = "` + string(r.Dialect()) + "\"\n"
}
