package page_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// The finale asks nothing, and reveals its answer many steps after the question.
func TestAnswerFollowsItsQuestion(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	for _, lesson := range []string{"finale", "election"} {
		rec := uitest.Record(t, lesson)
		b.open(rec)
		answers := 0
		for i, step := range rec.Steps() {
			for _, q := range step.Answers {
				answers++
				run(b, chromedp.Evaluate[bool](fmt.Sprintf(`go(%d), true`, i)))
				if got, want := b.text("#why"), rec.Questions[q].Ask+" ? The answer is"; !strings.Contains(got, want) {
					t.Errorf("%s, step %d shows %q, want %q in it", lesson, i+1, got, want)
				}
			}
		}
		if answers == 0 {
			t.Errorf("no step of %s reveals an answer", lesson)
		}
	}
}

func TestAnswerIsShownUntilItsResult(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	rec := uitest.Record(t, "session-expiry")
	b.open(rec)
	asked := rec.StepOf(rec.Questions[0].Event)
	revealed := slices.IndexFunc(rec.Steps(), func(s scenarios.Step) bool { return slices.Contains(s.Answers, 0) })
	if revealed <= asked+1 {
		t.Fatalf("step %d asks, and step %d already answers", asked+1, revealed+1)
	}
	run(b, chromedp.Evaluate[bool](fmt.Sprintf(`go(%d), document.querySelector("#why .choices button").click(), true`, asked)))
	for i := asked + 1; i <= revealed; i++ {
		run(b, chromedp.Evaluate[bool](fmt.Sprintf(`go(%d), true`, i)))
		if text := b.text("#why"); strings.Contains(text, "Your prediction is “0”.") != (i < revealed) {
			t.Errorf("step %d shows %q, and step %d has the result", i+1, text, revealed+1)
		}
	}
}
