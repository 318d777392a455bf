package tui

import (
	"context"
	"errors"
	"strings"
	"testing"

	"lockstep/internal/course"
	"lockstep/internal/course/progress"
	"lockstep/internal/i18n"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

func TestHomePictureComesFromRuns(t *testing.T) {
	d := startCourse(t, Options{})
	d.expectText("The herd: a release wakes 3 clients The queue: a release wakes 1 client")
	d.expectText("released waking waking waking released waking waiting waiting")
}

func TestHomeCreditsTheTranslation(t *testing.T) {
	defer i18n.Use("zh")()
	for _, window := range [][2]int{{60, 18}, {80, 24}, {120, 36}} {
		d := startCourse(t, Options{})
		d.send(size(window[0], window[1]))
		d.expectText(i18n.Credit())
	}
}

func TestShortcutsCountAsDone(t *testing.T) {
	for key, item := range map[string]string{"s": "watch.queue", "e": "watch.crash-ephemeral", "c": "compare.queue"} {
		for _, position := range []string{"", "type.watch"} {
			opts := freshHome(t)
			opts.NoQuiz = true
			if position != "" {
				if err := progress.Open(opts.Progress).SetPosition(position); err != nil {
					t.Fatal(err)
				}
			}
			d := startCourse(t, opts)
			d.expectAfter("", key)
			d.expectAfter("", rightKeys(30)...)
			d.expectAfter("1 of 30 course items done", "q")
			if !d.course.Finished(course.Find(item)) {
				t.Errorf("%s did not finish %s", key, item)
			}
			if got := progress.Open(opts.Progress).Position(); got != position {
				t.Errorf("%s moved the position from %q to %q", key, position, got)
			}
		}
	}
}

// A jump to the end does not finish a lesson.
func TestSkippedShortcutsLeaveTheCourseUnstarted(t *testing.T) {
	opts := freshHome(t)
	opts.NoQuiz = true
	d := startCourse(t, opts)
	d.press("s", "The queue lock", "step 1/")
	d.expectAfter(startButton, "G", "q")
	d.press("c", "herd", "queue", "5 clients")
	d.expectAfter(startButton, "G", "q")
	d.press("e", "Ephemeral znodes", "step 1/")
	d.expectAfter(startButton, "G", "q")
	d.press("f", "Database, Redis or ZooKeeper?")
	d.expectAfter(startButton, "G", "q")
	d.press("enter", "Lose a deposit", "your move")
}

func TestArrowsReachTheShortcuts(t *testing.T) {
	for _, window := range [][2]int{{60, 18}, {80, 24}, {120, 12}, {120, 36}} {
		d := startCourse(t, freshHome(t))
		d.send(size(window[0], window[1]))
		for range len(course.Chapters()) - 1 {
			d.press("down")
		}
		for _, want := range []string{"▸s The lock", "▸c Herd", "▸e Crash", "▸f Compare Redis", "▸r Run", "▸r Run"} {
			d.press("down", want)
			if strings.Contains(d.screen(), "▸ 7") {
				t.Errorf("the last chapter is still selected:\n%s", d.screen())
			}
		}
		d.press("up", "[enter ▸ Compare Redis]")
		d.press("up", "[enter ▸ Crash a holder: ephemeral znodes]")
		d.press("enter", "Ephemeral znodes")
		d.expectAfter("▸ 7 Your own lock", "q", "up", "up", "up")
		d.expectAfter("▸ 1 A lock in one znode", "down", "3", "esc")
	}
}

func TestArrowsReachTheEndOnlyAfterTheCourse(t *testing.T) {
	opts := freshHome(t)
	if err := progress.Open(opts.Progress).SetPosition(course.End); err != nil {
		t.Fatal(err)
	}
	d := startCourse(t, opts)
	d.expectAfter("▸s The lock", "down")
	d.expectAfter("─ ▸ Finish the course ─", "up")
	d.expectAfter("▸ 7 Your own lock", "up")
}

// A terminal may deliver all of the keys at once. Each of these words has the letter of a shortcut.
func TestSlashSearchesTheLibrary(t *testing.T) {
	for _, word := range []string{"redis", "crash", "queue"} {
		d := startCourse(t, Options{})
		d.typeAhead("/" + word)
		d.expectText("lessons: " + word)
	}
	d := startCourse(t, Options{})
	d.expectAfter("lessons: herd", "3", "/", "herd")
}

func TestShortcutToRealServersSaysWhatIsMissing(t *testing.T) {
	var tried string
	d := startCourse(t, Options{Real: func(_ context.Context, p *scenarios.Plan, _ func(string)) (*scenarios.BackgroundRun, func(), error) {
		tried = p.Scenario.Name()
		return nil, nil, errors.New("ZooKeeper was not found. Run: apt install libzookeeper-java")
	}})
	d.press("r", "Cannot start real servers", "apt install libzookeeper-java")
	if tried != "queue" {
		t.Errorf("tried to run %q, want queue", tried)
	}
	d.press("esc", startButton)
	startCourse(t, Options{}).press("r", "This program cannot start real servers")
}

// No terminal confirms a copy, so the notice says only that it was requested, and shows the text.
func TestCopyShowsItsText(t *testing.T) {
	d := startCourse(t, Options{})
	d.expectAfter("", "enter", "1", "y")
	d.expectText("asked the terminal to copy this")
	d.expectText(d.copied)
	d.expectAfter("", "q", "m", "s", "y")
	d.expectText(d.copied)
	if screen := uitest.Plain(d.View()); d.copied == "" || strings.Contains(screen, "Copied") {
		t.Errorf("copied %q, with the screen:\n%s", d.copied, screen)
	}
}

func TestHiddenTextNamesItsKey(t *testing.T) {
	d := startAt(t, freshHome(t), "type.tree")
	d.expectAfter("pgup earlier output", "stat /", "enter", "stat /", "enter")
	d.expectAfter("> stat /", "pgup", "pgup")
	d.expectText("ZooKeeper stores small values")
	d.expectText("pgdn")

	d = startAt(t, freshHome(t), "fix.orphan")
	d.expectAfter("↑/↓ more code", "ctrl+end", "#", "ctrl+s")
}
