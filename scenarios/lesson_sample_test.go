package scenarios

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
)

// sampleLessons returns the lessons for a test that is too slow to try them all: the finale, which has the most kinds of steps
// and faults, and a sample of the others. Each test has its own sample.
func sampleLessons(t *testing.T) []string {
	const hardest, others = "finale", 9
	test, _, _ := strings.Cut(t.Name(), "/")
	rest := slices.DeleteFunc(Names(), func(name string) bool { return name == hardest })
	return append([]string{hardest}, tier.Sample(t, others, rest, test)...)
}
