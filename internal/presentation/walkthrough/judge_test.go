package walkthrough_test

import (
	"os"
	"strings"
	"testing"

	"lockstep/internal/check"
	"lockstep/internal/course/exercise"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/scenarios"
)

func TestJudge(t *testing.T) {
	for _, test := range []struct {
		answer         string
		result         exercise.Result
		headline, note string
		move           string // part of the move on which the board opens, or "" if there is no board
	}{
		{"own-lock.wrong-first-in-reply", exercise.Failed, "c1 and c2 both hold the lock.", "", "c2 lists the children: lock-1, lock-0."},
		{"own-lock.wrong-create-in-loop", exercise.Failed, "c2 waits forever.", "", "c2 watches lock-1. c2 waits."},
		{"own-lock.wrong-timer", exercise.Failed, "No client holds the lock, but only a timer wakes c2.", "", "c2's wait times out"},
		{"gone-before-watch.right-timer", exercise.Passed, "The lock passes this exercise, which tries a crash.", "only a timer wakes c2", "c2's wait times out"},
		{"gone-before-watch.right-checks-watch", exercise.Passed, "The lock passes this exercise, which tries a crash.", "", ""},
	} {
		code, err := os.ReadFile("../../check/testdata/exercises/" + test.answer + ".star")
		if err != nil {
			t.Fatal(err)
		}
		lesson, _, _ := strings.Cut(test.answer, ".")
		s, err := scenarios.Lesson(lesson)
		if err != nil {
			t.Fatal(err)
		}
		p, err := s.Bind(nil)
		if err == nil {
			p, err = p.WithScript("answer.star", string(code))
		}
		if err != nil {
			t.Fatal(err)
		}
		run, err := scenarios.Record(t.Context(), p, 0, []scenarios.Move{scenarios.CompleteAt(0)}, nil)
		if err != nil {
			t.Fatal(err)
		}
		end := walkthrough.End{Recording: run, Look: &look.Look{Signs: look.Unicode}}
		v := end.Judge(check.Exercise(t.Context(), p, check.Options{}))
		notes, move := strings.Join(v.Notes, " "), ""
		if v.Board != nil {
			move = v.Board.Log[v.Board.Breaking].Text
		}
		if v.Result != test.result || v.Headline != test.headline || len(v.Details) == 0 {
			t.Errorf("%s: got %s, %q, with the details %q", test.answer, v.Result, v.Headline, v.Details)
		}
		for got, want := range map[*string]string{&notes: test.note, &move: test.move} {
			if !strings.Contains(*got, want) || (*got == "") != (want == "") {
				t.Errorf("%s: got %q, want %q", test.answer, *got, want)
			}
		}
	}
}

// A check outside an exercise tries fewer faults than "lockstep check", which this lock fails.
func TestPassNamesItsFaults(t *testing.T) {
	s, err := scenarios.ForLock("queue")
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	run, err := scenarios.Record(t.Context(), p, 0, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	end := walkthrough.End{Recording: run, Look: &look.Look{Signs: look.Unicode}}
	for want, budget := range map[string]check.Budget{
		"The check found no bug with 3 clients, 1 round, at most 1 crash.":                    {},
		"The check found no bug with 3 clients, 1 round, at most 1 crash and 1 lost request.": {check.LostRequest: 1},
	} {
		v := end.Judge(check.Exercise(t.Context(), p, check.Options{Budget: budget, Runs: 1}))
		if v.Result != exercise.Passed || v.Headline != want || v.Cause != "The command “lockstep check” tries more faults." {
			t.Errorf("got %s, %q, %q; want a pass, %q and the line on lockstep check", v.Result, v.Headline, v.Cause, want)
		}
	}
}
