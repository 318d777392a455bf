package stored

import (
	"io/fs"
	"os"
	"testing"

	"lockstep/internal/check"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// gradeOf returns the grade that "lockstep check --exercise" gives to an answer.
func gradeOf(t *testing.T, exercise *scenarios.Plan, code string) string {
	p, err := exercise.WithScript("answer.star", code)
	if err != nil {
		return "invalid"
	}
	out := must(check.Exercise(t.Context(), p, check.Options{}))(t)
	switch {
	case out.Holds():
		return "right"
	case out.Mistake != nil:
		return "wrong"
	}
	return "inconclusive"
}

// The exercises of a release differ only in the key "combined". The lock of a9cd0619 survives a lost request or a lost
// reply, but not both. The token of 0da75be7 falls after an election.
func TestReleasedExerciseFiles(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	list := func(dir string) []string { return must(fs.Glob(os.DirFS(dir), "exercises/*.yaml"))(t) }
	checkTables(t, "exercises.tsv", list, func(t *testing.T, dir, name string) string {
		exercise := must(must(scenarios.Find(dir + name))(t).Bind(nil))(t)
		return gradeOf(t, exercise, exercise.Recipe.Inlined())
	})
}
