package tui

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/course/catalog"
	"lockstep/internal/course/progress"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/tui/internal/library"
)

func TestReleasedStarsOfUnlistedActivities(t *testing.T) {
	view := func(progressFile string) string {
		m, err := library.New(library.Options{Progress: progress.Open(progressFile)})
		if err != nil {
			t.Fatal(err)
		}
		m.SetSize(200, 200)
		return uitest.Plain(m.View())
	}
	released, err := os.ReadFile("../internal/repotest/stored/testdata/2f46741b/progress-unlisted.json")
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "progress.json")
	if err := os.WriteFile(file, released, 0o666); err != nil {
		t.Fatal(err)
	}
	task, err := scenarios.FindTask(t.Context(), "queue")
	if err != nil {
		t.Fatal(err)
	}
	challenge, err := catalog.FindChallenge("go-zookeeper")
	if err != nil {
		t.Fatal(err)
	}
	old, fresh := view(file), view("")
	for _, title := range []string{task.Title, challenge.Title} {
		if !strings.Contains(old, "★ "+title) {
			t.Errorf("%q has no star:\n%s", title, old)
		}
		if strings.Count(fresh, title) >= strings.Count(old, title) {
			t.Errorf("%q is also listed for a new user", title)
		}
	}
}
