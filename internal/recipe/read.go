package recipe

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/recipe/instrument"
	"lockstep/internal/recipe/observe"
	"lockstep/internal/text/mistake"
	"lockstep/internal/text/textfile"
)

// recipeExt is the extension of recipe files.
const recipeExt = ".star"

// IsScript reports whether name has the extension of a recipe file, ignoring case.
func IsScript(name string) bool { return textfile.HasExt(name, recipeExt) }

// Open returns the contents of a recipe file. Its errors need not repeat the file name.
type Open func(file string) (text string, err error)

// Read reads a recipe and the files it loads. A query after the file name overrides top-level constants:
// "semaphore.star?places=3". The error is a [mistake.Errors], an [*OverrideError], or the one returned by open.
func Read(name string, open Open) (*Recipe, error) {
	file, overrides, _ := strings.Cut(name, "?")
	text, err := open(file)
	if err != nil {
		return nil, err
	}
	return parse(Source{File: file, Text: text}, overrides, open)
}

// Parse is like [Read] for a recipe that is already in memory.
func Parse(src Source, open Open) (*Recipe, error) { return parse(src, "", open) }

func parse(src Source, overrides string, open Open) (*Recipe, error) {
	return (&reader{open: open, overrides: overrides}).readRecipe(src)
}

const internalError = "Lockstep failed while reading this recipe, which may be correct: %v"

func (r *reader) readRecipe(src Source) (recipe *Recipe, err error) {
	// The compiler may panic on extreme input, and SQLite panics if it cannot reserve memory. Neither shows that the
	// recipe is wrong, so the error says that, and gives the cause.
	defer func() {
		if cause := recover(); cause != nil {
			src.Text = textfile.Decode(src.Text)
			recipe = nil
			err = errorList(src.errorAt(syntax.MakePosition(nil, 1, 1), diagnosticf(internalError, cause)))
		}
	}()
	r.modules = map[string]*module{}
	m, err := r.readModule(src)
	if err != nil {
		return nil, err
	}
	recipe = &Recipe{Name: src.File, Title: m.title, On: m.service, Permits: 1, Sources: r.sources, globals: m.globals,
		overrides: r.overrides, analysis: r.analysis, warnings: append(r.warnings, r.dialect.warnings()...), features: r.features,
		reportingLines: r.reportingLines, valueLog: newValueLog(), derived: new(derived)}
	if err := m.configure(recipe); err != nil {
		return nil, err
	}
	return recipe, nil
}

// reader reads the files of one recipe.
type reader struct {
	open      Open
	overrides string // constants to override in the main file, as in "places=3&size=2"
	sources   []Source
	modules   map[string]*module // by file name; the entry is nil while the file is being read

	features

	warnings []*mistake.Error
	analysis *instrument.Analysis // nil unless the files are to be instrumented

	reportsValues  bool // the main file is to be rewritten; see Recipe.WithValues
	reportingLines []*observe.Line
}

// module is a parsed and checked recipe file.
type module struct {
	Source
	tree     *syntax.File
	title    string
	service  Service
	fields   map[string]bool          // fields of "my" that are predefined, or assigned by this file or the files it loads
	literals map[string]stringLiteral // top-level string constants, by name
	suspects []*syntax.Ident          // see findSuspects
	globals  starlark.StringDict
}

// stringLiteral is a string literal and the file that contains it.
type stringLiteral struct {
	Source
	*syntax.Literal
}

// fileOptions defines the Starlark dialect of recipes. It allows while loops, but not recursion or the reassignment of
// globals.
var fileOptions = &syntax.FileOptions{While: true, LoadBindsGlobally: true}

func (r *reader) readModule(src Source) (*module, error) {
	src.Text = textfile.Decode(src.Text)
	if err := src.check(); err != nil {
		return nil, errorList(err)
	}
	src = src.dedent()
	isMain := len(r.sources) == 0
	r.sources = append(r.sources, src)
	r.modules[src.File] = nil
	m, loaded, err := r.checkModule(src, isMain)
	if err != nil {
		return nil, r.withEdits(src, isMain, err)
	}
	if r.analysis == nil && !r.reportsValues { // those copies only run
		warnings := slices.Concat(src.runtimeEditWarnings(), src.indentationWarnings(m.tree), m.warnings())
		if isMain {
			warnings = slices.Concat(warnings, m.unassignedFieldWarnings(), m.nestedEntryPointWarnings())
			m.suspects = m.findSuspects()
		}
		r.warnings = slices.Concat(r.warnings, warnings, m.notes(isMain, warnings))
	}
	r.dialect.isVariable = r.dialect.isVariable || m.readsDialect()
	if r.analysis != nil {
		r.analysis.File(m.tree)
	}
	if r.reportsValues && isMain {
		r.reportingLines = observe.File(m.tree)
	}
	insertGuards(m.tree)
	r.usesSession = r.usesSession || m.usesSession()
	r.startsTasks = r.startsTasks || m.usesBuiltin("background")
	r.needsPostgres = r.needsPostgres || m.service == Database && m.needsPostgres()
	r.setsFence = r.setsFence || m.fields[fenceField]
	r.readsStat = r.readsStat || m.mentionsField("stat")
	linked := m.link()
	loaded[m.linkedModule()] = linked
	program, err := starlark.FileProgram(m.tree, predeclared[m.service].Has)
	if err != nil {
		return nil, errorList(src.errorAt(syntax.MakePosition(nil, 1, 1), err))
	}
	thread := newThread(nil)
	thread.Load = func(_ *starlark.Thread, file string) (starlark.StringDict, error) { return loaded[file], nil }
	if m.globals, err = program.Init(thread, predeclared[m.service]); err != nil {
		return nil, errorList(locateError(r.sources, err))
	}
	maps.DeleteFunc(m.globals, func(name string, _ starlark.Value) bool {
		return linked.Has(name) || strings.HasPrefix(name, temporaryPrefix)
	})
	m.globals.Freeze()
	r.dialect.recordSetting(m)
	r.modules[src.File] = m
	return m, nil
}

// checkModule parses a file, reads the files that it loads, and checks it statically. It also returns the globals of
// the loaded files, by file name.
func (r *reader) checkModule(src Source, isMain bool) (m *module, loaded map[string]starlark.StringDict, err error) {
	m = &module{Source: src, literals: map[string]stringLiteral{}, fields: map[string]bool{}}
	for _, field := range predefinedFields {
		m.fields[field] = true
	}
	if m.tree, err = fileOptions.Parse(src.File, src.Text, 0); err != nil {
		return nil, nil, errorList(src.syntaxError(err))
	}
	if err := src.checkIndentation(m.tree); err != nil {
		return nil, nil, errorList(err)
	}
	if isMain {
		if err := m.applyOverrides(r.overrides); err != nil {
			return nil, nil, err
		}
	}
	m.title = titleOf(m.tree)
	for _, stmt := range m.tree.Stmts {
		if a, ok := stmt.(*syntax.AssignStmt); ok && definedName(a) != "" {
			if l, ok := a.RHS.(*syntax.Literal); ok && l.Token == syntax.STRING {
				m.literals[definedName(a)] = stringLiteral{src, l}
			}
		}
	}
	if err := m.readService(); err != nil {
		return nil, nil, errorList(err)
	}
	if loaded, err = r.load(m); err != nil {
		return nil, nil, err
	}
	m.tree.Stmts = hoistTargets(m.tree.Stmts)
	return m, loaded, m.check()
}

// errorList wraps a single error in a [mistake.Errors].
func errorList(err *mistake.Error) error { return mistake.Errors{err} }

// titleOf returns the first line of a file's docstring without its final period, or "" if there is no docstring.
func titleOf(tree *syntax.File) string {
	if len(tree.Stmts) > 0 {
		if e, ok := tree.Stmts[0].(*syntax.ExprStmt); ok {
			if l, ok := e.X.(*syntax.Literal); ok && l.Token == syntax.STRING {
				title, _, _ := strings.Cut(strings.TrimSpace(l.Value.(string)), "\n")
				return textfile.ExpandTabs(strings.TrimSuffix(strings.TrimSpace(title), "."))
			}
		}
	}
	return ""
}

// load reads the files named in the load statements of m, and returns their globals by file name.
func (r *reader) load(m *module) (map[string]starlark.StringDict, error) {
	loaded := map[string]starlark.StringDict{}
	for _, s := range m.tree.Stmts {
		l, ok := s.(*syntax.LoadStmt)
		if !ok {
			continue
		}
		file, at := l.ModuleName(), l.Module.TokenPos
		other, known := r.modules[file]
		if known && other == nil {
			return nil, errorList(m.errorAt(at, diagnosticf("cannot load %q: the load statements form a cycle", file)))
		}
		if !known {
			text, err := r.open(file)
			if err != nil {
				return nil, errorList(m.errorAt(at, diagnosticf("cannot load %q: %v", file, err)))
			}
			if other, err = r.readModule(Source{File: file, Text: text}); err != nil {
				return nil, err
			}
		}
		if other.service != m.service {
			return nil, errorList(m.errorAt(at, diagnosticf("cannot load %q: it uses %v, but this recipe uses %v", file, other.service, m.service)))
		}
		for i, name := range l.From {
			if t, ok := other.literals[name.Name]; ok {
				m.literals[l.To[i].Name] = t
			}
			if other.globals[name.Name] == nil {
				names := other.globals.Keys()
				d := newDiagnostic(file+" does not define "+name.Name, mistake.Either(names))
				d.suggestion = mistake.Nearest(name.Name, names)
				return nil, errorList(m.errorAt(name.NamePos, d))
			}
		}
		maps.Copy(m.fields, other.fields)
		loaded[file] = other.globals
	}
	return loaded, nil
}

// findAssignment returns the first top-level assignment to name, or nil.
func (m *module) findAssignment(name string) *syntax.AssignStmt {
	for _, s := range m.tree.Stmts {
		if a, ok := s.(*syntax.AssignStmt); ok && isIdent(a.LHS, name) {
			return a
		}
	}
	return nil
}

// reads reports whether the file uses the variable or function that definition names anywhere else. The module must
// have been resolved.
func (m *module) reads(definition *syntax.Ident) (found bool) {
	syntax.Walk(m.tree, func(n syntax.Node) bool {
		if id, ok := n.(*syntax.Ident); ok && id.Binding != nil && id.NamePos != definition.NamePos {
			found = found || bindingKey(id) == bindingKey(definition)
		}
		return !found
	})
	return found
}

// OverrideError reports an override of a constant that the recipe does not define, or one with an invalid value.
type OverrideError struct{ Found, Expected string }

// Error returns e.Found.
func (e *OverrideError) Error() string { return e.Found }

// applyOverrides replaces the values of top-level constants with those in a query such as "places=3&size=2".
func (m *module) applyOverrides(overrides string) error {
	if overrides == "" {
		return nil
	}
	var known []string
	for _, s := range m.tree.Stmts {
		if a, ok := s.(*syntax.AssignStmt); ok {
			if id, ok := a.LHS.(*syntax.Ident); ok && id.Name != "service" {
				known = append(known, id.Name)
			}
		}
	}
	for pair := range strings.SplitSeq(overrides, "&") {
		name, text, _ := strings.Cut(pair, "=")
		if !slices.Contains(known, name) {
			unknown := &OverrideError{Found: fmt.Sprintf("%s has no top-level constant %q", m.File, name)}
			if len(known) > 0 {
				unknown.Expected = mistake.Either(known)
			}
			return unknown
		}
		value, err := fileOptions.ParseExpr(m.File, text, 0)
		old := m.findAssignment(name)
		if _, constant := value.(*syntax.Literal); err != nil || !constant && text != "True" && text != "False" {
			return &OverrideError{fmt.Sprintf("invalid value %s for %s in %s", quote(text), name, m.File), "a number, a quoted string, True or False"}
		}
		old.RHS = value
	}
	return nil
}

// readService sets m.service from the file's "service" constant, which determines the available built-ins.
func (m *module) readService() *mistake.Error {
	a := m.findAssignment("service")
	if a == nil {
		return nil
	}
	name := ""
	if l, ok := a.RHS.(*syntax.Literal); ok {
		name, _ = l.Value.(string)
	}
	i := slices.Index(serviceKeywords, name)
	if i < 0 {
		d := newDiagnostic("service must be a string literal", mistake.Either(quoteAll(serviceKeywords)))
		if name != "" {
			d = newDiagnostic("unknown service "+quote(name), mistake.Either(quoteAll(serviceKeywords)))
			d.suggestion = mistake.Nearest(name, serviceKeywords)
		}
		return m.errorAt(syntax.Start(a.RHS), d)
	}
	m.service = Service(i)
	return nil
}
