package scenarios

import (
	"strings"
	"testing"
)

// A pause of 7 s exceeds the 6 s timeout, but ends before the server's next check.
func TestFailureDetectorExplainsEachPause(t *testing.T) {
	s, err := Lesson("failure-detector")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ pause, answer, want, omit string }{
		{"1s", "present", "back in time", "false alarm"},
		{"7s", "present", "back in time", "false alarm"},
		{"8s", "missing", "false alarm", "back in time"},
		{"1m", "missing", "false alarm", "back in time"},
	} {
		rec := recordScenario(t, s, map[string]string{"pause": c.pause})
		if p := rec.Result.Predictions[0]; p.Answer != c.answer || !strings.Contains(p.Because, "At each check") {
			t.Errorf("pause=%s: got %+v, want the answer %q, explained by the server's checks", c.pause, p, c.answer)
		}
		text := strings.Join(shownNarration(rec), "\n")
		if !strings.Contains(text, c.want) || strings.Contains(text, c.omit) {
			t.Errorf("pause=%s: want %q and not %q in:\n%s", c.pause, c.want, c.omit, text)
		}
	}
}
