package sweep

import (
	"testing"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/repotest/fixture"
)

// On a real clock, a client that reacts to a reply also acts later than the reply arrived.
func TestTimeoutsOnRealClock(t *testing.T) {
	for lesson, want := range map[string]int{"given-up": 1, "missed-unlock": 0, "queue": 0} {
		run := fixture.OpenRealTrace(t, lesson).Trace
		end := run.Cursor()
		end.Seek(run.Len())
		got := 0
		for _, f := range fact.Step(end, 0, 0, nil) {
			if f.Kind == fact.WaitTimesOut {
				got++
			}
		}
		if got != want {
			t.Errorf("%s: %d waits time out, want %d", lesson, got, want)
		}
	}
}
