package check

import (
	"reflect"
	"slices"
	"testing"

	"lockstep/internal/repotest/fixture"
	"lockstep/scenarios"
)

// A trial without a case would be graded in the course, but never checked.
func TestEveryTrialOfTheCourseHasACase(t *testing.T) {
	cases := Survey(fixture.LessonPlan(t, "queue"))
	for _, trial := range coursePlan().Trials() {
		if name := caseOf(trial); !slices.ContainsFunc(cases, func(c Case) bool { return c.Name == name }) {
			t.Errorf("the trial of %s belongs to %s, which is no case", trial.Property, name)
		}
	}
	for _, trial := range fixture.LessonPlan(t, "own-lock").Trials() {
		isSame := func(other scenarios.Trial) bool {
			return other.Property == trial.Property && reflect.DeepEqual(other.Plan.Exercise.Breaks, trial.Plan.Exercise.Breaks) &&
				slices.Equal(other.Plan.Processes, trial.Plan.Processes)
		}
		if !slices.ContainsFunc(coursePlan().Trials(), isSame) {
			t.Errorf("%s lacks own-lock's trial of %s", courseLesson, trial.Property)
		}
	}
}
