package page_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"lockstep/tui/uitest"
)

// The finale asks nothing, and reveals its answer many steps after the question.
func TestAnswerFollowsItsQuestion(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	for _, lesson := range []string{"finale", "election"} {
		rec := uitest.Record(t, lesson)
		b.open(rec)
		answers := 0
		for i, stop := range rec.Stops() {
			for _, q := range stop.Answers {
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
