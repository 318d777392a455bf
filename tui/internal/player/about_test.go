package player

import (
	"testing"

	"lockstep/scenarios"
)

// Pressing i shows the lesson's text and a glossary of only the terms that the run uses.
func TestAboutShowsTextAndGlossary(t *testing.T) {
	d := openLesson(t, "queue", Options{NoQuiz: true})
	d.press("i").expect("about", "The queue", "Each client creates an ephemeral sequential znode.")
	d.press("G").expect("watch: A request to be notified").expectAbsent("herd effect:", "quorum:").press("i").expectAbsent("A request to be notified")
	openLesson(t, "herd", Options{NoQuiz: true}).press("i", "G").expect("watch:").expectAbsent("sequential znode")
	openLesson(t, "redis-lock", Options{NoQuiz: true}).press("i", "G").expect("Lease: ", "time to live (TTL): ").expectAbsent("znode:", "sentinel:")
}

func TestLessonTermComesFirst(t *testing.T) {
	for _, lesson := range scenarios.Names() {
		b := openLesson(t, lesson, Options{NoQuiz: true}).m.currentBranch()
		if b.terms[0].Name != b.rec.Plan.Card.Term {
			t.Errorf("%s: the first term is %q", lesson, b.terms[0].Name)
		}
	}
}

func TestSourcesAreShown(t *testing.T) {
	d := openLesson(t, "herd", Options{NoQuiz: true})
	sources := []string{"https://example.org/one", "https://example.org/two"}
	s := *d.m.Recording().Plan.Scenario
	s.Sources, d.m.Recording().Plan.Scenario = sources, &s
	d.m.SetSize(100, 100)
	d.press("i").expect("Sources").expect(sources...)
}
