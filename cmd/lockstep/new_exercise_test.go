package main

import (
	"os/exec"
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/internal/repotest/tier"
)

func TestNewPrintsTaskAndCommandOfEveryExercise(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	unspaced := func(text string) string { return strings.Join(strings.Fields(text), "") } // the task is wrapped
	for _, name := range exerciseNames() {
		exercise, _ := findExercise(name)
		for _, language := range i18n.Languages() {
			cmd := exec.Command("lockstep", "new", name, "--name", "my answer", "--lang", language)
			cmd.Dir = t.TempDir()
			out, err := cmd.CombinedOutput()
			if err != nil {
				t.Fatalf("%s: %v\n%s", name, err, out)
			}
			for _, want := range []string{i18n.TextIn(language, exercise.Ask), "lockstep check --exercise " + name + " 'my answer.star'"} {
				if !strings.Contains(unspaced(string(out)), unspaced(want)) {
					t.Errorf("%s does not print %q:\n%s", name, want, out)
				}
			}
			if asksToDefine := strings.Contains(string(out), "acquire(my)"); asksToDefine && !strings.Contains(exercise.Ask, "acquire(my)") {
				t.Errorf("%s asks for functions that its recipe has:\n%s", name, out)
			}
		}
	}
}
