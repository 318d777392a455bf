package tui

import (
	"os"
	"path/filepath"
	"testing"

	"lockstep/tui/player"
	"lockstep/tui/uitest"
)

// releasedLocks returns a new home with the folder "locks" that release 18805453 wrote.
func releasedLocks(t *testing.T) Options {
	opts := freshHome(t)
	opts.NoQuiz = true
	if err := os.CopyFS(opts.Locks, os.DirFS("../internal/repotest/compat/testdata/18805453/terminal/locks")); err != nil {
		t.Fatal(err)
	}
	return opts
}

func TestReleasedAnswerIsResumed(t *testing.T) {
	opts := releasedLocks(t)
	stored, err := os.ReadFile(player.AnswerPath(opts.Locks, "crash-persistent"))
	if err != nil {
		t.Fatal(err)
	}
	d := startAt(t, opts, "fix.crash-persistent")
	if got := d.top().(*player.Model).Recording().Plan.Recipe.Inlined(); got != string(stored) {
		t.Errorf("the exercise opens with this lock, not with the stored answer:\n%s\n%s", got, uitest.Plain(d.View()))
	}
}

func TestReleasedDraftIsRestored(t *testing.T) {
	startAt(t, releasedLocks(t), "write.own-lock").expectAfter("# not saved yet")
}

// Release 25099271 saved these positions in the first editions of the main lessons.
func TestReleasedPositionsAreResumed(t *testing.T) {
	for lesson, want := range map[string]struct{ step, events int }{
		"queue":           {9, 127},
		"herd":            {9, 140},
		"crash-ephemeral": {6, 153},
		"session-expiry":  {9, 155},
	} {
		t.Run(lesson, func(t *testing.T) {
			dir := t.TempDir()
			if err := os.CopyFS(dir, os.DirFS("../internal/repotest/compat/testdata/25099271/terminal")); err != nil {
				t.Fatal(err)
			}
			opts := freshHome(t)
			opts.Progress = filepath.Join(dir, lesson+".json")
			opts.NoQuiz = true
			d := resume(t, opts, "watch."+lesson)
			expectPlace(t, d, 1, want.step)
			if got := shownRun(d).Stops()[want.step-1].N; got != want.events {
				t.Errorf("step %d ends after %d events, want %d", want.step, got, want.events)
			}
		})
	}
}
