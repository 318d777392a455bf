package compat

import (
	"archive/zip"
	"bytes"
	"cmp"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"maps"
	"os"
	"path"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/gcexportdata"
	"golang.org/x/tools/go/packages"

	"lockstep/internal/repotest/tier"
)

const module = "lockstep"

// rewordedConstant matches apidiff's message for a string constant whose old value is prose.
var rewordedConstant = regexp.MustCompile(`value changed from "[^"]* .* to "`)

// listedName matches a line of newNamesFile that is not a comment.
var listedName = regexp.MustCompile(`(?m)^[^#\n].*\n?`)

func TestReleasedAPI(t *testing.T) {
	tier.Slow(t)
	all := must(packages.Load(&packages.Config{Mode: packages.NeedName | packages.NeedFiles | packages.NeedTypes, Dir: "../../.."}, "./..."))(t)
	if packages.PrintErrors(all) > 0 {
		t.Fatal("the module does not compile")
	}
	current := &apidiff.Module{Path: module}
	for _, p := range all {
		if p.Name != "main" && len(p.GoFiles) > 0 && !isInternal(p.PkgPath) && !isUndocumented(p.Types) {
			current.Packages = append(current.Packages, p.Types)
		}
	}
	released, newNames := readAPI(t), string(must(os.ReadFile(newNamesFile))(t))
	released.Packages = slices.DeleteFunc(released.Packages, isUndocumented)
	for _, message := range incompatibleChanges(released, current) {
		t.Error(message)
	}
	for _, message := range nameProblems(released, current, newNames) {
		t.Error(message)
	}

	// Struct tags cover the keys that no sample in cmd/lockstep's TestReleasedJSON prints.
	const keysFile = "testdata/json-keys.txt"
	keys := jsonKeys(t, all)
	for key := range strings.FieldsSeq(string(must(os.ReadFile(keysFile))(t))) {
		if !keys[key] {
			t.Errorf("JSON key %s: removed", key)
		}
	}
	if *release && !t.Failed() {
		writeAPI(t, resolveAliases(released, current)) // apidiff keeps comparing the members of moved types
		writeFile(t, newNamesFile, []byte(listedName.ReplaceAllString(newNames, "")))
		writeFile(t, keysFile, []byte(strings.Join(slices.Sorted(maps.Keys(keys)), "\n")+"\n"))
	}
}

// isUndocumented reports whether a package may change freely, because the user docs do not show it.
func isUndocumented(p *types.Package) bool { return p.Path() == module+"/check" }

func incompatibleChanges(released, current *apidiff.Module) (messages []string) {
	for _, change := range apidiff.ModuleChanges(released, resolveAliases(released, current)).Changes {
		if !change.Compatible && !rewordedConstant.MatchString(change.Message) {
			messages = append(messages, change.Message)
		}
	}
	return append(messages, internalChanges(released, current)...)
}

func TestReleasedAPIDetectsIncompatibleChanges(t *testing.T) {
	const (
		server = "type Server struct{ Port int }; func (*Server) Close() {}; "
		user   = `import "lockstep/a"; func Use(*a.Server) {}`
		alias  = `import "lockstep/internal/x"; type Server = x.Server; func New() *Server { return nil }`
	)
	released := compile(t, "a", server+"func New() *Server { return nil }", "b", user)
	for _, c := range []struct{ name, internal, a, want string }{
		{"moved", server, alias, ""},
		{"renamed", "", "type Host struct{ Port int }; func (*Host) Close() {}; type Server = Host; func New() *Host { return nil }", ""},
		{"function removed", server, `import "lockstep/internal/x"; type Server = x.Server`, "New: removed"},
		{"method removed", "type Server struct{ Port int }", alias, "Close: removed"},
		{"field removed", "type Server struct{}; func (*Server) Close() {}", alias, "Port: removed"},
		{"field retyped", "type Server struct{ Port string }; func (*Server) Close() {}", alias, "Port: changed from int to string"},
		{"result retyped", server, `import "lockstep/internal/x"; ` + server + "func New() *x.Server { return nil }", "New: changed"},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := strings.Join(incompatibleChanges(released, compile(t, "internal/x", c.internal, "a", c.a, "b", user)), "\n")
			if !strings.Contains(got, c.want) || c.want == "" && got != "" {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

type importer map[string]*types.Package

func (i importer) Import(path string) (*types.Package, error) { return i[path], nil }

// compile type-checks a module given as pairs of directory and source, in dependency order.
func compile(t *testing.T, pairs ...string) *apidiff.Module {
	m, compiled, fset := &apidiff.Module{Path: module}, importer{}, token.NewFileSet()
	for pair := range slices.Chunk(pairs, 2) {
		dir, source := pair[0], pair[1]
		file := must(parser.ParseFile(fset, dir, "package "+path.Base(dir)+"; "+source, 0))(t)
		p := must((&types.Config{Importer: compiled}).Check(module+"/"+dir, fset, []*ast.File{file}, nil))(t)
		compiled[p.Path()] = p
		if !isInternal(p.Path()) {
			m.Packages = append(m.Packages, p)
		}
	}
	return m
}

func isInternal(importPath string) bool {
	return slices.Contains(strings.Split(importPath, "/"), "internal")
}

// readAPI loads the released API from an archive with one file of export data per package.
func readAPI(t *testing.T) *apidiff.Module {
	z, released := openArchive(t, "api"), &apidiff.Module{Path: module}
	for _, f := range z.File {
		data := bytes.NewReader(must(fs.ReadFile(z, f.Name))(t))
		p := must(gcexportdata.Read(data, token.NewFileSet(), map[string]*types.Package{}, strings.TrimSuffix(f.Name, ".export")))(t)
		released.Packages = append(released.Packages, p)
	}
	return released
}

func writeAPI(t *testing.T, m *apidiff.Module) {
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for _, p := range m.Packages {
		// An empty file set keeps local paths out of the archive.
		if err := gcexportdata.Write(must(z.Create(p.Path()+".export"))(t), token.NewFileSet(), p); err != nil {
			t.Fatal(err)
		}
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	writeFile(t, "testdata/api.zip", b.Bytes())
}

// releasedPackage maps a package name to the name of the package that declared its JSON types in the release.
var releasedPackage = map[string]string{"backend": "main", "costs": "main", "export": "main", "partjudge": "judge",
	"realverdict": "verdict", "verify": "main"}

// jsonKeys returns the keys in all json struct tags, as "package:key". It skips the page packages, whose
// JSON is only read by scripts of the same build.
func jsonKeys(t *testing.T, all []*packages.Package) map[string]bool {
	keys := map[string]bool{}
	for _, p := range all {
		for _, file := range p.GoFiles {
			// Reading every file also invalidates this test's cached result when the API changes.
			for n := range ast.Preorder(must(parser.ParseFile(token.NewFileSet(), file, nil, parser.SkipObjectResolution))(t)) {
				field, ok := n.(*ast.Field)
				if !ok || field.Tag == nil || strings.HasPrefix(p.PkgPath, module+"/page") {
					continue
				}
				if key, _, _ := strings.Cut(reflect.StructTag(strings.Trim(field.Tag.Value, "`")).Get("json"), ","); key != "" && key != "-" {
					keys[cmp.Or(releasedPackage[p.Name], p.Name)+":"+key] = true
				}
			}
		}
	}
	return keys
}

func writeFile(t *testing.T, name string, data []byte) {
	t.Helper()
	if err := os.WriteFile(name, data, 0o666); err != nil {
		t.Fatal(err)
	}
}
