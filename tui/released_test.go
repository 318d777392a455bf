package tui

import (
	"os"
	"path/filepath"
	"testing"

	"lockstep/internal/repotest/uitest"
	"lockstep/tui/internal/player"
)

// releasedLocks returns a new home with the folder "locks" that release 18805453 wrote.
func releasedLocks(t *testing.T) Options {
	opts := freshHome(t)
	opts.NoQuiz = true
	if err := os.CopyFS(opts.Locks, os.DirFS("../internal/repotest/stored/testdata/18805453/terminal/locks")); err != nil {
		t.Fatal(err)
	}
	return opts
}

func TestReleasedAnswerIsResumed(t *testing.T) {
	opts := releasedLocks(t)
	stored, err := os.ReadFile(filepath.Join(opts.Locks, "exercise-crash-persistent", "persistent.star"))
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

// The releases saved these positions in the main lessons. Events is the number of events at the end of the step.
func TestReleasedPositionsAreResumed(t *testing.T) {
	for _, c := range []struct {
		release, lesson       string
		edition, step, events int
	}{
		{"25099271", "queue", 1, 9, 127},
		{"25099271", "herd", 1, 9, 140},
		{"25099271", "crash-ephemeral", 1, 6, 153},
		{"25099271", "session-expiry", 1, 9, 155},
		{"9eaece53", "queue", 2, 11, 168},
		{"9eaece53", "herd", 2, 11, 215},
		{"9eaece53", "crash-ephemeral", 2, 4, 140},
		{"9eaece53", "session-expiry", 2, 9, 155},
		{"bb7d26f0", "crash-ephemeral", 3, 4, 140},
		{"bb7d26f0", "session-expiry", 3, 7, 122},
	} {
		t.Run(c.release+"/"+c.lesson, func(t *testing.T) {
			d := resume(t, releasedProgress(t, c.release, c.lesson), "watch."+c.lesson)
			expectPlace(t, d, c.edition, c.step)
			if got := shownRun(d).Steps()[c.step-1].End; got != c.events {
				t.Errorf("step %d ends after %d events, want %d", c.step, got, c.events)
			}
		})
	}
}

// The position in an exercise has no edition.
func TestReleasedExercisePositionIsResumed(t *testing.T) {
	resume(t, releasedProgress(t, "9eaece53", "crash-persistent"), "fix.crash-persistent").expectText("persistent.star")
}

// releasedProgress returns a new home with a progress file that a release wrote.
func releasedProgress(t *testing.T, release, name string) Options {
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("../internal/repotest/stored/testdata/"+release+"/terminal")); err != nil {
		t.Fatal(err)
	}
	opts := freshHome(t)
	opts.Progress = filepath.Join(dir, name+".json")
	opts.NoQuiz = true
	return opts
}
