package simulator

import (
	"os"
	"strings"
	"testing"

	"lockstep/internal/exercise"
)

func TestPassOfHardenStatesItsLimits(t *testing.T) {
	answer, err := os.ReadFile("../../check/testdata/exercises/harden.right-find-without-sync.star")
	if err != nil {
		t.Fatal(err)
	}
	_, v := judge(t, new(Simulator), "lesson=harden", string(answer))
	if v.Result != exercise.Passed || !strings.Contains(v.Cause, "used one server") {
		t.Errorf("got %s, %q; want a pass that says that the search used one server", v.Result, v.Cause)
	}
	if len(v.Notes) != 1 || !strings.Contains(v.Notes[0], "sync()") || v.Board == nil || v.Link == "" {
		t.Errorf("got the notes %q and the link %q, want the note on sync with its run", v.Notes, v.Link)
	}
}
