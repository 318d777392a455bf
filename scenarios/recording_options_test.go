package scenarios

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/trace"
)

func mustOptions(t *testing.T, r *Recording, at int, follow ...string) *MoveOptions {
	t.Helper()
	o, err := r.OptionsAt(context.Background(), at, follow...)
	if err != nil {
		t.Fatal(err)
	}
	return o
}

// formatOptions formats options with their consequences, one per line.
func formatOptions(options []MoveOption) string {
	var b strings.Builder
	for _, o := range options {
		fmt.Fprintf(&b, "%s: %s\n", o.Text, o.Then)
	}
	return b.String()
}

// optionNames lists the texts of the options.
func optionNames(options []MoveOption) string {
	var names []string
	for _, o := range options {
		names = append(names, o.Text)
	}
	return strings.Join(names, ", ")
}

func TestOptionsInQueue(t *testing.T) {
	r := recordLesson(t, "queue", map[string]string{"n": "2"})
	at := r.Questions[0].Event
	o := mustOptions(t, r, at)
	var status []string
	for _, g := range o.Groups {
		status = append(status, g.About)
	}
	if got := strings.Join(status, "; "); got != "c1 holds the lock; c2 is waiting for c1; zk is the server" {
		t.Errorf("groups: %s", got)
	}
	const want = "crash c1, pause c1, cut c1, expire c1, drop reply c1, drop request c1, delay c1 by 400ms, close c1, jump clock c1 by 10s"
	if got := optionNames(o.Groups[0].Options); got != want {
		t.Errorf("options for the holder: %s", got)
	}
	if got := formatOptions(o.Picks); !strings.HasPrefix(got, "c1 → zk: delete lock-0: due in 1 ms\n") {
		t.Errorf("picks:\n%s", got)
	}
	// After a crash, a restart is offered.
	b := mustBranch(t, r, FaultAt(at, FaultMove, crashFault("c1")))
	after := mustOptions(t, b, at+1)
	if first := after.Groups[0].Options[0]; first.Text != "crash c2" && first.Text != "restart c1" {
		t.Errorf("after the crash: %s", formatOptions(after.Faults()))
	}
	if !strings.Contains(optionNames(after.Faults()), "restart c1") {
		t.Errorf("after the crash: %s", formatOptions(after.Faults()))
	}
	// Faults can still be injected after the run has ended.
	if end := mustOptions(t, r, r.Trace.Len()); len(end.Faults()) == 0 {
		t.Error("no faults are offered at the end of the run")
	}
}

// With many clients, faults are offered only for the relevant nodes and those named in the call.
func TestFaultOptionsWithManyClients(t *testing.T) {
	s, err := Lesson("queue")
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(map[string]string{"n": "50"})
	if err != nil {
		t.Fatal(err)
	}
	r := mustRecord(t, p)
	var nodes []string
	for _, g := range mustOptions(t, r, r.Questions[0].Event, "c40", "nobody").Groups {
		nodes = append(nodes, g.Node)
	}
	if got := fmt.Sprint(nodes); got != "[c1 c2 c3 c40 zk]" {
		t.Errorf("offered: %v", got)
	}
}

// Every offered move can be applied, and its branch runs to completion.
func TestEveryOptionCanBeApplied(t *testing.T) {
	r := mustRecord(t, lessonPlan(t, "session-expiry", nil))
	for _, l := range r.Trace.Summary().Landmarks {
		o := mustOptions(t, r, l.Event)
		for _, option := range append(o.Faults(), o.Picks...) {
			if b := mustBranch(t, r, option.Move); b.Stopped != nil {
				t.Errorf("%s at %d: %v", option.Text, o.At, b.Stopped)
			}
			if strings.Contains(option.Text+option.Then, "{") || option.Text == "" {
				t.Errorf("at %d: %q, %q", o.At, option.Text, option.Then)
			}
		}
	}
}

// The status of a server gives its role in the ensemble.
func TestServerStatus(t *testing.T) {
	r := recordLesson(t, "minority", nil)
	crashes := func(n int) int { // returns the event count after the nth crash
		for _, l := range r.Trace.Summary().Landmarks {
			if l.Kind == trace.FaultMark {
				n--
				if n == 0 {
					return l.Event + 1
				}
			}
		}
		t.Fatal("too few servers crash")
		return 0
	}
	for _, c := range []struct {
		at     int
		status string
	}{
		{r.Steps()[0].End, "zk3 is the leader; zk1 follows zk3; zk2 follows zk3"},
		{crashes(1), "zk1 has no leader; zk2 has no leader; zk3 has crashed"},
		{crashes(2), "zk1 has no leader; zk2 has crashed; zk3 has crashed"},
	} {
		o := mustOptions(t, r, c.at)
		var status []string
		for _, g := range o.Groups {
			if strings.HasPrefix(g.Node, "zk") {
				status = append(status, g.About)
			}
		}
		if got := strings.Join(status, "; "); got != c.status {
			t.Errorf("after %d events: %s; want %s", c.at, got, c.status)
		}
	}
}

// No description of an option has an unfilled placeholder, in any lesson.
func TestOptionsHaveNoPlaceholders(t *testing.T) {
	tier.Slow(t)
	for _, name := range sampleLessons(t) {
		r := recordLesson(t, name, nil)
		for _, step := range r.Steps() {
			at := step.End
			o := mustOptions(t, r, at)
			for _, g := range o.Groups {
				if g.About == "" || strings.ContainsAny(g.About, "{}") {
					t.Errorf("%s after %d events: %s has the status %q", name, at, g.Node, g.About)
				}
			}
			if got := formatOptions(append(o.Faults(), o.Picks...)); strings.ContainsAny(got, "{}") {
				t.Errorf("%s after %d events:\n%s", name, at, got)
			}
		}
	}
}

// On Redis there are no sessions to expire.
func TestOptionsOnRedis(t *testing.T) {
	r := recordLesson(t, "redis-failover", nil)
	o := mustOptions(t, r, r.Beats[4]) // A holds the lock
	if got := optionNames(o.Groups[0].Options); got != "crash A, pause A, cut A, drop reply A, drop request A, delay A by 400ms, jump clock A by 10s" {
		t.Errorf("options for the holder: %s", got)
	}
	for _, lesson := range []string{"redis-lock", "redis-failover", "redlock", "watchdog"} {
		r := recordLesson(t, lesson, nil)
		for _, n := range r.Beats {
			o := mustOptions(t, r, n)
			for _, option := range append(o.Faults(), o.Picks...) {
				if strings.ContainsAny(option.Text+option.Then, "{}") || option.Text == "" || option.Then == "" && !option.Move.IsFault() || strings.Contains(option.Text, "a timer of") {
					t.Errorf("%s at %d: %q, %q", lesson, n, option.Text, option.Then)
				}
			}
		}
	}
}
