package compare

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/quiz"
	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// openStory compares two runs with a chart and their questions.
func openStory(t *testing.T, w, h int, left, right *scenarios.Recording) *driver {
	opts := openCharted(t, w, h, left, right).opts
	opts.NoQuiz = false
	d := &driver{t: t, Model: New(left, right, opts)}
	d.SetSize(w, h)
	return d.finishWork()
}

func recordLock(t *testing.T, name string) *scenarios.Recording {
	s, err := scenarios.Find(name)
	if err != nil {
		t.Fatal(err)
	}
	return uitest.RecordScenario(t, s, "n", "5")
}

// read presses Enter until the end, and returns all screens.
func (d *driver) read() (screens []string) {
	for ; !d.exited; d.press("enter") {
		screens = append(screens, d.screen())
	}
	return screens
}

func TestStoryIsShortAndAsksOnce(t *testing.T) {
	const maxScreens = 6
	for name, runs := range map[string][2]*scenarios.Recording{
		"simulated": {uitest.Record(t, "herd"), uitest.Record(t, "queue")},
		"reversed":  {uitest.Record(t, "queue"), uitest.Record(t, "herd")},
		"real":      {fixture.OpenRealTrace(t, "herd"), fixture.OpenRealTrace(t, "queue")},
		"real, 20":  {fixture.OpenRealTrace(t, "herd-20"), fixture.OpenRealTrace(t, "queue-20")},
		"3 servers": {uitest.Record(t, "herd", "servers", "3"), uitest.Record(t, "queue", "servers", "3")},
		"jitter":    {uitest.Record(t, "herd", "jitter", "3ms"), uitest.Record(t, "queue", "jitter", "3ms")},
		"100":       {uitest.Record(t, "herd", "n", "100"), uitest.Record(t, "queue", "n", "100")},
		"polling":   {uitest.Record(t, "queue"), recordLock(t, "polling")},
	} {
		for _, language := range i18n.Languages() {
			t.Run(name+"/"+language, func(t *testing.T) {
				defer i18n.Use(language)()
				for _, size := range [][2]int{{80, 24}, {140, 40}} {
					d := openStory(t, size[0], size[1], runs[0], runs[1])
					screens := d.read()
					all := strings.Join(screens, "\n")
					if asked := strings.Count(all, quiz.Format(d.look, "title")); len(screens) > maxScreens || asked != 1 {
						t.Fatalf("%d screens and %d questions:\n%s", len(screens), asked, all)
					}
					if q := d.left.quiz.Questions[0]; !strings.Contains(q.AnswerText(), "queue: 1") {
						t.Errorf("the answer is %q", q.AnswerText())
					}
					checkOnlyOwnQuestion(d, screens)
					if charts := strings.Count(all, d.format("chart.title")); charts != 1 {
						t.Errorf("%d screens have the chart, want only the last", charts)
					}
					if !d.AtEnd() {
						t.Error("the story does not count as read")
					}
				}
			})
		}
	}
}

// checkOnlyOwnQuestion checks that a story has no question of its runs, and that its totals do not stand beside its answer.
func checkOnlyOwnQuestion(d *driver, screens []string) {
	d.t.Helper()
	for _, screen := range screens {
		if strings.Contains(screen, "── ? ") {
			d.t.Errorf("a diagram has a question:\n%s", screen)
		}
	}
	if summary := screens[len(screens)-1]; strings.Contains(summary, d.left.quiz.Questions[0].AnswerText()) {
		d.t.Errorf("the summary has the answer about the first release:\n%s", summary)
	}
}

func TestDiagramsOfStoryHaveNoOtherQuestion(t *testing.T) {
	d := openStory(t, 140, 40, uitest.Record(t, "herd"), uitest.Record(t, "queue")).press("T", "g")
	screens := d.read()
	checkOnlyOwnQuestion(d, screens)
	if all := strings.Join(screens, "\n"); strings.Contains(all, "Suppose that") {
		t.Errorf("an explanation has the queue's question:\n%s", all)
	}
}

func TestStoryOfHerdAndQueue(t *testing.T) {
	d := openStory(t, 80, 24, uitest.Record(t, "herd"), uitest.Record(t, "queue"))
	d.wantText("1/5", "all watch the same znode, lock-node", "watches only the").wantNoText("step 1", "t=")
	d.press("right").wantText("How many of the 4 waiters").press("2", "enter")
	d.wantText("2/5", "✓ Correct: “herd: 4, queue: 1”.", "notifies 4")
	d.press("right").wantText("race to create").wantNoText("──▼") // the queue's notification has been handled
	d.press("right").wantText("get NodeExists", "This is the herd effect.", "This is a predecessor watch.")
	d.press("right").wantText("5/5", "requests per release")
}

func TestStoryExplainsPolling(t *testing.T) {
	d := openStory(t, 80, 24, uitest.Record(t, "herd"), recordLock(t, "polling"))
	d.wantText("They retry at intervals.").press("right", "2", "enter").wantText("✓ Correct: “herd: 4, polling: 0”.")
}

func TestAnswerFollowsItsQuestion(t *testing.T) {
	const question, answer = "How many of the 4 waiters", "The answer is"
	herd, queue := uitest.Record(t, "herd"), uitest.Record(t, "queue")
	openStory(t, 80, 24, herd, queue).press("right", "esc", "right").wantText(question, answer)
	openStory(t, 80, 24, herd, queue).press("G", "left", "left", "left").wantText(question, answer)
	if all := strings.Join(openCharted(t, 80, 24, herd, queue).read(), ""); strings.Contains(all, answer) {
		t.Errorf("an answer without a quiz:\n%s", all)
	}
}

// Progress files store one of the 11 steps that this comparison had before it was a story.
func TestSavedStepResumesAtOrBeforeItsMoment(t *testing.T) {
	d := openStory(t, 80, 24, uitest.Record(t, "queue"), uitest.Record(t, "herd"))
	var resumed []int
	for saved := 1; saved <= 15; saved++ {
		d.GoToStep(saved)
		step, steps := d.Step()
		if steps != 15 {
			t.Fatalf("%d steps, want 15", steps)
		}
		resumed = append(resumed, step)
	}
	if want := []int{6, 6, 6, 6, 6, 6, 7, 8, 8, 10, 10, 10, 10, 10, 15}; !slices.Equal(resumed, want) {
		t.Errorf("the saved steps resume at %v, want %v", resumed, want)
	}
}

func TestOtherOrdersHaveEveryStep(t *testing.T) {
	d := openCosts(t, 80, 24, "5").finishWork().press("right")
	d.press("T").wantText("7/15").press("T").wantText("2/5")
	d.press("=").wantText("Aligned by time").wantNoText("/5").press("=").wantText("/5")
	d.press("d").wantText("3/15", "first difference")
}
