package caveat

import (
	"strings"
	"testing"

	"lockstep/scenarios"
)

func caveatsOf(t *testing.T, s *scenarios.Scenario) string {
	t.Helper()
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	r, err := scenarios.RunInSimulator(t.Context(), p, 0)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Join(Of(t.Context(), p, r), "\n")
}

func TestCaveats(t *testing.T) {
	const (
		queue = "lock: queue\nscript: [start: all]\n"
		ask   = "lock: queue\nscript:\n  - start: all\n  - until: settled\n  - predict: {ask: How many, answer: = max_holders, choices: "
	)
	for text, want := range map[string]string{
		queue + "world: {timeout: 2s}":                            "is 4s, not the 2s requested: by default, ZooKeeper grants at least 2 ticks, and a tick is 2s.",
		queue + "world: {tick: 100ms}":                            "is 2s, not the 6s requested: by default, ZooKeeper grants at most 20 ticks, and a tick is 100ms.",
		queue + "world: {minSessionTimeout: 8s}":                  "is 8s, not the 6s requested: ZooKeeper grants no less than its minSessionTimeout.",
		queue + "world: {maxSessionTimeout: 5s}":                  "is 5s, not the 6s requested: ZooKeeper grants no more than its maxSessionTimeout.",
		queue + "world: {timeout: 4s}":                            "",
		queue + "world: {timeout: 1s, minSessionTimeout: 1s}":     "",
		"lock: redis\nscript: [start: all]\nworld: {timeout: 2s}": "",

		ask + "[0，1]}":                     `line 9 of t.yaml is not asked, because its answer, "1", is not among its choices: "0，1". Only an ASCII comma`,
		ask + "[一个、两个]}":                   "not “、”.",
		ask + "[one, two]}":                `is not among its choices: "one", "two".`,
		ask + "{2: two, 3: three}}":        `its answer, "1", is not among`,
		ask + "[0, 1]}":                    "",
		ask + "[0, 1]}\n    when: 'false'": "",
	} {
		s, err := scenarios.Parse("t.yaml", []byte("title: t\nchapter: c\ngoal: g\nprocesses: 2\n"+text))
		if err != nil {
			t.Fatal(err)
		}
		if got := caveatsOf(t, s); !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%s\ngot %q, want %q", text, got, want)
		}
	}
}

func TestLessonsHaveNoCaveats(t *testing.T) {
	for _, name := range scenarios.Names() {
		s, err := scenarios.Lesson(name)
		if err != nil {
			t.Fatal(err)
		}
		p := bind(t, s)
		r, err := scenarios.RunInSimulator(t.Context(), p, 0)
		if err != nil {
			t.Fatal(err)
		}
		// Of omits a lesson's early steps, but would show those of a user's copy.
		if got := Of(t.Context(), p, r); got != nil || r.EarlySteps() != nil {
			t.Errorf("%s: caveats %q, early steps %+v", name, got, r.EarlySteps())
		}
	}
}
