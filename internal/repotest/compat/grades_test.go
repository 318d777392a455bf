package compat

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockstep/check"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// The directory "answers" of a release holds the starter and the solution of each exercise, as LESSON.starter.star and
// LESSON.solution.star. Learners and teachers keep such files, so they keep their grades when the lesson gets new ones.
func TestReleasedGrades(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	list := func(dir string) []string {
		saveNewAnswers(t, dir)
		return must(fs.Glob(os.DirFS(dir), "answers/*.star"))(t)
	}
	checkTables(t, "grades.tsv", list, func(t *testing.T, dir, name string) string {
		lesson, _, _ := strings.Cut(path.Base(name), ".")
		return gradeOf(t, defaultPlan(t, lesson), string(must(os.ReadFile(dir+name))(t)))
	})
}

func defaultPlan(t *testing.T, lesson string) *scenarios.Plan {
	return must(must(scenarios.Lesson(lesson))(t).Bind(nil))(t)
}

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

// saveNewAnswers writes to a release's directory the starters and solutions that no release has.
func saveNewAnswers(t *testing.T, dir string) {
	if err := os.MkdirAll(dir+"answers", 0o777); err != nil {
		t.Fatal(err)
	}
	for _, lesson := range scenarios.Names() {
		p := defaultPlan(t, lesson)
		if p.Mend.Ask == "" {
			continue
		}
		answers := map[string]string{"starter": p.Starter()}
		if p.Mend.Solution != nil {
			answers["solution"] = p.Mend.Solution.Inlined()
		}
		for kind, code := range answers {
			name := "answers/" + lesson + "." + kind + ".star"
			hasCode := func(file string) bool { return string(must(os.ReadFile(file))(t)) == code }
			if !slices.ContainsFunc(must(filepath.Glob("testdata/*/"+name))(t), hasCode) {
				writeFile(t, dir+name, []byte(code))
			}
		}
	}
}

// The exercises of a release differ only in the key "combined". The lock of a9cd0619 survives a lost request or a lost
// reply, but not both. The token of 0da75be7 falls after an election.
func TestReleasedExerciseFiles(t *testing.T) {
	t.Parallel()
	list := func(dir string) []string { return must(fs.Glob(os.DirFS(dir), "exercises/*.yaml"))(t) }
	checkTables(t, "exercises.tsv", list, func(t *testing.T, dir, name string) string {
		exercise := must(must(scenarios.Find(dir + name))(t).Bind(nil))(t)
		return gradeOf(t, exercise, exercise.Recipe.Inlined())
	})
}
