package stored

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"lockstep/internal/repotest/tier"
)

const module = "lockstep"

// The Go programs that the user docs of 76f5a367 show still build in a user's module, which cannot import internal packages.
func TestReleasedGoPrograms(t *testing.T) {
	tier.Slow(t)
	root, dir := must(filepath.Abs("../../.."))(t), t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata/76f5a367")); err != nil {
		t.Fatal(err)
	}
	// Lockstep's own requirements and checksums cover the programs' other imports, so nothing needs to be downloaded.
	for _, name := range []string{"go.mod", "go.sum"} {
		writeFile(t, filepath.Join(dir, name), must(os.ReadFile(filepath.Join(root, name)))(t))
	}
	runGo := func(args ...string) {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), "go", args...)
		cmd.Dir = dir
		cmd.Env = append(cmd.Environ(), "GOPROXY=off", "GOWORK=off")
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%v: %v\n%s", cmd, err, out)
		}
	}
	runGo("mod", "edit", "-module", "example.com/user", "-require", module+"@v0.0.0", "-replace", module+"="+root)
	runGo("list", "-test", "-export", "./...") // compiles the tests without linking them
}
