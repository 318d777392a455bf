package scenarios

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/scenarios/internal/expression"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// allWaitingAt returns the first event count at which all clients but one are waiting.
func allWaitingAt(t *testing.T, r *Recording) int {
	t.Helper()
	for c := r.Trace.Cursor(); ; {
		e, ok := c.Next()
		if !ok {
			t.Fatal("the clients are never all waiting")
		}
		waiting := 0
		for _, p := range c.State().Procs {
			if p.Waits() {
				waiting++
			}
		}
		if waiting == len(r.Plan.Processes)-1 {
			return e.N + 1
		}
	}
}

// narration returns the lines of narration, each prefixed with its event number.
func narration(r *Recording) []string {
	var lines []string
	for c := r.Trace.Cursor(); ; {
		e, ok := c.Next()
		if !ok {
			return lines
		}
		if e.Kind == trace.Say {
			lines = append(lines, fmt.Sprintf("%d %s", e.N, e.Text))
		}
	}
}

// Narration and questions describe the script's own run. A fault turns them off, but reordering steps does not.
func TestFaultStopsNarration(t *testing.T) {
	r := mustRecord(t, lessonPlan(t, "queue", nil))
	at := allWaitingAt(t, r)
	original := narration(r)
	if len(original) != 4 || len(r.Questions) != 1 {
		t.Fatalf("got narration %q and %d questions, want 4 lines and 1 question", original, len(r.Questions))
	}
	pause := FaultAt(at, FaultMove, fault.Fault{Kind: fault.Pause, Node: "c1"})
	next := PickAt(at, Pick{Node: NextStep})
	for _, c := range []struct {
		name             string
		run              *Recording
		lines, questions int
	}{
		{"a fault", mustBranch(t, r, pause), 1, 0},
		{"a pick", mustBranch(t, r, next), 4, 1},
		{"a pick, then a fault", mustBranch(t, mustBranch(t, r, PickAt(at-10, next.Pick)), pause), 1, 0},
		{"a fault at the end", mustBranch(t, r, FaultAt(r.Trace.Len(), FaultMove, crashFault("c1"))), 4, 1},
	} {
		if got := narration(c.run); len(got) != c.lines || len(c.run.Questions) != c.questions || !slices.Equal(got[:1], original[:1]) {
			t.Errorf("after %s: got narration %q and %d questions", c.name, got, len(c.run.Questions))
		}
	}
}

// A paused holder believes that it holds the lock even after another client acquires the lock. The overlap lasts until
// the run ends, or until the holder resumes and performs its pending release. The other release steps are skipped.
func TestPausedHolderOverlap(t *testing.T) {
	for _, c := range []struct {
		lesson     string
		resume     bool
		violations string
		overlap    int64
	}{
		{"herd", false, "[{8003 18006 156 [c1 c2]}]", 10003},
		{"herd", true, "[{8003 18006 156 [c1 c2]}]", 10003},
		{"queue", false, "[{8003 18008 161 [c1 c2]}]", 10005},
		{"queue", true, "[{8003 18008 161 [c1 c2]}]", 10005},
	} {
		r := mustRecord(t, lessonPlan(t, c.lesson, nil))
		b := mustBranch(t, r, FaultAt(allWaitingAt(t, r), FaultMove, fault.Fault{Kind: fault.Pause, Node: "c1"}))
		if c.resume {
			b = mustBranch(t, b, FaultAt(b.Trace.Len(), FaultMove, fault.Fault{Kind: fault.Resume, Node: "c1"}))
		}
		if got := fmt.Sprint(b.Result.Acquired, len(b.LeftOut)); got != "[c1 c2] 4" {
			t.Errorf("%s, resumed %v: got acquisitions and number of skipped steps %s", c.lesson, c.resume, got)
		}
		if got := fmt.Sprint(b.Result.Violations); got != c.violations || b.Result.OverlapMS != c.overlap {
			t.Errorf("%s, resumed %v: got violations %s, %d ms in total", c.lesson, c.resume, got, b.Result.OverlapMS)
		}
	}
}

// A saved branch describes its moves, and omits the parts of the lesson that may no longer apply.
func TestSavedBranchText(t *testing.T) {
	r := mustRecord(t, lessonPlan(t, "queue", nil))
	b := mustBranch(t, r, FaultAt(allWaitingAt(t, r), FaultMove, fault.Fault{Kind: fault.Pause, Node: "c1"}))
	b = mustBranch(t, b, FaultAt(b.Trace.Len(), FaultMove, fault.Fault{Kind: fault.Resume, Node: "c1"}))
	var file bytes.Buffer
	if err := b.Save(&file); err != nil {
		t.Fatal(err)
	}
	if want := "text: |-\n  A branch of the lesson queue:\n  \n  - 0.038 s: pause c1\n  - "; !strings.Contains(file.String(), want) {
		t.Errorf("missing %q in\n%s", want, &file)
	}
	for _, omitted := range []string{"tags:", "5n", "Now the holder", "predict:"} {
		if strings.Contains(file.String(), omitted) {
			t.Errorf("unexpected %q in\n%s", omitted, &file)
		}
	}
	if n := strings.Count(file.String(), "release: c1"); n != 1 {
		t.Errorf("got %d release steps for c1, want 1", n)
	}
	// A run without moves keeps the lesson's text.
	file.Reset()
	if err := r.Save(&file); err != nil || !strings.Contains(file.String(), "5n") || !strings.Contains(file.String(), "tags: [") {
		t.Errorf("got %v and\n%s", err, &file)
	}
}

// The only option for a crashed node is a restart, and there are none for a client that has not started.
func TestOptionsForStoppedNodes(t *testing.T) {
	r := mustRecord(t, lessonPlan(t, "queue", nil))
	at := allWaitingAt(t, r)
	b := mustBranch(t, r, FaultAt(at, FaultMove, crashFault("c1")))
	for _, c := range []struct {
		run  *Recording
		at   int
		node string
		want string
	}{
		{b, at + 1, "c1", "[restart c1]"},
		{mustBranch(t, r, FaultAt(at, FaultMove, crashFault("zk"))), at + 1, "zk", "[restart zk]"},
		{r, 1, "c3", "[]"},
	} {
		got := []string{}
		for _, o := range mustOptions(t, c.run, c.at, c.node).Faults() {
			if o.Move.Fault.Node == c.node {
				got = append(got, o.Text)
			}
		}
		if fmt.Sprint(got) != c.want {
			t.Errorf("options for %s after %d events: got %q, want %s", c.node, c.at, got, c.want)
		}
	}
}

// Durations are formatted without trailing zero units.
func TestFormatDuration(t *testing.T) {
	for text, want := range map[string]string{"1h0m0s": "1h", "1m0s": "1m", "1m30s": "1m30s", "1h30m0s": "1h30m", "1h0m5s": "1h0m5s",
		"10s": "10s", "0s": "0s", "100ms": "100ms", "20m0s": "20m", "-1h0m0s": "-1h"} {
		d, err := Duration.parse(text)
		if err != nil {
			t.Fatal(err)
		}
		if got := expression.Format(d); got != want {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
	p := Param{Type: Duration, Default: mustDuration(t, "6s"), Min: mustDuration(t, "100ms"), Max: mustDuration(t, "1h")}
	if got := p.Allowed(); got != "a duration from 100ms to 1h, such as 6s" {
		t.Errorf("got %s", got)
	}
}

func mustDuration(t *testing.T, text string) any {
	t.Helper()
	d, err := Duration.parse(text)
	if err != nil {
		t.Fatal(err)
	}
	return d
}

// A drop that names an operation spares the replies before it, and survives being saved as a scenario.
func TestDropReplyOfOperation(t *testing.T) {
	const head = `processes: {c1: [run: each]}
lock: |
  def each(my):
      attempt(sync)
      attempt(create, "x", PERSISTENT)
      attempt(exists, "x")
      attempt(get, "x")
      attempt(set, "x", "v")
      attempt(children)
      attempt(transaction().check("x", 1).commit)
      attempt(delete, "x")
`
	lostReplies := func(r *Recording) (operations []string) {
		c := r.Trace.Cursor()
		for e, ok := c.Next(); ok; e, ok = c.Next() {
			if e.Kind == trace.Lost && e.Msg.Class == trace.Reply {
				operations = append(operations, e.Msg.Op.String())
			}
		}
		return operations
	}
	for _, op := range fault.Operations() {
		r := recordBody(t, head+"script: [drop reply: {node: c1, operation: "+op+"}, start: c1, until: c1 done]")
		if got := lostReplies(r); !slices.Equal(got, []string{op}) {
			t.Errorf("%s: lost the replies to %v", op, got)
		}
		var text bytes.Buffer
		if err := r.Save(&text); err != nil || !strings.Contains(text.String(), "operation: "+op) {
			t.Errorf("%s: saved as\n%s\nerror: %v", op, &text, err)
		}
	}
	if got := lostReplies(recordBody(t, head+"script: [drop reply: c1, start: c1, until: c1 done]")); !slices.Equal(got, []string{"sync"}) {
		t.Errorf("without an operation, lost the replies to %v", got)
	}
	for body, want := range map[string]string{
		"lock: queue\nscript: [drop reply: {node: c1, operation: creat}]":    "did you mean",
		"lock: redis\nscript: [drop reply: {node: c1, operation: set}]":      "but the lock uses Redis",
		"lock: queue\nscript: [drop request: {node: c1, operation: create}]": `"operation"`,
	} {
		if _, err := bindText("processes: 1\n" + body); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: error %v, want %s", body, err, want)
		}
	}
}
