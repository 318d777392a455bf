package player

import (
	"fmt"
	"testing"

	"lockstep/internal/i18n"
)

// The script of this lesson resumes c1 directly after the conclusion that ends it.
func TestLessonEndsAtItsConclusion(t *testing.T) {
	d := openSmall(t, "election")
	last := d.m.currentBranch().steps.count()
	d.m.GoToStep(last)
	d.expect(fmt.Sprintf("step %d/%d", last, last), "▲┤").expectAbsent("Your turn")
	d.press("right").expect(fmt.Sprintf("shown: step %d", last), "The run goes on after the last step.")
}

func TestMoveAtTheEndContinuesTheLesson(t *testing.T) {
	d := openSmall(t, "election")
	last := d.m.currentBranch().steps.count()
	d.m.GoToStep(last)
	d.press("f", "2", "c")
	if b := d.m.currentBranch(); len(b.rec.Moves) != 1 || b.stepIndex() < last {
		t.Errorf("no step follows the move:\n%s", d.screen())
	}
}

func TestPartsAreAnnouncedInSentences(t *testing.T) {
	d := openSmall(t, "finale")
	d.m.GoToStep(15)
	d.expect("Part 2 of 5: The reply to create is lost. The")

	defer i18n.Use("zh")()
	d = openSmall(t, "finale")
	d.m.GoToStep(15)
	d.expect("第 2 部分（共 5 部分）：", "丢失。")
}

func TestRestartedClientForgetsTheBalance(t *testing.T) {
	d := openSmall(t, "finale")
	d.stepUntil("c1 crashes").expect("◀100")
	d.stepUntil("c1 restarts").expectAbsent("read 100", "◀100")
}
