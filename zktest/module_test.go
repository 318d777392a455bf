package zktest_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
)

// The example in docs/testing.md passes in a separate module, and the package has no third-party dependencies.
func TestUseFromAnotherModule(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	page, err := os.ReadFile("../docs/testing.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(page), "## Go tests\n")
	_, rest, _ := strings.Cut(section, "```go\n")
	example, _, found := strings.Cut(rest, "```")
	root, err := filepath.Abs("..")
	if !found || err != nil {
		t.Fatal("docs/testing.md has no test", err)
	}
	sums, err := os.ReadFile("../go.sum")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	for name, text := range map[string]string{
		"go.mod": "module mine\ngo 1.27\nrequire (\nlockstep v0.0.0\ngithub.com/go-zookeeper/zk v1.0.4\n)\nreplace lockstep => " + root + "\n",
		"go.sum": string(sums), "mine_test.go": example,
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	run := func(args ...string) string {
		cmd := exec.Command("go", args...)
		cmd.Dir = dir
		// Keep the caller's GOFLAGS. With other compiler flags, the standard library would be built again.
		cmd.Env = append(os.Environ(), "GOPROXY=off", "GOFLAGS="+os.Getenv("GOFLAGS")+" -mod=mod", "GOWORK=off")
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("go %s: %v\n%s", strings.Join(args, " "), err, out)
		}
		return string(out)
	}
	run("vet", ".") // unlike the vet run of go test, this shares its analysis of the dependencies with make check
	if out := run("test", "-vet=off", "-v", "-run", "TestTheNextOneTakesOver", "."); !strings.Contains(out, "--- PASS: TestTheNextOneTakesOver") {
		t.Errorf("the test has not run:\n%s", out)
	}
	for dep := range strings.FieldsSeq(run("list", "-deps", "lockstep/zktest")) {
		if first, _, _ := strings.Cut(dep, "/"); strings.Contains(first, ".") {
			t.Errorf("zktest depends on %s", dep)
		}
	}
}
