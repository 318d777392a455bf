package i18n

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// baseKey removes the plural and service suffixes.
func baseKey(key string) string {
	key, _, _ = strings.Cut(key, "@")
	return strings.TrimSuffix(key, singularSuffix)
}

func TestVariantsAreComplete(t *testing.T) {
	entries, err := embedded.ReadDir("messages/en")
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range entries {
		m := Area(strings.TrimSuffix(entry.Name(), ".txt")).All()
		for key := range m {
			base := baseKey(key)
			if !m.Has(base) {
				t.Errorf("%s: %s has no default message %s", entry.Name(), key, base)
			}
			if _, service, ok := strings.Cut(key, "@"); ok && m.Has(base+singularSuffix) &&
				m.Has(base+"@"+service) != m.Has(base+singularSuffix+"@"+service) {
				t.Errorf("%s: %s needs both plural forms for %s", entry.Name(), base, service)
			}
		}
	}
}

// TestCallsMatchMessages checks every call of T or N with a literal key on a variable declared with Area.
func TestCallsMatchMessages(t *testing.T) {
	fset, packages := token.NewFileSet(), map[string][]ast.Node{}
	err := filepath.WalkDir("../..", func(path string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() && (d.Name() == "testdata" || d.Name() == ".git" || d.Name() == "node_modules") {
			return fs.SkipDir
		}
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(fset, path, nil, parser.SkipObjectResolution)
		if err == nil {
			packages[filepath.Dir(path)] = slices.AppendSeq(packages[filepath.Dir(path)], ast.Preorder(file))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	checked := 0
	for _, nodes := range packages {
		areas := declaredAreas(nodes)
		for _, node := range nodes {
			receiver, method, args := splitCall(node)
			if inner, name, _ := splitCall(receiver); name == "For" || name == "English" {
				receiver = inner
			}
			if qualified, ok := receiver.(*ast.SelectorExpr); ok && qualified.Sel.Name == "Display" {
				receiver = qualified.Sel
			}
			id, ok := receiver.(*ast.Ident)
			if !ok || areas[id.Name] == nil || method != "T" && method != "N" || stringLiteral(args[0]) == "" {
				continue
			}
			checked++
			m, key, at := areas[id.Name], stringLiteral(args[0]), fset.Position(node.Pos())
			if !m.Has(key) {
				t.Errorf("%s: no message %s", at, key)
			}
			if node.(*ast.CallExpr).Ellipsis.IsValid() {
				continue
			}
			var given []string
			if method == "N" {
				given = []string{"n"} // the count is the next argument
			}
			for _, arg := range args[1:] {
				given = append(given, stringLiteral(arg))
			}
			for variant, template := range m {
				if baseKey(variant) != key {
					continue
				}
				if _, missing := Expand(template, given...); len(missing) > 0 {
					t.Errorf("%s: %s needs a value for %v", at, variant, missing)
				}
			}
		}
	}
	if checked == 0 {
		t.Error("found no calls to check")
	}
}

// declaredAreas finds declarations of the form var NAME = Area("...").
func declaredAreas(nodes []ast.Node) map[string]Messages {
	areas := map[string]Messages{"Display": Display.All()}
	for _, node := range nodes {
		if spec, ok := node.(*ast.ValueSpec); ok {
			for i, value := range spec.Values {
				if _, name, args := splitCall(value); name == "Area" && len(args) == 1 {
					areas[spec.Names[i].Name] = Area(stringLiteral(args[0])).All()
				}
			}
		}
	}
	return areas
}

func splitCall(node ast.Node) (receiver ast.Expr, name string, args []ast.Expr) {
	if call, ok := node.(*ast.CallExpr); ok {
		switch fun := call.Fun.(type) {
		case *ast.SelectorExpr:
			return fun.X, fun.Sel.Name, call.Args
		case *ast.Ident:
			return nil, fun.Name, call.Args
		}
	}
	return nil, "", nil
}

// stringLiteral returns the value of a string literal, or "" for any other expression.
func stringLiteral(e ast.Expr) string {
	if lit, ok := e.(*ast.BasicLit); ok {
		s, _ := strconv.Unquote(lit.Value)
		return s
	}
	return ""
}

// TestWrappedCallsHaveMessages covers the packages that format messages through helper methods.
func TestWrappedCallsHaveMessages(t *testing.T) {
	for _, c := range []struct{ glob, area, prefix, call string }{
		{"internal/analysis/story/wording.go", "narration", "why.fragment.", `\bw\.fragment\(`},
		{"internal/analysis/story/*.go", "story", "", `\b[tw]\.Say\(|return format\(`},
		{"internal/presentation/pane/*.go", "pane", "", `\bm\.(?:label\(|forms\(|fitLabel\([^,"]+, )`},
		{"scenarios/internal/choices/*.go", "faults", "", `\bm\.say\(`},
	} {
		paths, _ := filepath.Glob("../../" + c.glob)
		call, area, checked := regexp.MustCompile(`(?:`+c.call+`)"([^"]+)"[,)]`), Area(c.area), 0
		for _, path := range paths {
			source, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			for _, match := range call.FindAllStringSubmatch(string(source), -1) {
				checked++
				if key := c.prefix + match[1]; !area.Has(key) {
					t.Errorf("%s: no message %s", path, key)
				}
			}
		}
		if checked == 0 {
			t.Errorf("%s: found no calls to check", c.glob)
		}
	}
}

// The terminal UI and the pages only display errors, so they must translate each one.
func TestFrontEndsTranslateErrors(t *testing.T) {
	untranslated := regexp.MustCompile(`(?m)^.*("why", |showError\(|notice = |print\(look\.Bad, )[\w.]+\.Error\(\).*$`)
	checked := 0
	for _, dir := range []string{"../../tui", "../page"} {
		err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
				return err
			}
			source, err := os.ReadFile(path)
			for _, line := range untranslated.FindAll(source, -1) {
				t.Errorf("%s: use ErrorText in: %s", path, line)
			}
			checked++
			return err
		})
		if err != nil || checked == 0 {
			t.Fatalf("%s: checked %d files: %v", dir, checked, err)
		}
	}
}
