package uitest

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// hardestLesson has the most crowded screens: clients, a master, a replica and sentinels.
const hardestLesson = "redis-failover"

// otherLessons is the number of lessons that [SampleLessons] draws.
const otherLessons = 5

// SampleLessons returns the lessons for a test that is too slow to try them all: the hardest, those that the test requires,
// and a [tier.Sample] of the others. Each test has its own sample, so that together they reach every lesson.
func SampleLessons(t testing.TB, required ...string) []string {
	t.Helper()
	test, _, _ := strings.Cut(t.Name(), "/")
	lessons := []string{hardestLesson}
	for _, lesson := range slices.Concat(required, tier.Sample(t, otherLessons, scenarios.Names(), test)) {
		if !slices.Contains(lessons, lesson) {
			lessons = append(lessons, lesson)
		}
	}
	return lessons
}
