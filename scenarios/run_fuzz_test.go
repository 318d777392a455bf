package scenarios

import (
	"testing"

	"lockstep/internal/recipe"
)

// FuzzRecipe checks that a run terminates for any recipe, with or without an error.
func FuzzRecipe(f *testing.F) {
	for _, r := range recipe.Recipes() {
		f.Add([]byte(r.Sources[0].Text))
	}
	addSeedFiles(f, "testdata/recipes/*.star")
	f.Fuzz(func(t *testing.T, text []byte) {
		s, err := defaultScenario("my.star", newRecipeFiles("", map[string]string{"my.star": string(text)}))
		if err != nil {
			return
		}
		p, err := s.Bind(nil)
		if err != nil {
			t.Fatal(err)
		}
		w, err := Simulate(p.Setup(1, true))
		if err != nil {
			t.Fatal(err)
		}
		defer w.Close()
		runWithStepLimit(t, p, w, maxEvents)
	})
}
