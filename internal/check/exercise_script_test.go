package check

import (
	"testing"

	"lockstep/scenarios"
)

func TestScriptPardonsOnlyWhatIsUnavoidable(t *testing.T) {
	const pausesHolder = "[start: c1, until: c1 holds, start: c2, until: c2 waits, pause: c1, until: c2 holds, resume: c1]"
	const expiresWaiter = "[start: c1, until: c1 holds, start: c2, until: c2 waits, expire: c2, wait: 5s]"
	const holdsLong = "[start: c1, until: c1 holds, start: c2, wait: 40s]"
	for name, c := range map[string]struct {
		answer, script, solution string
		want                     Status
	}{
		"the solution overlaps too": {"queue", pausesHolder, ", solution: queue", Pass},
		"another lock":              {"herd", pausesHolder, ", solution: queue", Pass},
		"no solution":               {"queue", pausesHolder, "", Fail},
		"the solution fails too":    {"queue", expiresWaiter, ", solution: queue", Pass},
		"the solution renews":       {"redis", holdsLong, ", solution: redisson", Fail},
		"a lease and no solution":   {"redis", holdsLong, "", Fail},
	} {
		t.Run(name, func(t *testing.T) {
			text := "lock: " + c.answer + "\nprocesses: 2\nscript: " + c.script + "\nmend: {ask: Fix it., hints: [Think.]" + c.solution + "}\n"
			s, err := scenarios.Parse("exercise.yaml", []byte(text))
			if err != nil {
				t.Fatal(err)
			}
			p, err := s.Bind(nil)
			if err != nil {
				t.Fatal(err)
			}
			out, err := Exercise(t.Context(), p, Options{})
			if err != nil {
				t.Fatal(err)
			}
			if out.Status() != c.want {
				t.Errorf("got %s\nwant %s", out.Verdict(p), c.want.Label())
			}
		})
	}
}
