package player

import (
	"context"
	"os"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
)

func atFullQueue(t *testing.T) *driver { return openPicture(t, "queue", 5) }

// stepToEnd steps to the end of the current run.
func (d *driver) stepToEnd() *driver {
	d.t.Helper()
	for !d.m.currentBranch().atEnd() {
		d.press("right")
	}
	return d
}

func moveNames(rec *scenarios.Recording) (names []string) {
	for _, m := range rec.Moves {
		names = append(names, m.String())
	}
	return names
}

func (d *driver) expectMoves(want ...string) *driver {
	d.t.Helper()
	if got := moveNames(d.m.Recording()); !slices.Equal(got, want) {
		d.t.Fatalf("moves = %q, want %q\n%s", got, want, d.screen())
	}
	return d
}

func TestEnterAloneReachesTheSummary(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range uitest.SampleLessons(t) {
		t.Run(lesson, func(t *testing.T) {
			d := openPicture(t, lesson, 2).press("f", "w").expect("New branch: wait ")
			for _, ended := d.m.overlay.(*summary); !ended; _, ended = d.m.overlay.(*summary) {
				d.press("enter")
			}
			rec := d.m.Recording()
			if !rec.PlayedOut() {
				t.Fatalf("the moves %q do not play the run out", rec.Moves)
			}
			for _, m := range rec.Moves[1 : len(rec.Moves)-1] {
				if !strings.HasPrefix(m.Act, "release ") && !strings.HasPrefix(m.Act, "go on ") {
					t.Errorf("Enter chose %q", m)
				}
			}
			if len(d.m.tree.branches) != 2 {
				t.Errorf("%d branches, want the lesson and one more", len(d.m.tree.branches))
			}
			d.expect("esc to lesson").expectAbsent("script", "expectation")
		})
	}
}

func TestRightArrowWhenIdleMakesNoMove(t *testing.T) {
	d := atFullQueue(t).press("f", "3", "c").stepToEnd()
	for _, key := range []string{"right", "right", ">", "right"} {
		d.press(key).expect("The run is idle here.", "c1 holds the lock.", "enter what next")
	}
	d.expectMoves("crash c3")
	d.press("enter").expect("[next]", "▸ g c1 releases", "n c6 arrives", "v c2 gives up", "w wait 2 s", "z delete lock-0", "y finish")
	d.press("left").expect("[set-up]").press("home", "y").expect(summaryHeader, "The lock kept working. c2, c4 and c5 went on to get it.")
}

func TestDrivenRunStepsBackAndForks(t *testing.T) {
	d := atFullQueue(t).press("f", "3", "c").stepToEnd().press("f", "g").stepToEnd().press("f", "n").expectMoves("crash c3", "release c1", "start c6")
	d.press("b").expect("c6 arrives", "3 moves").press("esc", "g").expect("step 1/")
	d.m.GoToStep(6)
	d.expect("c3 crashes").press("f", "r").expectMoves("crash c3", "restart c3")
	if got := d.m.currentBranch().parent; got != 1 {
		t.Errorf("the fork belongs to branch %d, want that of the crash", got)
	}
	d.press("left", "left", "f", "2", "p").expectMoves("pause c2")
	if got := d.m.currentBranch().parent; got != 0 {
		t.Errorf("the fork belongs to branch %d, want the lesson", got)
	}
}

func TestEscapeReturnsToTheLesson(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {60, 18}} {
		d := atFullQueue(t)
		d.m.SetSize(size[0], size[1])
		before := d.content()
		d.press("f", "S").expect("esc to lesson").press("f", "s", "c").expect("esc to lesson").stepToEnd().expect("esc to lesson", "enter what next", idleText)
		d.press("esc").expect("servers=3").expectMoves().press("esc", "x").expectAbsent("esc to lesson")
		if d.content() != before || d.sent != nil {
			t.Errorf("the screen is not as it was left:\n%s", d.screen())
		}
	}
}

func TestShortcutNeverHitsAnotherClient(t *testing.T) {
	d := atFullQueue(t).press("f", "3", "g").expect("c3 has no move with the key g.").press("y").expect("No move has the key y here.").expectMoves()
	d.press("9").expect("There is no client number 9.").press("n").expectMoves("start c6")
	atFullQueue(t).press("f", "p", "f", "p").expectMoves("pause c1")
	atFullQueue(t).press("f", "4", "z").expectMoves("delete /lock/lock-0000000003")
	openPicture(t, "queue", 2).press("f", "5").expect("c5 is not running.")
}

func TestNextTabOffersRecoveries(t *testing.T) {
	d := atFullQueue(t).press("f", "3", "p", "f", "2", "p")
	d.m.SetSize(80, 30)
	d.press("f").expect("[next]", "u resume c2", "  resume c3").press("3", "u").expectMoves("pause c3", "pause c2", "resume c3")
}

func TestDigitsPickAnyClient(t *testing.T) {
	d := atFullQueue(t).press("f", "N")
	d.press("f", "7").expect("[c7]").press("1").expect("[c1]").press("2").expect("[c12]").press("c").expectMoves("crash c12")
	openPicture(t, "read-write", 1).press("G", "esc", "g", "n", "n", "f", "2").expect("[ben]")
}

// Keys that arrive while the menu is loading, or while a move is being recorded, are not lost.
func TestMovesCanBeTypedAhead(t *testing.T) {
	d := atFullQueue(t)
	var pending []tea.Cmd
	for _, key := range []string{"f", "3", "c", "f", "2", "c"} {
		pending = append(pending, d.update(uitest.Key(key)))
	}
	d.run(tea.Batch(pending...))
	d.expectMoves("crash c3", "crash c2")
}

func TestEarlyMoveKeepsTheArrivals(t *testing.T) {
	d := openPicture(t, "queue", 1).press("f").expect("[next]", "c1 arrives").expectAbsent("finish").press("enter").stepToEnd()
	if r := d.m.Recording().Result; !slices.Equal(r.Acquired, []string{"c1"}) || len(r.Waiting) != 4 {
		t.Errorf("acquired %q, waiting %q; want c1 and the other four", r.Acquired, r.Waiting)
	}
}

func TestArmedDropSaysThatItWaits(t *testing.T) {
	d := atFullQueue(t).press("f", "a", "x").expect("The drop is waiting for c1's next request.")
	d.press("enter", "enter").stepToEnd().expectAbsent("The drop is waiting")
}

func TestSetUpTakesAnyValue(t *testing.T) {
	d := atFullQueue(t).press("f", "end", "down", "down", "down", "down", "down").expect("▸   n = …")
	d.press("enter").expect("Enter an integer from 1 to").press("backspace", "x", "enter").expect("Cannot use this value")
	d.press("backspace", "7", "enter").expect("n=7", "c7", "c1 holds the lock.")
	d.press("f", "S").expect("n=7 servers=3").press("f", "S").expectAbsent("servers=")

	d = openPicture(t, "predecessor-died", 1).press("f", "end").expect("fixed = true").click("fixed = true")
	if d.m.overlay != nil { // the first click only selects
		d.press("enter")
	}
	d.expect("fixed=true")
}

func TestCourseOffersMovesWithTheFaults(t *testing.T) {
	for _, it := range course.Items() {
		if it.Kind != course.Watch {
			continue
		}
		d := openLesson(t, it.Name, Options{NoQuiz: true, Item: it})
		d.m.SetSize(80, 24)
		if offered := strings.Contains(d.footer(), "f what if"); offered != (it.Chapter.Number >= 5) {
			t.Errorf("%s in chapter %d: the key bar is %q", it.ID(), it.Chapter.Number, d.footer())
		}
		d.press("f", "end").expectAbsent("fixed =").press("w").expect("esc to lesson")
	}
}

func TestDrivenRunIsSaved(t *testing.T) {
	t.Chdir(t.TempDir())
	d := atFullQueue(t).press("f", "n").stepToEnd().press("f", "z").stepToEnd().press("f", "3", "v")
	want := d.m.Recording()
	d.press("W").expect("queue-c3-gives-up.yaml").press("enter").expect("Saved.")
	d.press("W", "ctrl+u").press(strings.Split("run.trace", "")...).press("enter").expect("lockstep play run.trace")

	s, err := scenarios.Find("queue-c3-gives-up.yaml")
	if err != nil {
		t.Fatal(err)
	}
	plan, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	scripted, err := scenarios.Record(context.Background(), plan, 0, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	if at, differ := trace.Difference(want.Trace, scripted.Trace); differ {
		t.Errorf("the scenario differs at event %d", at)
	}

	file, err := os.Open("run.trace")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	reopened, err := scenarios.OpenTrace(file)
	if err != nil {
		t.Fatal(err)
	}
	openRecording(t, reopened, Options{NoQuiz: true}).stepToEnd().press("enter", "enter").
		expectMoves("start c6", "delete /lock/lock-0000000000", "give up c3", "release c1")
}
