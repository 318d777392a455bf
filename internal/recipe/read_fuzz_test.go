package recipe_test

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"lockstep/internal/recipe"
	"lockstep/internal/text/mistake"
)

// maxReadAlloc bounds the bytes that reading one recipe may allocate. Allocation measures work independently of the
// machine's speed. Input that hangs without allocating is caught by the fuzzer's and the test's own timeouts.
const maxReadAlloc = 1 << 30

// FuzzRead checks that any text is accepted or rejected after a bounded amount of work, and that every error has a
// position.
func FuzzRead(f *testing.F) {
	for _, pattern := range []string{"../../lock/recipes/*.star", "../../scenarios/testdata/recipes/*.star"} {
		files, _ := filepath.Glob(pattern)
		if len(files) < 19 {
			f.Fatalf("%s: %d files", pattern, len(files))
		}
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				f.Fatal(err)
			}
			f.Add(string(text))
		}
	}
	// Only the interpreter's limits stop these.
	for _, body := range []string{"pass", "x = x + x", "x = [x, x]", "x.append(str(x))", "x = list(range(1000))"} {
		f.Add("def f():\n x = [1]\n while True: " + body + "\ny = f()")
	}
	f.Fuzz(func(t *testing.T, text string) {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		r, err := recipe.Parse(recipe.Source{File: "my.star", Text: text}, recipe.Library)
		runtime.ReadMemStats(&after)
		if allocated := after.TotalAlloc - before.TotalAlloc; allocated > maxReadAlloc {
			t.Errorf("Parse allocated %d MB, want at most %d MB", allocated>>20, maxReadAlloc>>20)
		}
		var errs mistake.Errors
		switch {
		case err == nil:
			r.Listing()
			if _, err := r.WithValues(); err != nil && !strings.Contains(err.Error(), "infinite loop") && !strings.Contains(err.Error(), "memory limit") {
				t.Errorf("the copy with values does not load: %v", err) // only its extra steps may stop it
			}
		case !errors.As(err, &errs):
			t.Errorf("%v has no position", err)
		default:
			for _, e := range errs {
				if e.File == "" || e.Line < 1 || e.Column < 1 || e.Found == "" {
					t.Errorf("incomplete: %+v", e)
				}
			}
		}
	})
}
