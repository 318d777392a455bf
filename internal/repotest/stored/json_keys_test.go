package stored

import (
	"cmp"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"

	"lockstep/internal/repotest/tier"
)

// Struct tags cover the keys that no sample in cmd/lockstep's TestReleasedJSON prints.
func TestReleasedJSONKeys(t *testing.T) {
	tier.Slow(t)
	all := must(packages.Load(&packages.Config{Mode: packages.NeedName | packages.NeedFiles, Dir: "../../.."}, "./..."))(t)
	if packages.PrintErrors(all) > 0 {
		t.Fatal("cannot list the module's packages")
	}
	const keysFile = "testdata/json-keys.txt"
	keys := jsonKeys(t, all)
	for key := range strings.FieldsSeq(string(must(os.ReadFile(keysFile))(t))) {
		if !keys[key] {
			t.Errorf("JSON key %s: removed", key)
		}
	}
	if *release && !t.Failed() {
		writeFile(t, keysFile, []byte(strings.Join(slices.Sorted(maps.Keys(keys)), "\n")+"\n"))
	}
}

// releasedPackage maps a package name to the name of the package that declared its JSON types in the release.
var releasedPackage = map[string]string{"backend": "main", "costs": "main", "export": "main", "partjudge": "judge",
	"parttable": "parts", "realverdict": "verdict", "checkreport": "check"}

// pagePackages lists the packages whose JSON only a page's own script reads.
var pagePackages = []string{"page", "pagedata", "simulator", "svg", "overview", "board", "locklimits", "search"}

// jsonKeys returns the keys in all json struct tags, as "package:key", except those of pages.
func jsonKeys(t *testing.T, all []*packages.Package) map[string]bool {
	keys := map[string]bool{}
	for _, p := range all {
		for _, file := range p.GoFiles {
			// Reading every file also invalidates this test's cached result when a tag changes.
			for n := range ast.Preorder(must(parser.ParseFile(token.NewFileSet(), file, nil, parser.SkipObjectResolution))(t)) {
				field, ok := n.(*ast.Field)
				if !ok || field.Tag == nil || slices.Contains(pagePackages, p.Name) {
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
