package player

import (
	"testing"

	"lockstep/internal/repotest/uitest"
)

const barsTitle = "equests per release"

func openWithRoomForBars(t *testing.T, lesson string, params ...string) *driver {
	d := openAsNewUser(t, uitest.Record(t, lesson, params...), Options{NoQuiz: true})
	d.m.SetSize(120, 30)
	return d
}

func TestSummaryOfCostHasBars(t *testing.T) {
	for lesson, total := range map[string]string{"herd": "30 in total", "queue": "23 in total"} {
		d := openWithRoomForBars(t, lesson).expectAbsent(barsTitle)
		d.press("G").expect(barsTitle, total, summaryHeader).expectAbsent("waking", "shown:")
		d.m.SetSize(80, 24)
		d.expect("waking").expectAbsent(barsTitle)
		d.m.SetSize(120, 40)
		d.press("left").expectAbsent(barsTitle)
		d.closeOfferedCode().press("s", "G").expectAbsent(barsTitle) // the user has asked for the code
	}
	openWithRoomForBars(t, "crash-ephemeral").press("G").expectAbsent(barsTitle)
	openWithRoomForBars(t, "herd", "n", "2").press("G").expectAbsent(barsTitle)
	openWithRoomForBars(t, "semaphore").press("G").expectAbsent(barsTitle) // its releases overlap
}

func TestBarsGrowUnderSpace(t *testing.T) {
	d := openWithRoomForBars(t, "herd", "n", "20")
	_, steps := d.m.Step()
	d.m.GoToStep(steps - 1)
	d.press(" ").playOn().expect("77 so far") // 39 to join, and 38
	d.frameAt(0.5).expect("347 so far").expectAbsent("HERD EFFECT", "Total")
	d.frameAt(1).expect("420 in total", "HERD EFFECT")
}

func TestBarsOfLongRunAreComputedInBackground(t *testing.T) {
	d := openWithRoomForBars(t, "herd", "n", "140")
	cmd := d.update(uitest.Key("G"))
	d.expect(barsTitle).expectAbsent("19,740 in total")
	d.press("g").expect("step 1/")
	d.run(cmd)
	d.press("G").expect("19,740 in total")
}
