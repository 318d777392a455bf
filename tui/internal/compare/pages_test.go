package compare

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/uitest"
)

func openCrashes(t *testing.T, w, h int, opts Options) *driver {
	d := &driver{t: t, Model: New(uitest.Record(t, "crash-persistent"), uitest.Record(t, "crash-ephemeral"), opts)}
	d.SetSize(w, h)
	return d
}

func TestComparisonTellsBeforeItAsks(t *testing.T) {
	const question = "what do you think?"
	d := openCrashes(t, 80, 24, Options{})
	for _, s := range d.sides {
		if goal := s.rec.Plan.Scenario.Goal; !strings.Contains(flatten(d.lines()), goal) {
			t.Errorf("missing %q:\n%s", goal, d.screen())
		}
	}
	d.wantNoText(question).press("right").wantText(question)
	d.press("left").wantNoText(question).press("n").wantText(question)
	d.press("enter").wantText(question).wantNoText("You answered").press("enter").wantText(" 2/")
}

func TestHintCoversNoChoice(t *testing.T) {
	for _, size := range [][2]int{{60, 18}, {80, 24}, {120, 36}} {
		d := openCrashes(t, size[0], size[1], Options{}).stepToQuestion()
		for range d.sides {
			box := d.drawBottom()
			question := uitest.Text(box[:len(box)-1]) // spare lines may precede the bottom border
			d.press("right").wantText("to submit your answer", question).press("enter")
		}
	}
}

func TestPagesAreReversible(t *testing.T) {
	d := openCrashes(t, 60, 18, Options{NoQuiz: true})
	var screens []string
	for ; !d.atLastPage(); d.press("right") {
		screens = append(screens, d.screen())
	}
	if len(screens) <= len(d.positions) {
		t.Fatal("no step has several pages")
	}
	for _, want := range slices.Backward(screens) {
		d.press("left").wantText(want)
	}
}

func TestChartTakesTurnsWithText(t *testing.T) {
	const chart = "messages (and requests) for n clients"
	d := openCosts(t, 80, 24, "5").finishWork()
	d.wantNoText(chart).press("w").wantText(chart).press("w").wantNoText(chart)
	d.press("G").wantText(chart, "enter close").wantNoText("no znodes")
}

func TestOutlookGivesNoAnswerAway(t *testing.T) {
	d := &driver{t: t, Model: New(uitest.Record(t, "herd"), uitest.Record(t, "queue"), Options{})}
	d.SetSize(80, 24)
	for d.prompt == nil {
		d.press("right").wantNoText("Next to wake")
	}
	d.press("enter", "enter", "right").wantText("Next to wake")
}

func TestSharedSentencesAppearOnce(t *testing.T) {
	d := openCrashes(t, 80, 24, Options{NoQuiz: true}).press("right")
	if n := strings.Count(d.screen(), "c1 crashes"); n != 1 {
		t.Errorf("the crash is told %d times:\n%s", n, d.screen())
	}
}

func TestNoQuizGivesNoAnswer(t *testing.T) {
	d := openCrashes(t, 80, 24, Options{NoQuiz: true})
	var lines []string
	for ; !d.atLastPage(); d.press("right") {
		lines = append(lines, d.lines()...)
	}
	for _, s := range d.sides {
		q := s.rec.Questions[0]
		if text := flatten(lines); strings.Contains(text, q.Ask) || strings.Contains(text, q.Because) {
			t.Errorf("%s: a screen has the question %q or its answer", s.name, q.Ask)
		}
	}
}
