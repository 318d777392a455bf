package scenarios

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"lockstep/trace"
)

const pollingLock = `
def acquire(my):
    while not create("lock-node", EPHEMERAL):
        pause(500)
    return "it created the znode"

def release(my):
    delete("lock-node")
`

// pollingPlan returns a plan in which c1 holds a polling lock and c2 waits for it, followed by the given steps.
func pollingPlan(t *testing.T, job, steps string) *Plan {
	t.Helper()
	src := "title: t\nchapter: c\ngoal: g\nprocesses: 2\n" + job + "lock: |" + strings.ReplaceAll(pollingLock, "\n", "\n  ") +
		"\nscript:\n  - start: c1\n  - until: c1 holds\n  - start: c2\n  - until: settled\n" + steps
	return mustBind(t, mustParse(t, src), nil)
}

func TestScriptWithPollingLock(t *testing.T) {
	for _, c := range []struct {
		name, job, steps string
		acquired, failed string
		cutOff           bool
	}{
		{"release between attempts", "", "  - release: holder\n  - until: settled\n  - release: holder\n", "[c1 c2]", "", false},
		{"release too often", "", "  - repeat: 3\n    do: [release: holder, until: settled]\n", "[c1 c2]", "release holder", false},
		{"no release", "", "", "[c1]", "", true},
		{"impossible condition", "", "  - until: c2 holds\n", "[c1]", "until c2 holds", true},
		{"long hold", "job: {hold: 10m}\n", "  - until: c2 holds\n", "[c1 c2]", "", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := mustRecord(t, pollingPlan(t, c.job, c.steps))
			failed := ""
			for _, e := range r.Result.Expectations {
				if !e.OK {
					failed += e.Text
				}
			}
			if got := fmt.Sprint(r.Result.Acquired); r.Stopped != nil || got != c.acquired || failed != c.failed {
				t.Errorf("acquired %s, failed %q, stopped by %v; want %s and %q", got, failed, r.Stopped, c.acquired, c.failed)
			}
			last := r.Trace.Cursor().At(r.Trace.Len() - 1)
			if cutOff := last.Kind == trace.Say; cutOff != c.cutOff || cutOff && last.At.Sub(0) > 3*time.Minute {
				t.Errorf("the run ends with %+v", last)
			}
			if n := len(r.Steps()); n < 3 {
				t.Errorf("the run has only %d steps", n)
			}
		})
	}
}

// The allowances for polling must not hide a loop that never acquires a free lock.
func TestEditedLockWithInfiniteLoop(t *testing.T) {
	r := recordLesson(t, "herd", nil)
	p, err := r.Plan.WithScript("mine.star", strings.Replace(pollingLock, `not create("lock-node", EPHEMERAL)`, `create("lock-", EPHEMERAL_SEQUENTIAL) and children()`, 1))
	if err != nil {
		t.Fatal(err)
	}
	next, _ := mustRerun(t, r, p)
	if next.Stopped == nil || !strings.Contains(next.Stopped.Error(), "possible infinite loop") {
		t.Errorf("stopped by %v, want an infinite loop", next.Stopped)
	}
}

// An edit that leaves the run unchanged keeps the lesson's text, also in a link.
func TestEditWithdrawsTextOnlyIfRunChanges(t *testing.T) {
	r := recordLesson(t, "herd", nil)
	for code, withdrawn := range map[string]int{r.Plan.Recipe.Inlined() + "# a comment\n": 0, pollingLock: 4} {
		p, err := r.Plan.WithScript("mine.star", code)
		if err != nil {
			t.Fatal(err)
		}
		link, err := p.Link()
		if err != nil {
			t.Fatal(err)
		}
		opened, _, err := OpenLink(t.Context(), link, nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := len(opened.Trace.WithdrawnEvents()); got != withdrawn || p.Card.Describes(opened.Result) != (withdrawn == 0) {
			t.Errorf("%d texts withdrawn, want %d; the card applies: %v", got, withdrawn, p.Card.Describes(opened.Result))
		}
		if len(opened.Result.Acquired) != 5 || opened.Stopped != nil {
			t.Errorf("acquired by %v, stopped by %v", opened.Result.Acquired, opened.Stopped)
		}
	}
}
