package player

import (
	"strings"
	"testing"

	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace/fault"
)

func TestQuestionIsNotGivenAway(t *testing.T) {
	d := openLesson(t, "queue", Options{}).press("T")
	for range 5 {
		d.press("right").expectAbsent("Next to wake")
		if screen := strings.Replace(d.screen(), "watch: A request to be notified", "", 1); strings.Contains(screen, "notified") {
			t.Errorf("more than the definition of a watch says who is notified:\n%s", screen)
		}
	}
	d.expect("what do you think?")
	d.press("esc").expect("Next to wake: c2")
}

func TestWithdrawnQuestionIsNotAsked(t *testing.T) {
	d := openLesson(t, "semaphore", Options{}, "places", "5")
	for range d.m.currentBranch().rec.Steps() {
		d.expectAbsent("what do you think?", "The answer is", "woke every waiter").press("right")
	}
}

func TestSummaryWithoutPremise(t *testing.T) {
	d := openLesson(t, "herd", Options{}, "n", "1")
	d.run(d.m.Finish())
	d.expect("This run does not show the effect").expectAbsent("1 clients", "wakes every waiter")
}

func TestSummaryOfBarrierAfterFault(t *testing.T) {
	d := openRecording(t, uitest.RecordEdition(t, "barrier", 1), Options{NoQuiz: true})
	at := d.m.currentBranch().rec.Questions[0].Event
	d.run(d.m.enterBranch(scenarios.FaultAt(at, scenarios.FaultMove, fault.Fault{Kind: fault.Crash, Node: "c1"})))
	d.run(d.m.Finish())
	d.expect("c1 crashed.", "c2, c3 and c4 finished.").expectAbsent("acquired the lock", "Acquisitions")
}
