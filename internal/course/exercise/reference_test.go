package exercise_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/course/exercise"
	"lockstep/internal/repotest/uitest"
)

func TestSuggestedFunctionsAreInTheReference(t *testing.T) {
	rec := uitest.Record(t, "own-lock")
	needed, others := exercise.Reference(rec)
	reference := strings.Join(slices.Concat(needed, others), "\n")
	advice := regexp.MustCompile(`(?:did you mean|; use) (\w+)`)
	for typed, want := range map[string]string{
		"getChildren": "children", "GetChildren": "children", "get_childs": "children", "listChildren": "children", "ls": "children",
		"getData": "get", "setData": "set", "sessionId": "session_id", "byNumber": "by_number",
		"watchChildren": "watch_children", "watchData": "watch_data", "watchState": "watch_state", "ensurePath": "ensure_path",
		"wallClock": "wall_clock", "clok": "clock", "deadlin": "deadline", "backgroud": "background", "stopp": "stop", "statee": "state",
	} {
		_, err := rec.Plan.WithScript("mine.star", "def release(my): pass\ndef acquire(my):\n    "+typed+"()\n")
		if err == nil {
			t.Fatalf("%s is defined", typed)
		}
		if got := advice.FindStringSubmatch(err.Error()); got == nil || got[1] != want {
			t.Errorf("%s: got %q, want it to suggest %s", typed, exercise.ErrorMessage(err), want)
		}
		if !strings.Contains(reference, "**`"+want+"(") {
			t.Errorf("the reference lacks %s", want)
		}
	}
}
