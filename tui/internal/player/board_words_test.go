package player

import (
	"cmp"
	"strings"
	"testing"

	"lockstep/internal/course/exercise"
)

func TestBoardNeedsNoLegend(t *testing.T) {
	d, _ := openEditable(t, "crash-persistent")
	d.m.SetSize(80, 24)
	d.press("E")
	d.answer(d.m.Recording().Plan.Starter()).expectResult(exercise.Failed)
	d.expect(`got "lock-node", so the test is False`, "wait(departure)  (c3 is here too)").expectAbsent("c2+")
}

// failFencing submits the starter of the exercise on fencing tokens, whose run is longer than its board.
func failFencing(t *testing.T, w, h int) *driver {
	d, _ := openEditable(t, "last-check")
	d.m.SetSize(w, h)
	d.press("E")
	return d.answer(d.m.Recording().Plan.Starter()).expectResult(exercise.Failed)
}

func TestShortenedLogShowsTheSecondHolderAndExplainsItsSigns(t *testing.T) {
	d := failFencing(t, 100, 30)
	for _, size := range [][2]int{{100, 30}, {80, 24}} {
		d.m.SetSize(size[0], size[1])
		d.expect("c2 acquires the lock", "┆ moves left out  ✗ violation  ! fault")
		d.expect("╭ the code with c1's values (v hides them) ─", "─ holding the lock: c1, c2 ─╮")
	}
	d.m.SetSize(60, 24)
	d.expect("┆ moves left out", "the code with c1's values", "holding the lock: c1, c2")
	d.m.SetSize(140, 60)
	d.expect("! fault").expectAbsent("moves left out")
}

func TestEditGoesToTheFaultyLineUnlessAnotherIsMarked(t *testing.T) {
	d := failFencing(t, 100, 30).expect("See line 6.")
	view := d.m.visibleVerdict().board
	source := d.m.Recording().Plan.Recipe.Sources[0].Text
	for move, entry := range view.Run.Log {
		view.Move = move
		if got, want := view.LineIn(source), cmp.Or(entry.Line, 6); got != want {
			t.Errorf("after %q, the line to edit is %d, want %d", entry.Text, got, want)
		}
	}
	view.Move = view.Run.Opening
	if d.press("e"); d.m.overlay.(*editor).area.Cursor().Line != 6 {
		t.Errorf("the editor is not at the faulty line:\n%s", d.screen())
	}
}

func TestFailedStageNamesTheItemThatTeachesIt(t *testing.T) {
	fair := strings.Replace(unsortedQueue, "children()", `by_number(children(), "lock-")`, 1)
	harden := func(code string) *driver {
		d, _ := openEditable(t, "harden")
		d.m.SetSize(80, 24)
		d.run(d.m.Init())
		return d.answer(code).expectResult(exercise.Failed)
	}
	harden(fair).expect("Stage 4 builds on “Clean up after a timeout” (chapter 6, item 2).")
	d := harden(fair + "\ndef give_up(my):\n    delete(my.place)\n")
	d.expect("✗ c1 cannot clean up after a lost reply.", "Stage 5 builds on “Leave no orphan behind” (chapter 6, item 7).")
	d.expect("cannot use None") // in the log
}
