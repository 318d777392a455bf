package simulator

import (
	"os"
	"strings"
	"testing"

	"lockstep/internal/course/exercise"
	"lockstep/internal/repotest/fixture"
)

func TestPassOfHardenStatesItsLimits(t *testing.T) {
	answer, err := os.ReadFile("../../check/testdata/exercises/harden.right-find-without-sync.star")
	if err != nil {
		t.Fatal(err)
	}
	_, v := judge(t, new(Simulator), "lesson=harden", string(answer))
	if v.Result != exercise.Passed || len(v.Notes) != 2 || !strings.Contains(v.Notes[0], "new session") || v.Board == nil {
		t.Errorf("got %s with the notes %q, want a pass and the note on a new session with its run", v.Result, v.Notes)
	}

	_, v = judge(t, new(Simulator), "lesson=harden", fixture.NoticeLostZnode(string(answer)))
	if v.Result != exercise.Passed || !strings.Contains(v.Cause, "used one server") {
		t.Errorf("got %s, %q; want a pass that says that the search used one server", v.Result, v.Cause)
	}
	if len(v.Notes) != 1 || !strings.Contains(v.Notes[0], "sync()") || v.Board == nil || v.Link == "" {
		t.Errorf("got the notes %q and the link %q, want the note on sync with its run", v.Notes, v.Link)
	}
}
