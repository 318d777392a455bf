package compare

import (
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/quiz"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
)

// sizes lists a small and a large terminal size.
var sizes = [][2]int{{80, 24}, {120, 40}}

// stepToQuestion steps until a question is asked.
func (d *driver) stepToQuestion() *driver {
	d.t.Helper()
	for d.prompt == nil {
		if d.atLastStep() {
			d.t.Fatalf("no question was asked:\n%s", d.screen())
		}
		d.press("right")
	}
	return d
}

// flatten joins lines into one string, without box borders or repeated spaces.
func flatten(lines []string) string {
	words := strings.Fields(strings.Map(func(c rune) rune {
		if strings.ContainsRune("│╭╮╰╯─", c) {
			return ' '
		}
		return c
	}, uitest.Text(lines)))
	return strings.Join(words, " ")
}

// wantStatus checks that a run's status lines contain want. If want is empty, they must not contain a quiz verdict.
func (d *driver) wantStatus(s *side, want string) *driver {
	d.t.Helper()
	got := flatten(d.statusLines(s, d.w/2-4))
	if want == "" && (strings.Contains(got, "You answered") || strings.Contains(got, "The answer is")) || !strings.Contains(got, want) {
		d.t.Fatalf("status of %s = %q, want %q\n%s", s.label, got, want, d.screen())
	}
	for word := range strings.FieldsSeq(want) {
		d.wantText(word)
	}
	return d
}

func openFailover(t *testing.T, opts Options) *driver {
	t.Helper()
	return open(t, uitest.Record(t, "failover"), uitest.Record(t, "failover", "service", "zookeeper"),
		Options{Names: [2]string{"failover service=redis", "failover service=zookeeper"}, NoQuiz: opts.NoQuiz, Quiz: opts.Quiz})
}

// A question that both runs share is asked at one step, and the user predicts the result of each run.
func TestSharedQuestionIsAskedForBothRuns(t *testing.T) {
	for _, size := range sizes {
		d := openFailover(t, Options{})
		d.SetSize(size[0], size[1])
		d.wantNoText("what do you think?").stepToQuestion()
		d.wantText("what do you think?", "Your prediction for service=redis:", "▸ 1 ", "3", "↑/↓ select  enter submit  esc skip", "c1 holds").wantNoText("crash r", "crash zk", "crashes:")
		d.press("2", "enter").wantText("Your prediction for service=zookeeper:").wantNoText("crash r", "crash zk", "crashes:")
		d.press("down", "enter").wantText("Your prediction is recorded.").wantNoText("what do you think?", "You answered")
		d.stepToVerdict(d.Model.left).wantStatus(d.Model.left, "✓ Correct: “2”. It depends on whether the write")
		d.stepToVerdict(d.right).wantStatus(d.right, "✗ You answered “2”. Correct answer: “1”. It depends on whether the write")
		d.press("G").wantStatus(d.Model.left, "✓ Correct: “2”.").wantStatus(d.right, "✗ You answered “2”. Correct answer: “1”.").wantText("max concurrent holders       2              1")
		d.press("g").finishWithoutQuestions() // answered questions are not asked again
	}
}

// finishWithoutQuestions steps to the end and fails if a question is asked.
func (d *driver) finishWithoutQuestions() {
	d.t.Helper()
	for !d.atLastStep() {
		d.press("right").wantNoText("what do you think?")
	}
}

// stepToVerdict steps until run s reveals the answer to its question, and fails if another question is asked first.
func (d *driver) stepToVerdict(s *side) *driver {
	d.t.Helper()
	for s.quiz.Verdicts(d.look, s.cursor.N(), 80) == nil {
		if d.atLastStep() {
			d.t.Fatalf("%s never revealed its answer:\n%s", s.label, d.screen())
		}
		d.press("right").wantNoText("what do you think?")
	}
	return d
}

// If the runs have different questions, each is asked only for its own run.
func TestDistinctQuestionsAreAskedPerRun(t *testing.T) {
	for _, size := range sizes {
		d := open(t, uitest.Record(t, "herd"), uitest.Record(t, "queue"), Options{}) // without a chart, they are no story
		d.SetSize(size[0], size[1])
		d.stepToQuestion().wantText("How many requests will", "Your prediction for herd:").press("8", "enter")
		d.wantText("Suppose that the last client is the fastest. When c1 releases the lock,", "which client gets it", "Your prediction for queue:", "▸ 1  any of them").wantNoText("You answered").press("2", "enter")
		d.wantNoText("what do you think?", "You answered").press("n")
		d.stepToVerdict(d.right).wantStatus(d.Model.left, "").wantStatus(d.right, "✓ Correct: “c2”. Only the client that watches")
		d.stepToVerdict(d.Model.left).wantStatus(d.Model.left, "✓ Correct: “8”. c1 sends one delete")
	}
	d := open(t, uitest.Record(t, "crash-persistent"), uitest.Record(t, "crash-ephemeral"), Options{})
	d.wantText("Your prediction for crash-persistent:").press("3", "enter").wantText("Your prediction for crash-ephemeral:").press("2", "enter").wantText(" 2/") // these are asked at the first step
}

// A skipped question can be answered until the run reveals the answer.
func TestSkippedQuestionCanBeAnsweredLater(t *testing.T) {
	d := openFailover(t, Options{})
	d.press("p").wantText("There is no open question at this step.").stepToQuestion()
	d.press("esc").wantNoText("what do you think?").wantText("Press p to return to the question.").press("right", "right").wantNoText("what do you think?")
	d.press("p").wantText("Your prediction for service=redis:").press("2", "enter", "esc").press("p").wantText("Your prediction for service=zookeeper:")
	d.press("esc", "n").wantNoText("what do you think?")
	d.stepToVerdict(d.right).wantStatus(d.right, "? The answer is “1”.").press("G").wantStatus(d.right, "").press("p").wantText("There is no open question at this step.")
}

// An answer given in the player is kept, and only the other run's question is asked.
func TestPlayerAnswersAreKept(t *testing.T) {
	rec := uitest.Record(t, "failover")
	sheet := quiz.New(rec.Questions, rec.Steps())
	sheet.Replies[0] = quiz.Reply{Asked: true, Given: "3"}
	d := openFailover(t, Options{Quiz: [2]*quiz.Sheet{sheet}}).stepToQuestion()
	d.wantText("Your prediction for service=zookeeper:").press("1", "enter").wantNoText("what do you think?")
	d.press("G").wantStatus(d.Model.left, "✗ You answered “3”. Correct answer: “2”.").wantStatus(d.right, "✓ Correct: “1”.")
}

func TestNoQuizSuppressesQuestions(t *testing.T) {
	d := openFailover(t, Options{NoQuiz: true})
	for !d.atLastStep() {
		d.press("right").wantNoText("what do you think?").wantStatus(d.Model.left, "").wantStatus(d.right, "")
	}
	d.press("p").wantText("There is no open question at this step.")
	same := open(t, uitest.Record(t, "queue"), uitest.Record(t, "queue"), Options{})
	same.finishWithoutQuestions() // identical runs have no difference to predict
}

// With either alignment, stepping back through questions and answers shows the same screens as stepping forward.
func TestStepBackThroughQuestions(t *testing.T) {
	tier.Slow(t)
	for _, answer := range []string{"1", "esc"} {
		for _, keys := range [][]string{nil, {"="}} {
			d := openFailover(t, Options{})
			d.press(keys...)
			d.stepToQuestion().press(answer)
			if answer == "1" {
				d.press("enter", "1", "enter")
			}
			d.press("g")
			var screens []string
			for ; !d.atLastStep(); d.press("right") {
				screens = append(screens, d.screen())
			}
			for i, screen := range slices.Backward(screens) {
				d.press("left")
				if d.screen() != screen {
					t.Fatalf("going back to step %d shows\n%s\nwant\n%s", i, d.screen(), screen)
				}
			}
		}
	}
}

// With either alignment, every lesson's question is asked and its answer is scored.
func TestEveryQuestionIsAsked(t *testing.T) {
	tier.Slow(t)
	for _, name := range uitest.SampleLessons(t) {
		for _, keys := range [][]string{nil, {"="}} {
			d := open(t, uitest.Record(t, name), uitest.Record(t, "queue", "n", "3"), Options{Names: [2]string{name, "other"}})
			for d.prompt != nil { // answer the questions of the first step
				d.press("enter")
			}
			d.press(keys...)
			verdicts := map[string]bool{}
			for !d.atLastStep() {
				if d.prompt != nil {
					d.press("enter")
				} else {
					d.press("right")
				}
				for _, s := range []*side{d.Model.left, d.right} {
					if s.quiz.Verdicts(d.look, s.cursor.N(), 80) != nil {
						verdicts[s.name] = true
					}
				}
			}
			for _, s := range []*side{d.Model.left, d.right} {
				if s.quiz.Replies[0].Given == "" || !verdicts[s.name] {
					t.Errorf("%s, %v: %s: replies = %v, scored = %v", name, keys, s.name, s.quiz.Replies, verdicts[s.name])
				}
			}
		}
	}
}

// A click selects a choice and a second click submits it. The wheel moves through the choices.
func TestAnswerWithMouse(t *testing.T) {
	d := openFailover(t, Options{}).stepToQuestion()
	click := func(words string) {
		for y, line := range strings.Split(d.screen(), "\n") {
			if strings.HasPrefix(line, words) {
				d.Update(tea.MouseClickMsg{X: 5, Y: y, Button: tea.MouseLeft})
				return
			}
		}
		t.Fatalf("there is no %q to click on:\n%s", words, d.screen())
	}
	click("│   2")
	d.wantText("▸ 2")
	click("│ ▸ 2")
	d.wantText("Your prediction for service=zookeeper:")
	d.Update(tea.MouseWheelMsg{Button: tea.MouseWheelDown})
	d.wantText("▸ 2").press("enter").wantNoText("what do you think?")
}
