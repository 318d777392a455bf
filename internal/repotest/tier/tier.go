// Package tier decides which tests run.
//
// "go test ./..." runs the quick tier, which needs only Go. With LOCKSTEP_TIER=full, which the Makefile sets, it runs every
// test. So does -run, for the tests that it names. In either tier, -short leaves out the slow tests.
package tier

import (
	"flag"
	"os"
	"strings"
	"testing"
)

// Slow leaves a test out of the quick tier. It is for a test that takes more than about half a second of CPU time.
func Slow(t testing.TB) {
	t.Helper()
	if isQuick(t) {
		skip(t, "is slow")
	}
}

// ReducedAttribute marks a test to which [IsQuick] has returned true. .ci/run repeats such a test in the full tier, as it does a
// skipped one.
const ReducedAttribute = "reduced"

// IsQuick reports whether a test should leave out its slow cases.
func IsQuick(t testing.TB) bool {
	t.Helper()
	if !isQuick(t) {
		return false
	}
	t.Attr(ReducedAttribute, "true")
	return true
}

func isQuick(t testing.TB) bool {
	t.Helper()
	return !isFull(t) || testing.Short()
}

// Need leaves a test that needs more than Go out of the quick tier. In the full tier, a non-nil err means that the dependency is
// missing; see [NeedInstalled].
func Need(t testing.TB, dependency string, err error) {
	t.Helper()
	if !isFull(t) {
		skip(t, "needs "+dependency)
	}
	NeedInstalled(t, dependency, err)
}

func isFull(t testing.TB) bool {
	t.Helper()
	setting := os.Getenv("LOCKSTEP_TIER")
	if setting != "" && setting != "quick" && setting != "full" {
		t.Fatalf(`LOCKSTEP_TIER is %q, want "quick" or "full"`, setting)
	}
	_, isBenchmark := t.(*testing.B) // it runs only if -bench names it
	return setting == "full" || isBenchmark || flag.Lookup("test.run").Value.String() != ""
}

func skip(t testing.TB, reason string) {
	t.Helper()
	test, _, _ := strings.Cut(t.Name(), "/")
	t.Skipf("this test %s; run it with make test, or with go test -run '^%s$'", reason, test)
}

// NeedInstalled skips the test if err is not nil, treating any error as a sign that the named dependency is missing. If
// LOCKSTEP_REAL=require is set, it fails the test instead. If LOCKSTEP_REAL=skip is set, it always skips the test.
func NeedInstalled(t testing.TB, dependency string, err error) {
	t.Helper()
	if os.Getenv("LOCKSTEP_REAL") == "skip" {
		t.Skipf("this test needs %s, and LOCKSTEP_REAL=skip allows only Go", dependency)
	}
	if err == nil {
		return
	}
	if os.Getenv("LOCKSTEP_REAL") == "require" {
		t.Fatalf("this test needs %s, and LOCKSTEP_REAL=require forbids skipping it: %v", dependency, err)
	}
	t.Skipf("this test needs %s, which make deps installs: %v", dependency, err)
}
