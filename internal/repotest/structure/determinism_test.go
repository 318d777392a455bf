package structure

import (
	"go/ast"
	"path"
	"slices"
	"strings"
	"testing"
)

// The packages in deterministicPackages must not read the wall clock, start goroutines, do I/O or use global randomness.
// They may use only each other and what this file lists.
const deterministicPackages = `lock sim fakezk internal/recipe internal/check internal/service internal/slab internal/analysis/servicetraits
	internal/redis/fakeredis internal/redis/rdcore internal/database/fakedb internal/splitmix`

// realTimePackages lists the exceptions among their subdirectories. Package locktest also runs on real servers, and its own tests
// check that it is deterministic on the fake.
const realTimePackages = "lock/locktest"

// allowedModulePackages lists the other packages of this module that may be imported.
const allowedModulePackages = `scenarios trace trace/fault zk internal/course/board internal/course/catalog
	internal/database internal/i18n internal/redis internal/redis/lua
	internal/database/sqlclient
	internal/analysis/cause internal/analysis/cause/fromtrace internal/analysis/fact internal/analysis/findings internal/analysis/recap
	internal/analysis/status internal/analysis/story internal/analysis/traceindex internal/analysis/view
	internal/record/label internal/record/recipelog internal/text/mistake internal/text/textfile
	internal/zookeeper/fourletter internal/zookeeper/wire internal/zookeeper/zktrace`

// allowedImports lists the packages from outside this module whose names may all be used.
const allowedImports = `bytes cmp crypto/sha1 embed encoding/base64 encoding/binary errors fmt io/fs iter maps math
	math/big math/bits path reflect regexp slices sort strconv strings unicode unicode/utf16 unicode/utf8 unique
	go.starlark.net/resolve go.starlark.net/starlark go.starlark.net/syntax`

// allowedNames lists the names that may be used from packages that also have nondeterministic ones.
var allowedNames = map[string]string{
	"context":                         "Background CancelFunc Canceled Context DeadlineExceeded",
	"hash/maphash":                    "String",
	"lockstep/internal/text/termtext": "Abridge PanicError UnfinishedPanic", // the last two describe a panic, which no program reads
	"math/rand/v2":                    "New NewPCG Rand",
	"sync":                            "Once OnceValue Pool",
	"time":                            "Date Duration Hour Microsecond Millisecond Minute Nanosecond Second Time UTC UnixMilli",
}

// exemptions lists the further imports and names that single files may use.
var exemptions = map[string]string{
	"internal/check/check.go":            "context.WithDeadline time.Until",     // divides the caller's time limit
	"internal/recipe/warnings_values.go": "sync.Mutex",                          // guards a set that no run reads, and that is listed in sorted order
	"fakezk/zkcore/index.go":             "maphash.MakeSeed",                    // affects only the placement of entries in an index
	"internal/check/graph_values.go":     "maphash.MakeSeed maphash.Comparable", // affects only which values are compared
}

func hasField(list, field string) bool { return slices.Contains(strings.Fields(list), field) }

func mustBeDeterministic(name string) bool {
	return longestMatch(deterministicPackages, name) > longestMatch(realTimePackages, name)
}

// isAllowedImport reports whether deterministic code may use every name of a package.
func isAllowedImport(imported string) bool {
	if name, inModule := strings.CutPrefix(imported, "lockstep/"); inModule {
		return mustBeDeterministic(name) || hasField(allowedModulePackages, name)
	}
	return hasField(allowedImports, imported)
}

// nondeterminism describes each import, name and statement in a file that deterministic code may not use.
func nondeterminism(name string, file *ast.File) (found []string) {
	restricted := map[string]string{} // the allowed names, by the name of the imported package
	for _, spec := range file.Imports {
		imported := strings.Trim(spec.Path.Value, "\"`")
		names, isRestricted := allowedNames[imported]
		switch {
		case isRestricted && spec.Name != nil: // its uses would not be recognized
			found = append(found, "imports "+imported+" as "+spec.Name.Name)
		case isRestricted:
			restricted[path.Base(strings.TrimSuffix(imported, "/v2"))] = names
		case !isAllowedImport(imported) && !hasField(exemptions[name], imported):
			found = append(found, "imports "+imported)
		}
	}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.GoStmt:
			found = append(found, "starts a goroutine")
		case *ast.SelectorExpr:
			pkg, ok := n.X.(*ast.Ident)
			if !ok {
				break
			}
			names, isRestricted := restricted[pkg.Name]
			used := pkg.Name + "." + n.Sel.Name
			if isRestricted && !hasField(names, n.Sel.Name) && !hasField(exemptions[name], used) {
				found = append(found, "uses "+used)
			}
		}
		return true
	})
	return found
}

func TestNondeterminismIsRejected(t *testing.T) {
	for _, c := range []struct{ source, want string }{
		{`import "time"; var _ = time.Now()`, "uses time.Now"},
		{`import "time"; var _ = time.After(time.Second)`, "uses time.After"},
		{`import "time"; var sleep = time.Sleep`, "uses time.Sleep"},
		{`import "time"; var _ = time.Until(t)`, "uses time.Until"}, // only another file is exempt
		{`import "math/rand/v2"; var _ = rand.Perm(3)`, "uses rand.Perm"},
		{`import "context"; var _, _ = context.WithTimeout(ctx, 1)`, "uses context.WithTimeout"},
		{`import "sync"; var tasks sync.WaitGroup`, "uses sync.WaitGroup"},
		{`import clock "time"; var _ = clock.Now()`, "imports time as clock"},
		{`import . "time"; var _ = Now()`, "imports time as ."},
		{`import "crypto/rand"`, "imports crypto/rand"},
		{`import "math/rand"`, "imports math/rand"},
		{`import "net"`, "imports net"},
		{`import system "os"`, "imports os"},
		{`import "lockstep/internal/text/cmdline"`, "imports lockstep/internal/text/cmdline"},
		{`func f() { go f() }`, "starts a goroutine"},
	} {
		want := []string{"must be deterministic, but " + c.want}
		if got := violations(t, "sim/a.go", []byte("package p; "+c.source)); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", c.source, got, want)
		}
	}
}

func TestAllowedUsesAreAccepted(t *testing.T) {
	for _, c := range []struct{ file, source string }{
		{"sim/a.go", `import "time"; var _ time.Duration = time.Second`},
		{"sim/a.go", `import "math/rand/v2"; var _ = rand.New(rand.NewPCG(1, 2)).Perm(3)`},
		{"sim/a.go", `import "time"; var _ = w.time.Now()`},
		{"lock/a.go", `import intern "unique"`},
		{"internal/check/check.go", `import "time"; var _ = time.Until(t)`},
		{"internal/repotest/testserver/a.go", `import "net"`},
		{"tui/a.go", `import "time"; var _ = time.Now()`},
	} {
		if got := violations(t, c.file, []byte("package p; "+c.source)); got != nil {
			t.Errorf("%s with %q: got %q, want no violation", c.file, c.source, got)
		}
	}
}
