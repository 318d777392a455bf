package status_test

import (
	"slices"
	"testing"

	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/view"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

const checkThenCreate = `lock: |
  def acquire(my):
      while exists("lock"):
          pause(100)
      create("lock", EPHEMERAL)

  def release(my):
      delete("lock")
`

// Each case gives a kind that the second client must have with respect to a lock at some event, and one that it must never have.
func TestNeverHeldReleasedAndLostDiffer(t *testing.T) {
	for name, c := range map[string]struct {
		scenario, lock string
		want, never    status.Kind
	}{
		"never held": {checkThenCreate + "processes: 2\njob: {hold: 5s}\nscript: [start: all, wait: 1s]", "/lock", status.Early, status.Stale},
		"released": {`lock: queue
locks: [a, b]
processes: {c1: [wait: 1s], c2: [acquire: a, acquire: b, release: b, hold: 1s, release: a]}
script: [start: all, until: ended]`, "/lock/b", status.Releasing, status.Lost},
		"expired": {"lock: queue\nprocesses: 2\nscript: [start: c2, until: c2 holds, pause: c2, wait: 20s]", "/lock", status.Stale, status.Early},
		"deleted": {"lock: herd\nprocesses: {c1: [wait: 1s, delete: /lock/lock-node], c2: [acquire, hold: 5s]}\nscript: [start: all, wait: 2s]",
			"/lock", status.Stale, status.Early},
	} {
		s, err := scenarios.Parse("mine.yaml", []byte("title: T\nchapter: C\ngoal: G\n"+c.scenario))
		if err != nil {
			t.Fatal(err)
		}
		var kinds []status.Kind
		cursor := uitest.RecordScenario(t, s).Trace.Cursor()
		for _, ok := cursor.Next(); ok; _, ok = cursor.Next() {
			kinds = append(kinds, status.All(cursor, view.At(cursor).Only(c.lock))[1].Kind)
		}
		if !slices.Contains(kinds, c.want) || slices.Contains(kinds, c.never) {
			t.Errorf("%s: c2 has the kinds %v, want %v and never %v", name, slices.Compact(kinds), c.want, c.never)
		}
	}
}
