package check

import (
	"os"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/tier"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// checkNoRestartNote is for the right answers of TestAnswers, all of which survive a restart.
func checkNoRestartNote(t *testing.T, out *LockVerdict) {
	t.Helper()
	if out.restartFailure != nil {
		t.Errorf("got the notes %q, want none about a restart", out.Notes)
	}
}

func restartAnswer(t *testing.T, name string) string {
	t.Helper()
	code, err := os.ReadFile("testdata/restart/" + name + ".star")
	if err != nil {
		t.Fatal(err)
	}
	return string(code)
}

func TestRestartGetsANote(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, test := range []struct {
		lesson, answer string
		notes          []string
		holders        int
	}{
		{"harden", "name-as-mark", []string{"restart.holders", "parent.token"}, 2},
		{"own-lock", "name-as-mark", []string{"restart.holders"}, 2},
		{"harden", "name-in-data", []string{"restart.lock", "new-session.lock"}, 0},
	} {
		t.Run(test.lesson+"."+test.answer, func(t *testing.T) {
			out := gradeAnswer(t, test.lesson, restartAnswer(t, test.answer))
			var want []string
			for _, key := range test.notes {
				want = append(want, gradeText.T("note."+key))
			}
			f := out.Noted()
			if out.Status() != Pass || !slices.Equal(out.Notes, want) || f == nil {
				t.Fatalf("want a pass with a run and the notes %q; got %s", want, out.Verdict(out.Plan))
			}
			isRestart := func(_ *trace.Cursor, e *trace.Event) bool { return e.Kind == trace.Fault && e.Fault == fault.Restart }
			if lastEvent(f.Run.Trace, isRestart) == f.Run.Trace.Len() || f.Run.Result.MaxHolders != test.holders {
				t.Errorf("want a run with a restart and %d holders; got %+v", test.holders, f.Run.Result)
			}
			checkBoard(t, f)
			if f.Kind != RuntimeError { // a run that halts has no link
				checkLinkReplays(t, f.Run)
			}
		})
	}
}

// The note depends on what the lock does after a restart, and not on whether it uses its client's name.
func TestRestartNoteRestsOnARun(t *testing.T) {
	t.Parallel()
	const mark, lookup = `"lock-" + my.name + "-"`, "    my.node = find(my)\n"
	for _, test := range []struct {
		name, old, new string
		wantNote       bool
	}{
		{"the name in another form", mark, `"lock-%s-" % my.name.upper()`, true},
		{"a part of unique() that a restart keeps", mark, `"lock-" + unique().split("#")[0] + "-"`, true},
		{"the name and the session", mark, `"lock-%s-%d-" % (my.name, session_id())`, false},
		{"the name and unique()", mark, `"lock-" + my.name + unique() + "-"`, false},
		{"the name, but the old znode is deleted", lookup, "    give_up(my)\n    my.node = None\n", false},
		{"the name, but the old znode is left to expire", lookup, "    my.node = None\n", false},
	} {
		t.Run(test.name, func(t *testing.T) {
			code := restartAnswer(t, "name-as-mark")
			if !strings.Contains(code, test.old) {
				t.Fatalf("the answer lacks %q", test.old)
			}
			p, err := fixture.LessonPlan(t, "harden").WithScript("answer.star", strings.Replace(code, test.old, test.new, 1))
			if err == nil {
				p, err = answerPlan(p)
			}
			if err != nil {
				t.Fatal(err)
			}
			out := &LockVerdict{Result: &Result{}}
			notes, err := out.tryRestart(t.Context(), p, Options{MostStates: trialStates})
			if err != nil || (notes != nil) != test.wantNote || (out.Noted() != nil) != test.wantNote {
				t.Errorf("got the notes %q and the error %v, want a note: %v", notes, err, test.wantNote)
			}
		})
	}
}
