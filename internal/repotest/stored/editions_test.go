package stored

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/text/edition"
	"lockstep/scenarios"
)

const editionsFile = "testdata/editions.json"

const editionProcedure = `see "Change a lesson's script" in docs/maintaining.md`

var lessonFiles = os.DirFS("../../../scenarios")

// A releasedLesson holds what every later commit must keep of a lesson.
type releasedLesson struct {
	Editions []string              `json:"editions"` // the stagingDigest of each
	Params   map[string]paramRange `json:"params,omitempty"`
}

type paramRange struct {
	Default string   `json:"default"`
	Min     *int64   `json:"min,omitempty"`
	Max     *int64   `json:"max,omitempty"`
	Choices []string `json:"choices,omitempty"`
}

func rangesOf(s *scenarios.Scenario) map[string]paramRange {
	bound := func(v any) *int64 {
		if v == nil {
			return nil
		}
		return new(reflect.ValueOf(v).Int()) // an int or a duration
	}
	ranges := map[string]paramRange{}
	for _, p := range s.Params {
		ranges[p.Name] = paramRange{fmt.Sprint(p.Default), bound(p.Min), bound(p.Max), p.Choices()}
	}
	return ranges
}

// isNarrowerThan reports whether r rejects a value that the other range accepts.
func (r paramRange) isNarrowerThan(other paramRange) bool {
	lacks := func(choice string) bool { return !slices.Contains(r.Choices, choice) }
	raisesMin := r.Min != nil && (other.Min == nil || *r.Min > *other.Min)
	lowersMax := r.Max != nil && (other.Max == nil || *r.Max < *other.Max)
	dropsChoice := r.Choices != nil && (other.Choices == nil || slices.ContainsFunc(other.Choices, lacks))
	return raisesMin || lowersMax || dropsChoice
}

// stagingDigest identifies the sections of a scenario that decide its events and steps. It does not evaluate them, so it
// covers every branch of every parameter.
//
// It leaves out each setting of the world that is only the value of a new parameter. No released link sets that parameter,
// and the recorded links check its default.
func stagingDigest(t *testing.T, source []byte, newParams ...string) string {
	var sections map[string]any
	if err := yaml.Unmarshal(source, &sections); err != nil {
		t.Fatal(err)
	}
	removeWording(sections["script"])
	world, _ := sections["world"].(map[string]any)
	for _, name := range newParams {
		maps.DeleteFunc(world, func(_ string, value any) bool { return value == "= "+name })
	}
	if len(world) == 0 {
		delete(sections, "world")
	}
	var staging []any
	for _, key := range []string{"processes", "world", "lock", "locks", "job", "scripts", "seed", "script"} {
		staging = append(staging, sections[key])
	}
	return digest(string(must(json.Marshal(staging))(t)))
}

// removeWording removes the text and the premises from a list of steps, and keeps the steps themselves.
func removeWording(script any) {
	steps, _ := script.([]any)
	for _, item := range steps {
		step, _ := item.(map[string]any)
		for key, value := range step {
			switch key {
			case "say", "conclude", "predict", "part", "stop":
				step[key] = nil
			case "when", "finally":
				delete(step, key)
			default:
				removeWording(value)
			}
		}
	}
}

func currentLesson(t *testing.T, name string, newParams ...string) releasedLesson {
	l := releasedLesson{Params: rangesOf(must(scenarios.Lesson(name))(t))}
	for n := 1; n <= scenarios.LatestEdition(name); n++ {
		l.Editions = append(l.Editions, stagingDigest(t, must(edition.Source(lessonFiles, name, n))(t), newParams...))
	}
	return l
}

// editionProblem says how the digests of a lesson's editions break the rules, or returns "".
func editionProblem(name string, released, current []string) string {
	for i, want := range released {
		n := i + 1
		file := "scenarios/" + edition.FormerFile(name, n)
		switch {
		case n > len(current):
			return fmt.Sprintf("edition %d is released, but no longer exists; restore the lesson's files in scenarios/lessons/former", n)
		case current[i] != want:
			return fmt.Sprintf("edition %d is released, and links count its events and steps; copy the released version of each section that you have changed to %s", n, file)
		}
	}
	if next := len(released) + 1; len(current) > next {
		return fmt.Sprintf("a release can add only one edition; edition %d is not released, so change it instead", next)
	}
	return ""
}

func TestReleasedEditions(t *testing.T) {
	tier.Slow(t)
	var lessons map[string]releasedLesson
	if err := json.Unmarshal(must(os.ReadFile(editionsFile))(t), &lessons); err != nil {
		t.Fatal(err)
	}
	for _, name := range scenarios.Names() {
		t.Run(name, func(t *testing.T) {
			released, current := lessons[name], currentLesson(t, name)
			newParams := slices.DeleteFunc(slices.Collect(maps.Keys(current.Params)), func(param string) bool {
				_, isReleased := released.Params[param]
				return isReleased
			})
			digests := currentLesson(t, name, newParams...).Editions
			if problem := editionProblem(name, released.Editions, digests); problem != "" {
				t.Errorf("%s; %s", problem, editionProcedure)
			}
			for n := 1; n <= len(current.Editions); n++ {
				checkParams(t, must(scenarios.LessonEdition(name, n))(t), released.Params)
			}
			lessons[name] = current
		})
	}
	if *release && !t.Failed() {
		writeEntries(t, editionsFile, lessons)
	}
}

func checkParams(t *testing.T, s *scenarios.Scenario, released map[string]paramRange) {
	current := rangesOf(s)
	for name, want := range released {
		switch got, ok := current[name]; {
		case !ok:
			t.Errorf("edition %d lacks the released parameter %s", s.Edition(), name)
		case got.Default != want.Default:
			t.Errorf("edition %d changes the default of %s from %s to %s", s.Edition(), name, want.Default, got.Default)
		case got.isNarrowerThan(want):
			t.Errorf("edition %d narrows the parameter %s, which was released as %s", s.Edition(), name, must(json.Marshal(want))(t))
		}
	}
}

func editionLink(name string, n int) string {
	if n == 1 {
		return "lesson=" + name
	}
	return fmt.Sprintf("lesson=%s,edition=%d", name, n)
}

func TestFormerFilesBelongToEditions(t *testing.T) {
	var known []string
	for _, name := range scenarios.Names() {
		for n := 1; n < scenarios.LatestEdition(name); n++ {
			known = append(known, edition.FormerFile(name, n))
		}
	}
	for _, file := range must(fs.Glob(lessonFiles, "lessons/former/*"))(t) {
		if !slices.Contains(known, file) {
			t.Errorf("%s is not used; name it LESSON.N.yaml, where N counts from 1", file)
		}
	}
}

func TestStagingDigest(t *testing.T) {
	const source = "title: Title\nprocesses: 2\nscript: [{if: = fixed, do: [say: Hello], else: [wait: 1s, {conclude: Bye, when: c1.holds}]}]"
	for _, c := range []struct {
		old, new     string
		needsEdition bool
	}{
		{"Title", "Other", false},
		{"Hello", "Hi", false},
		{", when: c1.holds", "", false},
		{"say: Hello", "say: Hello, say: Again", true},
		{"Bye", "Bye, end: true", true},
		{"1s", "2s", true},
		{"fixed", "not fixed", true},
		{"processes: 2", "processes: 3", true},
		{"script:", "world: {jitter: = added}\nscript:", false},
		{"script:", "world: {jitter: = released}\nscript:", true},
	} {
		edited := strings.Replace(source, c.old, c.new, 1)
		if got := stagingDigest(t, []byte(edited), "added") != stagingDigest(t, []byte(source)); got != c.needsEdition {
			t.Errorf("replacing %q with %q needs an edition: %v, want %v", c.old, c.new, got, c.needsEdition)
		}
	}
}

func TestEditionProblems(t *testing.T) {
	for current, want := range map[string]string{
		"a b":     "",
		"a b c":   "",
		"a":       "no longer exists",
		"a x":     "former/queue.2.yaml",
		"x b":     "former/queue.1.yaml",
		"a b c d": "only one edition",
	} {
		got := editionProblem("queue", []string{"a", "b"}, strings.Fields(current))
		if !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("%s: got %q, want %q", current, got, want)
		}
	}
}

func TestNarrowedRanges(t *testing.T) {
	one, two := new(int64(1)), new(int64(2))
	for i, c := range []struct{ narrow, wide paramRange }{
		{paramRange{Min: two}, paramRange{Min: one}},
		{paramRange{Max: one}, paramRange{Max: two}},
		{paramRange{Max: one}, paramRange{}},
		{paramRange{Choices: []string{"a"}}, paramRange{Choices: []string{"a", "b"}}},
	} {
		if !c.narrow.isNarrowerThan(c.wide) || c.wide.isNarrowerThan(c.narrow) {
			t.Errorf("case %d: the ranges are not told apart", i)
		}
	}
}
