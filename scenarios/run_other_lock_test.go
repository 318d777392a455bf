package scenarios

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"lockstep/internal/analysis/findings"
	"lockstep/trace"
)

func openWithLock(t *testing.T, link, lock string) *Recording {
	t.Helper()
	rec, _, err := OpenLink(t.Context(), link, nil)
	if err == nil {
		rec, err = rec.WithOtherLock(t.Context(), lock, nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	return rec
}

// checkOtherLockReplays checks that the link, the trace file and the saved scenario of a run all reproduce it.
func checkOtherLockReplays(t *testing.T, rec *Recording) {
	t.Helper()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	link, err := rec.Link(0)
	check(err)
	linked, _, err := OpenLink(t.Context(), link, nil)
	check(err)
	var file bytes.Buffer
	check(rec.SaveTrace(&file))
	opened, err := OpenTrace(&file)
	check(err)
	check(opened.ensureReplayed(t.Context(), nil))
	_, plan, err := rec.savedScenario("saved.yaml")
	check(err)
	saved, err := Record(t.Context(), plan, 0, nil, nil)
	check(err)
	for name, other := range map[string]*Recording{"link": linked, "trace": opened, "scenario": saved} {
		if at, differs := trace.BehaviorDifference(rec.Trace, other.Trace); differs {
			t.Errorf("the %s differs at event %d", name, at)
		}
	}
	for _, other := range []*Recording{linked, opened} {
		if got, want := other.Findings().Ending.Kind, rec.Findings().Ending.Kind; got != want {
			t.Errorf("a copy ends as %s, want %s", got, want)
		}
	}
}

func TestOtherLockEndings(t *testing.T) {
	for _, c := range []struct {
		link, lock string
		want       findings.EndingKind
	}{
		{"lesson=crash-persistent", "queue", findings.Recovered},
		{"lesson=crash-ephemeral", "persistent", findings.Blocked},
		{"lesson=crash-ephemeral,lock=persistent", "queue-short", findings.Recovered},
		{"lesson=queue", "persistent", findings.Recovered},
		{"lesson=queue,move=57+do+crash+c1", "persistent", findings.Blocked},
		{"lesson=queue,move=57+inject+crash+c1", "persistent", findings.Blocked},
		{"lesson=queue,move=57+do+crash+c1", "herd", findings.Recovered},
		{"lesson=redis-read-write", "redis", findings.Recovered}, // the script waits for a second reader
		{"lesson=redis-delete", "redis", findings.Unsafe},        // the script intends the expiry
		{"lesson=watchdog", "redis", findings.Unsafe},            // the holder works for longer than its lease
	} {
		t.Run(c.link+"/"+c.lock, func(t *testing.T) {
			rec := openWithLock(t, c.link, c.lock)
			if got := rec.Findings().Ending.Kind; got != c.want {
				t.Errorf("ending = %s, want %s", got, c.want)
			}
			if rec.Plan.Text != "" || rec.Plan.Card.Term != "" || len(rec.Questions)+len(rec.Result.Expectations) > 0 {
				t.Error("the run has the lesson's text, card, questions or expectations")
			}
			checkOtherLockReplays(t, rec)
		})
	}
}

func TestOtherLockFileWithBuiltinName(t *testing.T) {
	file := filepath.Join(t.TempDir(), "queue.star")
	if err := os.WriteFile(file, []byte("def acquire(my):\n    pass\ndef release(my):\n    pass\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	rec := openWithLock(t, "lesson=queue", file)
	if got := rec.Findings().Ending.Kind; got != findings.Unsafe || rec.Plan.LockFile() != file {
		t.Errorf("ending = %s with the file %q, want unsafe with %q", got, rec.Plan.LockFile(), file)
	}
	checkOtherLockReplays(t, rec)
}

func TestOtherLockCanBeEdited(t *testing.T) {
	rec := openWithLock(t, "lesson=crash-ephemeral", "persistent")
	plan, err := rec.Plan.WithScript("mine.star", rec.Origin().Plan.Recipe.Inlined())
	if err == nil {
		rec, _, err = rec.WithPlan(t.Context(), plan, nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	if got := rec.Findings().Ending.Kind; got != findings.Recovered {
		t.Errorf("ending = %s, want recovered", got)
	}
	checkOtherLockReplays(t, rec)
}

func TestOtherLockKeepsEachMove(t *testing.T) {
	rec, _, err := OpenLink(t.Context(), "lesson=queue,move=57+do+pause+c1", nil)
	for _, text := range []string{"crash c3", "resume c1"} {
		if err != nil {
			t.Fatal(err)
		}
		var move Move
		if move, err = parseDrivingMove(rec.FinishMove().At, text); err == nil {
			rec, err = rec.Branch(t.Context(), move, nil)
		}
	}
	if err == nil {
		rec, err = rec.WithOtherLock(t.Context(), "herd", nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, m := range rec.Moves {
		got = append(got, m.String())
	}
	if want := []string{"pause c1", "crash c3", "resume c1", "finish"}; !slices.Equal(got, want) {
		t.Errorf("moves = %q, want %q", got, want)
	}
}
