package tui

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/course/progress"
	"lockstep/scenarios"
	"lockstep/tui/internal/coursemap"
	"lockstep/tui/internal/finale"
	"lockstep/tui/internal/player"
)

const emptyLock = "def acquire(my):\n    pass\ndef release(my):\n    pass\n"

// startFinale opens the finale for a user whose answer to harden has the given code, or who has none.
func startFinale(t *testing.T, answer string) *driver {
	dir := t.TempDir()
	if answer != "" {
		storeAnswer(t, filepath.Join(dir, "exercise-harden", "mine.star"), answer, time.Hour)
	}
	return startFinaleIn(t, dir)
}

// storeAnswer writes a file as if the user had saved it some time ago.
func storeAnswer(t *testing.T, file, code string, age time.Duration) {
	t.Helper()
	savedAt := time.Now().Add(-age)
	err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o777), os.WriteFile(file, []byte(code), 0o666), os.Chtimes(file, savedAt, savedAt))
	if err != nil {
		t.Fatal(err)
	}
}

// startFinaleIn opens the finale for a user whose locks are in dir.
func startFinaleIn(t *testing.T, dir string) *driver {
	app, err := Browse(t.Context(), Options{Locks: dir})
	if err != nil {
		t.Fatal(err)
	}
	d := &driver{T: t, App: app}
	d.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	d.send(coursemap.Finale{})
	return d
}

func TestFinaleWithoutServers(t *testing.T) {
	unfenced, err := os.ReadFile("../internal/check/testdata/exercises/harden.wrong-no-token.star")
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct{ answer, lock, cell, verdict string }{
		{"", "the bundled solution of", "✓ write rejected", "survived these faults in the simulator"},
		{string(unfenced), "your answer to", "overwrote c2's deposit of 20", "did not survive every fault"},
		{emptyLock, "your answer to", "c2 got the lock while c1", "did not survive"},
	} {
		d := startFinale(t, test.answer)
		for _, want := range []string{test.lock, "Simulator", "A holder crashes ▸ running"} {
			d.expectText(want)
		}
		d.press("enter")
		for _, want := range []string{test.cell, test.verdict, "No result from real servers", "Next steps"} {
			d.expectText(want)
		}
		if d.press("enter"); !isActive[*coursemap.Model](d.App) || d.progress.Of(course.Finale) != progress.Done {
			t.Errorf("the finale has not ended:\n%s", d.screen())
		}
	}
}

func TestFinalePlaysNothingInPlaceOfAnInvalidAnswer(t *testing.T) {
	d := startFinale(t, "def acquire(")
	for _, size := range []tea.WindowSizeMsg{{Width: 80, Height: 24}, {Width: 80, Height: 13}} {
		d.send(size)
		d.expectText("Your answer to “Harden your lock” cannot play the finale")
		d.expectText("mine.star:1:")
		if strings.Contains(d.screen(), "✓") {
			t.Errorf("the finale shows the result of another lock:\n%s", d.screen())
		}
	}
}

func TestFinaleOffersTheBoardOfAWrongAnswer(t *testing.T) {
	fiveTicks, err := os.ReadFile("../internal/check/testdata/exercises/harden.wrong-plain-delete.star")
	if err != nil {
		t.Fatal(err)
	}
	d := startFinale(t, string(fiveTicks))
	d.press("enter")
	d.expectText("Your answer fails “Harden your lock” in stage")
	if d.press("b"); !isActive[*player.Model](d.App) {
		t.Fatalf("the board has not opened:\n%s", d.screen())
	}
	d.expectText("delete(my.place)")
	if strings.Contains(d.screen(), "no earlier lock") {
		t.Errorf("the board disowns the answer:\n%s", d.screen())
	}
	for i := 0; i < 3 && !isActive[*finale.Model](d.App); i++ {
		d.press("q")
	}
	d.expectText("A holder crashes ✓ survived")
	if got := d.progress.Of(course.FinaleExercise().Key()); got >= progress.Done {
		t.Errorf("the exercise has the state %d", got)
	}
}

func TestFinalePlaysWhatTheEditorLastShowed(t *testing.T) {
	const ownLock, harden = "exercise-own-lock/own-lock.star", "exercise-harden/harden.star"
	for name, test := range map[string]struct {
		files    []string // oldest first; the code of each begins with its name
		isCopy   bool     // all have the code of the first
		exercise string
		played   string
	}{
		"harden skipped":         {[]string{ownLock}, false, "write.own-lock", ownLock},
		"harden last":            {[]string{ownLock, harden}, false, "write.harden", harden},
		"own-lock last":          {[]string{harden, ownLock}, false, "write.harden", harden},
		"harden unedited":        {[]string{ownLock, harden}, true, "write.own-lock", ownLock},
		"only a draft of harden": {[]string{ownLock, harden + ".draft"}, false, "write.harden", harden + ".draft"},
		"a newer draft":          {[]string{harden, harden + ".draft"}, false, "write.harden", harden + ".draft"},
		"an older draft":         {[]string{harden + ".draft", harden}, false, "write.harden", harden},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			codeOf := func(file string) string {
				if test.isCopy {
					file = test.files[0]
				}
				return "# " + file + "\n" + emptyLock
			}
			for i, file := range test.files {
				storeAnswer(t, filepath.Join(dir, file), codeOf(file), time.Duration(len(test.files)-i)*time.Hour)
			}
			item := course.Find(test.exercise)
			d := startFinaleIn(t, dir)
			d.press("enter")
			d.expectText("The lock is your answer to “" + item.Title() + "”")
			d.expectText("Your answer fails “" + item.Title() + "”")
			answer := strings.TrimSuffix(filepath.Join(dir, test.played), ".draft")
			storeAnswer(t, answer, codeOf(test.played), 0)
			if lock, err := finale.ChooseLock(d.files, dir); err != nil || !d.top().(*finale.Model).Plays(lock) {
				t.Errorf("the finale does not play the code of %s (error: %v)", test.played, err)
			}
			d.press("b")
			if d.lesson != item.Key() {
				t.Errorf("the board counts for %q", d.lesson)
			}
		})
	}
}

func TestFinaleStartsAgainAfterAnEdit(t *testing.T) {
	d := startFinale(t, emptyLock)
	d.press("enter")
	d.expectAfter("your lock: mine.star", "b", "e")
	d.expectAfter("Outdated", "(", "ctrl+s", "esc", "esc")
	for i := 0; i < 3 && !isActive[*finale.Model](d.App); i++ {
		d.press("q")
	}
	d.expectText("cannot play the finale")
	if strings.Contains(d.screen(), "Your answer fails") {
		t.Errorf("the grade is about the earlier code:\n%s", d.screen())
	}
	d.press("q")
	if !isActive[*coursemap.Model](d.App) {
		t.Errorf("the earlier finale is still open:\n%s", d.screen())
	}
}

func TestPlayerExplainsAFailedPart(t *testing.T) {
	plan, err := bindLesson(course.Finale)
	if err == nil {
		plan, err = plan.WithLock("../internal/presentation/parttable/testdata/bad-session.star")
	}
	if err != nil {
		t.Fatal(err)
	}
	rec, err := scenarios.Record(t.Context(), plan, 0, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	d := &driver{T: t, App: Show(t.Context(), rec, len(rec.Steps()), Options{NoQuiz: true})}
	d.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	d.press("right")
	d.press("esc") // the summary of an edited lock opens its check
	for _, want := range []string{"A waiter gives up: not tested", "The account rejected the", "a token is rejected", "↓"} {
		d.expectText(want)
	}
	top := d.screen()
	for range 4 {
		d.press("down")
	}
	d.expectText("only one moment")
	d.expectText("lockstep check ")
	if strings.Contains(top+d.screen(), "until c2 waits") {
		t.Errorf("the summary names a step of the script:\n%s", d.screen())
	}
}
