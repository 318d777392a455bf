package structure

import (
	"go/build"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// thirdPartyImports returns the packages of other modules that a package of this module imports, directly or not.
func thirdPartyImports(t *testing.T, name string, seen map[string]bool) (found []string) {
	if seen[name] {
		return nil
	}
	seen[name] = true
	pkg, err := build.ImportDir(filepath.Join("../../..", name), 0)
	if err != nil {
		t.Fatal(err)
	}
	for _, imported := range pkg.Imports {
		host, _, _ := strings.Cut(imported, "/")
		if own, inModule := strings.CutPrefix(imported, "lockstep/"); inModule {
			found = append(found, thirdPartyImports(t, own, seen)...)
		} else if strings.Contains(host, ".") {
			found = append(found, imported+", through "+name)
		}
	}
	return found
}

// A Go program that uses only the fake server must not have to download and compile SQLite, Lua and Starlark.
func TestFakeServerImportsNoThirdPartyModule(t *testing.T) {
	if found := thirdPartyImports(t, "scenarios", map[string]bool{}); !slices.Contains(found, "go.starlark.net/starlark, through internal/recipe") {
		t.Fatalf("found %q for scenarios, want Starlark too", found)
	}
	for _, name := range []string{"fakezk", "lock", "sim", "zktest"} {
		for _, imported := range thirdPartyImports(t, name, map[string]bool{}) {
			t.Errorf("%s imports %s", name, imported)
		}
	}
}

// The test of a Go lock must not link SQLite, Lua, Starlark or Bubble Tea. It needs only the client library for real servers,
// and system calls to supervise them.
func TestLockTestImportsOnlyTheZooKeeperLibrary(t *testing.T) {
	for _, imported := range thirdPartyImports(t, "lock/locktest", map[string]bool{}) {
		if !strings.HasPrefix(imported, "github.com/go-zookeeper/zk,") && !strings.HasPrefix(imported, "golang.org/x/sys/") {
			t.Errorf("lock/locktest imports %s", imported)
		}
	}
}
