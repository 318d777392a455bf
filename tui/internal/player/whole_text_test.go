package player

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/story"
	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// openAsNewUser opens a run with its picture in a terminal of 80×24 cells.
func openAsNewUser(t *testing.T, rec *scenarios.Recording, opts Options) *driver {
	d := &driver{t: t, m: New(rec, opts)}
	d.m.SetSize(80, 24)
	return d
}

// in resizes the window.
func (d *driver) in(window [2]int) *driver {
	d.m.SetSize(window[0], window[1])
	return d
}

// unwrap removes what wrapping a text in a box adds to it.
var unwrap = strings.NewReplacer("│", "", " ", "", "\u00a0", "", "\n", "").Replace

// expectWhole checks that the screen has all of each text, however it is wrapped.
func (d *driver) expectWhole(texts ...string) {
	d.t.Helper()
	d.expectWholeOn(d.screen(), texts...)
}

// expectWholeOn is like expectWhole for a screen that has already been drawn.
func (d *driver) expectWholeOn(screen string, texts ...string) {
	d.t.Helper()
	for _, text := range texts {
		if !strings.Contains(unwrap(screen), unwrap(text)) {
			d.t.Errorf("the screen cuts %q:\n%s", text, screen)
		}
	}
}

// readLesson steps to the summary, giving the answer that has the longest feedback, and checks that each screen fills its
// window and cuts no text. It returns the unwrapped screens.
func (d *driver) readLesson() (seen string) {
	b := d.m.currentBranch()
	answers := d.m.predictions().longestAnswers()
	for {
		view := d.m.View()
		uitest.CheckSize(d.t, view, d.m.w, d.m.h)
		teatest.CheckLayout(d.t, view)
		screen := uitest.Plain(view)
		seen += unwrap(screen)
		switch o := d.m.overlay.(type) {
		case *summary:
			if b.rec.Result.Parts != nil { // the summary starts with a table of any length, so it scrolls
				d.press(slices.Repeat([]string{"down"}, d.m.h)...)
				screen = d.screen()
			}
			for _, p := range d.m.currentBranch().report(d.m.look).Summary(true) {
				d.expectWholeOn(screen, p.Text)
			}
			d.expectWholeOn(screen, d.m.currentBranch().score(d.m.look, d.m.currentBranch().eventCount()))
			return seen
		case *quizDialog:
			q := b.rec.Questions[o.index]
			d.expectWholeOn(screen, i18n.Text(q.Ask))
			for _, choice := range q.Choices {
				d.expectWholeOn(screen, i18n.Choice(q.Ask, choice))
			}
			d.run(d.m.perform(o.answer(d.m.predictions(), answers.Replies[o.index].Given)))
		default:
			d.expectWholeOn(screen, d.textsOfStep()...)
			d.run(d.update(uitest.Key("right")))
		}
	}
}

// textsOfStep returns the narration, the feedback and the invitation of the current step.
func (d *driver) textsOfStep() []string {
	b := d.m.currentBranch()
	if n := d.m.narration(); n.opening() != "" || n.primerIsOpening() {
		return []string{n.explanation()}
	}
	texts := []string{d.m.narration().primer(), b.step.Explain(story.Of(b.rec.Trace), b.cursor), uitest.Text(d.m.narration().invitation(d.m.w))}
	for _, i := range b.step.Answers {
		q := b.rec.Questions[i]
		texts = append(texts, walkthrough.Feedback(d.m.look, q, b.quiz.Replies[i].Given, q.Because).Text)
	}
	return texts
}

func inEachLanguage(t *testing.T, name string, test func(*testing.T)) {
	for _, language := range i18n.Languages() {
		t.Run(name+"/"+language, func(t *testing.T) {
			defer i18n.Use(language)()
			test(t)
		})
	}
}

// The test also covers the variant of a lesson to which its summary leads.
func TestNoLessonCutsItsText(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range scenarios.Names() {
		runs := []*scenarios.Recording{uitest.Record(t, lesson)}
		if next := runs[0].Plan.Card.Next; next != nil && next.Lesson == "" {
			runs = append(runs, uitest.Record(t, lesson, asPairs(next.Values)...))
		}
		inEachLanguage(t, lesson, func(t *testing.T) {
			for _, window := range tier.Windows(t, i18n.Language(), i18n.Languages(), lesson) {
				for _, rec := range runs {
					openAsNewUser(t, rec, Options{}).in(window).readLesson()
				}
			}
		})
	}
}

func TestCourseLessonsShowTheirTextAndTerms(t *testing.T) {
	tier.Slow(t)
	for _, it := range course.Items() {
		if it.Kind != course.Watch {
			continue
		}
		rec := uitest.Record(t, it.Name, asPairs(it.Set)...)
		ownTerm := slices.IndexFunc(it.Definitions(), func(d course.Definition) bool { return strings.EqualFold(d.Name, rec.Plan.Card.Term) })
		inEachLanguage(t, it.ID(), func(t *testing.T) {
			for _, window := range tier.Windows(t, i18n.Language(), i18n.Languages(), it.ID()) {
				seen := openAsNewUser(t, rec, Options{Item: it}).in(window).readLesson()
				for i, d := range it.Definitions() {
					if i == ownTerm {
						d.Means = i18n.Text(rec.Plan.Card.Means)
					}
					if !strings.Contains(seen, unwrap(d.Means)) {
						t.Errorf("no screen of %v defines %q", window, d.Name)
					}
				}
			}
		})
	}
}

func asPairs(values map[string]string) (pairs []string) {
	for name, value := range values {
		pairs = append(pairs, name, value)
	}
	return pairs
}

// A new branch has a notice of two lines, and a text that fills its box.
func TestNoticeCutsNoText(t *testing.T) {
	rec := uitest.Record(t, "queue")
	inEachLanguage(t, "queue", func(t *testing.T) {
		for _, move := range []string{"1 t", "1 p", "3 c", "2 x", "4 v", "n"} {
			for _, window := range tier.Windows(t, i18n.Language(), i18n.Languages(), move) {
				d := openAsNewUser(t, rec, Options{}).in(window).press("right", "right", "right", "right", "f").press(strings.Fields(move)...)
				teatest.CheckLayout(t, d.screen())
				d.expectWhole(d.m.notice, d.m.narration().explanation(), uitest.Text(d.m.narration().invitation(d.m.w)))
			}
		}
	})
}
