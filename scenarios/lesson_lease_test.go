package scenarios

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// nearExpiry holds offsets from the end of a lease. They lie on both sides of a round trip, a sweep of expired keys and a retry.
var nearExpiry = []time.Duration{
	-100 * time.Millisecond, -95 * time.Millisecond, -50 * time.Millisecond, -11 * time.Millisecond, -5 * time.Millisecond,
	0, 50 * time.Millisecond, 100 * time.Millisecond, 200 * time.Millisecond, 250 * time.Millisecond,
}

// checkLeaseLesson runs two editions of a lesson. Both must meet their expectations and accept the number of holders that
// the run had. The second must also show all its text.
func checkLeaseLesson(t *testing.T, name string, values map[string]string) {
	t.Helper()
	for _, edition := range []int{1, 2} {
		s, err := LessonEdition(name, edition)
		if err != nil {
			t.Fatal(err)
		}
		rec := recordScenario(t, s, values)
		for _, e := range rec.Result.Expectations {
			if !e.OK {
				t.Errorf("edition %d, %v: %s: got %v", edition, values, e.Text, e.Got)
			}
		}
		for _, p := range rec.Result.Predictions {
			asksForHolders := !p.Withdrawn && strings.Contains(p.Ask, "How many")
			if asksForHolders && p.Label != fmt.Sprint(rec.Result.MaxHolders) {
				t.Errorf("edition %d, %v: the answer is %s, want %d", edition, values, p.Label, rec.Result.MaxHolders)
			}
		}
		if edition == 1 {
			continue
		}
		for _, n := range rec.Trace.WithdrawnEvents() {
			t.Errorf("%v: withdrawn: %s", values, rec.Trace.Cursor().At(n).Text)
		}
	}
}

func TestWorkThatEndsNearTheExpiry(t *testing.T) {
	for _, lease := range []time.Duration{time.Second, 10 * time.Second} {
		for _, drift := range []int{-50, 0, 100} {
			expiry := lease * 100 / time.Duration(100+drift)
			works := []time.Duration{time.Millisecond, 12 * time.Second, 4 * expiry}
			for _, offset := range nearExpiry {
				works = append(works, expiry+offset, 2*expiry+offset)
			}
			for _, work := range works {
				checkLeaseLesson(t, "redis-lock", map[string]string{"lease": lease.String(), "drift": fmt.Sprint(drift), "work": work.String()})
			}
		}
	}
}

func TestPauseThatEndsNearTheExpiry(t *testing.T) {
	for _, lease := range []time.Duration{time.Second, 1100 * time.Millisecond, 30 * time.Second, 5 * time.Minute} {
		pauses := []time.Duration{0, time.Millisecond, lease / 3, 2 * lease}
		for _, offset := range nearExpiry {
			pauses = append(pauses, lease+offset)
		}
		for _, pause := range pauses {
			checkLeaseLesson(t, "watchdog", map[string]string{"lease": lease.String(), "pause": pause.String()})
		}
	}
}

func TestShortPauseIsDescribedAsHarmless(t *testing.T) {
	rec := recordLesson(t, "watchdog", map[string]string{"pause": "10s"})
	text := rec.Plan.Text + strings.Join(shownNarration(rec), "\n")
	for _, want := range []string{"A shorter pause is harmless", "c1 is still the only holder"} {
		if !strings.Contains(text, want) {
			t.Errorf("want %q in:\n%s", want, text)
		}
	}
}

func TestRedlockWithAnyNumberOfCrashes(t *testing.T) {
	for down := range 6 {
		checkLeaseLesson(t, "redlock", map[string]string{"down": fmt.Sprint(down)})
	}
}
