package scene_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

func TestLessonsThatAreTrees(t *testing.T) {
	tier.Slow(t)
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

func recordYAML(t *testing.T, source string) *scenarios.Recording {
	t.Helper()
	s, err := scenarios.Parse("test.yaml", []byte("title: Test\n"+source))
	if err != nil {
		t.Fatal(err)
	}
	return uitest.RecordScenario(t, s)
}

// changesOf returns the successive values of a description of the scene after each event, without the empty ones.
func changesOf(rec *scenarios.Recording, describe func(*scene.Scene) string) (all []string) {
	layout, c := scene.NewLayout(rec.Trace), rec.Trace.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		if text := describe(layout.At(c, e.N)); text != "" {
			all = append(all, text)
		}
	}
	return slices.Compact(all)
}

func TestNestedZnodesFormTree(t *testing.T) {
	rec := recordYAML(t, `
lock: |
  def make(my):
      create("eu/paris/job", EPHEMERAL, parents = True)
      create("flag", EPHEMERAL)
      delete("flag")
processes: {ann: [run: make, wait]}
script: [start: ann, until: settled]
`)
	outlines := changesOf(rec, func(s *scene.Scene) (text string) {
		if !s.Tree || s.AsRow().Tree {
			t.Fatal("the scene is not a tree that also has a row")
		}
		for _, row := range s.Outline(10) {
			text += fmt.Sprintf("%s%s(%s)", strings.Repeat(">", row.Depth), row.Name, s.Entries[row.Entry].Label)
		}
		return text
	})
	if want := "/lock()>eu()>>paris()>>>job(ephemeral)>flag(deleted)"; !slices.Contains(outlines, want) {
		t.Errorf("%q lacks %q", outlines, want)
	}
	branch := recordYAML(t, "lock: queue\nprocesses: 1\nscript: [start: c1, until: settled]").Trace
	if scene.NewLayout(branch).End(0).Tree || !scene.NewLayout(rec.Trace).Next(branch).End(0).Tree {
		t.Error("one queue must be a tree only if it follows a tree on the same screen")
	}
}

func TestTTLRestartsWhenZnodeIsModified(t *testing.T) {
	rec := recordYAML(t, `
lock: |
  def make(my):
      create("note", PERSISTENT, ttl = 3000)
      pause(4000)
      set("note", "again")
processes: {ann: [run: make]}
script: [start: ann, until: ann done]
`)
	got := changesOf(rec, func(s *scene.Scene) string {
		for _, e := range s.Entries {
			if e.Timer != nil && e.Timer.Left%e.Timer.Total == 0 { // full or empty
				return e.Timer.Label
			}
		}
		return ""
	})
	if want := []string{"3.00 s", "elapsed", "3.00 s"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
