package check

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/fixture"
	"lockstep/scenarios"
	"lockstep/trace"
)

var ensembleComment = regexp.MustCompile(`(?m)^# On an ensemble: (\S+)$`)

// checkEnsembleNote requires a right answer to get a note on three servers exactly if it has the comment
// "# On an ensemble: CAUSE". The note's run must have three servers and do harm, and its link must replay it.
func checkEnsembleNote(t *testing.T, out *LockVerdict, code string) {
	t.Helper()
	comment := ensembleComment.FindStringSubmatch(code)
	if comment == nil {
		if notes := out.ensembleNotes(); notes != nil {
			t.Errorf("got the notes %q, want none about an ensemble", notes)
		}
		return
	}
	if note := gradeText.T("note." + comment[1]); !slices.Contains(out.Notes, note) {
		t.Fatalf("got the notes %q, want %q", out.Notes, note)
	}
	f := out.ensembleFailures[0]
	if out.newSessionFailure == nil && out.excusedBlock == nil && out.Noted() != f {
		t.Error("the grade shows the run of another note")
	}
	accountRejects := strings.Contains(f.Board().Headline, "rejects")
	if r := f.Run.Result; len(f.Run.Plan.Servers) != 3 || len(r.Waiting) == 0 && !accountRejects {
		t.Errorf("want a run on three servers that blocks or rejects a client; got %v and %+v", f.Run.Plan.Servers, r)
	}
	checkBoard(t, f)
	checkLinkReplays(t, f.Run)
}

// The note advises sync, so the same run must succeed with it. Without it, the run must show the stale read.
func TestSyncPreventsTheStaleRead(t *testing.T) {
	t.Parallel()
	lagFailure := func(answer string) *Counterexample {
		p, err := fixture.LessonPlan(t, "harden").WithScript("answer.star", storedAnswer(t, answer))
		if err != nil {
			t.Fatal(err)
		}
		if _, interrupted, err := runInterruptedWrite(t.Context(), p, 0); err != nil || !interrupted {
			t.Fatalf("%s: no write was interrupted; %v", answer, err)
		}
		f, err := findLagFailure(t.Context(), p)
		if err != nil {
			t.Fatal(err)
		}
		return f
	}
	if f := lagFailure("harden.right-czxid"); f != nil {
		t.Errorf("with sync: %s", f.Board().Headline)
	}
	f := lagFailure("harden.right-find-without-sync")
	if f == nil {
		t.Fatal("without sync, no run fails")
	}
	var log []string
	for _, e := range f.Board().Log {
		log = append(log, e.Text)
	}
	missesOwnZnode := regexp.MustCompile(`(?s)c1 reconnects.*c1 lists the children: none.*c1 watches lock-c1#1-0`)
	if text := strings.Join(log, "\n"); !missesOwnZnode.MatchString(text) {
		t.Errorf("c1 does not miss its first znode:\n%s", text)
	}
}

// A scenario that does not use the grader confirms its verdict on a token that falls after an election.
func TestScenarioConfirmsTheFallenToken(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("testdata/ensemble/low32.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for answer, wantRejected := range map[string]bool{"harden.wrong-zxid-low32": true, "harden.right-czxid": false} {
		s, err := scenarios.Parse("low32.yaml", text)
		if err != nil {
			t.Fatal(err)
		}
		p, err := mustBind(t, s, 0).WithScript("answer.star", storedAnswer(t, answer))
		if err != nil {
			t.Fatal(err)
		}
		run, err := scenarios.Record(t.Context(), p, 0, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		rejection := lastEvent(run.Trace, func(_ *trace.Cursor, e *trace.Event) bool {
			return e.Kind == trace.Send && e.Msg.Class == trace.Accessed && e.Msg.Err != "" && run.Trace.Name(e.Peer) == "c3"
		})
		if rejected := rejection < run.Trace.Len(); rejected != wantRejected {
			t.Errorf("%s: the account rejects c3 after the election: %v, want %v", answer, rejected, wantRejected)
		}
	}
}
