package player

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/check"
	"lockstep/internal/course"
	"lockstep/internal/course/exercise"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/tui/internal/boardview"
)

const unsortedQueue = `def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = children()
        at = queue.index(my.place)
        if at == 0:
            return
        w = watch(queue[at - 1])
        if w:
            wait(w)

def release(my):
    delete(my.place)
`

// expectBoard asserts that the screen shows a board with its selected move and its marked line.
func (d *driver) expectBoard() *driver {
	d.t.Helper()
	s := d.m.visibleVerdict()
	if s == nil || s.board == nil {
		d.t.Fatalf("no board:\n%s", d.screen())
	}
	point := d.m.look.Signs.Point
	separator := "."
	if s.board.Entry().Repeats {
		separator = d.m.look.Signs.Dotted
	}
	d.expect(fmt.Sprintf("%s%2d%s", point, s.board.Move+1, separator))
	for _, line := range s.Board.Code(s.board.Move) {
		if line.Marked && line.Number > 0 {
			d.expect(fmt.Sprintf("%s%2d ", point, line.Number))
		}
	}
	return d
}

// expectError asserts that the editor is open at a line, and has an error directly below it.
func (d *driver) expectError(line int) *driver {
	d.t.Helper()
	e, ok := d.m.overlay.(*editor)
	below := regexp.MustCompile(fmt.Sprintf(`\n│ +%d .*\n│ +[✗^] \S`, line))
	if !ok || e.area.Cursor().Line != line || !below.MatchString(d.screen()) {
		d.t.Fatalf("no error under line %d:\n%s", line, d.screen())
	}
	return d
}

func answerOwnLock(t *testing.T, code string) *driver {
	d, _ := openEditable(t, "own-lock")
	d.m.SetSize(80, 24)
	d.run(d.m.Init())
	return d.answer(code)
}

func TestFailedAnswerOpensOnTheBreakingMove(t *testing.T) {
	d := answerOwnLock(t, unsortedQueue).expectResult(exercise.Failed)
	d.expect("1 ✗  2 -", "holding the lock: c1, c2", "▸ 4         queue = children()", "▸ 4. c2", "lock-1, lock-0")
	d.press("left").expect("▸ 2     my.place", "c2 ✗ 4 ", "▸ 3. c2").expectAbsent("c1, c2 ─")
	d.press("T").expect("╭ ZooKeeper", "● c1", "▸ 3. c2").press("right").expect("● c1", "! c2").press("T", "left")
	d.press("d").expect("Write a fair lock").press("esc", "?").expect("open this run in the player").press("esc").expect("▸ 3. c2")
	if d.press("e"); d.m.overlay.(*editor).area.Cursor().Line != 2 {
		t.Errorf("the editor is not at the marked line:\n%s", d.screen())
	}
	d.press("esc", "esc").m.SetSize(140, 45)
	d.expect("╭ ZooKeeper", "● c1", "! c2").expectBoard()
}

func TestValuesFollowTheMove(t *testing.T) {
	d := answerOwnLock(t, unsortedQueue)
	d.expect("c2's values", "→ [lock-1, lock-0]", "→ 0 == 0 is True", "c2: my.place = lock-1")
	d.press("home").expect("c1's values", "→ lock-0", "c1: my.place = lock-0").expectAbsent("0 == 0")
	d.press("end").m.SetSize(140, 45)
	d.expect("(lines 8 to 10 never ran)", "def release(my):").expectAbsent("never called")
	d.press("v").expect("v shows values").expectAbsent("is True", "never ran", "my.place = lock").expectBoard()
	d.press("v").expect("→ 0 == 0 is True")
}

func TestLearnersStringsStayText(t *testing.T) {
	code := strings.Replace(unsortedQueue, "    while", `    my.text = "\x1b[31m\u202e\n" + "long " * 9000`+"\n    while my.text and", 1)
	d := answerOwnLock(t, code).expect(`my.text = "\x1b[31m\u202e\n`, "…")
	if view := d.m.View(); strings.Contains(view, "\x1b[31m") || strings.Contains(view, "\u202e") {
		t.Errorf("a control character reaches the terminal:\n%q", view)
	}
}

func TestRightAnswerShowsItsNotes(t *testing.T) {
	code := strings.Replace(unsortedQueue, "queue = children()", `queue = by_number(children(), "lock-")`+"\n        sorted(queue)", 1)
	d, _ := openEditable(t, "predecessor-died")
	d.m.SetSize(80, 24)
	d.run(d.m.Init())
	d.press("E").answer(code).expectResult(exercise.Passed).expect(":5:9: note: sorted returns a new value")
}

// In the course, the lesson behind an exercise is hidden, so Esc must not land in it.
func TestEscapeFromAVerdictReturnsToTheCode(t *testing.T) {
	open := func(editor string) *driver {
		d, _ := openEditable(t, "own-lock")
		d.m.opts.Item, d.m.opts.Editor = course.Find("write.own-lock"), editor
		d.m.SetSize(80, 24)
		d.run(d.m.Init())
		return d
	}
	d := open("").answer(unsortedQueue).expectBoard()
	d.press("esc").expect("ctrl+s save", "queue = children()")

	if d.press("esc", "esc").expectBoard().press("esc"); len(d.sent) != 1 {
		t.Errorf("back at the verdict, Esc sends %v, want Quit", d.sent)
	}

	d = open("").answer(unsortedQueue).expectBoard()
	d.m.opts.Editor = "vi"
	d.press("esc").expect("your code", "queue = children()", "Write a fair lock")
	d.press("right", " ").expect("your code").press("V").expectBoard()
	open("vi").expect("your code", "Write a fair lock")
}

func TestVerdictBecomesOutdated(t *testing.T) {
	d := answerOwnLock(t, unsortedQueue)
	d.press("e").expect("1 ✗").expectAbsent("Outdated:").typeText("!").expect("1 ✗", "Outdated: ✗")
	d.press("ctrl+z").expectAbsent("Outdated:").typeText("!").press("ctrl+s").expectError(4).expectAbsent("╭ the code")
	d.press("esc", "esc").expect("Outdated:", "1 ✗").expectBoard()
	d.press("e").answer(unsortedQueue).expectBoard().expectAbsent("Outdated:")
}

func TestBeginnersMistakes(t *testing.T) {
	change := func(old, by string) string { return strings.Replace(unsortedQueue, old, by, 1) }
	for _, test := range []struct {
		name, code, want string
		hasBoard         bool
	}{
		{"empty file", "", "missing function acquire", false},
		{"syntax error", change("while True:", "while True"), `expected ":"`, false},
		{"misspelling", change("children()", "childs()"), "undefined: childs", false},
		{"runtime error", change("at - 1", "at + 5"), "out of range", true},
		{"endless loop", change("wait(w)", "while True:\n                exists(my.place)"), "repeat", true},
	} {
		t.Run(test.name, func(t *testing.T) {
			code := strings.Replace(test.code, "= children()", `= by_number(children(), "lock-")`, 1)
			d := answerOwnLock(t, code)
			if !strings.Contains(words(d.screen()), words(test.want)) {
				t.Errorf("want %q:\n%s", test.want, d.screen())
			}
			if test.hasBoard {
				d.expectResult(exercise.Failed).expectBoard().press("enter")
			}
			d.expect("ctrl+s save").answer(unsortedQueue).expectBoard().expectAbsent("Outdated:")
		})
	}
}

func TestBoardFitsEveryScreen(t *testing.T) {
	tier.Slow(t)
	padding := strings.Repeat("        at = at  # "+strings.Repeat("a long comment ", 9)+"\n", 30)
	code := strings.Replace(unsortedQueue, "        if at == 0", padding+"        if at == 0", 1)
	code = strings.Replace(code, "= children()", `= by_number(children(), "lock-")`, 1)
	code = strings.Replace(code, "wait(w)", "wait(w)\n            return", 1)
	d := answerOwnLock(t, code)
	for _, language := range i18n.Languages() {
		restore := i18n.Use(language)
		for _, signs := range []*look.Signs{look.Unicode, look.ASCII} {
			d.m.look = &look.Look{Signs: signs}
			for _, size := range [][2]int{{minWidth, minHeight}, {80, 24}, {140, 45}} {
				d.m.SetSize(size[0], size[1])
				d.press("esc", "V", "home")
				for range d.m.visibleVerdict().Board.Log {
					screen := d.expectBoard().screen()
					if language == "en" && signs == look.ASCII && strings.ContainsFunc(screen, func(r rune) bool { return r > '~' }) {
						t.Fatalf("not ASCII:\n%s", screen)
					}
					d.press("T", "T", "down", "up", "right")
				}
			}
		}
		restore()
	}
}

func TestCounterexampleInThePlayer(t *testing.T) {
	rec := uitest.Record(t, "crash-persistent")
	out, err := check.Exercise(t.Context(), rec.Plan, check.Options{})
	if err != nil {
		t.Fatal(err)
	}
	fromCommand := openRecording(t, out.Mistake.Run, Options{})
	fromCommand.update(boardview.Open{Outcome: out})
	for name, d := range map[string]*driver{
		"V":           openRecording(t, rec, Options{NoQuiz: true}).press("V", "p"),
		"check --tui": fromCommand.expectBoard().press("p"),
		"saved":       openRecording(t, out.Mistake.Run, Options{}),
	} {
		d.press("g")
		for range d.m.currentBranch().steps.count() {
			d.press("right").expectAbsent("Your turn", "modified run")
		}
		if d.expect("COUNTEREXAMPLE"); name != "saved" {
			d.press("V").expectBoard()
		}
	}
}

func TestPassShowsTheRunOfItsNote(t *testing.T) {
	d, _ := openEditable(t, "gone-before-watch")
	d.m.SetSize(80, 24)
	code := strings.Replace(unsortedQueue, "= children()", `= by_number(children(), "lock-")`, 1)
	code = strings.Replace(code, "if w:\n            wait(w)", "wait(w, timeout = 60000)", 1)
	d.submit(code).expectResult(exercise.Passed).expect("\n│ ! ", "b run of the note")
	d.press("b").expectBoard().expectAbsent("✓", "Fixed").press("esc").expectResult(exercise.Passed)
}

func TestExternalEditorStartsAtTheLine(t *testing.T) {
	for editor, want := range map[string][]string{
		"vim":                {"+4", "a.star"},
		"/usr/bin/nano -w":   {"+4", "a.star"},
		"code --wait":        {"a.star"},
		"/opt/vi/my-notepad": {"a.star"},
	} {
		if got := fileArguments(editor, "a.star", 4); !slices.Equal(got, want) {
			t.Errorf("%s gets %q, want %q", editor, got, want)
		}
	}
}

// The faults of the check command also apply to the check after an edit.
func TestEditAfterCheckKeepsTheFaults(t *testing.T) {
	plan := uitest.Record(t, "queue", "n", "2").Plan
	out, err := check.Exercise(t.Context(), plan, check.Options{Budget: check.Budget{check.Expiry: 1}})
	if err != nil {
		t.Fatal(err)
	}
	d := openRecording(t, out.Found().Run, Options{Locks: t.TempDir()})
	d.update(boardview.Open{Outcome: out})
	d.expectBoard().press("e", "end", " # changed", "ctrl+s")
	d.expect("at most 1 crash and 1 session expiry", "does not repeat the original one").press("b").expectBoard()
}
