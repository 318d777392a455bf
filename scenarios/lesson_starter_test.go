package scenarios

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"lockstep/trace"
)

// A starter has none of the notes that describe its bug, but behaves like the lesson's lock.
func TestStartersKeepTheirSecret(t *testing.T) {
	spoiler := regexp.MustCompile(`(?i)# bug|faulty|never deleted|\A"""|\n\n\n`)
	for _, name := range Names() {
		p := lessonPlan(t, name, nil)
		starter := p.Starter()
		if p.Exercise.Ask == "" && starter != p.Recipe.Inlined() {
			t.Errorf("%s has no exercise, but its starter differs from its lock:\n%s", name, starter)
		}
		if p.Exercise.Ask == "" || p.Exercise.Blank {
			continue
		}
		if found := spoiler.FindString(starter); found != "" {
			t.Errorf("%s: the starter contains %q:\n%s", name, found, starter)
		}
		answer, err := p.WithScript("answer.star", starter+"# bug: my own note\n")
		if err != nil {
			t.Fatal(err)
		}
		if at, differ := trace.Difference(mustRecord(t, p).Trace, mustRecord(t, answer).Trace); differ {
			t.Errorf("%s: the starter diverges at event %d", name, at)
		}
		if !strings.Contains(answer.Starter(), "# bug: my own note") {
			t.Errorf("%s: the learner's own comment was removed", name)
		}
	}
}

func TestBlankExercise(t *testing.T) {
	p := lessonPlan(t, finalLesson, nil)
	if !regexp.MustCompile(`\A#.*\n\z`).MatchString(p.Starter()) {
		t.Errorf("the starter is %q, want one comment", p.Starter())
	}
	for code, want := range map[string]string{
		"":          "a.star:1:1: missing function acquire(my)",
		p.Starter(): "a.star:1:1: missing function acquire(my)",
		"def acquire(my):\n    pass\n    def release(my):\n        pass\n": "a.star:3:5: release is defined inside another function",
		"def lock(my):\n    pass\n":                                        "a.star:1:1: missing function acquire(my)",
		"def acquire(my):\n    pass\n":                                     "a.star:1:1: missing function release(my)",
		"\nload('queue.star', 'acquire', 'release')\n":                     `a.star:2:6: cannot load "queue.star": this exercise does not allow built-in locks`,
		"load('queue-complete.star', 'acquire', 'release')\n":              "does not allow built-in locks",
	} {
		if _, err := p.WithScript("a.star", code); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", code, err, want)
		}
	}
}

const continuingScenario = `title: More
processes: [a, b]
lock: queue
world: {tree: {/lock/other: x}}
mend:
  ask: Go on.
  continues: own-lock
  breaks: {expire: 1}
  stages:
    - {name: More, properties: [progress]}
chapter: More
goal: Go on.
script: [start: all]
`

func TestContinuedExercise(t *testing.T) {
	s, err := Read("more.yaml", strings.NewReader(continuingScenario))
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	describe := func(tr Trial) string {
		return fmt.Sprint(tr.Stage, tr.Property, tr.Plan.Processes, len(tr.Plan.Jobs), tr.Plan.World.Tree, tr.Plan.Exercise.Breaks)
	}
	earlier, trials := lessonPlan(t, "own-lock", nil).Trials(), p.Trials()
	if len(trials) != len(earlier)+1 {
		t.Fatalf("got %d trials, want %d", len(trials), len(earlier)+1)
	}
	for i, want := range earlier {
		if describe(trials[i]) != describe(want) {
			t.Errorf("trial %d is %s, want %s", i, describe(trials[i]), describe(want))
		}
	}
	if last := trials[len(earlier)]; p.Exercise.Stages[last.Stage].Name != "More" || last.Plan.Processes[0] != "a" {
		t.Errorf("the last trial is %s, want the scenario's own", describe(last))
	}
	if !strings.Contains(p.Starter(), "def give_up(my):") {
		t.Errorf("the starter is not the earlier solution:\n%s", p.Starter())
	}
	if _, err := p.WithScript("a.star", "load('queue.star', 'acquire', 'release')\n"); err == nil {
		t.Error("an answer may load a built-in lock")
	}
	for _, name := range []string{"nothing", "herd", "given-up"} {
		_, err := Read("more.yaml", strings.NewReader(strings.Replace(continuingScenario, "own-lock", name, 1)))
		if err == nil || !strings.Contains(err.Error(), "more.yaml:7:14: cannot continue") {
			t.Errorf("continuing %s: got %v", name, err)
		}
	}
}
