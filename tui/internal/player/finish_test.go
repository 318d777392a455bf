package player

import (
	"os"
	"strconv"
	"strings"
	"testing"

	"lockstep/internal/repotest/uitest"
)

func TestKeysGiveTheLinksOfWhatIfs(t *testing.T) {
	table, err := os.ReadFile("testdata/what-ifs.tsv")
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range strings.Split(strings.TrimSpace(string(table)), "\n")[1:] {
		fields := strings.Split(row, "\t")
		lesson, _, _ := strings.Cut(strings.TrimPrefix(fields[0], "lesson="), ",")
		t.Run(lesson, func(t *testing.T) {
			start, typed, _ := strings.Cut(strings.TrimPrefix(fields[1], "step="), ":")
			step, err := strconv.Atoi(start)
			if err != nil {
				t.Fatal(err)
			}
			rec := uitest.RecordEdition(t, lesson, 1) // as in a link that names no edition
			d := openPictureOf(t, rec, step).press(strings.Fields(typed)...).expect("Played out from step")
			if link, err := d.m.Recording().Link(0); link != fields[0] {
				t.Errorf("link = %q, %v; want %q", link, err, fields[0])
			}
		})
	}
}

func TestIdleRunOffersToFinish(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {120, 12}, {60, 18}} {
		d := atFullQueue(t).press("f", "3", "c").stepToEnd()
		d.m.SetSize(size[0], size[1])
		if !d.shows("G finish") && !d.shows("Press G to see how") {
			t.Errorf("the screen does not offer to finish:\n%s", d.screen())
		}
		d.press("G").expectMoves("crash c3", "finish").expectAbsent("G finish")
	}
}

func TestFinishedRunCanBeSteppedThrough(t *testing.T) {
	d := atFullQueue(t).press("f", "3", "c", "G", "g").expect("├ crash c3")
	d.stepToSentence("Lockstep plays the run out").stepToSentence("c2 holds the lock")
	d.stepToEnd().expect("step 12/12").expectAbsent(idleText, summaryHeader).press("right").expect(summaryHeader)
	d.press("g", "G", "g", "f", "y").expect(summaryHeader).expectMoves("crash c3", "finish")
	d.press("esc").expectMoves().expect("step 5/")
}

func TestMoveWithinFinishedRunKeepsItsEnding(t *testing.T) {
	d := atFullQueue(t).press("f", "3", "c", "G", "g").stepToSentence("c2 holds the lock")
	d.press("f", "5", "c").stepToEnd().expect("G finish", "c2 holds the lock")
	d.press("G").expectMoves("crash c3", "finish", "crash c5", "finish")
	d.press("b").expect("─ crash c3", "─ crash c5")
}

func TestMoveBeforeFinishReplacesIt(t *testing.T) {
	d := atFullQueue(t).press("f", "3", "c", "G", "g").stepToSentence("Lockstep plays the run out")
	d.press("left", "f", "n").expectMoves("crash c3", "start c6")
}

func TestCancelledFinishLeavesTheRunIdle(t *testing.T) {
	d := atFullQueue(t).press("f", "3", "c").stepToEnd()
	pending := d.update(uitest.Key("G"))
	d.press("esc").run(pending)
	d.expectMoves("crash c3").expect("G finish")
}
