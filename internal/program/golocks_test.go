package program

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/golocks"
)

// buildGoLocks builds a program that serves the lock of package golocks that its argument names.
func buildGoLocks(t *testing.T) []string {
	s := newScaffold(t, "go")
	files := map[string]string{"lockstep.go": s.Files["lockcheck/lockstep.go"]}
	names, _ := filepath.Glob("../repotest/golocks/*.go")
	for _, name := range append(names, "testdata/golocks/main.go") {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		files[filepath.Base(name)] = strings.Replace(string(text), "package golocks\n", "package main\n", 1)
	}
	command, _ := buildFiles(t, "go", files, false)
	return command
}

// Package locktest tests the same locks, and expects the same findings.
func TestGoLocksGetTheFindingsOfGoTests(t *testing.T) {
	if !*all {
		t.Skip("needs -all; see make long SUITE=programs")
	}
	command := buildGoLocks(t)
	for _, sample := range slices.Concat(golocks.Correct, golocks.Mistaken) {
		t.Run(sample.Name, func(t *testing.T) {
			t.Parallel()
			o := options(append(slices.Clone(command), sample.Name)...)
			o.Hold = DefaultHold
			out := mustCheck(t, o)
			want, isMistaken := golocks.Findings[sample.Name]
			if !isMistaken {
				expect(t, out, "", "")
				return
			}
			hasWords := func(f *ConfirmedViolation) bool {
				return strings.Contains(fmt.Sprint(f.Title(), f.Explanation()), want.Words)
			}
			if !slices.ContainsFunc(out.Findings, hasWords) {
				t.Errorf("no finding says %q. The lock's verdict: %s", want.Words, sample.Verdict)
			}
		})
	}
}
