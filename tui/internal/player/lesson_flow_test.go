package player

import (
	"strings"
	"testing"

	"lockstep/internal/repotest/uitest"
)

func TestLessonTellsBeforeItAsks(t *testing.T) {
	const primer, question = "Each client has a session", "what do you think?"
	for _, key := range []string{"right", "enter", " ", "n"} {
		d := openAsNewUser(t, uitest.Record(t, "crash-ephemeral"), Options{})
		d.expect(primer, "ephemeral: it lasts").expectAbsent(question, "Your turn", "Next to wake")
		d.press(key).expect("step 1/", question)
		d.press("left").expect(primer).expectAbsent("first step")
		d.press("right", "enter").expect("step 2/").expectAbsent("You answered")
	}
}

func TestPrimerStandsAloneWithoutTheQuiz(t *testing.T) {
	for _, window := range [][2]int{{60, 18}, {80, 24}, {140, 40}} {
		d := openAsNewUser(t, uitest.Record(t, "crash-ephemeral"), Options{NoQuiz: true}).in(window)
		d.expect("Each client has a session").expectAbsent("c1 is about to crash", "Ephemeral znode:")
	}
}

func TestSmallestWindowMarksCutFeedbackAndOffersTheLessonsText(t *testing.T) {
	d := openAsNewUser(t, uitest.Record(t, "crash-ephemeral"), Options{}).in([2]int{60, 18})
	d.expect("i read more").press("right", "enter", "right").expect("might still be …", "w why")
}

// The definition of a deadlock would answer the question.
func TestOpeningDefinesOnlyWhatTheQuestionUses(t *testing.T) {
	openAsNewUser(t, uitest.Record(t, "crash-persistent"), Options{}).expect("persistent znode (P): A").expectAbsent("Deadlock:")
}

func TestDefinitionUsesOnlySpareRoom(t *testing.T) {
	d := openAsNewUser(t, uitest.Record(t, "crash-ephemeral"), Options{}).press("right", "enter")
	d.expect("heartbeat: A regular")
	d.m.SetSize(60, 24)
	d.expectWhole(d.textsOfStep()...)
	d.expect("i explains “heartbeat”").expectAbsent("heartbeat:")
}

func TestTitleNamesAtMostOneTerm(t *testing.T) {
	d := openAsNewUser(t, uitest.Record(t, "crash-ephemeral"), Options{})
	d.m.SetSize(60, 24) // which leaves no room for the definition
	d.expect("╭ why ─").press("right", "enter").expect("╭ why  i explains “heartbeat” ─")
	d.press("i").expect("New in this step", "heartbeat: A regular")
}

func TestEnterGoesFromConclusionToSummary(t *testing.T) {
	d := openAsNewUser(t, uitest.RecordEdition(t, "crash-ephemeral", 1), Options{NoQuiz: true}) // steps follow its conclusion
	for range 5 {
		d.expectAbsent("enter summary").press("enter")
	}
	d.expect("there is no deadlock", "enter summary").press("right").expect("step 7/8")
	d.press("left", "enter").expect("shown: step 6", "c2 holds the lock")
	if !d.m.AtEnd() {
		t.Error("the lesson does not count as finished")
	}

	d = openAsNewUser(t, uitest.Record(t, "session-expiry"), Options{NoQuiz: true}) // it has more to say
	d.m.GoToStep(7)
	d.expect("Session expiry frees the lock").press("enter").expect("step 8/9")
}

func TestOnlyEnterLeavesSummary(t *testing.T) {
	d := openAsNewUser(t, uitest.Record(t, "crash-ephemeral"), Options{}).press("end", "right", "right")
	d.expect("EPHEMERAL ZNODE", "Press Enter to continue")
	if len(d.sent) != 0 {
		t.Errorf("→ sent %v", d.sent)
	}
}

func TestSummaryStatesResultAsSentence(t *testing.T) {
	for lesson, want := range map[string]string{
		"crash-ephemeral": "│ The lock became available 7 s after c1's last heartbeat, including the 6 s",
		"multi-lock":      "│ c3 kept waiting for an unused lock after c2 had timed out.",
	} {
		openAsNewUser(t, uitest.Record(t, lesson), Options{}).press("end").expect(want)
	}
}

func TestCodeGetsFullWidth(t *testing.T) {
	for _, c := range []struct {
		w, h       int
		hasPicture bool
	}{{80, 24, false}, {100, 30, false}, {120, 40, true}} {
		d := openAsNewUser(t, uitest.Record(t, "queue"), Options{})
		d.m.SetSize(c.w, c.h)
		d.closeOfferedCode().press("right", "right", "right", "s").expect("def acquire(my):", "wait(departure)", "c2 watches its predecessor")
		rects := d.m.layout()
		if code := rects[len(rects)-1]; code.pane != sourcePane || code.w != c.w {
			t.Errorf("the code does not span the screen:\n%s", d.screen())
		}
		if got := strings.Contains(d.screen(), "HOLDER"); got != c.hasPicture {
			t.Errorf("the picture is shown: %v, want %v:\n%s", got, c.hasPicture, d.screen())
		}
		d.press("s").expect("HOLDER").expectAbsent("def acquire")
	}
}
