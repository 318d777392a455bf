package scenarios

import (
	"strings"
	"testing"
	"time"

	"lockstep/internal/analysis/story"
	"lockstep/trace"
)

// explainExpiry returns the explanation of the step in which the first session expires.
func explainExpiry(t *testing.T, r *Recording) string {
	t.Helper()
	for _, l := range r.Trace.Summary().Landmarks {
		if l.Kind == trace.ExpiryMark {
			step, c := r.Steps()[r.StepOf(l.Event)], r.Trace.Cursor()
			c.Seek(step.End)
			return step.Explain(story.Of(r.Trace), c)
		}
	}
	t.Fatal("no session expires")
	return ""
}

func TestExpirySaysHowOftenTheServerChecks(t *testing.T) {
	for _, test := range []struct {
		lesson string
		params map[string]string
		want   string
	}{
		{"crash-ephemeral", nil, "checks sessions only every 2 s."},
		{"crash-ephemeral", map[string]string{"tick": "500ms"}, "checks sessions only every 0.5 s."},
		{"session-expiry", map[string]string{"servers": "3", "tick": "3s"}, "checks every 3 s."},
		{"former-session", nil, "checks sessions every 2 s."},
	} {
		if got := explainExpiry(t, recordLesson(t, test.lesson, test.params)); !strings.Contains(got, test.want) {
			t.Errorf("%s with %v: got %q, want %q", test.lesson, test.params, got, test.want)
		}
	}
}

func TestExpiryStatesOnlyAKnownTick(t *testing.T) {
	const unstated = "At the server's next check"
	onExisting := func(isTickKnown bool) func(*Recording) *Recording {
		return func(r *Recording) *Recording {
			r.Plan.existing = &serverTiming{3 * time.Second, 6 * time.Second, isTickKnown}
			return NewRecording(r.Plan, r.Result, r.Trace)
		}
	}
	for name, test := range map[string]struct {
		reopen func(*Recording) *Recording
		want   string
	}{
		"reported":  {onExisting(true), "only every 3 s."},
		"estimated": {onExisting(false), unstated},
		"captured":  {func(r *Recording) *Recording { return FromCapture(r.Trace, 3*time.Second, nil) }, unstated},
	} {
		r := recordLesson(t, "crash-ephemeral", nil)
		r.Trace.Tick = 0
		if got := explainExpiry(t, test.reopen(r)); !strings.Contains(got, test.want) {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}
