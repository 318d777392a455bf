package tui

import (
	"regexp"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/playback"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/tui/internal/compare"
)

var (
	quizWords = regexp.MustCompile(`The answer is|what do you think|p answer|steps ├[^\n]*\?[^\n]*┤`)
	emptyBox  = regexp.MustCompile(`╭ why[^\n]*\n│ +│`)
)

// expectNoQuiz steps to the end of the active screen, and fails at a question of the runs, an answer or an empty explanation.
func (d *driver) expectNoQuiz(runs ...*scenarios.Recording) {
	d.Helper()
	const questionEnd = 30 // bytes that identify a question
	d.send(tea.WindowSizeMsg{Width: 100, Height: 30})
	for previous := ""; ; d.typeKey("right") {
		screen := d.screen()
		if screen == previous {
			return
		}
		previous = screen
		if quizWords.MatchString(screen) || emptyBox.MatchString(screen) {
			d.Fatalf("got\n%s", screen)
		}
		words := strings.Join(strings.Fields(strings.ReplaceAll(screen, "│", " ")), " ")
		for _, rec := range runs {
			for _, q := range rec.Questions {
				if strings.Contains(words, q.Ask[max(0, len(q.Ask)-questionEnd):]) {
					d.Fatalf("the screen asks %q:\n%s", q.Ask, screen)
				}
			}
		}
	}
}

// withQuiz runs a subtest for each lesson that has questions. The quick tier has only one lesson.
func withQuiz(t *testing.T, quick string, test func(*testing.T, *scenarios.Recording)) {
	for _, lesson := range scenarios.Names() {
		t.Run(lesson, func(t *testing.T) {
			if lesson != quick {
				tier.Slow(t)
			}
			if rec := uitest.Record(t, lesson); len(rec.Questions) > 0 {
				test(t, rec)
			}
		})
	}
}

func TestNoQuizInLessons(t *testing.T) {
	withQuiz(t, "session-expiry", func(t *testing.T, rec *scenarios.Recording) {
		d := &driver{T: t, App: Show(t.Context(), rec, 0, Options{NoQuiz: true})}
		d.expectNoQuiz(rec)
	})
}

// The comparison of failover is its overview.
func TestNoQuizInComparisonsOfLessons(t *testing.T) {
	withQuiz(t, "failover", func(t *testing.T, rec *scenarios.Recording) {
		d := &driver{T: t, App: Show(t.Context(), rec, 0, Options{NoQuiz: true})}
		d.pressEach("c g")
		d.expectNoQuiz(rec)
	})
}

func TestNoQuizInComparisonOfCrashes(t *testing.T) {
	left, right := uitest.Record(t, "crash-ephemeral"), uitest.Record(t, "crash-persistent")
	d := &driver{T: t, App: newApp(t.Context(), Options{NoQuiz: true})}
	d.compare(left, right, compare.Options{})
	d.press("g")
	d.expectNoQuiz(left, right)
}

func TestNoQuizKeepsStepNumbers(t *testing.T) {
	const question = 4
	rec := uitest.Record(t, "session-expiry")
	if !playback.OnlyAsks(rec, question-1) {
		t.Fatalf("step %d has more than a question", question)
	}
	d := &driver{T: t, App: Show(t.Context(), rec, question, Options{NoQuiz: true})}
	d.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	d.expectText("step 4/9")
	d.expectText("c2 and c3 are waiting.")
	d.press("left", "step 3/9")
	d.press("right", "steps 4–5/9")
	d.press("left", "step 3/9")
}
