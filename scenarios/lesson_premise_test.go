package scenarios

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/story"
	"lockstep/scenarios/internal/expression"
	"lockstep/trace"
	"lockstep/trace/fault"
)

const premiseScenario = `
title: Premises
chapter: Tests
goal: Test premises.
params:
  n: 2
  timeout: 6s
world: {timeout: = timeout}
lock: queue
processes: = n
script:
  - say: The timeout is {{session_timeout}}.
  - start: all
  - until: settled
  - say: Somebody is waiting.
    when: len(waiting) > 0
  - say: c1 will release the lock.
    finally: c1.released_ms >= 0
  - predict:
      ask: Who is next?
      choices: [c2, c3, "c{{max(n, 2)}}"]
      answer: = next_holder
  - wait: 1s
  - release: c1
  - until: settled
  - conclude: The lock has passed on.
    when: len(holders) == 1 and len(acquired) == 2
card:
  term: Handover
  means: The lock passes on.
  saw: "{{len(acquired)}} acquisitions"
  when: len(acquired) > 1
`

func recordScenario(t *testing.T, s *Scenario, values map[string]string) *Recording {
	t.Helper()
	rec, err := Record(t.Context(), mustBind(t, s, values), 1, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return rec
}

// shownNarration returns the narrator's lines in the transcript of a run.
func shownNarration(rec *Recording) (lines []string) {
	narrator, c := story.Of(rec.Trace), rec.Trace.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		if l, shown := narrator.Line(c, e); shown && e.Kind == trace.Say {
			lines = append(lines, l.Text)
		}
	}
	return lines
}

func TestPremises(t *testing.T) {
	s, err := Parse("premises.yaml", []byte(premiseScenario))
	if err != nil {
		t.Fatal(err)
	}
	intended := recordScenario(t, s, nil)
	crashed, err := intended.Branch(t.Context(), FaultAt(intended.Questions[0].Event+1, FaultMove, fault.Fault{Kind: fault.Crash, Node: "c1"}), nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		name string
		rec  *Recording
		fits bool // whether the question and the card fit the run
		want []string
	}{
		{"intended", intended, true,
			[]string{"The timeout is 6s.", "Somebody is waiting.", "c1 will release the lock.", "? Who is next?", "The lock has passed on."}},
		{"other parameters", recordScenario(t, s, map[string]string{"n": "1", "timeout": "1m"}), false,
			[]string{"The timeout is 40s.", "c1 holds the lock. No client is waiting.", "c1 will release the lock.",
				"c1 holds the lock. No client is waiting.", "No client is waiting."}},
		{"fault", crashed, false,
			[]string{"The timeout is 6s.", "Somebody is waiting.", "c1 holds the lock. c2 is waiting."}},
	} {
		t.Run(c.name, func(t *testing.T) {
			var file, source bytes.Buffer
			if err := c.rec.SaveTrace(&file); err != nil {
				t.Fatal(err)
			}
			opened, err := OpenTrace(&file)
			if err != nil {
				t.Fatal(err)
			}
			for _, rec := range []*Recording{c.rec, opened} {
				if got := shownNarration(rec); !slices.Equal(got, c.want) {
					t.Errorf("narration = %q, want %q", got, c.want)
				}
				answered := slices.ContainsFunc(rec.Steps(), func(s Step) bool { return len(s.Answers) > 0 })
				asked, summarized := !rec.Questions[0].Withdrawn, rec.Plan.Card.Describes(rec.Result)
				if asked != c.fits || answered != c.fits || summarized != c.fits {
					t.Errorf("asked %v, answered %v, summarized %v; want %v", asked, answered, summarized, c.fits)
				}
			}
			if err := c.rec.Save(&source); err != nil {
				t.Fatal(err)
			}
			saved, err := Parse("saved.yaml", source.Bytes())
			if err != nil {
				t.Fatal(err)
			}
			if got := shownNarration(recordScenario(t, saved, nil)); !slices.Equal(got, c.want) {
				t.Errorf("narration of the saved scenario = %q, want %q", got, c.want)
			}
		})
	}
	if got, want := intended.Questions[0].Choices, []string{"c2", "c3"}; !slices.Equal(got, want) {
		t.Errorf("choices = %q, want %q", got, want)
	}
}

func TestPremiseErrors(t *testing.T) {
	for _, c := range []struct{ old, new, want string }{
		{"when: len(waiting) > 0", "when: len(waiting)", "expected a boolean"},
		{"finally: c1.released_ms", "finally: c1.relesed_ms", "did you mean released_ms?"},
		{"- wait: 1s", "- wait: 1s\n    when: c1.holds", `"when" cannot be used with "wait"`},
	} {
		_, err := Parse("premises.yaml", []byte(strings.Replace(premiseScenario, c.old, c.new, 1)))
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: error = %v, want %q", c.new, err, c.want)
		}
	}
}

// A premise that is too strict would silently remove text from a lesson.
func TestLessonsShowAllTheirText(t *testing.T) {
	for _, name := range Names() {
		s, err := Lesson(name)
		if err != nil {
			t.Fatal(err)
		}
		runs := []map[string]string{nil}
		for _, p := range s.Params {
			if p.Type == Bool || len(p.OneOf) > 0 {
				for _, v := range sampleValues(p) {
					runs = append(runs, map[string]string{p.Name: expression.Format(v)})
				}
			}
		}
		for _, values := range runs {
			rec := recordScenario(t, s, values)
			for _, n := range rec.Trace.WithdrawnEvents() {
				t.Errorf("%s %v: withdrawn: %s", name, values, rec.Trace.Cursor().At(n).Text)
			}
			if !rec.Plan.Card.Describes(rec.Result) {
				t.Errorf("%s %v: the summary is withdrawn", name, values)
			}
		}
	}
}

func TestLessonTextFollowsParameters(t *testing.T) {
	for _, c := range []struct {
		lesson     string
		values     map[string]string
		want, omit string
	}{
		{"semaphore", map[string]string{"places": "5"}, "nobody waited", "? "},
		{"herd", map[string]string{"n": "1"}, "woke nobody", "1 clients"},
		{"queue", map[string]string{"n": "1"}, "woke nobody", "1 clients"},
		{"children", map[string]string{"n": "1"}, "One client requests the lock.", "every waiter"},
		{"redis-lock", map[string]string{"work": "8s", "drift": "50"}, "50% fast, so", "about to release"},
		{"redis-lock", map[string]string{"work": "12s", "drift": "50"}, "expires after 6.667s", "after 10s"},
		{"crash-ephemeral", map[string]string{"timeout": "1s"}, "4s here", "1s here"},
		{"minority", map[string]string{"timeout": "1m"}, "session timeout is 40s", "twice"},
		{"failover", map[string]string{"lag": "0s"}, "got the key in time", "before its replicas had"},
	} {
		s, err := Lesson(c.lesson)
		if err != nil {
			t.Fatal(err)
		}
		rec := recordScenario(t, s, c.values)
		text := rec.Plan.Text + strings.Join(shownNarration(rec), "\n")
		if !strings.Contains(text, c.want) || strings.Contains(text, c.omit) {
			t.Errorf("%s %v: want %q and not %q in:\n%s", c.lesson, c.values, c.want, c.omit, text)
		}
	}
}
