package backend_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/backend"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/tracelaws"
	"lockstep/realzk"
	"lockstep/realzk/ensemble"
	"lockstep/scenarios"
	"lockstep/trace"
)

// liveTimeout bounds the polling loops in this file. It is far longer than they need, even on a busy machine.
const liveTimeout = 2 * time.Minute

// These tests share a server, on which each run has a znode of its own.
func TestRunsOnRealServer(t *testing.T) {
	e := testserver.ZooKeeper(t, ensemble.Config{Servers: 1, TickTime: 500 * time.Millisecond})
	t.Run("LiveSnapshotsArePrefixes", func(t *testing.T) { testLiveSnapshotsArePrefixes(t, e) })
	t.Run("LiveStop", func(t *testing.T) { testLiveStop(t, e) })
	t.Run("LiveQuestions", func(t *testing.T) { testLiveQuestions(t, e) })
	t.Run("ServerReportsInTrace", func(t *testing.T) { testServerReportsInTrace(t, e) })
	t.Run("GiveUpOnRealServers", func(t *testing.T) { testGiveUpOnRealServers(t, e) })
	t.Run("SavedRealRun", func(t *testing.T) { testSavedRealRun(t, e) })
}

// A run on real servers can be observed while it runs. Each snapshot is a prefix of the complete run.
func testLiveSnapshotsArePrefixes(t *testing.T, e *ensemble.Ensemble) {
	p := bindLesson(t, "queue", map[string]string{"n": "5"})
	w := newRealBackend(t, p, e)
	live := scenarios.RunInBackground(t.Context(), p, w, 1)
	defer live.Stop()
	timeout := time.After(liveTimeout)
	var snapshots []*scenarios.Recording
	for over := false; !over; {
		var err error
		var rec *scenarios.Recording
		if rec, over, err = live.Look(); err != nil {
			t.Fatal(err)
		}
		if len(snapshots) == 0 || snapshots[len(snapshots)-1] != rec {
			snapshots = append(snapshots, rec)
		}
		select {
		case <-live.Done():
		case <-timeout:
			t.Fatalf("the run has not ended after %v", liveTimeout)
		case <-time.After(5 * time.Millisecond):
		}
	}
	final := snapshots[len(snapshots)-1]
	if !final.Result.OK() || len(final.Questions) != 1 || final.Questions[0].Answer != "c2" {
		t.Errorf("the whole run: %+v, %+v", final.Result.Expectations, final.Questions)
	}
	for _, snapshot := range snapshots {
		n := snapshot.Trace.Len()
		if n > final.Trace.Len() {
			t.Fatalf("a snapshot has %d events, the whole run %d", n, final.Trace.Len())
		}
		for i := range n {
			a, b := snapshot.Trace.Cursor().At(i), final.Trace.Cursor().At(i)
			if a.At != b.At || a.Kind != b.Kind || a.Msg != b.Msg {
				t.Fatalf("event %d: got %+v in a snapshot, want %+v", i, a, b)
			}
		}
		if snapshot.CheckEditable() == nil {
			t.Error("a run on real servers is not read-only")
		}
	}
	t.Logf("%d snapshots of %d events", len(snapshots), final.Trace.Len())
}

// An interrupted run keeps its events so far and reports the interruption.
func testLiveStop(t *testing.T, e *ensemble.Ensemble) {
	// The long wait ensures that the run cannot end before it is stopped.
	const src = "title: T\nchapter: C\ngoal: G\nlock: queue\nprocesses: 1\nscript: [start: c1, until: c1 holds, wait: 1h]\n"
	p := fixture.Plan(t, src)
	live := scenarios.RunInBackground(t.Context(), p, newRealBackend(t, p, e), 1)
	defer live.Stop()
	for deadline := time.Now().Add(liveTimeout); ; time.Sleep(time.Millisecond) {
		rec, over, err := live.Look()
		if len(rec.Trace.Summary().Acquired) > 0 {
			break
		}
		if over || time.Now().After(deadline) {
			t.Fatalf("c1 did not acquire the lock: over %v, error %v", over, err)
		}
	}
	live.Stop()
	rec, over, err := live.Look()
	if !over || !errors.Is(err, context.Canceled) || !errors.Is(rec.Stopped, context.Canceled) || rec.Trace.Len() == 0 {
		t.Errorf("over %v, error %v, stopped %v, %d events", over, err, rec.Stopped, rec.Trace.Len())
	}
	if text := rec.Stopped.Error(); text != "the run was interrupted" {
		t.Error(text)
	}
	if again, _, _ := live.Look(); again != rec {
		t.Error("got a new snapshot although no event occurred")
	}
}

// A snapshot has the questions so far, and only the answers that the run has revealed.
func testLiveQuestions(t *testing.T, e *ensemble.Ensemble) {
	p := fixture.Plan(t, `
title: T
lock: queue
processes: 2
script:
  - predict: {ask: "Who is first?", choices: [c1, c2], answer: = next_holder}
  - start: c1
  - until: c1 holds
  - conclude: c1 is first.
  - crash: c1
  - predict: {ask: "Who is next?", choices: [c1, c2], answer: = next_holder}
  - wait: 1h
`)
	live := scenarios.RunInBackground(t.Context(), p, newRealBackend(t, p, e), 1)
	defer live.Stop()
	var rec *scenarios.Recording
	tier.Eventually(t, "both questions", func() bool {
		rec, _, _ = live.Look()
		return len(rec.Questions) == 2
	})
	var answered []int
	for _, step := range rec.Steps() {
		answered = append(answered, step.Answers...)
	}
	if rec.Questions[0].Answer != "c1" || rec.Questions[1].Withdrawn || !slices.Equal(answered, []int{0}) {
		t.Errorf("the questions are %+v, and the steps answer %v", rec.Questions, answered)
	}

	c := rec.Trace.Cursor()
	c.Seek(rec.Questions[1].Event)
	if headline := scene.NewLayout(rec.Trace).At(c, 0).Headline; !strings.Contains(headline, "Its session times out in") {
		t.Errorf("the headline %q does not count down the timeout; the real server's tick is not known", headline)
	}

	live.Stop()
	rec, _, _ = live.Look()
	if rec.Questions[0].Withdrawn || !rec.Questions[1].Withdrawn {
		t.Errorf("after an interruption, the questions are %+v, want only the open one withdrawn", rec.Questions)
	}
}

func bindLesson(t *testing.T, lesson string, values map[string]string) *scenarios.Plan {
	t.Helper()
	s, err := scenarios.Lesson(lesson)
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(values)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func newRealBackend(t *testing.T, p *scenarios.Plan, e *ensemble.Ensemble) *realzk.World {
	t.Helper()
	cfg := backend.ZooKeeperConfig(p.Setup(1, true), e.Addrs())
	cfg.Ask = true
	w, err := realzk.New(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := w.Close(); err != nil {
			t.Error(err)
		}
		tracelaws.Assert(t, w.Trace())
	})
	return w
}

// The servers' status reports appear in the trace without counting as lock traffic.
func testServerReportsInTrace(t *testing.T, e *ensemble.Ensemble) {
	p := bindLesson(t, "queue", map[string]string{"n": "2"})
	w := newRealBackend(t, p, e)
	result, err := scenarios.Run(t.Context(), p, w, 1)
	if err != nil || !result.OK() {
		t.Fatal(err, result)
	}
	deadline := time.Now().Add(liveTimeout)
	for c := w.Trace().Cursor(); ; {
		event, ok := c.Next()
		if !ok {
			if time.Now().After(deadline) {
				t.Fatal("no server report in the trace")
			}
			if err := w.RunFor(t.Context(), 100*time.Millisecond); err != nil {
				t.Fatal(err)
			}
			continue
		}
		if event.Work.Kind == trace.Reports {
			if mode := c.State().ServerStatuses[event.Node].Mode; mode != trace.StandaloneMode {
				t.Errorf("got mode %v, want standalone", mode)
			}
			return
		}
	}
}
