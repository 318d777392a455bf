package scenarios

import (
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/repotest/tier"
	"lockstep/trace"
)

const (
	maxWords           = 45 // maximum number of words in a text that is shown at once
	maxStepsBeforeTerm = 20 // steps within which a lesson must introduce its term
)

// The other tests find the lessons through lessonOrder, so they would skip a file that it omits.
func TestEveryLessonIsListed(t *testing.T) {
	files, err := fs.Glob(lessonFS, "lessons/*.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		if name := strings.TrimSuffix(path.Base(file), ".yaml"); !slices.Contains(lessonOrder, name) {
			t.Errorf("%s is not listed; add %q to lessonOrder in lesson_library.go", file, name)
		}
	}
}

// The function Lesson skips most validation, so check that every lesson passes Parse.
func TestLessonsAreValid(t *testing.T) {
	for _, name := range Names() {
		file := "lessons/" + name + ".yaml"
		src, err := lessonFS.ReadFile(file)
		if err == nil {
			_, err = Parse(file, src)
		}
		if err != nil {
			t.Error(err)
		}
	}
}

// A lesson that can run on real servers must have the same outcome regardless of message delays. Its script must
// therefore wait until the clients are in the state that the next step assumes.
func TestLessonsTolerateJitter(t *testing.T) {
	tier.Slow(t)
	const seeds = 200
	for _, name := range Names() {
		p := recordLesson(t, name, nil).Plan
		if setup := p.Setup(0, false); setup.CheckRealZooKeeper() != nil {
			continue
		}
		outcome := func(seed uint64) string {
			r, err := Record(t.Context(), p, seed, nil, nil)
			if err != nil {
				t.Fatal(err)
			}
			acquired := r.Result.Acquired
			if !p.Recipe.InOrder { // the order depends on timing
				slices.Sort(acquired)
			}
			return fmt.Sprintln("requests:", r.Result.Requests, "watch events:", r.Result.WatchEvents, "acquired:", acquired,
				"max holders:", r.Result.MaxHolders, "ok:", r.Result.OK(), "stopped:", r.Stopped)
		}
		want := outcome(1)
		p.World.Jitter = 30 * time.Millisecond
		for _, seed := range tier.Sample(t, 5, tier.Range(1, seeds), name) {
			if got := outcome(uint64(seed)); got != want {
				t.Errorf("%s: the outcome depends on message delays; add an until step for the state that the next step assumes\n"+
					"without jitter: %swith jitter and seed %d: %s", name, want, seed, got)
				break
			}
		}
	}
}

// The narration introduces each lesson's term within the first steps.
func TestEveryLessonIntroducesItsTerm(t *testing.T) {
	for _, name := range Names() {
		r := recordLesson(t, name, nil)
		c := r.Trace.Cursor()
		termStep := -1
		for i, step := range r.Steps() {
			for n := step.From; n < step.End; n++ {
				if e := c.At(n); termStep < 0 && e.Kind == trace.Say && strings.Contains(strings.ToLower(e.Text), strings.ToLower(r.Plan.Card.Term)) {
					termStep = i + 1
				}
			}
		}
		switch term := r.Plan.Card.Term; {
		case termStep < 0:
			t.Errorf("%s never mentions its card's term %q; use it in a say or conclude step", name, term)
		case termStep > maxStepsBeforeTerm:
			t.Errorf("%s: the term %q first appears at step %d; use it in a say step by step %d", name, term, termStep, maxStepsBeforeTerm)
		}
	}
}

// The answer to a question must depend on later events: the run so far must give a different answer than the whole run.
func TestQuestionsPrecedeTheirAnswers(t *testing.T) {
	for _, name := range Names() {
		r := recordLesson(t, name, nil)
		if len(r.Questions) == 0 {
			t.Errorf("%s asks the learner nothing; add a predict step to its script (see docs/scenarios.md#questions)", name)
		}
		for i, q := range r.Questions {
			stepped := startSteppedRun(t, r.Plan)
			if err := stepped.runWithMoves(t.Context(), nil, func() bool { return stepped.Trace().Len() <= q.Event }, nil); err != nil {
				t.Fatal(err)
			}
			if early := stepped.runner.finish().Predictions[i].Answer; fmt.Sprint(early) == fmt.Sprint(q.Answer) {
				t.Errorf("%s: the answer to %q is already %v when it is asked; move the predict step before the deciding event", name, q.Ask, early)
			}
		}
	}
}

// Every text in a lesson is short enough to read at a glance.
func TestLessonTextsAreShort(t *testing.T) {
	for name, p := range lessonPlans(t) {
		checkLength := func(texts ...string) {
			for _, text := range texts {
				if n := len(strings.Fields(text)); n > maxWords {
					t.Errorf("%s: %d words, want at most %d: %s", name, n, maxWords, text)
				}
			}
		}
		checkLength(p.Scenario.Title, p.Scenario.Goal, p.Card.Term, p.Card.Means, p.Card.Hint)
		for _, param := range p.Scenario.Params {
			checkLength(param.About)
		}
		var walk func(steps []ScriptStep)
		walk = func(steps []ScriptStep) {
			for _, s := range steps {
				checkLength(s.Text)
				if q := s.Predict; q != nil {
					checkLength(append(q.Choices, q.Ask, q.Because)...)
				}
				walk(s.Do)
			}
		}
		walk(p.Script)
	}
}

// Every lesson cites a source, and the answer to each of its questions is one of the choices.
func TestLessonSourcesAndAnswers(t *testing.T) {
	for name, p := range lessonPlans(t) {
		if len(p.Scenario.Sources) == 0 {
			t.Errorf("%s cites no source; list a URL under the key source", name)
		}
		r, err := Record(t.Context(), p, 1, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, q := range r.Questions {
			if !slices.ContainsFunc(q.Choices, q.IsCorrect) {
				t.Errorf("%s: the answer %q is not among %q", name, q.AnswerText(), q.Choices)
			}
		}
	}
}

func TestElectionAnswersBeforeOldLeaderResumes(t *testing.T) {
	r := recordLesson(t, "election", nil)
	q := r.Questions[0]
	c := r.Trace.Cursor()
	c.Seek(q.RevealedAt + 1)
	if c1 := c.State().Procs[0]; q.AnswerText() != "2" || c1.Health != trace.Paused || len(c.State().Holders()) != 2 {
		t.Errorf("the answer %s is revealed with the holders %v, want 2 before c1 resumes", q.AnswerText(), c.State().Holders())
	}
}
