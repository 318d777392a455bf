package sweep

import (
	"regexp"
	"strings"
	"testing"

	"lockstep/internal/fact"
)

// Each scenario in testdata/cases was once explained wrongly. TestSweep audits it, and this test checks its wording.
func TestMisexplainedScenarios(t *testing.T) {
	for _, test := range []struct {
		file        string
		want, wrong string // patterns for the narration of the whole run, which has one line for each step
	}{
		{"slow-connect", `c2 gave up on a connection attempt after 1 s, but a round trip takes at least 2 s`, `(?s)c2's session expires|gave up on a.*gave up on a`},
		{"persistent-expiry", `Its znode is persistent, so it still exists`, `lost the lock|not protected`},
		{"lost-update-untold", `fast adds 20 .* overwrites slow's deposit of 50 and third's deposit of 20`, `slow also takes part`},
		{"release-untold", `c1 (releases|starts to release|tries to release)`, `c1 also takes part`},
		{"dead-leader-elected", `zk2 becomes the leader`, `zk2 (down|crashes).*zk2 becomes the leader`},
		{"no-quorum", `No new write can commit`, `No requests are served.*reconnect`},
		{"redis-split", `still uses? r1`, `appears to be free`},
		{"timer-restart", `restart at 31\.\d+ s started c1's 6 s timeout over`, `The 6 s timeout has elapsed`},
	} {
		t.Run(test.file, func(t *testing.T) {
			d := show(recordLesson(t, "testdata/cases/"+test.file+".yaml"), "")
			var text strings.Builder
			for _, s := range d.steps {
				text.WriteString(s.narration + "\n")
			}
			if !regexp.MustCompile(test.want).MatchString(text.String()) || regexp.MustCompile(test.wrong).MatchString(text.String()) {
				t.Errorf("want %q and not %q in:\n%s", test.want, test.wrong, &text)
			}
		})
	}
}

// Links refer to the step of each unused session's expiry, so those steps remain. Only one of them gives the cause.
func TestSlowConnectionIsExplainedOnce(t *testing.T) {
	count := map[*fact.Kind]int{}
	for _, s := range show(recordLesson(t, "testdata/cases/slow-connect.yaml"), "").steps {
		for _, f := range s.selected {
			count[f.Kind.General()]++
		}
	}
	if count[fact.ConnectsTooSlowly] != 1 || count[fact.SessionEnded] != 0 {
		t.Errorf("the cause is told %d times, and %d sessions in use expire; want 1 and 0", count[fact.ConnectsTooSlowly], count[fact.SessionEnded])
	}
}
