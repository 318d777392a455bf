package scenarios

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/story"
	"lockstep/scenarios/internal/steps"
	"lockstep/trace"
)

// Steps are in order, and each ends with its last significant event rather than with trailing heartbeats.
func TestStepBoundaries(t *testing.T) {
	for _, name := range Names() {
		r := recordLesson(t, name, nil)
		c := r.Trace.Cursor()
		steps := r.Steps()
		if e := c.At(steps[0].End - 1); e.Kind != trace.Say {
			t.Errorf("%s: the first stop comes after %v, want narration; put a say or predict step before the first wait", name, e.Kind)
		}
		for i, step := range steps[1:] {
			if step.From < steps[i].End || step.End <= step.From {
				t.Fatalf("%s: stops are out of order: %v", name, steps)
			}
			if e := c.At(step.End - 1); e.Kind.HasMsg() && e.Msg.Class.Heartbeat() {
				t.Errorf("%s: step %d, from %v, is shown only after the heartbeat of %v", name, i+2, c.At(step.From).At, e.At)
			}
		}
	}
}

// Beats that repeat an earlier step are merged, whichever clients perform them, as are identical simultaneous actions.
func TestRepeatedBeatsShareAStep(t *testing.T) {
	for name, want := range map[string]string{
		"herd": "say, c1, c2, same c3 c4 c5, ask, c1, c2, c3, say, c2, c3, c4, c5, say",
		// Before it does something new, c2 creates a znode and lists the children as c1 did.
		"queue": "say, c1, c1, c2, same c3 c4 c5, ask, c1, c2, say, c2, c3, c4, c5, say",
		// The passage of time is not a step.
		"crash-persistent": "ask, c1, zk, say",
		// Polling is one step, as are identical actions by several clients.
		"redis-lock": "say, c1, c2, same c3, say, c1, c2, ask, c2, redis, c3, say",
	} {
		r := recordLesson(t, name, nil)
		c := r.Trace.Cursor()
		var steps []string
		for _, step := range r.Steps() {
			e := c.At(max(step.From, step.NarrateFrom))
			switch {
			case step.Repeaters != nil:
				text := "same"
				for _, n := range step.Repeaters {
					text += " " + r.Trace.Name(n)
				}
				steps = append(steps, text)
			case len(r.Questions) > 0 && r.Questions[0].Event == e.N:
				steps = append(steps, "ask")
			case e.Kind == trace.Say:
				steps = append(steps, "say")
			default:
				steps = append(steps, r.Trace.Name(e.Node))
			}
		}
		if got := strings.Join(steps, ", "); got != want {
			t.Errorf("%s\ngot  %s\nwant %s", name, got, want)
		}
	}
}

// In every lesson, consecutive steps differ in more than names and numbers, unless one client repeats another's turn, or
// the script asks for each round.
func TestConsecutiveStepsDiffer(t *testing.T) {
	for _, name := range Names() {
		r := recordLesson(t, name, nil)
		names := []string{}
		for _, node := range r.Trace.Nodes {
			names = append(names, node.Name, "N")
		}
		anonymize, digits := strings.NewReplacer(names...), regexp.MustCompile(`\d+`)
		c, previous := r.Trace.Cursor(), ""
		for _, step := range r.Steps() {
			c.Seek(step.End)
			text := step.Explain(story.Of(r.Trace), c)
			pattern := func(text string) string { return digits.ReplaceAllString(anonymize.Replace(text), "0") }
			isRound := slices.ContainsFunc(r.Result.rounds, func(round steps.Round) bool { return round.From <= step.From && step.From < round.To })
			mayRepeat := len(step.Repeaters) == 1 || isRound
			if text == previous || !mayRepeat && pattern(text) == pattern(previous) {
				t.Errorf("%s: two consecutive steps have the same explanation: %s", name, text)
			}
			previous = text
		}
	}
}

// recordLesson records a lesson with the given parameter values.
func recordLesson(t *testing.T, name string, values map[string]string) *Recording {
	t.Helper()
	s, err := Lesson(name)
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(values)
	if err != nil {
		t.Fatal(err)
	}
	return mustRecord(t, p)
}

func TestAnswerMatchingIsLenient(t *testing.T) {
	for _, c := range []struct {
		answer  any
		given   string
		text    string
		correct bool
	}{
		{"c2", "C2", "c2", true},
		{"c2", " c2 ", "c2", true},
		{"c2", "c3", "c2", false},
		{2, "2", "2", true},
		{true, "True", "true", true},
		{[]string{"c1", "c2"}, "c1 c2", "c1, c2", true},
		{[]string{"c1", "c2"}, "[c1; c2]", "c1, c2", true},
		{[]string{"c1", "c2"}, "c2, c1", "c1, c2", false},
		{"", "nobody", "nobody", true},
		{[]string{}, "Nobody", "nobody", true},
		{nil, "c1", "not determined by this run", false},
	} {
		a := AskedQuestion{Answer: c.answer}
		if a.AnswerText() != c.text || a.IsCorrect(c.given) != c.correct {
			t.Errorf("%v: IsCorrect(%q) = %v, want %v; AnswerText() = %q, want %q", c.answer, c.given, a.IsCorrect(c.given), c.correct, a.AnswerText(), c.text)
		}
	}
}

// A verdict appears in the step that settles it, however late the conclusion comes.
func TestVerdictsAppearWhenSettled(t *testing.T) {
	for name, mark := range map[string]trace.LandmarkKind{"crash-ephemeral": trace.ExpiryMark, "queue": trace.AcquiredMark,
		"session-expiry": trace.AcquiredMark, "minority": trace.AcquiredMark, "redis-failover": trace.AcquiredMark} {
		r := recordLesson(t, name, nil)
		landmarks := r.Trace.Summary().Landmarks
		next := slices.IndexFunc(landmarks, func(l trace.Landmark) bool { return l.Kind == mark && l.Event > r.Questions[0].Event })
		got := slices.IndexFunc(r.Steps(), func(s Step) bool { return len(s.Answers) > 0 })
		if want := r.StepOf(landmarks[next].Event); got != want {
			t.Errorf("%s: the verdict is in step %d, and the %s landmark in step %d", name, got+1, mark, want+1)
		}
	}
}
