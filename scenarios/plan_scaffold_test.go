package scenarios

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/recipe"
	"lockstep/internal/repotest/tier"
)

// suggestedLine matches a comment that holds a step, a key, an assignment or a call instead of prose.
var suggestedLine = regexp.MustCompile(`^ *# *(- |[a-z_ ]+:( \S+)?$|[a-z_.]+ = |[a-z_.]+\(.*\)$)`)

// uncommented returns the texts that result from uncommenting each suggested line of text, and all of them.
func uncommented(text string) (versions []string) {
	lines := strings.Split(text, "\n")
	for _, marker := range []*regexp.Regexp{regexp.MustCompile(`^( *)# ?`), regexp.MustCompile(`^( *)#`)} {
		all := slices.Clone(lines)
		for i, line := range lines {
			if suggestedLine.MatchString(line) {
				all[i] = marker.ReplaceAllString(line, "$1")
				one := slices.Clone(lines)
				one[i] = all[i]
				versions = append(versions, strings.Join(one, "\n"))
			}
		}
		versions = append(versions, strings.Join(all, "\n"))
	}
	slices.Sort(versions)
	return slices.DeleteFunc(slices.Compact(versions), func(version string) bool { return version == text })
}

// scaffoldBases returns the name of the default scaffold, and a sample of the locks and lessons from which one can start.
func scaffoldBases(t *testing.T) []string {
	return slices.Concat([]string{""}, tier.Sample(t, 6, recipe.Names(), t.Name()), sampleLessons(t))
}

func TestTemplatesRunWithTheirSuggestions(t *testing.T) {
	tier.Slow(t)
	dir := t.TempDir()
	run := func(base, recipe, scenario string) {
		if err := os.WriteFile(filepath.Join(dir, "mine.star"), []byte(recipe), 0o644); err != nil {
			t.Fatal(err)
		}
		s, err := Read(filepath.Join(dir, "mine.yaml"), strings.NewReader(scenario))
		if err != nil {
			t.Errorf("new %s: %v", base, err)
			return
		}
		p := mustBind(t, s, nil)
		r, err := RunInSimulator(t.Context(), p, 0)
		if err != nil || !r.OK() || r.EarlySteps() != nil || p.Warnings() != nil {
			t.Errorf("new %s: error %v, warnings %v, result %+v", base, err, p.Warnings(), r)
		}
	}
	for _, base := range scaffoldBases(t) {
		recipe, source, err := Scaffold(base, "mine.star")
		if err != nil {
			t.Fatal(err)
		}
		scenario := string(source)
		versions := uncommented(scenario)
		if strings.Contains(scenario, "Uncomment") && len(versions) == 0 {
			t.Errorf("new %s: the test does not recognize the suggested line", base)
		}
		for _, version := range versions {
			run(base, recipe, version)
		}
		for _, version := range uncommented(recipe) {
			run(base, version, scenario)
		}
	}
}

func TestScaffoldOmitsOnlyTheResultOfACard(t *testing.T) {
	for _, name := range lessonOrder {
		_, source, err := Scaffold(name, "mine.star")
		if err != nil {
			t.Fatal(err)
		}
		s, err := Lesson(name)
		if err != nil {
			t.Fatal(err)
		}
		_, card, _ := strings.Cut(string(source), "\ncard:")
		for _, f := range s.sections["card"].Fields {
			if isCopied := strings.Contains(card, "\n  "+f.Key+":"); isCopied == (f.Key == "result") {
				t.Errorf("new %s: the card's %q is copied: %v", name, f.Key, isCopied)
			}
		}
	}
}
