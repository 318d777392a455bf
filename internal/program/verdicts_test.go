package program

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/check/checkreport"
	"lockstep/internal/check/faultbudget"
	"lockstep/internal/course"
	"lockstep/internal/program/judge"
	"lockstep/internal/repotest/tier"
)

func symptomsOf(out *CheckResult) (all []judge.Symptom) {
	for _, f := range out.Findings {
		all = append(all, f.violation.Symptom)
	}
	return all
}

func TestVerdicts(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	command, _ := build(t, "go", true)
	quick := func(variant string) Options {
		o := options(command[0], variant)
		o.Patience, o.Runs = 2*time.Second, 36
		return o
	}
	for _, c := range []struct {
		variant  string
		budget   *faultbudget.Budget
		schedule string
		want     []judge.Symptom
		says     string // part of the finding's explanation
	}{
		{"try-never-acquires", new(faultbudget.Budget), "", []judge.Symptom{judge.Refusal}, "no other client held"},
		{"gives-up-woken", nil, "1o,2o,1a,1s,1s,2T,2s,2s,2s,1r,1s,2d", []judge.Symptom{judge.Refusal}, "was notified"},
		{"never-waits", new(faultbudget.Budget), "", []judge.Symptom{judge.TwoHolders}, "still held it"}, // half of the names are out of order
		{"never-first", nil, "1o,1a", []judge.Symptom{judge.Stuck}, "is the only one"},
		{"watches-itself", nil, "1o,2o,1a,1s,1s,2a,2s,2s,2s", []judge.Symptom{judge.SelfWait}, "its own znode"},
		{"bad-timeout-argument", nil, "1o,1a", []judge.Symptom{judge.Failure}, "invalid timeout"},
		{"requeues", nil, "1o,2o,1a,1s,1s,2a,2s,2s,1r", []judge.Symptom{judge.Orphan}, "livelock"},
		{"no-recheck", nil, "1o,2o,3o,1a,1s,1s,2a,2s,3a,3s,3s,2C,3s", []judge.Symptom{judge.NoRecheck}, "no further request"}, // deleted before the watch
		{"typo", nil, "", []judge.Symptom{judge.Failure}, "no such key"},
		{"ignores-expiry", &faultbudget.Budget{faultbudget.Expiry: 1}, "", []judge.Symptom{judge.ExpiredWaiter}, "expired during acquire"},
		{"ignores-event", nil, "1o,2o,1a,1s,1s,2a,2s,2s,2s,2E", []judge.Symptom{judge.Stuck}, "The watch ended with the session"},
		{"stays-broken", nil, "1o,1a,1r,1Rdelete,1s,1s,1a", []judge.Symptom{judge.Failure}, "had already recovered"},
		{"single-retry", nil, "1o,2o,1a,1s,1r,1Rdelete,2a,2s,1s,1s,1a,1s", []judge.Symptom{judge.Theft}, "no reply to its delete"},
		{"single-steals", nil, "1o,2o,1a,1s,1s,1r,2a,2s,1s", []judge.Symptom{judge.Theft}, "That delete came from "}, // its owner is releasing
		{"single-ignores-error", nil, "1o,2o,1a,1s,2a,2s", []judge.Symptom{judge.TwoHolders}, "already existed"},
		{"asks-once", nil, "1o,2o,1a,1s,1s,1r,1s,2a,2s,2s,1a", []judge.Symptom{judge.TwoHolders}, "without sending a request"},
		{"panics", &faultbudget.Budget{faultbudget.LostReply: 1}, "", []judge.Symptom{judge.Exit}, "had not expired"},
		{"stale-flag", &faultbudget.Budget{faultbudget.LostReply: 1}, "", []judge.Symptom{judge.StaleState}, "and it carried on"},
		{"no-release", nil, "1o,2o,1a,1s,1s,1r,2a", []judge.Symptom{judge.Orphan}, "release returned without sending a request"},
		{"no-release+times-out", nil, "1o,2o,1a,1s,1s,1r,2a", []judge.Symptom{judge.Orphan}, "gave up again"},
		{"only-child+times-out", nil, "1o,2o,1a,2a,1s,2s,1s,2s,1s,2s", []judge.Symptom{judge.SelfWait}, "for most of that call"},
		{"keeps-holding", &faultbudget.Budget{faultbudget.Expiry: 1}, "", []judge.Symptom{judge.KeepsHolding}, "still answered yes"},
		{"asks-server", &faultbudget.Budget{faultbudget.Expiry: 1}, "", nil, ""},
		{"asks-server+no-recheck", nil, "1o,2o,3o,1a,1s,1s,2a,2s,2s,2s,3a,3s,3s,3s,2C,3d", nil, ""}, // c3 says that it is not first
		{"new-session", nil, "1o,1a,1s,1s,1r,1a,1s,1s,1s,1X,1d", nil, ""},                           // it waits for the znode of its old session
		{"closes-only", nil, "1o,2o,1a,1s,1s,2a,2s,2s,2s,1r,1X,2d", nil, ""},
		{"exits-on-expiry", nil, "1o,2o,1a,1s,1s,2a,2s,2s,2s,2E", nil, ""},
		{"correct", nil, "1o,2o,1a,1s,1s,1E,2a", nil, ""}, // the expired session had won the lock
	} {
		t.Run(c.variant, func(t *testing.T) {
			t.Parallel()
			o := quick(c.variant)
			o.Budget = c.budget
			if c.schedule != "" {
				o.Schedule, o.Runs = mustParse(t, c.schedule), 4
			}
			if strings.HasSuffix(c.variant, "times-out") {
				o.Patience = 4 * time.Second // so that the lock's timeout comes first
			}
			out := mustCheck(t, o)
			if got := symptomsOf(out); !slices.Equal(got, c.want) {
				t.Fatalf("found %q, want %q", got, c.want)
			}
			if f := out.Finding; f != nil && !strings.Contains(fmt.Sprint(f.explanation), c.says) {
				t.Errorf("the explanation %q lacks %q", f.explanation, c.says)
			}
			if c.want == nil && out.clean != o.Runs {
				t.Errorf("%d schedules finished, want %d", out.clean, o.Runs)
			}
			if f := out.Finding; c.variant == "panics" && !strings.Contains(fmt.Sprint(f.Output(), f.Source.Listing()), "cannot unlock") {
				t.Errorf("the finding lacks the panic: %q", f.Output())
			}
		})
	}
	t.Run("a long hold outlasts a timeout", func(t *testing.T) {
		t.Parallel()
		o := quick("ignores-timeout")
		o.Budget, o.Runs, o.Hold = new(faultbudget.Budget), 1, 3*time.Second
		expect(t, mustCheck(t, o), judge.Exclusion, "")
	})
	for variant, want := range map[string]string{"timeout-error": "accepted that as the lock's own timeout", "other-error": "put the word “timeout”"} {
		t.Run("a waiter fails with "+variant, func(t *testing.T) {
			t.Parallel()
			o := quick(variant)
			o.Schedule, o.Runs, o.Hold = mustParse(t, "1o,2o,1a,1s,1s,2a,2s,2s,2s,1L"), 1, 3*time.Second
			out := mustCheck(t, o)
			got := out.doubts()
			if out.Finding != nil {
				got = out.Finding.explanation
			}
			if (out.Finding != nil) != (variant == "other-error") || !strings.Contains(fmt.Sprint(got), want) {
				t.Errorf("got the verdict %q with %q, want %q", out.Verdict(), got, want)
			}
		})
	}
	t.Run("a try may raise after a delay", func(t *testing.T) {
		t.Parallel()
		o := quick("try-raises")
		o.Schedule, o.Runs, o.GiveUp = mustParse(t, "1o,1t"), 2, time.Millisecond
		expect(t, mustCheck(t, o), "", "")
	})
	t.Run("the headline says that try never timed out", func(t *testing.T) {
		t.Parallel()
		o := quick("try-blocks")
		o.Budget, o.Runs, o.GiveUp = new(faultbudget.Budget), 3, time.Millisecond
		if verdict := mustCheck(t, o).Verdict(); !strings.Contains(verdict, "try never timed out") {
			t.Errorf("got the verdict %q", verdict)
		}
	})
	for variant, want := range map[string]string{"leaks": "such as /alive-", "denies": "holds answered no", "correct": "Longest wait"} {
		t.Run("a pass remarks on "+variant, func(t *testing.T) {
			t.Parallel()
			o := quick(variant)
			o.Budget = new(faultbudget.Budget)
			out := mustCheck(t, o)
			if got := fmt.Sprint(out.Verdict(), out.WithoutFaults(), out.Details()); out.Finding != nil || !strings.Contains(got, want) {
				t.Errorf("got %s, want no finding and %q", got, want)
			}
		})
	}
	t.Run("sequence numbers reach 10", func(t *testing.T) {
		t.Parallel()
		o := quick("text-sort")
		o.Budget, o.Runs = new(faultbudget.Budget), defaultRuns
		if f := mustCheck(t, o).Finding; f == nil || !strings.HasSuffix(f.Title(), "reach 10") {
			t.Error("want a finding that names the sequence numbers")
		}
	})
	t.Run("an extra request is no fix", func(t *testing.T) {
		t.Parallel()
		o := quick("gone")
		o.Schedule = mustParse(t, "1o,2o,1a,2a,2s,2s,1s,2r,1s,2s,1s")
		expect(t, mustCheck(t, o), judge.Progress, "gone-before-watch")
		o.Command[1] = "gone-extra-read"
		out := mustCheck(t, o)
		expect(t, out, judge.Progress, "gone-before-watch")
		if !out.replayPassed {
			t.Error("the given schedule failed, so no nearby one was tried")
		}
	})
	t.Run("each bug is found once", func(t *testing.T) {
		t.Parallel()
		o := quick("no-recheck+lost-create+timeout-leak")
		o.AllFaults, o.Runs = true, 0
		out := mustCheck(t, o)
		var got []string
		for _, f := range out.Report(func(*ConfirmedViolation) string { return "" }, course.ChapterNumber).Findings {
			got = append(got, fmt.Sprint(f.Symptom, " ", f.Lesson, " ", f.Chapter))
		}
		if want := []string{"no-recheck predecessor-died 4", "orphan  6", "orphan given-up 6"}; !slices.Equal(slices.Sorted(slices.Values(got)), want) {
			t.Errorf("found %q, want %q", got, want)
		}
		for _, f := range out.Findings {
			if last := f.Source.LastRequests(); !strings.Contains(fmt.Sprint(last), "main.go:") {
				t.Errorf("%s: the last requests are %q, want lines of main.go", f.Title(), last)
			}
		}
		for _, c := range out.Cases() {
			if fails := slices.Contains([]string{"timeout", "crash", "lost-reply", "expiry", "outage", "delete"}, c.Name); fails != (c.Verdict == checkreport.Fail) || fails && c.Clean || c.Name == "no-faults" && !c.Clean {
				t.Errorf("the case %s has the verdict %s: %s", c.Name, c.Verdict, c.Summary)
			}
		}
	})
	t.Run("an interrupt keeps the findings", func(t *testing.T) {
		t.Parallel()
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		o := quick("typo")
		o.Runs = 1e6
		o.FirstFinding = func(*ConfirmedViolation) { stop() }
		out, err := Check(ctx, o)
		if !errors.Is(err, context.Canceled) || out == nil || out.Finding == nil || !strings.Contains(fmt.Sprint(out.doubts()), "interrupted") {
			t.Errorf("got the outcome %+v and the error %v", out, err)
		}
	})
	t.Run("the headline names a fault that never fired", func(t *testing.T) {
		t.Parallel()
		o := quick("correct")
		o.Budget, o.Runs = &faultbudget.Budget{faultbudget.Crash: 1}, 1 // the first schedule has no faults
		if verdict := mustCheck(t, o).Verdict(); !strings.Contains(verdict, "crash never fired") {
			t.Errorf("got the verdict %q", verdict)
		}
	})
}

func TestRejectedViolationHasASchedule(t *testing.T) {
	out := &CheckResult{rejected: map[judge.Property]Schedule{judge.Exclusion: mustParse(t, "1o,1a")}}
	if got := fmt.Sprint(out.doubts()); !strings.Contains(got, "1o,1a") {
		t.Errorf("the notes lack the schedule: %s", got)
	}
}

func TestExcusedSuspectDoesNotRepeatTheSearch(t *testing.T) {
	suspect := new(run)
	suspect.record = &judge.Record{Events: []judge.Event{
		{Kind: judge.Open},
		{Kind: judge.Succeeded},
		{Kind: judge.Acquire},
		{Kind: judge.Delayed, Took: 900 * time.Millisecond},
		{Kind: judge.Failed, Took: time.Second, Text: "busy"},
	}}
	suspect.verdict = judge.Judge(suspect.record, judge.Knowledge{})
	for _, hasDeadline := range []bool{false, true} {
		s := &search{checker: new(checker), stop: func() {}}
		s.out.rejected = map[judge.Property]Schedule{}
		q := s.openInquiry(t.Context(), suspect.verdict.Violation)
		s.known.HasDeadline = hasDeadline
		s.abandon(q, suspect, nil)
		if isDoubted := len(s.out.rejected) > 0; s.repeat == hasDeadline || isDoubted == hasDeadline {
			t.Errorf("with a deadline = %t: repeats the search = %t, doubts = %t", hasDeadline, s.repeat, isDoubted)
		}
		if got := s.dropExcused(); got != hasDeadline {
			t.Errorf("with a deadline = %t: reexamines the other suspects = %t", hasDeadline, got)
		}
	}
}

func TestAllowedExitIsShown(t *testing.T) {
	out := &CheckResult{rejected: map[judge.Property]Schedule{judge.NoExit: mustParse(t, "1o")}}
	out.add(&result{allowedExit: errors.New("exit status 2\npanic: index out of range")})
	if got := fmt.Sprint(out.doubts()); !strings.Contains(got, "index out of range") || strings.Contains(got, "did not recur") {
		t.Errorf("got the notes %s, want the panic and no other violation", got)
	}
}

func TestAssumedExitIsShown(t *testing.T) {
	out := new(CheckResult)
	out.add(&result{verdict: judge.RecordVerdict{Notes: judge.Notes{AssumedExit: "ConnectionLoss"}}})
	got := fmt.Sprint(out.doubts())
	if !strings.Contains(got, "assumes that a client exits") || !strings.Contains(got, "ConnectionLoss") {
		t.Errorf("got the notes %s, want the assumption and the error", got)
	}
}

func TestOnlyACleanReportMentionsFencing(t *testing.T) {
	for _, out := range []*CheckResult{{}, {Finding: new(ConfirmedViolation)}} {
		if got := fmt.Sprint(out.assumptions()); strings.Contains(got, "fencing token") != (out.Finding == nil) {
			t.Errorf("with the finding %v, the assumptions are %s", out.Finding, got)
		}
	}
}

func TestBusyMachineIsShown(t *testing.T) {
	out := &CheckResult{tooBusy: true}
	if got := fmt.Sprint(out.doubts()); !strings.Contains(got, "longer timeout") {
		t.Errorf("got the notes %s, want advice on the timeout", got)
	}
}

func TestHeadlineCaveats(t *testing.T) {
	out := &CheckResult{options: Options{Budget: new(faultbudget.Budget)}}
	for _, r := range []result{{}, {abandoned: "a reason"}, {abandoned: "a reason"}} {
		out.add(&r)
	}
	for _, want := range []string{"2 of 3 schedules did not finish", "no client ever acquired"} {
		if !strings.Contains(out.Verdict(), want) {
			t.Errorf("the verdict %q lacks %q", out.Verdict(), want)
		}
	}
}

func TestTitlesAndChapters(t *testing.T) {
	unknownCauses := []judge.Symptom{judge.TwoHolders, judge.Stuck, judge.Orphan, judge.WatcherFailed, judge.Refusal, judge.Failure, judge.Exit}
	for _, s := range append(slices.Collect(maps.Keys(topics)), unknownCauses...) {
		for set := range 1 << len(triggerTable) {
			f := &ConfirmedViolation{violation: &judge.Violation{Symptom: s, Triggers: judge.Triggers(set)}}
			known := judge.Triggers(set)&^judge.AfterSweep != 0 || !slices.Contains(unknownCauses, s)
			if f.Title() == "" || (course.ChapterNumber(f.Chapter()) > 0) != known || strings.Contains(f.Example(), "redis") {
				t.Errorf("%s with the triggers %b has the title %q, the chapter %q and the example %q", s, set, f.Title(), f.Chapter(), f.Example())
			}
		}
	}
}

func TestMostWereDelayed(t *testing.T) {
	prompt, delayed := new(result), new(result)
	delayed.verdict.DelayedTimeout = true
	for i, c := range []struct {
		runs []*result
		want bool
	}{
		{nil, false},
		{[]*result{delayed, prompt}, false},
		{[]*result{delayed, delayed, prompt}, true},
	} {
		if got := mostWereDelayed(c.runs); got != c.want {
			t.Errorf("case %d: got %v, want %v", i, got, c.want)
		}
	}
}

func TestFailureMentionsIsolationAndFewSchedules(t *testing.T) {
	out := &CheckResult{Finding: new(ConfirmedViolation), isolated: true, runs: 18}
	for _, want := range []string{"a process for each client", "after 18 of 200 schedules"} {
		if got := fmt.Sprint(out.doubts()); !strings.Contains(got, want) {
			t.Errorf("the notes %s lack %q", got, want)
		}
	}
}

// A busy machine can make any hold long. The schedule must then say so, or its replay would pass.
func TestAccidentalLongHoldIsScheduled(t *testing.T) {
	v := &judge.Violation{Reasons: []judge.Reason{{Cause: judge.WaitedLong, Who: 1, Other: 0}}}
	for _, schedule := range []string{"1o,2o,1a,2a", "1o,2o,1a,2a,1L"} {
		if got := mustParse(t, schedule).reproducing(v).String(); got != "1o,2o,1a,2a,1L" {
			t.Errorf("%s becomes %s", schedule, got)
		}
	}
}

func TestConfirmedBugsAreKept(t *testing.T) {
	confirmed := func(s judge.Symptom) *confirmation {
		return &confirmation{result: &result{verdict: judge.RecordVerdict{Violation: &judge.Violation{Property: judge.Progress, Symptom: s}}}}
	}
	own, unknown := confirmed(judge.Orphan), confirmed(judge.Stuck)
	ch := new(checker)
	q := ch.openInquiry(t.Context(), unknown.verdict.Violation)
	ch.keep(q, own)
	ch.keep(q, unknown) // after shrinking
	if len(ch.inquiries) != 2 || ch.inquiries[1].result != own || unknown.verdict.Violation.Hides(own.verdict.Violation) {
		t.Error("a stall without a known cause hides an orphaned znode")
	}
}
