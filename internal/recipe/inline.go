package recipe

import (
	"slices"
	"strings"

	"go.starlark.net/resolve"
	"go.starlark.net/syntax"
)

// Inlined returns the recipe as one self-contained file for editing. Loaded definitions are inlined, and each entry
// point gets a comment that explains when it is called.
func (r *Recipe) Inlined() string {
	return r.cache().inlined.get(r.inlineInWorkingOrder)
}

// inlineInWorkingOrder puts the main file first, unless the result would not load.
func (r *Recipe) inlineInWorkingOrder() string {
	listing := r.rawListing()
	text := r.inline(listing)
	if _, err := Parse(Source{File: r.Sources[0].File, Text: text}, Library); err == nil {
		return r.AppendDialect(text)
	}
	// A top-level statement uses a loaded definition, which must therefore come first.
	trees := r.parseFiles()
	order := loadOrder(trees, r.Sources[0].File, nil)
	slices.SortStableFunc(listing, func(a, b Line) int { return slices.Index(order, a.File) - slices.Index(order, b.File) })
	return r.AppendDialect(r.inline(listing))
}

// loadOrder appends a file and its dependencies to order and returns the extended slice. Each file comes after the
// files that it loads.
func loadOrder(trees map[string]*syntax.File, file string, order []string) []string {
	for _, s := range trees[file].Stmts {
		if l, ok := s.(*syntax.LoadStmt); ok && !slices.Contains(order, l.ModuleName()) {
			order = loadOrder(trees, l.ModuleName(), order)
		}
	}
	return append(order, file)
}

// inline joins the lines of several files into one text. It drops load statements and resolves name clashes.
func (r *Recipe) inline(listing []Line) string {
	main, trees := r.Sources[0], r.parseFiles()
	isLoad := map[int]bool{} // line numbers of load statements
	for _, s := range trees[main.File].Stmts {
		if l, ok := s.(*syntax.LoadStmt); ok {
			for n := l.Load.Line; n <= l.Rparen.Line; n++ {
				isLoad[int(n)] = true
			}
		}
	}
	lines := []string{""}
	add := func(line string) {
		if last := lines[len(lines)-1]; line != last || line != "" && line[0] != '#' { // skip repeated blank lines and comments
			lines = append(lines, line)
		}
	}
	renamings := r.renamings(trees)
	for _, l := range listing {
		text := []rune(l.Code + l.Comment)
		switch {
		case l.Number == 0 || len(text) == 0: // a gap between files or definitions
			add("")
			continue
		case l.File == main.File && isLoad[l.Number]:
			continue
		}
		for _, o := range slices.Backward(renamings[fileLine{l.File, l.Number}]) {
			text = slices.Replace(text, o.from, o.to, []rune(o.name)...)
		}
		line := strings.TrimRight(string(text), " ")
		if def, ok := strings.CutPrefix(line, "def "); ok {
			if name, _, _ := strings.Cut(def, "("); isEntryPoint(name) && r.Defines(name) {
				add("# " + hintFor("entry."+name))
			}
		}
		add(line)
	}
	return strings.TrimSpace(strings.Join(lines, "\n")) + "\n"
}

// parseFiles parses the recipe's files again, with comments, and returns the syntax trees by file name.
func (r *Recipe) parseFiles() map[string]*syntax.File {
	trees := map[string]*syntax.File{}
	for _, s := range r.Sources {
		trees[s.File], _ = fileOptions.Parse(s.File, s.Text, syntax.RetainComments)
	}
	return trees
}

// globalOrigin identifies a global by the file that defines it and its name in that file.
type globalOrigin struct{ file, name string }

func originOf(trees map[string]*syntax.File, file, name string) globalOrigin {
	for _, s := range trees[file].Stmts {
		if l, ok := s.(*syntax.LoadStmt); ok {
			for i, to := range l.To {
				if to.Name == name {
					return originOf(trees, l.ModuleName(), l.From[i].Name)
				}
			}
		}
	}
	return globalOrigin{file, name}
}

// fileLine identifies a line in one of the recipe's files.
type fileLine struct {
	file string
	line int
}

// renaming replaces the identifier at the rune offsets [from, to) of a line with name.
type renaming struct {
	from, to int
	name     string
}

// renamings returns the identifiers that must be renamed when all files are merged into one, grouped by line. The
// globals that the main file defines or loads keep their names, unless a name would shadow a built-in.
func (r *Recipe) renamings(trees map[string]*syntax.File) map[fileLine][]renaming {
	taken := map[string]bool{"service": true, "places": true, "in_order": true, "faulty": true, "table": true}
	for _, p := range entryPoints {
		taken[p.name] = true
	}
	usedBuiltins := map[string]bool{}      // built-ins that any of the files uses
	global := map[string][]*syntax.Ident{} // references to globals, by file
	for _, s := range r.Sources {
		always := func(string) bool { return true }
		resolve.File(trees[s.File], always, always)
		syntax.Walk(trees[s.File], func(n syntax.Node) bool {
			if id, ok := n.(*syntax.Ident); ok && id.Binding != nil {
				switch id.Binding.(*resolve.Binding).Scope {
				case resolve.Global:
					global[s.File] = append(global[s.File], id)
				case resolve.Predeclared:
					usedBuiltins[id.Name], taken[id.Name] = true, true
				default:
					taken[id.Name] = true
				}
			}
			return true
		})
	}
	newNames := map[globalOrigin]string{}
	for _, id := range global[r.Sources[0].File] {
		if usedBuiltins[id.Name] {
			continue // it would shadow a built-in that a loaded file needs
		}
		newNames[originOf(trees, r.Sources[0].File, id.Name)] = id.Name
		taken[id.Name] = true
	}
	all := map[fileLine][]renaming{}
	for _, s := range r.Sources {
		for _, id := range global[s.File] {
			from := originOf(trees, s.File, id.Name)
			if newNames[from] == "" {
				name := from.name
				for taken[name] {
					name += "_too"
				}
				newNames[from], taken[name] = name, true
			}
			if name := newNames[from]; name != id.Name {
				at, line := int(id.NamePos.Col)-1, fileLine{s.File, int(id.NamePos.Line)}
				all[line] = append(all[line], renaming{at, at + len([]rune(id.Name)), name})
			}
		}
	}
	for _, line := range all {
		slices.SortFunc(line, func(a, b renaming) int { return a.from - b.from })
	}
	return all
}
