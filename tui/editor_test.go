package tui

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
)

// hurry sends keys and draws the screen, but does not run their commands, which would write a draft for each.
func (d *driver) hurry(names ...string) {
	d.Helper()
	for _, name := range names {
		d.Update(teatest.Key(name))
	}
	uitest.CheckSize(d, d.View(), d.w, d.h)
}

// sampleWidths returns the smallest width of a window, and some others. Package textedit tests every width of a row.
func sampleWidths(t *testing.T, key string) []int {
	return tier.FirstAndSample(t, 7, tier.Range(60, 200), key)
}

// The code has a line of every length up to the window's width. Undo must pass them all to put the cursor back.
func TestEditorAtEveryWidthAndLineLength(t *testing.T) {
	tier.Slow(t)
	d := openItem(t, "write.own-lock")
	for _, unit := range []string{"x", "锁"} {
		for _, w := range sampleWidths(t, unit) {
			d.send(size(w, 24))
			d.hurry()
			var code strings.Builder
			for n := 0; n <= w; n++ {
				code.WriteString(strings.Repeat(unit, n) + "\n")
			}
			d.Update(tea.PasteMsg{Content: code.String() + "# last"})
			d.hurry("x", "ctrl+z", "!")
			if !strings.Contains(d.screen(), "# last!") {
				t.Fatalf("at %d columns, undo loses the cursor:\n%s", w, d.screen())
			}
			d.hurry("pgup", "pgdown", "ctrl+z", "ctrl+z")
		}
	}
}

func TestEveryExerciseOpensAtEveryWidth(t *testing.T) {
	tier.Slow(t)
	for _, language := range i18n.Languages() {
		defer i18n.Use(language)()
		for _, it := range course.Items() {
			if !it.IsExercise() {
				continue
			}
			d := openItem(t, it.ID())
			for _, w := range sampleWidths(t, language+it.ID()) {
				d.send(size(w, 24))
				d.hurry("ctrl+end")
				d.hurry("x", "ctrl+z")
			}
		}
	}
}

// A kill is a new app on the same files, with no chance for the old one to clean up.
func TestTypingSurvivesAKill(t *testing.T) {
	tier.Slow(t)
	for _, it := range course.Items() {
		if !it.IsExercise() {
			continue
		}
		opts := freshHome(t)
		d := startAt(t, opts, it.ID())
		d.send(tea.PasteMsg{Content: "# before the first save\n"})

		d = startAt(t, opts, it.ID())
		d.expectAfter("Restored your unsaved changes")
		d.expectAfter("# before the first save", "ctrl+z")
		d.press("(", "# before the first save(")
		d.expectAfter("", "enter", "(", "ctrl+s", "e") // a syntax error, which needs no grading
		d.send(tea.PasteMsg{Content: "# after it\n"})

		d = startAt(t, opts, it.ID())
		d.expectAfter("# after it")
		d.expectAfter("", "esc", "esc", "y")
		if d = startAt(t, opts, it.ID()); strings.Contains(d.screen(), "Restored") {
			t.Errorf("%s: a discarded draft is restored:\n%s", it.ID(), d.screen())
		}
	}
}

func TestNothingIsDiscardedWithoutAQuestion(t *testing.T) {
	d := openItem(t, "write.own-lock")
	d.expectAfter("Replace your code", "# mine", "ctrl+r")
	d.expectAfter("# mineq", "esc", "q")
	d.send(size(59, 24))
	d.press("esc", "Discard your changes?", "y yes")

	for key, name := range map[string]string{"ctrl+d": "Ctrl-D", "ctrl+c": "Ctrl-C", "esc": "Esc"} {
		for _, w := range []int{80, 59} {
			d := openItem(t, "type.tree")
			d.send(tea.PasteMsg{Content: "create /mine\n"})
			d.send(size(w, 24))
			d.press(key, "Press "+name+" again")
			if d.press(key); isActive[*shellScreen](d.App) {
				t.Errorf("a second %s does not leave", name)
			}
		}
	}
}

func TestHiddenScreensIgnoreKeys(t *testing.T) {
	for id, keys := range map[string][]string{"write.harden": {"ctrl+k", "ctrl+s"}, "break.no-lock": {"1"}} {
		d := openItem(t, id)
		d.press("f1")
		d.press("f1")
		before := d.screen()
		d.send(size(50, 15))
		d.expectAfter("", keys...)
		if d.send(size(80, 24)); d.screen() != before {
			t.Errorf("%v in a small window change\n%s\nto\n%s", keys, before, d.screen())
		}
	}
}

func TestUndoFollowsTheLanguage(t *testing.T) {
	defer i18n.Use("en")()
	d := openItem(t, "write.harden")
	d.expectAfter("the create may have succeeded", "f2", "x", "f2", "ctrl+z")
	if d.pressEach("esc esc"); yesKey.MatchString(d.lastLine()) {
		t.Errorf("Esc asks although nothing has changed:\n%s", d.screen())
	}
}

func TestExternalEditorMentionsADraft(t *testing.T) {
	opts := freshHome(t)
	startAt(t, opts, "write.own-lock").press("x")
	opts.Editor = "vi"
	startAt(t, opts, "write.own-lock").expectAfter("left unsaved changes in")
}

// unwritableHome returns options whose files are below a regular file. Unlike permissions, that also stops root.
func unwritableHome(t *testing.T) Options {
	dir := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(dir, nil, 0o644); err != nil {
		t.Fatal(err)
	}
	return Options{Progress: filepath.Join(dir, "progress.json"), Locks: filepath.Join(dir, "locks")}
}

func TestCourseWorksWithoutStorage(t *testing.T) {
	defer i18n.Use("en")()
	for _, editor := range []string{"", "vi"} {
		opts := unwritableHome(t)
		opts.Editor = editor
		d := startCourse(t, opts)
		d.expectAfter("Cannot save your progress")
		d.press("f2", "无法在")
		d.press("f2", "Cannot save your progress")

		open := func(id string) {
			d.expectAfter("", keysToOpen(d.App, course.Find(id))...)
			if editor != "" {
				d.press("enter", "Cannot write a file for your editor")
			}
		}
		open("write.own-lock")
		d.send(tea.PasteMsg{Content: "# mine\n"})
		d.expectAfter("A crash would lose your changes", "left")
		d.send(tea.PasteMsg{Content: lessonPlan(t, "own-lock").Exercise.Solution.Inlined()})
		d.press("ctrl+s", "Cannot save your code", "✓", course.ContinueLabel())
		if d.press("enter"); !d.course.Finished(course.Find("write.own-lock")) {
			t.Errorf("the exercise is not finished:\n%s", d.screen())
		}
		open("write.harden")
		d.press("ctrl+home")
		d.expectAfter("# mine", "pgdown", "pgup")

		rescued := t.TempDir()
		t.Setenv("TMPDIR", rescued)
		if notices := fmt.Sprint(d.files.Rescue()); !strings.Contains(notices, filepath.Join(rescued, "own-lock.star")) {
			t.Errorf("on exit, the notices are %s", notices)
		}
	}
}

func TestFailureToSaveIsAnnouncedAtOnce(t *testing.T) {
	for _, id := range []string{"break.no-lock", "type.tree", "watch.herd"} {
		opts := freshHome(t)
		d := startAt(t, opts, id)
		os.Remove(opts.Progress + ".lock")
		if err := os.Mkdir(opts.Progress+".lock", 0o755); err != nil {
			t.Fatal(err)
		}
		if id == "type.tree" {
			d.press("ls /")
		}
		d.press("enter", "Cannot save your progress")
		if d.press("left"); strings.Contains(d.screen(), "Cannot save") {
			t.Errorf("%s: the notice is repeated:\n%s", id, d.screen())
		}
	}
}

func TestNewerProgressFileIsAnnounced(t *testing.T) {
	opts := Options{Progress: filepath.Join(t.TempDir(), "progress.json")}
	if err := os.WriteFile(opts.Progress, []byte(`{"version": 9}`), 0o644); err != nil {
		t.Fatal(err)
	}
	startCourse(t, opts).expectAfter("will not be saved")
}
