package main

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"lockstep/internal/repotest/tier"
)

// enterModule changes to a new module with the given files.
func enterModule(t *testing.T, files map[string]string) {
	t.Chdir(t.TempDir())
	writeFile(t, "go.mod", "module example\n\ngo 1.27\n")
	for name, text := range files {
		writeFile(t, name, text)
	}
}

func writeFile(t *testing.T, name, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}

func TestOnlyAChangeRebuilds(t *testing.T) {
	tier.Slow(t)
	// The main package does not import the inner one, whose change must be noticed all the same.
	const inner = "package inner\n\n//go:noinline\nfunc Print() { println(1) }\n"
	enterModule(t, map[string]string{
		"main.go":           "package main\n\nimport \"example/outer\"\n\nfunc main() { outer.Print() }\n",
		"outer/outer.go":    "package outer\n\nimport \"example/inner\"\n\n//go:noinline\nfunc Print() { inner.Print() }\n",
		"inner/inner.go":    inner,
		"generator/main.go": "package main\n\nfunc main() {}\n",
	})
	program := target{file: "program.wasm.gz", pkg: "."}
	longAgo := time.Unix(1e9, 0)
	for _, c := range []struct {
		file, text string
		rebuilds   bool
	}{
		{program.file, "damaged", true},
		{"inner/inner.go", inner, false},
		{"inner/inner.go", inner + "\nfunc init() { println(2) }\n", true},
		{"generator/main.go", "package main\n\nfunc main() { println() }\n", true},
	} {
		writeFile(t, c.file, c.text)
		if err := os.Chtimes(program.file, longAgo, longAgo); err != nil {
			t.Fatal(err)
		}
		if err := program.update("./generator"); err != nil {
			t.Fatal(err)
		}
		info, err := os.Stat(program.file)
		if err != nil {
			t.Fatal(err)
		}
		if rebuilt := !info.ModTime().Equal(longAgo); rebuilt != c.rebuilds {
			t.Errorf("after writing %q to %s: rebuilt = %v, want %v", c.text, c.file, rebuilt, c.rebuilds)
		}
	}
}
