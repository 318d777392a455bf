package scenarios

import (
	"errors"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/text/mistake"
)

var update = flag.Bool("update", false, "rewrite the expected errors and golden transcripts, and add a missing sample trace")

// TestInvalidScenarios compares the errors for invalid scenarios with golden files. Review any change to them before
// accepting it.
func TestInvalidScenarios(t *testing.T) {
	files, err := filepath.Glob("testdata/broken/*.yaml")
	if err != nil || len(files) < 20 {
		t.Fatalf("found %d files, %v", len(files), err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".yaml"), func(t *testing.T) {
			src, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			_, err = Parse(filepath.Base(file), src)
			if err == nil {
				t.Fatal("parsed without an error")
			}
			compareGolden(t, strings.TrimSuffix(file, ".yaml")+".err", err.Error()+"\n")
		})
	}
}

// TestErrorFields checks that the parts of an error are available as fields.
func TestErrorFields(t *testing.T) {
	_, err := Parse("two.yaml", []byte("title: Two\nlok: queue\n"))
	e, ok := errors.AsType[*mistake.Error](err)
	if !ok {
		t.Fatalf("%T is not a *mistake.Error", err)
	}
	if e.File != "two.yaml" || e.Line != 1 || e.Column != 1 {
		t.Errorf("the first error is at %s:%d:%d", e.File, e.Line, e.Column)
	}
	all, ok := err.(mistake.Errors)
	if !ok || len(all) != 2 {
		t.Fatalf("got %T with %d errors", err, len(all))
	}
	second := all[1]
	if second.Line != 2 || second.Found != `unknown key "lok"` || second.Suggestion != "lock" || second.Source != "lok: queue" {
		t.Errorf("got %+v", second)
	}
}

// TestInvalidRecipes compares the errors for invalid recipes with golden files. Some of the errors occur only at run
// time.
func TestInvalidRecipes(t *testing.T) {
	tier.Slow(t)
	files, err := filepath.Glob("testdata/recipes/*.star")
	if err != nil || len(files) < 30 {
		t.Fatalf("found %d files, %v", len(files), err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".star"), func(t *testing.T) {
			s, err := Find(file)
			if err == nil {
				var p *Plan
				if p, err = s.Bind(nil); err != nil {
					t.Fatal(err)
				}
				w, err2 := Simulate(p.Setup(1, true))
				if err2 != nil {
					t.Fatal(err2)
				}
				defer w.Close()
				_, err = Run(t.Context(), p, w, 1)
			}
			if err == nil {
				t.Fatal("ran without an error")
			}
			compareGolden(t, strings.TrimSuffix(file, ".star")+".err", err.Error()+"\n")
		})
	}
}

func compareGolden(t *testing.T, golden, got string) {
	t.Helper()
	if *update {
		if err := os.WriteFile(golden, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(golden)
	if err != nil {
		t.Fatal(err)
	}
	if got != string(want) {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}
