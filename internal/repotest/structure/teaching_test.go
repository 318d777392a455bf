package structure

import (
	"os"
	"slices"
	"strings"
	"testing"

	"lockstep/scenarios"
)

func TestTeachingGuidesListEveryExercise(t *testing.T) {
	var want []string
	for _, name := range scenarios.Names() {
		lesson, err := scenarios.Lesson(name)
		if err != nil {
			t.Fatal(err)
		}
		plan, err := lesson.Bind(nil)
		if err != nil {
			t.Fatal(err)
		}
		if plan.Exercise.Ask != "" {
			want = append(want, name)
		}
	}
	slices.Sort(want)
	for file, heading := range map[string]string{"teaching.md": "Exercises", "teaching.zh-CN.md": "练习"} {
		guide, err := os.ReadFile("../../../docs/" + file)
		if err != nil {
			t.Fatal(err)
		}
		_, section, _ := strings.Cut(string(guide), "\n## "+heading+"\n")
		section, _, _ = strings.Cut(section, "\n## ")
		got := slices.DeleteFunc(scenarios.Names(), func(name string) bool { return !strings.Contains(section, "`"+name+"`") })
		slices.Sort(got)
		if !slices.Equal(got, want) {
			t.Errorf("docs/%s lists the exercises %v, want %v", file, got, want)
		}
	}
}
