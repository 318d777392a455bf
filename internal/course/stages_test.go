package course_test

import (
	"testing"

	"lockstep/internal/course"
	"lockstep/internal/repotest/uitest"
)

func TestEveryStageBuildsOnAnEarlierItem(t *testing.T) {
	for _, it := range course.Items() {
		if it.Kind != course.Write {
			continue
		}
		for i, stage := range uitest.Record(t, it.Name).Plan.Exercise.Stages {
			if course.Preparation(it.Name, i+1) == "" {
				t.Errorf("no item prepares for the stage %q of %s", stage.Name, it.Name)
			}
		}
	}
	if got := course.Preparation("mine", 1); got != "" {
		t.Errorf("an exercise outside the course has the preparation %q", got)
	}
}
