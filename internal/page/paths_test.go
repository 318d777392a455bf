package page

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/course/catalog"
	"lockstep/scenarios"
)

func TestIndexListsLearningPaths(t *testing.T) {
	var lessons []indexEntry
	for _, name := range scenarios.Names() {
		lessons = append(lessons, indexEntry{Name: name, File: name + ".html", Scenario: &scenarios.Scenario{Title: name}})
	}
	var got, want []string
	for _, path := range catalog.LearningPaths {
		want = append(want, path.Lessons...)
	}
	text := pathsHTML(lessons)
	for _, link := range regexp.MustCompile(`href="(.*)\.html"`).FindAllStringSubmatch(text, -1) {
		got = append(got, link[1])
	}
	if !slices.Equal(got, want) || !strings.Contains(text, "One hour, if you are new to distributed locks") {
		t.Errorf("want links to %v, got:\n%s", want, text)
	}
}
