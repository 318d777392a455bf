package tier

import (
	"os"
	"testing"
)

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
