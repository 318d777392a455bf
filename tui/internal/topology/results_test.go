package topology

import (
	"slices"
	"testing"

	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
)

func TestPictureShowsResults(t *testing.T) {
	for lesson, wants := range map[string][]string{
		"last-check":        {"c1: exists lock-0 → yes"},
		"stale-read":        {"→ yes (zk1, stale)", "has lock-0,1", "deleted on zk3"},
		"write":             {`read "old"`, `read "new"`},
		"missed-change":     {`read "slow"`, `read "faster"`, "earlier notification"},
		"after-expiry":      {"c2's, deleted by c1", "disconnected"},
		"gone-before-watch": {"c2: earlier exists lock-0 (watch) → no"},
		"controller-epoch":  {"→ late reply: BadVersion"},
		"redlock-error":     {"orphaned", "c1 is blocked by the keys", "→ refused (r1 r2 r3 r4)"},
		"barrier":           {"watching", "passed"},
		"semaphore":         {"┆ watches"},
		"foreign-child":     {"c1 has its c1-1, but is still acquiring"},
		"second-try":        {"c1's lock-c1#1-0 still exists"},
		"redis-semaphore":   {`B has its entry in "lock"`},
		"redlock-pause":     {"unread: r5"},
		"finale":            {"═ token …", "REJECTED│"},
	} {
		pictures := picturesOf(t, uitest.Record(t, lesson))
		for _, want := range wants {
			if !anyContains(pictures, want) {
				t.Errorf("%s: no picture has %q", lesson, want)
			}
		}
	}
}

func TestMinorityOfKeysIsNoLock(t *testing.T) {
	rec := uitest.Record(t, "redlock-slow")
	layout, c := scene.NewLayout(rec.Trace), rec.Trace.Cursor()
	for _, step := range rec.Steps() {
		c.Seek(step.End)
		s := layout.At(c, step.From)
		i := slices.IndexFunc(s.Entries, func(e scene.Entry) bool { return e.Label == "c1 on 1/5 masters" })
		if i < 0 || len(s.Entries) < 2 {
			continue
		}
		if s.Entries[i].Timer != nil || len(s.StoredOn) > 0 {
			t.Errorf("timer %v, stored on %v; want neither", s.Entries[i].Timer, s.StoredOn)
		}
		return
	}
	t.Error("no step has keys of both clients")
}

func TestVacancyNamesItsServer(t *testing.T) {
	const want = "no znodes on zk3"
	if !anyContains(picturesOf(t, uitest.RecordEdition(t, "stale-read", 1)), want) {
		t.Errorf("no picture has %q", want)
	}
}
