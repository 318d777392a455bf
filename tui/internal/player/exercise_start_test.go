package player

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"lockstep/internal/course"
	"lockstep/internal/course/exercise"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
)

func TestHardenStartsFromTheEarlierAnswer(t *testing.T) {
	starter := uitest.Record(t, "harden").Plan.Starter()
	const own = "# mine\ndef acquire(my):\n    pass\n\ndef release(my):\n    pass\n"
	for _, test := range []struct{ name, earlier, code, note string }{
		{"own", own, own, "a copy of your own lock"},
		{"skipped", "", starter, "no earlier lock"},
		{"empty", "# nothing yet\n", starter, "no earlier lock"},
		{"invalid", "def acquire(my:\n", starter, "no earlier lock"},
	} {
		t.Run(test.name, func(t *testing.T) {
			locks := t.TempDir()
			file := filepath.Join(locks, "exercise-own-lock", "own-lock.star")
			if test.earlier != "" {
				os.Mkdir(filepath.Dir(file), 0o755)
				if err := os.WriteFile(file, []byte(test.earlier), 0o644); err != nil {
					t.Fatal(err)
				}
			}
			d := openLesson(t, "harden", Options{NoQuiz: true, Locks: locks})
			d.m.SetSize(80, 24)
			d.run(d.m.Init())
			if got := d.expect(test.note).editorText(); got != test.code {
				t.Errorf("the editor opens on\n%s\nwant\n%s", got, test.code)
			}
			if test.code != own {
				return
			}
			d.typeText("# more\n").press("ctrl+s").expectResult(exercise.Failed)
			if after, _ := os.ReadFile(file); string(after) != own {
				t.Errorf("the earlier answer has become\n%s", after)
			}
			if got := d.press("e", "ctrl+r", "y").editorText(); got != own {
				t.Errorf("a reset gives\n%s", got)
			}
			if got := d.press("esc", "esc", "y", "R").editorText(); got != own {
				t.Errorf("starting again gives\n%s", got)
			}
		})
	}
}

// The board of an unchanged starter has the editor's code and line numbers.
func TestBoardShowsTheStarter(t *testing.T) {
	tier.Slow(t)
	for _, it := range course.Items() {
		if !it.IsExercise() || it.Name == "own-lock" { // which starts without code
			continue
		}
		d, _ := openEditable(t, it.Name)
		d.m.opts.Item = it
		d.run(d.m.Init())
		lines := strings.Split(d.editorText(), "\n")
		board := d.press("ctrl+s").expectResult(exercise.Failed).m.visibleVerdict().Board
		for _, line := range board.Code(board.Breaking) {
			var code string
			for _, span := range line.Spans {
				code += span.Text
			}
			if line.Number < 1 || line.Number > len(lines) || !strings.HasPrefix(lines[line.Number-1], strings.TrimRight(code, " ")) {
				t.Errorf("%s: the board has %q on line %d, unlike the editor", it.Name, code, line.Number)
			}
		}
	}
}

// A pass of last-check shows the write that the token stopped. If the token has a note, it offers the note's run instead.
func TestPassShowsTheRejectedWrite(t *testing.T) {
	tier.Slow(t)
	answers, _ := filepath.Glob("../../../internal/check/testdata/exercises/last-check.right-*")
	if len(answers) == 0 {
		t.Fatal("no answers found")
	}
	const parentNote, ensembleNote = "# Depends on the parent", "# On an ensemble"
	anyNote := regexp.MustCompile(parentNote + "|" + ensembleNote)
	byNote := map[string][]string{}
	for _, file := range answers {
		code := readFile(t, file)
		note := anyNote.FindString(code)
		byNote[note] = append(byNote[note], code)
	}
	var codes []string
	for _, note := range []string{"", parentNote, ensembleNote} {
		codes = append(codes, tier.Sample(t, 1, byNote[note], note)...)
	}
	for _, code := range codes {
		d, _ := openEditable(t, "last-check")
		d.m.SetSize(80, 24)
		d.run(d.m.openExercise())
		d.answer(code).expectResult(exercise.Passed)
		if strings.Contains(code, parentNote) {
			d.expect("Note: this token fails", "b run of the note").press("b").expect("the run: move", "replaced the empty parent")
		} else if strings.Contains(code, ensembleNote) {
			d.expect("Note: this token can fall", "b run of the note").press("b").expect("the run: move", "zk3 crashes")
		} else {
			d.finishReplay().expect("is higher than c1's", "rejects c1's write of 150").expectAbsent("Note:")
		}
	}
}

// Ctrl-L redraws the screen in most programs, so it must not reveal the answer by itself.
func TestSolutionNeedsConfirmation(t *testing.T) {
	const fix = `create("lock-node", EPHEMERAL)`
	d, _ := openEditable(t, "crash-persistent")
	d.run(d.m.openExercise())
	d.press("# mine", "enter", "ctrl+l", "ctrl+l", "enter").expect("Show the solution?").expectAbsent(fix)
	d.press("n").expect("# mine", "ctrl+s").expectAbsent("Show the solution?", fix)
	d.press("ctrl+l", "y").expect(fix)
	d.press("esc").expect("# mine", "ctrl+s")
}

func TestSolutionDiffShowsOnlyTheFix(t *testing.T) {
	d, _ := openEditable(t, "crash-persistent")
	d.run(d.m.openExercise())
	d.press("ctrl+l", "y").expect(`+     while not create("lock-node", EPHEMERAL):`).expectAbsent("+ #")
}
