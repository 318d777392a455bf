package check

import (
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
)

const emptyRelease = "def release(my):\n    pass\n"

// smallSearch bounds the states of a search that must stop by itself.
const smallSearch = 10_000

func TestEndlessLoopsAreBlamedOnTheirLine(t *testing.T) {
	tier.Slow(t)
	for name, tt := range map[string]struct{ body, line string }{
		"empty":      {"while True: pass", ":2"},
		"constant":   {"while 1:\n        x = 1\n    children()", ":2"},
		"outer":      {"while True:\n        i = 0\n        while i < 3:\n            i += 1", ":2"},
		"inner":      {"while children() != None:\n        while True:\n            pass", ":3"},
		"sequential": {"while True:\n        create('n', EPHEMERAL_SEQUENTIAL)", ":3"},
		"data":       {"create('n', PERSISTENT, value = 'x')\n    while True:\n        set('n', get('n') + 'x')", ":4"},
	} {
		t.Run(name, func(t *testing.T) {
			code := "def acquire(my):\n    " + tt.body + "\n" + emptyRelease
			out := gradeAnswer(t, "own-lock", code)
			if out.Status() != Fail || out.Stages[0] != Fail || out.States > smallSearch {
				t.Fatalf("got %s after %d states\nwant stage 1 to fail early", out.Verdict(nil), out.States)
			}
			if reason := out.Mistake.Board().Reason(); !strings.Contains(reason, "answer.star"+tt.line) {
				t.Errorf("the grade says %q, want line %s", reason, tt.line)
			}

			r := mustSearch(t, mustPlan(t, code, 1), Options{})
			if r.Status() != Fail {
				t.Fatalf("got %s\nwant FAIL", r.Verdict(nil))
			}
			if reason := r.Mistake.Board().Reason(); !strings.Contains(reason, ".star"+tt.line) {
				t.Errorf("the check says %q, want line %s", reason, tt.line)
			}
		})
	}
}

func TestGrowthEndsTheCheckEarly(t *testing.T) {
	tier.Slow(t)
	for name, want := range map[string][]string{
		"background-tasks":  {"the number of background tasks (", ".star:8) keeps growing"},
		"background-znodes": {"the number of znodes named /lock/nN (", ".star:4) keeps growing"},
		"counter-znode":     {"data of znode /lock/n keeps growing"},
	} {
		t.Run(name, func(t *testing.T) {
			r := mustSearch(t, pilePlan(t, name), Options{MostStates: smallSearch})
			for _, text := range want {
				if r.Status() != Inconclusive || !strings.Contains(r.Verdict(nil), text) {
					t.Errorf("got %s\nwant INCONCLUSIVE with %q", r.Verdict(nil), text)
				}
			}
		})
	}
}

func TestBoundedTasksPass(t *testing.T) {
	const code = `
def idle():
    pause(1000)
def acquire(my):
    while not create("lock", EPHEMERAL):
        pause(100)
    for _ in range(4):
        background(idle)
def release(my):
    delete("lock")
`
	if r := mustSearch(t, mustPlan(t, code, 2), Options{}); r.Status() != Pass {
		t.Errorf("got %s\nwant PASS", r.Verdict(nil))
	}
}
