package parts

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockstep/scenarios"
	"lockstep/tui/look"
)

const answers = "../../check/testdata/exercises/"

const pollingLocks = "../repotest/sweep/testdata/locks/"

func playFinale(t *testing.T, file string) *scenarios.Recording {
	t.Helper()
	lesson, err := scenarios.Lesson("finale")
	if err != nil {
		t.Fatal(err)
	}
	p, err := lesson.Bind(nil)
	if err == nil {
		p, err = p.WithLock(file)
	}
	if err != nil {
		t.Fatal(err)
	}
	rec, err := scenarios.Record(t.Context(), p, 0, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return rec
}

func outcomes(rec *scenarios.Recording) (all []string) {
	for _, p := range rec.Result.Parts {
		all = append(all, p.Outcome)
	}
	return all
}

func TestEveryRightAnswerSurvivesTheFinale(t *testing.T) {
	files, _ := filepath.Glob(answers + "harden.right-*.star")
	if len(files) < 10 {
		t.Fatalf("only %d answers", len(files))
	}
	for _, file := range files {
		rec := playFinale(t, file)
		if want := []string{"survived", "survived", "survived", "write rejected", "survived"}; !slices.Equal(outcomes(rec), want) || !rec.Result.OK() {
			t.Errorf("%s: %q", file, outcomes(rec))
		}
	}
}

func TestFinaleShowsWhereALockFails(t *testing.T) {
	for file, want := range map[string]string{
		answers + "harden.wrong-no-token.star":        "survived, survived, survived, deposit lost, survived",
		answers + "harden.wrong-own-counter.star":     "survived, client failed, not reached",
		answers + "given-up.right-deletes-znode.star": "survived, blocked, not reached",
		"../../lock/recipes/persistent.star":          "blocked, not reached",
		pollingLocks + "poll.star":                    "survived, blocked, not reached",
		pollingLocks + "backoff.star":                 "survived, blocked, not reached",
		pollingLocks + "spin.star":                    "survived, blocked, not reached",
	} {
		rec := playFinale(t, file)
		if got := strings.Join(outcomes(rec), ", "); !strings.HasPrefix(got, want) || rec.Result.OK() || rec.Stopped != nil {
			t.Errorf("%s: %s, stopped by %v; want %s", file, got, rec.Stopped, want)
		}
	}
}

func TestTableFitsItsWidth(t *testing.T) {
	column := ColumnOf(playFinale(t, answers+"harden.wrong-no-token.star"))
	for w := 45; w < 100; w++ {
		lines := NewTable(column, column).Lines(&look.Look{Signs: look.Unicode}, w)
		text := strings.Join(lines, "\n")
		isTooWide := slices.ContainsFunc(lines, func(line string) bool { return look.Width(line) > w })
		if isTooWide || strings.Count(text, "✗ deposit lost") != 2 || w >= 76 && !strings.Contains(text, "280") {
			t.Errorf("at %d cells:\n%s", w, text)
		}
	}
}
