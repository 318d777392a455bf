package scene_test

import (
	"slices"
	"testing"

	"lockstep/scenarios"
	"lockstep/tui/uitest"
)

func TestLessonsThatAreTrees(t *testing.T) {
	trees := []string{"kinds", "downgrade", "two-locks", "multi-lock"}
	for _, lesson := range scenarios.Names() {
		for i, s := range stepScenes(uitest.Record(t, lesson)) {
			if want := slices.Contains(trees, lesson); s.IsRecipeTree() != want {
				t.Errorf("%s, step %d: IsRecipeTree() = %v, want %v", lesson, i+1, !want, want)
				break
			}
		}
	}
}
