package program

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/check/faultbudget"
	"lockstep/internal/program/judge"
	"lockstep/internal/repotest/tier"
	"lockstep/trace"
)

// TestTasksChangeNoVerdict adds each background task to locks with a timeout. With -all, the search must find each bug by
// itself. Otherwise, the test replays each lock's schedule beside one task.
func TestTasksChangeNoVerdict(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const (
		bothQueue   = "1o,2o,1a,2a,1s,1s,2s,2s,1s,2s"
		secondLists = "1o,2o,1a,1s,1s,1s,2a,2s,2s,2s"
	)
	for _, c := range []struct {
		lock, task, schedule string
		want                 []judge.Symptom
	}{
		{"Timed", "renewal", secondLists, nil},
		{"SlowPoller", "watchdog", secondLists, nil},
		{"EmptyRelease", "write_check", secondLists, []judge.Symptom{judge.Orphan}},
		{"OnlyChild", "health", bothQueue, []judge.Symptom{judge.Refusal}},
		{"PollingOnlyChild", "metrics", bothQueue, []judge.Symptom{judge.Refusal}},
		{"MissesDeletion", "heartbeat", secondLists + ",1r,1s,2s", []judge.Symptom{judge.MissedWatch}},
	} {
		tasks := []string{c.task}
		if *all {
			tasks = []string{"health", "busy_health", "metrics", "heartbeat", "write_check", "random_names", "watchdog", "renewal"}
		}
		for _, task := range tasks {
			t.Run(c.lock+" "+task, func(t *testing.T) {
				t.Parallel()
				o := caseOptions(t, "timed", c.lock, task)
				o.Patience = 4 * time.Second // the lock's timeout still comes first
				if *all {
					o.Budget, o.Runs = new(faultbudget.Budget), 20
				} else {
					o.Schedule, o.Runs = mustParse(t, c.schedule), 4
				}
				out := mustCheck(t, o)
				if *all && c.want != nil && out.Finding == nil && out.tooBusy {
					// The report says that it cannot tell. A replay needs much less CPU time, and must still show the bug.
					o.Schedule, o.Runs = mustParse(t, c.schedule), 4
					out = mustCheck(t, o)
				}
				got := symptomsOf(out)
				// Right after a failed watch, such a task's request looks like a second look at the lock, so the cause is unknown.
				if usesLock := slices.Contains([]string{"metrics", "watchdog", "renewal"}, task); usesLock && c.lock == "MissesDeletion" {
					if i := slices.Index(got, judge.Refusal); i >= 0 {
						got[i] = judge.MissedWatch
					}
					got = slices.Compact(got)
				}
				if !slices.Equal(got, c.want) {
					t.Errorf("found %q, want %q", got, c.want)
				}
				if got := fmt.Sprint(out.assumptions()); !strings.Contains(got, "A background task") {
					t.Errorf("the assumptions omit the task: %s", got)
				}
			})
		}
	}
}

func TestFaultHitsTask(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	o := caseOptions(t, "timed", "Timed", "jumpy_watchdog")
	if *all {
		o.Budget, o.Runs = &faultbudget.Budget{faultbudget.LostReply: 1}, shortSearch
	} else {
		o.Schedule, o.Runs = mustParse(t, "1o,2o,1a,1s,1s,1s,1Rexists,1s,1s,2a,2s,2s,2s"), 4
	}
	expect(t, mustCheck(t, o), judge.Exclusion, "")
}

func TestBackgroundRequests(t *testing.T) {
	var (
		health = trace.Msg{Class: trace.Request, Op: trace.Exists, Path: "/"}
		list   = trace.Msg{Class: trace.Request, Op: trace.GetChildren, Path: "/l"}
		remove = trace.Msg{Class: trace.Request, Op: trace.Delete, Path: "/l/a-0000000001"}

		holder  = judge.Client{Phase: trace.Holding}
		caller  = judge.Client{Phase: trace.Acquiring}
		waiter  = judge.Client{Phase: trace.Acquiring, WaitsOn: "/l/a-0000000000"}
		retrier = judge.Client{Phase: trace.Idle, Fault: judge.LostRequest}
	)
	for _, c := range []struct {
		name          string
		msg           trace.Msg
		repeater, now judge.Client // the client that has kept sending the request, and the one that sends it now
		want          bool
	}{
		{"a holder's health check, during a call", health, holder, caller, true},
		{"a waiter's health check", health, waiter, caller, true},
		{"a loop in a call", health, caller, caller, false},
		{"a waiter that looks again", list, waiter, waiter, false},
		{"a cleanup that is retried", list, retrier, holder, false},
		{"a task's listing, during a wait", list, holder, waiter, true},
		{"a listing that a call may have sent", list, holder, caller, false},
		{"a task that changes the queue", remove, holder, holder, false},
	} {
		r := &run{checker: &checker{}}
		r.layout.Layout = judge.Layout{Lock: "/l", Claims: map[string]bool{"/l/": true}}
		r.seen = judge.NewState(r.layout.Layout, judge.Knowledge{})
		repeater := &client{Client: &c.repeater}
		for range judge.MinRepeats {
			r.divertBackground(repeater, request{msg: c.msg})
		}
		if got := r.divertBackground(&client{Client: &c.now}, request{msg: c.msg}); got != c.want {
			t.Errorf("%s: got %v, want %v", c.name, got, c.want)
		}
	}
}
