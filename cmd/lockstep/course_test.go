//go:build unix

package main

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/check"
	"lockstep/internal/course"
	"lockstep/internal/course/catalog"
	"lockstep/internal/course/progress"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// A new user finishes the items of the course in a terminal, and restarts the program after each chapter. The user plays the
// first chapter, the last, which is the hardest, and a sample of the others.
func TestWholeCourse(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	dir := t.TempDir()
	config := filepath.Join(dir, "Library", "Application Support") // where macOS keeps it
	home := []string{"XDG_CONFIG_HOME=" + config, "HOME=" + dir, "EDITOR=", "VISUAL="}
	chapters := course.Chapters()
	last := len(chapters) - 1
	played := append(tier.FirstAndSample(t, 1, tier.Range(0, last-1), "chapters"), last)
	done := 0
	for i, chapter := range chapters {
		if !slices.Contains(played, i) {
			markFinished(t, progress.Open(filepath.Join(config, "lockstep", "progress.json")), chapter.Items)
			done += len(chapter.Items)
			continue
		}
		term := startTerminal(t, home, "--no-quiz")
		watchdog := term.killAfter(patience)
		if done > 0 { // a new user starts at the first item
			term.wait("Continue: " + chapter.Items[0].Title())
			term.press("\r")
			term.wait(chapter.Heading())
		}
		for _, it := range chapter.Items {
			watchdog.Reset(patience)
			term.wait(fmt.Sprintf("%d of %d course items done", done, len(course.Items())))
			term.press("\r")
			term.finish(it)
			term.wait("continue the course")
			term.press("\r")
			done++
		}
		term.wait("You now know")
		term.press("q")
		term.expectExit(0)
	}
	term := startTerminal(t, home)
	term.killAfter(patience)
	term.wait("Finish the course")
	term.press("\r")
	term.wait("new --for python --blank")
	term.wait("Start the finale")
}

// markFinished stores the progress of a user who has finished consecutive items, and continues with the next.
func markFinished(t *testing.T, store *progress.Store, items []*course.Item) {
	for _, it := range items {
		state := progress.Done
		if it.IsExercise() {
			state = progress.Solved
		}
		if err := errors.Join(store.Reach(it.Key(), state), store.SetPosition(it.Next().ID())); err != nil {
			t.Fatal(err)
		}
	}
}

// patience is far longer than any item takes, even on a busy machine. Without it, a stuck item would fail only at the
// test binary's deadline.
const patience = 15 * time.Minute

func (t *terminal) killAfter(d time.Duration) *time.Timer {
	timer := time.AfterFunc(d, func() { t.cmd.Process.Kill() })
	t.Cleanup(func() { timer.Stop() })
	return timer
}

// finish does what an item asks for.
func (t *terminal) finish(it *course.Item) {
	t.Helper()
	switch it.Kind {
	case course.Type:
		task, err := scenarios.FindTask(t.Context(), it.Name)
		if err != nil {
			t.Fatal(err)
		}
		t.wait(it.Heading())
		t.press(strings.Join(task.Solution, "\r") + "\r")
	case course.Break:
		t.wait("moves: 0")
		t.press(strings.Repeat("hh\r", movesToWin(t.T, it.Name))) // the second hint selects the move
	case course.Fix, course.Write:
		const pageDown, end, save = "\x1b[6~", "\x1b[F", "\x13"
		const deleteLine = "\x15\x7f" // Ctrl-U and Backspace
		plan := uitest.Record(t.T, it.Name).Plan
		t.wait("ctrl+f")
		t.press(strings.Repeat(pageDown, 10) + end)
		lines := strings.Count(plan.Starter()+plan.Exercise.Solution.Inlined(), "\n") // the text may be a longer, earlier answer
		t.press(strings.Repeat(deleteLine, lines))
		t.press("\x1b[200~" + plan.Exercise.Solution.Inlined() + "\x1b[201~" + save)
	default:
		t.wait(it.PlaceInChapter() + " › " + it.Title()) // the chapter gives way to a long title
		steps := len(uitest.Record(t.T, it.Name).Steps())
		next := "\r"
		if it.Kind == course.Compare { // it has fewer screens than its lesson, and Enter would leave the last one
			next = "\x1b[C"
		}
		t.press(strings.Repeat(next, steps-1) + "G")
	}
}

func movesToWin(t *testing.T, challenge string) int {
	c, err := catalog.FindChallenge(challenge)
	if err != nil {
		t.Fatal(err)
	}
	game, err := check.NewGame(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	start, err := game.Play(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	return start.Par
}
