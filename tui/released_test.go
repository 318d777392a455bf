package tui

import (
	"os"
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
