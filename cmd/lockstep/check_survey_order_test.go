package main

import (
	"fmt"
	"runtime"
	"testing"

	"github.com/aymanbagabas/go-udiff"

	"lockstep/internal/repotest/tier"
)

// Each of these checks proves another guess about the earlier cases wrong.
func TestReportIsTheSameOnAnyNumberOfCores(t *testing.T) {
	tier.Slow(t)
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	for _, line := range []string{
		"queue --clients 2",                          // a later case fails, which limits the rest
		"queue-unseen --clients 2",                   // the first case fails, which ends the check
		"queue-hardened-czxid --memory 1",            // the cases do not fit in the memory together
		surveyLocks + "no-sync.star --clients 2",     // only an extra case fails
		"redis-takeover --clients 2 --all-faults",    // the extra cases leave out the faults that have failed
		"table-lease --clients 2 --all-faults",       // the cases share SQLite
		surveyLocks + "unsupported.star --clients 2", // no case can be searched
	} {
		reportOn := func(cores int) string {
			runtime.GOMAXPROCS(cores)
			c := executeAnew(t, surveyArgs(line+" --format json"))
			if c.text == "" {
				t.Fatalf("check %s: %v", line, c.err)
			}
			return fmt.Sprintln(c.text, c.err)
		}
		if diff := udiff.Unified("1 core", "16 cores", reportOn(1), reportOn(16)); diff != "" {
			t.Errorf("check %s:\n%s", line, diff)
		}
	}
}
