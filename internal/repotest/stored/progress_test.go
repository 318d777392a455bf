package stored

import (
	"cmp"
	"encoding/json"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/course/catalog"
	"lockstep/internal/course/progress"
	"lockstep/internal/repotest/uitest"
	"lockstep/tui"
)

// copyProgress returns the path of a temporary copy of a progress file in testdata.
func copyProgress(t *testing.T, name string) string {
	file := filepath.Join(t.TempDir(), "progress.json")
	writeFile(t, file, must(os.ReadFile("testdata/"+name))(t))
	return file
}

func TestReleasedProgress(t *testing.T) {
	s := progress.Open(copyProgress(t, "released/progress.json"))
	if s.Of("herd") != progress.Done || s.Of("queue") != progress.Opened || s.Of("table") != progress.Opened || s.LearningPath() != 1 {
		t.Errorf("got %+v", s)
	}
}

func TestReleasedProgressOfActivities(t *testing.T) {
	s := progress.Open(copyProgress(t, "2f46741b/progress.json"))
	for key, want := range map[string]progress.State{
		"crash-persistent":            progress.Solved,
		catalog.SandboxKey:            progress.Opened,
		catalog.TaskKey("tree"):       progress.Done,
		catalog.ChallengeKey("queue"): progress.Solved,
	} {
		if got := s.Of(key); got != want {
			t.Errorf("%s has the state %d, want %d", key, got, want)
		}
	}
}

// releasedItems returns the IDs of the items in a release's course, in order.
func releasedItems(t *testing.T, release string) []string {
	sameCourse := map[string]string{"18805453": "704ea940", "9dae4ee3": "a9cd0619"}
	release = cmp.Or(sameCourse[release], release)
	return strings.Fields(string(must(os.ReadFile("testdata/" + release + "/course-items.txt"))(t)))
}

// findItem returns the item with the given ID or, if that has left the course, its successor.
func findItem(t *testing.T, id string) *course.Item {
	t.Helper()
	it := cmp.Or(course.Find(id), course.Successor(id))
	if it == nil {
		t.Fatalf("the course has lost the item %s", id)
	}
	return it
}

func TestReleasedCoursePositions(t *testing.T) {
	first := course.Items()[0]
	finished := string(must(os.ReadFile("testdata/6f4357a9/terminal/finished.json"))(t))
	expect := func(stored string, want *course.Item) {
		file := filepath.Join(t.TempDir(), "progress.json")
		writeFile(t, file, []byte(stored))
		if screen := courseScreen(t, file, 0); !strings.Contains(screen, ": "+want.Title()) {
			t.Errorf("%s does not continue with %s:\n%s", stored, want.ID(), screen)
		}
	}
	for i, id := range releasedItems(t, "6f4357a9") {
		want := findItem(t, id)
		if i == 0 {
			want = first
		}
		expect(`{"version": 1, "position": "`+id+`"}`, want)
		expect(strings.Replace(finished, `"end"`, `"`+id+`"`, 1), first)
	}
	// These releases store a step with each position.
	for _, id := range slices.Concat(releasedItems(t, "704ea940"), releasedItems(t, "a9cd0619")) {
		expect(`{"version": 1, "position": "`+id+`", "step": 1}`, findItem(t, id))
	}
}

// The release ignores keys that it does not know, but rejects another version or state.
func TestReleasedProgressFormatIsKept(t *testing.T) {
	file := copyProgress(t, "6f4357a9/terminal/finished.json")
	var before, after struct {
		Version  int
		Lessons  map[string]string
		Position string
	}
	err := errors.Join(json.Unmarshal(must(os.ReadFile(file))(t), &before), progress.Open(file).SetStep("watch.queue", 3))
	if err := errors.Join(err, json.Unmarshal(must(os.ReadFile(file))(t), &after)); err != nil {
		t.Fatal(err)
	}
	if after.Version != before.Version || !maps.Equal(after.Lessons, before.Lessons) || after.Position != "watch.queue" {
		t.Errorf("got %+v from %+v", after, before)
	}
}

// courseScreen returns what the terminal shows at its start: the map of the course, or the chapter with the given number.
func courseScreen(t *testing.T, progressFile string, chapter int) string {
	app := must(tui.Browse(t.Context(), tui.Options{Progress: progressFile, Chapter: chapter}))(t)
	app.Update(tea.WindowSizeMsg{Width: 120, Height: 40})
	return uitest.Plain(app.View().Content)
}

// The files were written by the releases in a terminal.
func TestReleasedCourseProgress(t *testing.T) {
	for _, c := range []struct {
		release, name string
		position      string // "" at the end of the course
		step          int
		skipped       string // an unfinished item before the position
	}{
		{"6f4357a9", "midway", "fix.predecessor-died", 0, "break.persistent"},
		{"6f4357a9", "finished", "", 0, ""},
		{"704ea940", "midway", "watch.session-expiry", 5, "break.persistent"},
		{"704ea940", "finished", "", 1, ""},
		{"18805453", "midway", "watch.leader-failover", 2, "break.persistent"},
		{"a9cd0619", "midway", "watch.last-check", 3, ""},
		{"a9cd0619", "finished", "", 1, ""},
		{"9dae4ee3", "midway", "watch.last-check", 3, ""},
	} {
		t.Run(c.release+"/"+c.name, func(t *testing.T) {
			items := releasedItems(t, c.release)
			var unfinished []string
			next := firstItemNotIn(items)
			if c.position != "" {
				unfinished = append([]string{c.skipped}, items[slices.Index(items, c.position):]...)
				next = findItem(t, c.position)
			}
			file := copyProgress(t, c.release+"/terminal/"+c.name+".json")
			checkStates(t, file)
			if step := progress.Open(file).Step(); step != c.step {
				t.Errorf("the step is %d, want %d", step, c.step)
			}
			continues := "Finish the course"
			if next != nil {
				continues = ": " + next.Title()
			}
			if screen := courseScreen(t, file, 0); !strings.Contains(screen, continues) {
				t.Errorf("the course does not continue with %q:\n%s", continues, screen)
			}
			for _, it := range course.Items() { // checkStates covers those that have moved to the library
				id := it.ID()
				screen := courseScreen(t, file, it.Chapter.Number)
				row := "✓ " + it.Kind.Label() + " " + it.Title()
				got := strings.Contains(strings.Join(strings.Fields(screen), " "), row)
				if want := slices.Contains(items, id) && !slices.Contains(unfinished, id); got != want {
					t.Errorf("%s is marked as finished: %v, want %v:\n%s", id, got, want, screen)
				}
			}
		})
	}
}

// 9dae4ee3 also stores the edition that the step counts.
func TestReleasedProgressKeepsEdition(t *testing.T) {
	for release, want := range map[string]int{"a9cd0619": 1, "9dae4ee3": 2} {
		if got := progress.Open(copyProgress(t, release+"/terminal/midway.json")).Edition(); got != want {
			t.Errorf("the progress of %s is in edition %d, want %d", release, got, want)
		}
	}
}

// firstItemNotIn returns the first item of the course whose ID is not listed, or nil.
func firstItemNotIn(ids []string) *course.Item {
	for _, it := range course.Items() {
		if !slices.Contains(ids, it.ID()) {
			return it
		}
	}
	return nil
}

// checkStates checks that a progress file opens with every state that it lists.
func checkStates(t *testing.T, file string) {
	var stored struct{ Lessons map[string]string }
	if err := json.Unmarshal(must(os.ReadFile(file))(t), &stored); err != nil {
		t.Fatal(err)
	}
	states := map[string]progress.State{"opened": progress.Opened, "done": progress.Done, "mended": progress.Solved}
	s := progress.Open(file)
	for key, name := range stored.Lessons {
		if got := s.Of(key); got != states[name] {
			t.Errorf("%s has the state %d, want %q", key, got, name)
		}
	}
}
