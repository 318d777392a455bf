package tui

import (
	"context"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/backend"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/uitest"
	"lockstep/realzk"
	"lockstep/realzk/ensemble"
	"lockstep/scenarios"
)

const pacedLesson = `
title: Paced
lock: queue
processes: 3
world: {timeout: 40s}
script:
  - start: c1
  - until: settled
  - start: c2
  - until: settled
  - wait: 1s
  - say: Two clients want the lock.
  - predict: {ask: "Who is next?", choices: [c2, c3], answer: = next_holder, because: It came first.}
  - wait: 1s
  - release: c1
  - until: settled
  - start: c3
  - until: settled
  - say: A third client waits.
  - wait: 1s
  - conclude: The queue is fair.
  - wait: 1s
  - repeat: 2
    do: [release: holder, until: settled]
`

// A pacedWorld calls onWait in place of each "wait" step.
type pacedWorld struct {
	*realzk.World
	onWait func()
}

func (w pacedWorld) RunFor(context.Context, time.Duration) error {
	w.onWait()
	return nil
}

// recordSnapshots runs pacedLesson on a real server. It returns a snapshot from each "wait" step, and the complete run.
func recordSnapshots(t *testing.T) (snapshots []*scenarios.Recording) {
	e := testserver.ZooKeeper(t, ensemble.Config{Servers: 1, TickTime: 2 * time.Second})
	s, err := scenarios.Parse("paced.yaml", []byte(pacedLesson))
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	w, err := realzk.New(t.Context(), backend.ZooKeeperConfig(p.Setup(1, true), e.Addrs()))
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	var live *scenarios.BackgroundRun
	started := make(chan struct{})
	look := func() {
		<-started
		rec, _, err := live.Look()
		if err != nil {
			t.Error(err)
		}
		snapshots = append(snapshots, rec)
	}
	live = scenarios.RunInBackground(t.Context(), p, pacedWorld{w, look}, 1)
	close(started)
	receive(t, "the run to end", live.Done())
	look()
	return snapshots
}

// A replayedRun is a [LiveRun] whose present is the first of its snapshots.
type replayedRun struct {
	*driver
	snapshots []*scenarios.Recording
}

func watchSnapshots(t *testing.T, snapshots []*scenarios.Recording) *replayedRun {
	r := &replayedRun{snapshots: snapshots}
	r.driver = &driver{t, Watch(t.Context(), r, Options{}), false}
	r.send(tea.WindowSizeMsg{Width: 160, Height: 40})
	return r
}

func (r *replayedRun) Look() (*scenarios.Recording, bool, error) {
	return r.snapshots[0], len(r.snapshots) == 1, nil
}

func (r *replayedRun) shows(text string) bool { return strings.Contains(uitest.Plain(r.View()), text) }

// grow moves to the next snapshot, and checks the screen.
func (r *replayedRun) grow(want ...string) {
	r.Helper()
	r.snapshots = r.snapshots[1:]
	r.App.Update(refreshMsg{r.top().(*livePlayer)})
	for _, text := range want {
		if !r.shows(text) {
			r.Fatalf("there is no %q:\n%s", text, uitest.Plain(r.View()))
		}
	}
}

// stepTo advances until the screen has the wanted text. No screen before that may have the premature text.
func (r *replayedRun) stepTo(want, premature string) {
	r.Helper()
	for steps := 0; !r.shows(want); steps++ {
		if steps > 20 || r.shows(premature) {
			r.Fatalf("there is no %q before %q:\n%s", want, premature, uitest.Plain(r.View()))
		}
		r.press("right")
	}
}

func TestRealLesson(t *testing.T) {
	const feedback = "It came first."
	snapshots := recordSnapshots(t)
	t.Run("slow reader", func(t *testing.T) {
		r := watchSnapshots(t, snapshots)
		for range snapshots[1:] {
			r.grow("step 1/", "Two clients want the lock.")
		}
		r.press("right", "Who is next?")
		r.press("enter")
		r.stepTo(feedback, "A third client waits.")
	})
	t.Run("fast reader", func(t *testing.T) {
		r := watchSnapshots(t, snapshots)
		r.press("right", "step 1/1", "still in progress")
		r.grow("step 1/", "Two clients want the lock.")
		r.press("right", "Who is next?")
		r.press("enter", "still in progress")
		r.grow("step 3/", "c1 releases the lock")
		r.stepTo("A third client waits.", feedback)
		if r.shows(feedback) {
			t.Error("the feedback is shown before the run has the answer")
		}
		r.grow("A third client waits.", "Correct", feedback)
		r.grow("A third client waits.", "Correct", feedback)
		r.press("right", "The queue is fair.")
	})
	t.Run("reader who types ahead", func(t *testing.T) {
		r := watchSnapshots(t, snapshots)
		r.pressEach("right right enter") // the first of them leads from the goal to the first step
		r.grow("step 2/", "what do you think?", "Who is next?")
	})
	t.Run("reader who types ahead of the run", func(t *testing.T) {
		r := &replayedRun{snapshots: snapshots}
		r.driver = &driver{T: t, App: Watch(t.Context(), r, Options{NoQuiz: true})}
		r.send(tea.WindowSizeMsg{Width: 160, Height: 40})
		r.pressEach("right right right right")
		r.grow()
		r.grow()
		if step, _ := r.top().(*livePlayer).Step(); step < 4 {
			t.Errorf("four keys lead to step %d", step)
		}
	})
	t.Run("run that is already over", func(t *testing.T) {
		watchSnapshots(t, snapshots[len(snapshots)-1:]).press("x", "step 1/")
	})
}
