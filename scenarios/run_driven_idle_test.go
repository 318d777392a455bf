package scenarios

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/record/usermove"
	"lockstep/trace"
)

// driveLesson makes moves in a lesson: the first after a step, which counts from 1, and the others once the run is idle.
func driveLesson(t *testing.T, lesson string, values map[string]string, step int, moves ...string) *Recording {
	t.Helper()
	r := recordLesson(t, lesson, values)
	return driveFrom(t, r, r.Steps()[step-1].End, moves...)
}

func countExpiries(r *Recording) (n int) {
	for _, l := range r.Trace.Summary().Landmarks {
		if l.Kind == trace.ExpiryMark {
			n++
		}
	}
	return n
}

func TestLeaseExpiresOnlyForAReason(t *testing.T) {
	for _, c := range []struct {
		lesson     string
		step       int
		moves      []string
		acquired   int
		hasExpired bool
	}{
		{"redis-lock", 3, []string{"wait 3s"}, 1, false},
		{"redis-lock", 3, []string{"release c1"}, 2, false},
		{"redis-lock", 3, []string{"crash c2"}, 1, false},
		{"redis-lock", 3, []string{"wait 6s", "wait 6s"}, 2, true},
		{"redis-lock", 3, []string{"crash c1"}, 2, true},
		{"redis-lock", 3, []string{"pause c1"}, 2, true},
		{"redis-lock", 3, []string{"cut c1"}, 2, true},
		{"redis-lock", 3, []string{"jump clock redis by 10s"}, 2, true},
		{"redlock", 5, []string{"wait 1s"}, 1, false},
	} {
		t.Run(c.lesson+" "+strings.Join(c.moves, ", "), func(t *testing.T) {
			r := driveLesson(t, c.lesson, nil, c.step, c.moves...)
			if len(r.Result.Acquired) != c.acquired || (countExpiries(r) > 0) != c.hasExpired {
				t.Errorf("acquired by %q, with %d expiries", r.Result.Acquired, countExpiries(r))
			}
			if text := usermove.IdleText(r.Trace); !strings.Contains(text, "No lease expires before your next move") {
				t.Errorf("when idle: %s", text)
			}
			var file bytes.Buffer
			if err := r.Save(&file); err != nil {
				t.Fatal(err)
			}
			saved := mustRecord(t, mustBind(t, mustParse(t, file.String()), nil))
			if at, differ := trace.Difference(r.Trace, saved.Trace); differ {
				t.Errorf("the saved scenario differs at event %d", at)
			}
		})
	}
}

// stepEnd returns the time at the end of step i, which counts from 0.
func stepEnd(r *Recording, i int) time.Duration { return r.timeAt(r.Steps()[i].End - 1).Sub(0) }

func TestIdlePointDoesNotSkipRetries(t *testing.T) {
	r := driveLesson(t, "table", nil, 3, "wait 3s")
	if end := stepEnd(r, len(r.Steps())-1); end > 4*time.Second {
		t.Errorf("the run is idle at %v after a wait of 3s", end)
	}
}

func TestCrashStepEndsBeforeAnEnsembleProposesTheExpiry(t *testing.T) {
	r := driveLesson(t, "queue", map[string]string{"servers": "3"}, 5, "crash c2")
	if end := stepEnd(r, r.StepOf(r.Moves[0].At)); end > time.Second {
		t.Errorf("the step of the crash ends at %v", end)
	}
}

func TestNewClientDoesNotAwaitAnOrder(t *testing.T) {
	if r := driveLesson(t, "orphan", nil, 3, "start c2"); !slices.Contains(r.Result.Waiting, "c2") {
		t.Errorf("waiting: %q, want c2 among them", r.Result.Waiting)
	}
}

func TestOperatorNeedsAServer(t *testing.T) {
	r := driveLesson(t, "queue", nil, 5, "crash zk")
	if names := optionNames(mustOptions(t, r, restingAt(r)).Acts); strings.Contains(names, "delete") || !strings.Contains(names, "wait") {
		t.Errorf("acts without a server: %s", names)
	}
}

func TestSavedRunDropsAnOpenQuestion(t *testing.T) {
	r := driveLesson(t, "queue", nil, 6, "give up c2", "release c1")
	var file bytes.Buffer
	if err := r.Save(&file); err != nil {
		t.Fatal(err)
	}
	if len(r.Questions) != 1 || strings.Contains(file.String(), "predict:") {
		t.Errorf("%d questions were asked, and the file is:\n%s", len(r.Questions), &file)
	}
}

func TestIdlePointShowsARefusedRenewal(t *testing.T) {
	lesson := recordLesson(t, "watchdog", nil)
	resumed, _ := lesson.PlayedEvents() // the lesson ends just after c1 has resumed
	r := driveFrom(t, lesson, resumed, "release c2")
	if text := explanations(r); !strings.Contains(text, "c1 cannot renew its lease") {
		t.Errorf("the refusal is not told:\n%s", text)
	}
}
