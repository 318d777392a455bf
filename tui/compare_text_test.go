package tui

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/chart"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/presentation/quiz"
	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/internal/text/cells"
	"lockstep/scenarios"
	"lockstep/tui/internal/compare"
)

func TestNoComparisonCutsText(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range uitest.SampleLessons(t, "herd") {
		checkComparisonText(t, lesson)
	}
}

// checkComparisonText reads the comparison that a lesson offers: with right answers, with wrong ones, and as in the course.
func checkComparisonText(t *testing.T, lesson string) {
	record := func(plan *scenarios.Plan) *scenarios.Recording {
		rec, err := scenarios.Record(t.Context(), plan, 1, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		return rec
	}
	left := record(lessonPlan(t, lesson))
	alternatives, err := left.Plan.Alternatives()
	if err != nil {
		t.Fatal(err)
	}
	plan, entrants := counterpart(left, alternatives)
	if plan == nil {
		plan = left.Plan
	}
	runs := [2]*scenarios.Recording{left, record(plan)}
	kindsOfAnswer := []string{"right", "wrong", "none"}
	for _, answers := range kindsOfAnswer {
		if answers == "none" {
			withdrawQuestions(runs[0])
			withdrawQuestions(runs[1])
		}
		for _, language := range i18n.Languages() {
			t.Run(fmt.Sprint(lesson, "/", answers, "/", language), func(t *testing.T) {
				defer i18n.Use(language)()
				for _, window := range tier.Windows(t, answers, kindsOfAnswer, lesson+language) {
					readComparison(t, runs, entrants, answers, window)
				}
			})
		}
	}
}

// readComparison steps through two runs, and checks that each of their texts is whole on some screen, and that no screen
// distracts from a question.
func readComparison(t *testing.T, runs [2]*scenarios.Recording, entrants []chart.Entrant, answers string, window [2]int) {
	opts := compare.Options{Look: uitest.PlainLook(false), Names: runLabels(runs[0], runs[1]), Entrants: entrants}
	opts.NoQuiz = answers == "none" || opts.Names[0] == opts.Names[1]
	for i, rec := range runs {
		opts.Quiz[i] = quiz.New(rec.Questions, rec.Steps())
	}
	m := compare.New(runs[0], runs[1], opts)
	m.GoToStep(1)
	if first, _ := m.Step(); first > 1 { // a story leaves out steps, but there is none without a chart
		opts.Entrants = nil
		m = compare.New(runs[0], runs[1], opts)
		m.GoToStep(1)
	}
	m.SetSize(window[0], window[1])
	var screens []string
	for leaves := false; !leaves; leaves = m.Update(uitest.Key("enter")) != nil {
		for _, sheet := range opts.Quiz {
			replaceAnswers(sheet, answers == "right")
		}
		screens = append(screens, uitest.Plain(m.View()))
		if len(screens) > 1000 {
			t.Fatal("the comparison does not end")
		}
	}
	if strings.Contains(screens[0], quiz.Format(opts.Look, "title")) {
		t.Errorf("the comparison asks before it tells:\n%s", screens[0])
	}
	for _, screen := range screens {
		teatest.CheckLayout(t, screen)
		checkQuestionStandsAlone(t, screen, quiz.Format(opts.Look, "title"))
	}
	squeeze := strings.NewReplacer(" ", "", "\u00a0", "", "\n", "", "│", "").Replace
	shown := squeeze(byColumn(strings.Join(screens, "\n")))
	for i, rec := range runs {
		texts := narrationOf(rec, opts.NoQuiz)
		if !opts.NoQuiz {
			texts = append(texts, quizTextsOf(rec, opts.Quiz[i])...)
		}
		for _, text := range texts {
			if !strings.Contains(shown, squeeze(text)) {
				t.Errorf("%s: no screen has all of %q", opts.Names[i], text)
			}
		}
	}
}

// byColumn moves the lines of the right one of two boxes to the end, so that the text of each can be read in one piece.
func byColumn(screens string) string {
	var left, right strings.Builder
	for line := range strings.Lines(screens) {
		first, second, _ := strings.Cut(line, "││")
		left.WriteString(first)
		right.WriteString(second)
	}
	return left.String() + right.String()
}

// checkQuestionStandsAlone checks that a screen with a prompt has no other question, and no chart of results.
func checkQuestionStandsAlone(t *testing.T, screen, promptTitle string) {
	distractions := []string{"── ? ", i18n.Area("comparison").T("chart.title")}
	hasDistraction := slices.ContainsFunc(distractions, func(text string) bool { return strings.Contains(screen, text) })
	if hasDistraction && strings.Contains(screen, promptTitle) {
		t.Errorf("the question does not stand alone:\n%s", screen)
	}
}

// replaceAnswers makes the answers given so far right or wrong.
func replaceAnswers(sheet *quiz.Sheet, right bool) {
	for i, q := range sheet.Questions {
		choice := slices.IndexFunc(q.Choices, func(c string) bool { return q.IsCorrect(c) == right })
		if choice >= 0 && sheet.Replies[i].Given != "" {
			sheet.Replies[i].Given = q.Choices[choice]
		}
	}
}

// narrationOf returns every sentence of a run, including its questions.
func narrationOf(rec *scenarios.Recording, skipsQuiz bool) (texts []string) {
	cursor := rec.Trace.Cursor()
	for _, step := range rec.Steps() {
		cursor.Seek(step.End)
		reasons := story.Of(rec.Trace).Step(cursor, step.From, step.NarrateFrom, step.Repeaters)
		if skipsQuiz {
			reasons = playback.WithoutQuestions(rec, reasons)
		}
		for i := range reasons {
			text, start := strings.TrimPrefix(reasons[i:i+1].String(), "? "), 0
			for _, end := range append(cells.SentenceEnds(text), len(text)) {
				texts = append(texts, text[start:end])
				start = end
			}
		}
	}
	return texts
}

// quizTextsOf returns the choices of a run's questions, and the feedback on the answers.
func quizTextsOf(rec *scenarios.Recording, sheet *quiz.Sheet) (texts []string) {
	for _, q := range rec.Questions {
		for _, choice := range q.Choices {
			if !q.Withdrawn {
				texts = append(texts, i18n.Choice(q.Ask, choice))
			}
		}
	}
	const unwrapped = 10_000
	for _, step := range rec.Steps() {
		texts = append(texts, sheet.Verdicts(uitest.PlainLook(false), step.End, unwrapped)...)
	}
	return texts
}
