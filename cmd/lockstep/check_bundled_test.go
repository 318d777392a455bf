package main

import (
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// The bugs of the bundled locks need a second client or a fault. A lock that fails without either depends on a znode,
// a server or another setting that only its lesson has.
func TestBundledLocksNeedNoLesson(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	files, err := filepath.Glob("../../lock/recipes/*.star")
	if err != nil || len(files) == 0 {
		t.Fatalf("found %d recipes: %v", len(files), err)
	}
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".star")
		recipe, err := scenarios.FindLock(name)
		if err != nil {
			t.Fatal(err)
		}
		if !recipe.IsLock() {
			continue
		}
		if out, err := executeCheck(t, name, "--crash", "0", "--clients", "1", "--rounds", "1", "--runs", "1"); err != nil {
			t.Errorf("check %s: %v\n%s", name, err, out)
		}
	}
}
