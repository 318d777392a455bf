package player

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/course"
	"lockstep/internal/course/exercise"
	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/tier"
	"lockstep/tui/internal/textedit"
)

func (d *driver) editorText() string { return d.m.overlay.(*editor).area.String() }

var nonWordCharacter = regexp.MustCompile(`[^\pL\pN]`)

// words returns the letters and digits on the screen, so that a comparison ignores wrapping and markup.
func words(text string) string { return nonWordCharacter.ReplaceAllString(text, "") }

func TestGuideShowsTaskHintsAndSolution(t *testing.T) {
	tier.Slow(t)
	lastEntry := regexp.MustCompile("give_up\\(my\\)`? Define|for the other functions")
	for _, a := range fixture.Answers(t) {
		if !a.Correct {
			continue
		}
		d, _ := openEditable(t, a.Lesson)
		d.m.SetSize(80, 24)
		exercise := d.m.Recording().Plan.Exercise
		if exercise.Stages != nil {
			exercise.Hints = exercise.Stages[0].Hints
		}
		d.press("E").expect("ctrl+g hint")
		for _, hint := range exercise.Hints {
			if strings.Contains(words(d.screen()), words(hint)) {
				t.Errorf("%s: a hint is shown too early: %s", a.Lesson, hint)
			}
			if screen := words(d.press("ctrl+g").screen()); !strings.Contains(screen, words(hint)) || !strings.Contains(screen, words(exercise.Ask)) {
				t.Errorf("%s: the task or the hint %q is missing:\n%s", a.Lesson, hint, d.screen())
			}
		}
		for !lastEntry.MatchString(d.screen()) {
			d.press("ctrl+o")
		}
		d.expectAbsent("ctrl+g").press("ctrl+l", "y").expect("Lines marked - are in your code").press("esc")
		d.m.overlay.(*editor).area.Set(a.Code, textedit.Position{})
		d.press("ctrl+l", "y").expect("same as the solution")
	}
}

func TestGuidePagesHoldWholeEntries(t *testing.T) {
	d, _ := openEditable(t, "given-up")
	d.m.opts.Item = course.Find("fix.given-up")
	d.m.SetSize(80, 24)
	d.run(d.m.Init())
	needed, _ := exercise.Reference(d.m.Recording())
	unseen := append(needed, d.m.opts.Item.Introduction(), "Press Ctrl-F for the other functions")
	for range len(unseen) {
		unseen = slices.DeleteFunc(unseen, func(entry string) bool { return strings.Contains(words(d.screen()), words(entry)) })
		d.press("ctrl+o")
	}
	if len(unseen) > 0 {
		t.Errorf("no page shows these entries whole: %q", unseen)
	}
}

func TestGuideListsOnlyTheFunctionsOfASmallFix(t *testing.T) {
	d, _ := openEditable(t, "crash-persistent")
	d.m.opts.Item = course.Find("fix.crash-persistent")
	d.m.SetSize(140, 60)
	d.run(d.m.Init())
	d.expect("create(name, mode)", "PERSISTENT, EPHEMERAL", "delete(name)", "watch(name)", "wait(source)", "Ctrl-F for the other")
	d.expectAbsent("by_number", "attempt(", "transaction()")
	d.press("ctrl+f").expect("by_number", "attempt(", "transaction()")
}

func TestSolutionIsADiff(t *testing.T) {
	d, _ := openEditable(t, "crash-persistent")
	d.press("G", "m").expect("S solution").press("S").
		expect(`-     while not create("lock-node", PERSISTENT)`, `+     while not create("lock-node", EPHEMERAL)`)
	d.press("esc").expect("h hint")
	d, _ = openEditable(t, "queue")
	d.press("E").expectAbsent("solution", "hint").press("ctrl+l", "ctrl+g").expect("create(name, mode)")
}

func TestUndoRedoAndReset(t *testing.T) {
	d, _ := openEditable(t, "crash-persistent")
	original := d.press("E").editorText()
	want := func(prefix string) {
		t.Helper()
		if got := d.editorText(); got != strings.Replace(original, "def acquire", prefix+"def acquire", 1) {
			t.Fatalf("want %q before acquire, got:\n%s", prefix, got)
		}
	}
	d.typeText("# one two").press("enter", "ctrl+z", "ctrl+z")
	want("# one ")
	d.press("ctrl+y", "ctrl+y", "ctrl+y")
	want("# one two\n")
	d.press("ctrl+s", "E", "ctrl+r", "y")
	want("")
	d.press("ctrl+z", "ctrl+z") // the history outlasts saving
	want("# one two")
	d.press("!", "ctrl+y") // undo restores the cursor, and an edit clears the redo steps
	want("# one two!")
}

func TestExerciseResumes(t *testing.T) {
	d, copies := openEditable(t, "crash-persistent")
	restart := func() *driver { return openLesson(t, "crash-persistent", Options{NoQuiz: true, Locks: copies}) }
	file := d.press("E", "# saved", "enter", "ctrl+s").m.currentBranch().lockFile
	d.press("E", "# unsaved", "enter", "ctrl+l", "y").m.saveDraft() // while the solution is open

	d = restart().press("G", "m").expectBoard().expect("# saved").press("E").expect("# saved", "# unsaved")
	d.press("ctrl+r", "y").expectAbsent("# saved")
	if d.m.currentBranch().lockFile != file {
		t.Errorf("editing %s, want %s", d.m.currentBranch().lockFile, file)
	}
	restart().press("G", "m", "R").expect("ctrl+s").expectAbsent("# saved")
	if text, err := os.ReadFile(file); err != nil || !strings.Contains(string(text), "# saved\ndef acquire") {
		t.Errorf("starting again lost the earlier answer: %v", err)
	}
}

func TestDraftOfEditedCopyIsOffered(t *testing.T) {
	d, copies := openEditable(t, "queue")
	d.press("E", "# saved", "enter", "ctrl+s", "E", "# unsaved", "enter").m.saveDraft()
	openLesson(t, "queue", Options{NoQuiz: true, Locks: copies}).press("E").expect("# saved", "# unsaved")
}

func TestGuideFitsEveryScreen(t *testing.T) {
	d, _ := openEditable(t, "controller-epoch")
	d.press("E", "creat(", "ctrl+s") // the error keeps the editor open
	for _, size := range [][2]int{{minWidth, minHeight}, {119, 24}, {120, minHeight}, {200, 60}} {
		d.m.SetSize(size[0], size[1])
		d.press("ctrl+g", "ctrl+o", "ctrl+l", "y", "esc").expect("creat(", "ctrl+o more")
	}
}

func TestLongCommandIsNotCut(t *testing.T) {
	const command = "  lockstep play ~/.config/lockstep/locks/exercise-crash-persistent/persistent.star"
	if lines := wrapWithSource(command, 76); len(lines) != 2 || strings.Join(lines, "") != command {
		t.Errorf("lines = %q", lines)
	}
}
