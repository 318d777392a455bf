package main

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"
)

// A goPackage is the parsed source of one directory.
type goPackage struct {
	dir   string
	files []goFile
}

type goFile struct {
	name    string
	tree    *ast.File
	ignored map[token.Pos]bool // the starts of the nodes that follow an ignoreDirective
}

// ignoreDirective starts a comment that excludes the next declaration or statement. The rest of the comment says why its
// strings are not errors.
const ignoreDirective = "//i18n:ignore "

func parseGoFile(name string, source []byte) (goFile, error) {
	fset := token.NewFileSet()
	tree, err := parser.ParseFile(fset, name, source, parser.SkipObjectResolution|parser.ParseComments)
	if err != nil {
		return goFile{}, err
	}
	file := goFile{name: name, tree: tree, ignored: map[token.Pos]bool{}}
	for _, group := range tree.Comments {
		if last := group.List[len(group.List)-1]; strings.HasPrefix(last.Text, ignoreDirective) {
			rest := source[fset.Position(last.End()).Offset:]
			file.ignored[last.End()+token.Pos(len(rest)-len(bytes.TrimLeft(rest, " \t\r\n")))] = true
		}
	}
	return file, nil
}

// phrases returns the package's English phrases, as patterns for i18n.Diagnostic.
func (p *goPackage) phrases() []entry {
	f := phraseFinder{kindParameters: p.kindParameters()}
	for _, file := range p.files {
		f.file = file
		ast.Inspect(file.tree, f.visit)
	}
	return f.found
}

// kindParameters returns the positions of each function's parameters that hold a noun; see [isKindName].
func (p *goPackage) kindParameters() map[string][]int {
	positions := map[string][]int{}
	for _, file := range p.files {
		for _, decl := range file.tree.Decls {
			function, ok := decl.(*ast.FuncDecl)
			if !ok {
				continue
			}
			var names []*ast.Ident
			for _, field := range function.Type.Params.List {
				names = append(names, field.Names...)
			}
			for i, name := range names {
				if isKindName(name.Name) {
					positions[function.Name.Name] = append(positions[function.Name.Name], i)
				}
			}
		}
	}
	return positions
}

// isKindName reports whether a variable holds one of Lockstep's own nouns, such as "key". Any other variable that holds a
// single word may hold the user's text, which is never translated.
func isKindName(name string) bool { return name == "what" || name == "noun" || name == "itemKind" }

// A phraseFinder collects the string expressions of a package that a user may read.
type phraseFinder struct {
	kindParameters map[string][]int
	file           goFile
	found          []entry
}

// visit is a visitor for [ast.Inspect].
func (f *phraseFinder) visit(n ast.Node) bool {
	if n == nil || f.file.ignored[n.Pos()] {
		return false
	}
	switch n := n.(type) {
	case *ast.ImportSpec, *ast.Field: // a path, or a struct tag
		return false
	case *ast.FuncDecl:
		if n.Name.Name == "Error" {
			f.addResults(n.Body)
		}
	case *ast.CaseClause: // the cases are only compared
		for _, statement := range n.Body {
			ast.Inspect(statement, f.visit)
		}
		return false
	case *ast.KeyValueExpr: // the key is only looked up
		if !slices.Contains(helpFields, types.ExprString(n.Key)) {
			ast.Inspect(n.Value, f.visit)
		}
		return false
	case *ast.AssignStmt:
		f.addKinds(n)
	case *ast.CallExpr:
		return f.visitCall(n)
	case *ast.BinaryExpr:
		if n.Op == token.ADD {
			f.add(patternOf(n, nil), isProse)
			f.visitOperands(n)
		}
		return n.Op == token.LAND || n.Op == token.LOR
	case *ast.BasicLit:
		f.add(patternOf(n, nil), isProse)
	}
	return true
}

// helpFields are the fields of a command that hold its help, which [corpus.addHelp] collects.
var helpFields = []string{"Use", "Short", "Long", "Example"}

// silentCalls matches the functions whose string arguments no user reads as an error: patterns, searches, the help of
// flags, SQL, and reports of bugs.
var silentCalls = regexp.MustCompile(`^(regexp\.|panic$|(strings|bytes)\.(Has|Contains|Cut|Trim|Index|Fields|Split|Replace|NewReplacer)|addGroup$)|[fF]lags(\(\))?\.\w+$|VarP?$|\.(Exec|Prepare|prepare)$`)

func (f *phraseFinder) visitCall(call *ast.CallExpr) bool {
	if silentCalls.MatchString(types.ExprString(call.Fun)) {
		for _, arg := range call.Args {
			f.visitOperands(arg)
		}
		return false
	}
	ast.Inspect(call.Fun, f.visit)
	name := calleeName(call)
	makesError := name == "Errorf" || types.ExprString(call.Fun) == "errors.New"
	for i, arg := range call.Args {
		switch {
		case makesError && i == 0, slices.Contains(f.kindParameters[name], i):
			f.add(patternOf(arg, call.Args[i+1:]), hasWord)
			f.visitOperands(arg)
		case isFormat(arg):
			f.add(patternOf(arg, call.Args[i+1:]), isProse)
			f.visitOperands(arg)
		default:
			ast.Inspect(arg, f.visit)
		}
	}
	return false
}

// visitOperands visits the parts of a concatenation that are not literals.
func (f *phraseFinder) visitOperands(e ast.Expr) {
	for _, operand := range operandsOf(e) {
		if _, isLiteral := operand.(*ast.BasicLit); !isLiteral {
			ast.Inspect(operand, f.visit)
		}
	}
}

// addResults adds the single words that an Error method returns.
func (f *phraseFinder) addResults(body *ast.BlockStmt) {
	for n := range ast.Preorder(body) {
		if result, ok := n.(*ast.ReturnStmt); ok {
			f.add(patternOf(result.Results[0], nil), hasWord)
		}
	}
}

// addKinds adds the nouns that a statement assigns.
func (f *phraseFinder) addKinds(assignment *ast.AssignStmt) {
	for i, value := range assignment.Rhs {
		if isKindName(types.ExprString(assignment.Lhs[i])) {
			f.add(patternOf(value, nil), hasWord)
		}
	}
}

// add adds each line of a pattern that passes a test. Errors are translated line by line.
func (f *phraseFinder) add(pattern string, isText func(line string) bool) {
	for line := range strings.SplitSeq(pattern, "\n") {
		if isText(line) {
			english := numberPlaceholders(openEnds(line))
			f.found = append(f.found, entry{key: errorKey(english), english: english, note: f.file.name})
		}
	}
}

var (
	// twoWords matches two words in a row, or a word beside a placeholder.
	twoWords = regexp.MustCompile(`(^|[ (])[A-Za-z]?[a-z]+[,;:]? [A-Za-z{]|^[a-z]{2,} "|[A-Za-z}"][,;:]? \(?[a-z]{2,}($|[ ,;:.)])`)
	// lowerCaseWord matches a word that is not a placeholder.
	lowerCaseWord = regexp.MustCompile(`(^|[^{a-z])[a-z]{2,}`)
	// code matches HTML, an indented line, a call or definition of a function, and a command line of Lockstep.
	code = regexp.MustCompile(`</?[a-z]+[ >]|^\t|^  |^\w+\([^()]*\)$|^def |^(lockstep|\{text\}) (run|play|check|compare) \{`)
)

// isProse reports whether a line of a pattern reads as English. A single word is taken for a name or a keyword.
func isProse(line string) bool {
	return hasWord(line) && twoWords.MatchString(line) && !code.MatchString(line)
}

func hasWord(line string) bool { return lowerCaseWord.MatchString(line) }
