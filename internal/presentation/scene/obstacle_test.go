package scene_test

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

func TestCaptionNamesWhatBlocksWaiters(t *testing.T) {
	for _, c := range []struct {
		lesson string
		faults []string
		want   string
	}{
		{"herd", []string{"drop reply c2"}, "c2 failed, but its open session keeps znode lock-node, which blocks c3, c4 and c5."},
		{"crash-persistent", []string{"close c1"}, "c1 has stopped, but its znode lock-node still blocks c2, c3 and c4."},
		{"queue", []string{"crash zk"}, "c2, c3, c4 and c5 are waiting, and zk is unavailable."},
		{"redis-lock", []string{"pause redis"}, "c3 is waiting, and redis is unavailable."},
		{"leader-failover", []string{"crash zk1", "crash zk2"}, "5 clients are waiting, and there is no quorum."},
	} {
		rec := uitest.Record(t, c.lesson)
		moves := make([]scenarios.Move, len(c.faults))
		for i, text := range c.faults {
			f, err := fault.Read(text)
			if err != nil {
				t.Fatal(err)
			}
			moves[i] = scenarios.FaultAt(rec.Questions[0].Event, scenarios.LastingFaultMove, f)
		}
		branch, err := scenarios.Record(t.Context(), rec.Plan, rec.Seed, moves, nil)
		if err != nil {
			t.Fatal(err)
		}
		var captions []string
		eachStep(branch, func(_ scenarios.Step, _ *trace.Cursor, s *scene.Scene) {
			captions = append(captions, s.Headline, s.Outlook)
		})
		if !slices.Contains(captions, c.want) {
			t.Errorf("%s, %v: no step has the caption %q: %q", c.lesson, c.faults, c.want, captions)
		}
		for pair := range slices.Chunk(captions, 2) {
			if pair[0] == pair[1] {
				t.Errorf("%s, %v: the outlook repeats the headline %q", c.lesson, c.faults, pair[0])
			}
		}
	}
}

// The outlook of a deadlock names the waiters only if the headline does not name them all.
func TestOutlookDoesNotRepeatDeadlock(t *testing.T) {
	const ring = `title: T
chapter: C
goal: G
lock: queue
locks: [left, right]
script: [start: c1, until: settled, start: c2, until: settled, go on: c1, go on: c2, until: settled, start: all, until: settled, say: Stuck.]
processes:
  c1: [acquire: left, hold, acquire: right, release: right, release: left]
  c2: [acquire: right, hold, acquire: left, release: left, release: right]
`
	for bystander, want := range map[string]string{"": "", "  c3: [acquire: left, release: left]": "c1, c2 and c3 are waiting."} {
		s, err := scenarios.Parse("ring.yaml", []byte(ring+bystander))
		if err != nil {
			t.Fatal(err)
		}
		scenes := scenesOf(uitest.RecordScenario(t, s))
		last := scenes[len(scenes)-1]
		if last.Headline != "DEADLOCK: c1 and c2 are waiting for each other." || last.Outlook != want {
			t.Errorf("got the headline %q and the outlook %q, want a deadlock and %q", last.Headline, last.Outlook, want)
		}
	}
}

func TestWatchOnDeletedZnodeIsAnAlarm(t *testing.T) {
	scenes := scenesOf(uitest.Record(t, "gone-before-watch"))
	last := scenes[len(scenes)-1]
	if want := "No holder, but c2 waits for lock-0, which does not exist."; last.Headline != want || !last.Alarm {
		t.Errorf("got the headline %q with alarm %v, want the alarm %q", last.Headline, last.Alarm, want)
	}
}

func TestCrashHeadlineNamesOtherHolders(t *testing.T) {
	s, err := scenarios.Parse("permits.yaml", []byte(`{title: T, chapter: C, goal: G, lock: semaphore, processes: 3, job: {hold: 10s},
  script: [start: all, wait: 1s, crash: c1, wait: 1s, say: Crashed.]}`))
	if err != nil {
		t.Fatal(err)
	}
	scenes := scenesOf(uitest.RecordScenario(t, s))
	i := slices.IndexFunc(scenes, func(s *scene.Scene) bool { return strings.HasPrefix(s.Outlook, "c1 has crashed.") })
	if i < 0 || scenes[i].Headline != "c2 holds 1 of 2 permits." {
		t.Errorf("no step names both the holder c2 and the crash of c1 (the crash is in step %d)", i)
	}
}
