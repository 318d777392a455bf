package player

import (
	"strings"
	"testing"
)

// expectSentences checks that the screen has each text, wherever it wraps.
func (d *driver) expectSentences(texts ...string) *driver {
	d.t.Helper()
	for _, text := range texts {
		if !strings.Contains(d.text(), text) {
			d.t.Fatalf("%q is not on the screen:\n%s", text, d.screen())
		}
	}
	return d
}

// stepToSentence steps forward until the screen has a text.
func (d *driver) stepToSentence(text string) *driver {
	d.t.Helper()
	for !strings.Contains(d.text(), text) && !d.m.currentBranch().atEnd() {
		d.press("right")
	}
	return d.expectSentences(text)
}

func blockedByFailedClient(t *testing.T) *driver {
	return openPicture(t, "queue", 4).press("f", "3", "d").stepToEnd().press("f", "g").stepToEnd().press("f", "g").stepToEnd()
}

func TestFailedClientWithOpenSessionDoesNotLookCrashed(t *testing.T) {
	d := blockedByFailedClient(t)
	d.expect("c3 failed, but its open session keeps lock-2, which blocks c4 and c5.", "│    ✗ c3    │", "session open")
	d.press("f", "3", "c").expect("┆    ✗ c3    ┆").expectAbsent("session open", "open session")
}

func TestSummaryRelatesItsEndToTheLastStep(t *testing.T) {
	d := blockedByFailedClient(t).expect("1.044s")
	d.run(d.m.Finish())
	d.expectSentences("From 1.041 s to the end")
	d.press("f", "y").expectSentences("Blocked forever, unless c3 exits.")
}

func TestFirstMoveAnnouncesRemainingArrivals(t *testing.T) {
	openPicture(t, "queue", 4).press("f", "3", "d").expect("c4 and c5 will still arrive.").expectAbsent("has stopped").stepToEnd().expect("○ c5")
	openPicture(t, "redis-lock", 3).press("f", "p").expect("c3 will still arrive.").stepToEnd().expect("c3")
	openPicture(t, "queue", 2, "n", "9").press("f", "p").expect(" clients will still arrive.")
	atFullQueue(t).press("f", "n").expect("New branch: c6 arrives. The script has stopped")
}

func TestWaiterThatGivesUpIsShownAsTheTextDescribesIt(t *testing.T) {
	d := openPicture(t, "children", 4, "n", "3").press("f", "3", "v")
	d.expectSentences("c3 is giving up, so", "notifies 2 watchers: c2 and c3.", "Notifying c2 and c3.").expect("╰── giving up ───╯")
}

func TestReconnectionWithoutQuorumAgreesWithThePicture(t *testing.T) {
	d := openPicture(t, "queue", 6, "servers", "3").press("f", "0", "left", "c").stepToEnd().press("f", "0", "left", "left", "c")
	d.stepToSentence("reconnect to zk3 before that server notices that it has lost its quorum.").expect("zk3 looking").expectAbsent("not yet")
}

func TestArrivalThatLostRaceGetsAdvice(t *testing.T) {
	const advice = "c6 lost the race, but could have won: this lock has no queue. To see that, delay every waiter before the release."
	for _, servers := range []string{"1", "3"} {
		atFullHerd := func() *driver {
			d := openPicture(t, "herd", 1, "servers", servers)
			rec := d.m.Recording()
			d.m.GoToStep(rec.StepOf(rec.Questions[0].Event) + 1) // which asks about the first release
			return d
		}
		atFullHerd().press("f", "g", "f", "n").stepToEnd().expectSentences(advice)

		d := atFullHerd()
		for _, waiter := range []string{"2", "3", "4", "5"} {
			d.press("f", waiter, "l").stepToEnd()
		}
		d.press("f", "g", "f", "n").stepToEnd().expect("c6 holds the lock.").expectAbsent("could have won")

		atFullHerd().press("f", "g").stepToEnd().press("f", "n").stepToEnd().expectAbsent("could have won") // the lock was taken
	}
	atFullQueue(t).press("f", "g", "f", "n").stepToEnd().expectAbsent("could have won")
}

func TestHeaderKeepsLessonAndStepBesideLongLabels(t *testing.T) {
	d := openPicture(t, "gc-pause", 4, "fenced", "true").press("f", "z")
	for w, want := range map[int][]string{
		80: {"GC pauses and fencing tokens", "fenced=true", "├ delete lock-", "step 5/"},
		60: {"GC pauses and", "fenced=true", " 5/"},
	} {
		d.m.SetSize(w, 24)
		header, _, _ := strings.Cut(d.screen(), "\n")
		for _, text := range want {
			if !strings.Contains(header, text) {
				t.Errorf("the header %q lacks %q", header, text)
			}
		}
	}
}
