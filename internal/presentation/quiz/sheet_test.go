package quiz

import (
	"os"
	"strings"
	"testing"

	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// newTestSheet returns a sheet of three questions. The second is revealed in the step that asks the third, and the
// others in the last step.
func newTestSheet() *Sheet {
	ask := func(text string, event int, answer any, choices ...string) scenarios.AskedQuestion {
		return scenarios.AskedQuestion{Question: &scenarios.Question{Ask: text, Choices: choices, Because: "So it is."}, Event: event, Answer: answer}
	}
	return New([]scenarios.AskedQuestion{ask("Who?", 2, "c1"), ask("How many?", 4, 2, "1", "2"), ask("Who?", 8, "c2")},
		[]scenarios.Step{{End: 3}, {From: 3, End: 5}, {From: 5, End: 9, Answers: []int{1}}, {From: 9, End: 12, Answers: []int{0, 2}}})
}

func TestSheetScoring(t *testing.T) {
	s, l := newTestSheet(), uitest.PlainLook(false)
	if i, ok := s.Next(3, 9); !ok || i != 1 {
		t.Errorf("the next question after 3 events is %d, %v", i, ok)
	}
	s.Replies[1] = Reply{true, "1"}
	if i, ok := s.Next(3, 9); !ok || i != 2 {
		t.Errorf("Next after asking question 1 = %d, %v; want 2, true", i, ok)
	}
	if i, ok := s.LatestPending(8); !ok || i != 0 {
		t.Errorf("LatestPending(8) = %d, %v; want 0, true", i, ok)
	}
	if _, ok := s.LatestPending(12); ok {
		t.Error("a question is open at the end")
	}
	if right, total := s.Score(8); total != 0 || right != 0 {
		t.Errorf("before the answer is shown the score is %d of %d", right, total)
	}
	s.Replies[2].Given = "C2"
	if right, total := s.Score(12); right != 1 || total != 2 {
		t.Errorf("in the end the score is %d of %d", right, total)
	}
	for n, want := range map[int]string{
		5: "", 9: "✗ You answered “1”. Correct answer: “2”. So it is.", 12: "Who?\n? The answer is “c1”. So it is.\n✓ Correct: “c2”. So it is.",
	} {
		if got := strings.Join(s.Verdicts(l, n, 80), "\n"); got != want {
			t.Errorf("after %d events: %q, want %q", n, got, want)
		}
	}
	const results = "How many?\n✗ You answered “1”. Correct answer: “2”.\nWho?\n✓ Correct: “c2”."
	if got := strings.Join(s.Results(l, 80), "\n"); got != results {
		t.Errorf("Results = %q", got)
	}
}

// Two sheets share a question only if it has the same index, text and choices in both.
func TestSheetsShareAnswers(t *testing.T) {
	s, other := newTestSheet(), newTestSheet()
	other.Questions = other.Questions[:2]
	other.Questions[1].Question = &scenarios.Question{Ask: "How many?", Choices: []string{"1", "2", "3"}}
	for i, want := range []bool{true, false, false} {
		if s.Shares(other, i) != want || other.Shares(s, i) != want {
			t.Errorf("question %d is shared: %v", i, !want)
		}
	}
}

// Every message in the catalogue is used.
func TestAllMessagesAreUsed(t *testing.T) {
	var src strings.Builder
	const screens = "../../../tui/internal/"
	for _, name := range []string{"sheet.go", screens + "quizdialog/question.go", screens + "player/predict.go", screens + "player/quiz.go",
		screens + "compare/quiz.go"} {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		src.Write(text)
	}
	for key := range msg.English() {
		if !strings.Contains(src.String(), `"`+key+`"`) {
			t.Errorf("message %q is unused", key)
		}
	}
}
