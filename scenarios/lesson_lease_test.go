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

// checkLeaseLesson checks that a lesson meets its expectations and shows all its text.
func checkLeaseLesson(t *testing.T, name string, values map[string]string) {
	t.Helper()
	rec := recordLesson(t, name, values)
	if !rec.Result.OK() {
		t.Errorf("%v: %+v", values, rec.Result.Expectations)
	}
	for _, n := range rec.Trace.WithdrawnEvents() {
		t.Errorf("%v: withdrawn: %s", values, rec.Trace.Cursor().At(n).Text)
	}
}

// runFirstEdition runs the first edition of a lesson.
func runFirstEdition(t *testing.T, name string, values map[string]string) *Recording {
	t.Helper()
	s, err := LessonEdition(name, 1)
	if err != nil {
		t.Fatal(err)
	}
	return recordScenario(t, s, values)
}

func TestAnswerCountsHoldersDuringTheWork(t *testing.T) {
	for _, c := range []struct{ work, drift, want string }{
		{"10s", "0", "1"},
		{"12s", "0", "2"},
		{"30s", "0", "3"},
		{"12s", "50", "2"},
		{"12s", "-50", "when the key expires"}, // c1 finishes in time, so the lesson asks about a crash
	} {
		values := map[string]string{"work": c.work, "drift": c.drift}
		if p := recordLesson(t, "redis-lock", values).Result.Predictions[0]; p.Withdrawn || p.Label != c.want {
			t.Errorf("%v: got %+v, want %s", values, p, c.want)
		}
		if p := runFirstEdition(t, "redis-lock", values).Result.Predictions[0]; !p.Withdrawn && p.Label != c.want {
			t.Errorf("%v: the first edition answers %s, want %s or no question", values, p.Label, c.want)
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
			values := map[string]string{"lease": lease.String(), "pause": pause.String()}
			checkLeaseLesson(t, "watchdog", values)
			if r := runFirstEdition(t, "watchdog", values).Result; !r.OK() {
				t.Errorf("%v: first edition: %+v", values, r.Expectations)
			}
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
