package structure

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

// layers lists the layers from lowest to highest. A package may import its own layer and those listed before it. An
// entry covers its subdirectories, unless a longer entry matches.
var layers = []struct{ name, packages string }{
	{"shared types", `trace zk lock internal/redis internal/database internal/zookeeper internal/record internal/analysis internal/i18n
		internal/text internal/slab internal/splitmix`},
	{"runtimes", "sim internal/recipe internal/service/account internal/service/simenv"},
	{"services", `fakezk realzk internal/realio internal/database/fakedb internal/backend/remote
		internal/redis/cluster internal/redis/fakeredis internal/redis/rdcore internal/redis/redisconn
		internal/zookeeper/stuck internal/zookeeper/zkclient internal/zookeeper/zkhome internal/zookeeper/zkinfer internal/zookeeper/zkserver
		internal/zookeeper/zktrace`},
	{"descriptors", "internal/service"},
	{"execution", "scenarios internal/check internal/backend internal/course internal/redis/realredis"},
	{"front ends", "tui zktest lock/locktest internal/page internal/program internal/presentation internal/repotest"},
	{"commands", "cmd"},
}

// serviceSpecific lists the only files and packages that may name a particular service.
const serviceSpecific = `fakezk realzk internal/recipe internal/redis internal/database/fakedb internal/zookeeper/stuck internal/service
	internal/backend internal/check/services.go`

// longestMatch returns the length of the longest entry in list that covers name, or 0 if none does.
func longestMatch(list, name string) (longest int) {
	for entry := range strings.FieldsSeq(list) {
		if strings.HasPrefix(name+"/", entry+"/") {
			longest = max(longest, len(entry))
		}
	}
	return longest
}

func layerOf(name string) int {
	layer, longest := -1, 0
	for i, l := range layers {
		if n := longestMatch(l.packages, name); n > longest {
			layer, longest = i, n
		}
	}
	return layer
}

// identifiesService reports whether a comparison with e tests which service is in use.
func identifiesService(e ast.Expr) bool {
	return slices.Contains([]string{"trace.Database", "servicetraits.ZooKeeper", "servicetraits.Redis", "servicetraits.Database",
		`"zookeeper"`, `"redis"`, `"database"`}, types.ExprString(e))
}

// violations returns the rules that a source file breaks.
func violations(t *testing.T, name string, source []byte) (found []string) {
	file, err := parser.ParseFile(token.NewFileSet(), name, source, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	layer := layerOf(name)
	if layer < 0 {
		return []string{"belongs to no layer"}
	}
	if mustBeDeterministic(name) {
		for _, use := range nondeterminism(name, file) {
			found = append(found, "must be deterministic, but "+use)
		}
	}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.ImportSpec:
			imported, inModule := strings.CutPrefix(strings.Trim(n.Path.Value, `"`), "lockstep/")
			if inModule && layerOf(imported) > layer {
				found = append(found, "imports "+imported+" from the higher layer "+layers[layerOf(imported)].name)
			}
		case *ast.BinaryExpr:
			if (identifiesService(n.X) || identifiesService(n.Y)) && longestMatch(serviceSpecific, name) == 0 {
				found = append(found, "tests "+types.ExprString(n)+" instead of a trait in the service's descriptor")
			}
		case *ast.SelectorExpr:
			used := n.Sel.Name
			if x, ok := n.X.(*ast.Ident); ok {
				used = x.Name + "." + used
			}
			named := slices.Contains([]string{"recipe.ZooKeeper", "recipe.Redis", "recipe.RedisMasters", "recipe.Database"}, used)
			if named && longestMatch(serviceSpecific, name) == 0 {
				found = append(found, "uses "+used+" instead of the service's descriptor")
			}
		}
		return true
	})
	return found
}

func TestSourceFollowsArchitectureRules(t *testing.T) {
	root, files := os.DirFS("../../.."), 0
	err := fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && slices.Contains([]string{".git", "node_modules", "testdata"}, entry.Name()):
			return fs.SkipDir
		case path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go"):
			return nil
		}
		source, err := fs.ReadFile(root, name)
		if err != nil {
			return err
		}
		files++
		for _, v := range violations(t, name, source) {
			t.Errorf("%s %s", name, v)
		}
		return nil
	})
	if err != nil || files == 0 {
		t.Fatalf("checked %d files: %v", files, err)
	}
}

func TestRuleViolationsAreDetected(t *testing.T) {
	for _, c := range []struct{ file, source, want string }{
		{"internal/analysis/view/a.go", `import "lockstep/internal/presentation/pane"`, "higher layer"},
		{"internal/unlisted/a.go", "", "no layer"},
		{"tui/a.go", "var _ = on == recipe.Redis", "descriptor"},
		{"internal/analysis/story/a.go", "var _ = duty.Kind != trace.Database", "trait"},
		{"tui/a.go", "var _ = servicetraits.Of(t) == servicetraits.Redis", "trait"},
		{"internal/page/a.go", `var _ = d.Messages == "redis"`, "trait"},
	} {
		if got := violations(t, c.file, []byte("package p; "+c.source)); len(got) != 1 || !strings.Contains(got[0], c.want) {
			t.Errorf("%s with %q: got %q, want a violation containing %q", c.file, c.source, got, c.want)
		}
	}
}
