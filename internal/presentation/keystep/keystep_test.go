package keystep

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

func record(t *testing.T, lesson string, values map[string]string) *scenarios.Recording {
	t.Helper()
	s, err := scenarios.Lesson(lesson)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := s.Bind(values)
	if err != nil {
		t.Fatal(err)
	}
	rec, err := scenarios.Record(t.Context(), plan, 1, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return rec
}

func sceneOf(rec *scenarios.Recording, key Step) *scene.Scene {
	step, cursor := key.Events, rec.Trace.Cursor()
	cursor.Seek(step.End)
	return scene.NewLayout(rec.Trace).At(cursor, step.From)
}

func TestStepShowsTheResult(t *testing.T) {
	for _, c := range []struct {
		lesson         string
		values         map[string]string
		what, headline string
	}{
		{"herd", nil, "4 clients are notified", "No client holds the lock."},
		{"herd", map[string]string{"n": "100"}, "99 clients are notified", "No client holds the lock."},
		{"herd", map[string]string{"n": "1"}, "the lock is held", "c1 holds the lock."},
		{"queue", nil, "only c2 is notified", "c2's lock-1 is first in line"},
		{"crash-ephemeral", nil, "the result", "c2 holds the lock."},
		{"leader-failover", nil, "the result", "c2 holds the lock."},
		{"redis-delete", nil, "the result", "2 HOLDERS"},
		{"session-expiry", nil, "too many holders", "2 HOLDERS: c1 and c2"},
		{"gc-pause", nil, "the result", "No client holds the lock."},
		{"gc-pause", map[string]string{"fenced": "true"}, "the result", "No client holds the lock."},
		{"controller-epoch", nil, "the result", "c1 wrongly thinks"},
		{"two-locks", nil, "the result", "DEADLOCK"},
		{"failover", map[string]string{"service": "database"}, "db crashes", "c1"},
		{"read-write", nil, "the result", "wim holds the write lock."},
	} {
		rec := record(t, c.lesson, c.values)
		key := Of(rec)
		if headline := sceneOf(rec, key).Headline; key.what() != c.what || !strings.Contains(headline, c.headline) {
			t.Errorf("%s %v: %s Its headline is %q; want %q and %q", c.lesson, c.values, key.Caption(), headline, c.what, c.headline)
		}
	}
}

// The first editions have no conclusion that ends them, so the step must be found from their events.
func TestStepShowsTheTerm(t *testing.T) {
	for lesson, want := range map[string]string{
		"redlock-error":    "step 5: 1 client waits",
		"gc-pause":         "money is lost",
		"controller-epoch": "a token is rejected",
		"missed-unlock":    "step 8: 1 client waits",
		"redis-read-write": "step 8: 1 client waits",
		"semaphore":        "step 1: 2 clients share the lock",
		"given-up":         "step 3:",
		"multi-lock":       "step 5: the result",
		"redisson-twice":   "step 2: a nested acquire",
		"write":            "step 3: a server is behind",
	} {
		if got := Of(uitest.RecordEdition(t, lesson, 1)).Caption(); !strings.Contains(got, want) {
			t.Errorf("%s: %s Want %q", lesson, got, want)
		}
	}
}

func TestNoLessonEndsOnAnEmptyPicture(t *testing.T) {
	isBusy := func(c scene.Client) bool { return c.State != scene.Idle && c.State != scene.Completed }
	for _, lesson := range scenarios.Names() {
		rec := record(t, lesson, nil)
		key := Of(rec)
		s := sceneOf(rec, key)
		if len(s.Entries) == 0 && len(s.Writes) == 0 && !slices.ContainsFunc(s.Clients, isBusy) {
			t.Errorf("%s: %s It is empty:\n%s", lesson, key.Caption(), s.Text())
		}
	}
}

func TestEveryReasonIsTranslated(t *testing.T) {
	for _, r := range rules {
		step := Step{Index: 5, reason: r.reason, count: 2}
		english := step.what()
		restore := i18n.Use("zh")
		if !msg.Has(r.reason) || step.what() == english || !strings.Contains(step.Caption(), "第 6 步") {
			t.Errorf("%s: the Chinese caption is %q", r.reason, step.Caption())
		}
		restore()
	}
}
