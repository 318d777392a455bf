package course_test

import (
	"slices"
	"testing"

	"lockstep/internal/course"
	"lockstep/internal/course/catalog"
)

// Outside the course, the first challenge is the default, and each one leads to the next.
func TestChallengesAreListedInCourseOrder(t *testing.T) {
	var want []string
	for _, it := range course.Items() {
		if it.Kind == course.Break {
			want = append(want, it.Name)
		}
	}
	names := catalog.ChallengeNames()
	got := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !slices.Contains(want, name) })
	if names[0] != want[0] || !slices.Equal(got, want) {
		t.Errorf("the challenges are %v, but the course has %v", names, want)
	}
}
