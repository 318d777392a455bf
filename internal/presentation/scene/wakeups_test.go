package scene_test

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/playback"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// queueAfter returns the scenes that follow a fault in a queue of five clients.
func queueAfter(t *testing.T, f fault.Fault) (scenes []*scene.Scene) {
	t.Helper()
	base := uitest.Record(t, "queue")
	at := base.Steps()[4].End
	rec, err := base.Branch(t.Context(), playback.Fault(base, at, f), nil)
	if err != nil {
		t.Fatal(err)
	}
	eachStep(rec, func(step scenarios.Step, _ *trace.Cursor, s *scene.Scene) {
		if step.End > at {
			scenes = append(scenes, s)
		}
	})
	return scenes
}

func TestOutlookAfterClientFallsSilent(t *testing.T) {
	for _, kind := range []fault.Kind{fault.Crash, fault.Pause, fault.Cut} {
		for client, want := range map[string]string{
			"c3": "c4 wakes if lock-2's session expires.",
			"c4": "c5 wakes if lock-3's session expires.",
			"c5": "Next to wake: c2.", // no client watches its znode
		} {
			f := fault.Fault{Kind: kind, Node: client}
			if got := queueAfter(t, f)[0].Outlook; got != want {
				t.Errorf("%v: outlook = %q, want %q", f, got, want)
			}
		}
	}
}

func TestHandledNotificationIsNotDrawn(t *testing.T) {
	scenes := queueAfter(t, fault.Fault{Kind: fault.Crash, Node: "c3"})
	hasArrow := func(s *scene.Scene) bool { return len(edges(s, scene.Notifies)) > 0 }
	if !slices.ContainsFunc(scenes, hasArrow) {
		t.Error("no step draws the notification")
	}
	last := scenes[len(scenes)-1]
	if hasArrow(last) || !strings.Contains(last.Text(), "c2 owns it. c4 watches it.") {
		t.Errorf("the last picture must have only the new watch: %s", last.Text())
	}
}

const impatientWaiter = `
lock: queue
processes:
  a: [acquire, hold: 5s, release]
  b: [acquire, release]
  c: [try: [acquire: {within: 1s}, release]]
  d: [acquire, release]
script:
  - repeat: 4
    do: [start: next, wait: 100ms]
  - wait: 10s
`

func TestNextToWakeComesTrue(t *testing.T) {
	s, err := scenarios.Read("impatient.yaml", strings.NewReader(impatientWaiter))
	if err != nil {
		t.Fatal(err)
	}
	runs := []*scenarios.Recording{uitest.RecordScenario(t, s)}
	for _, name := range uitest.SampleLessons(t, "queue", "herd") {
		runs = append(runs, uitest.Record(t, name))
	}
	checked := 0
	for _, rec := range runs {
		var predicted *scene.Scene
		eachStep(rec, func(step scenarios.Step, c *trace.Cursor, s *scene.Scene) {
			for n := step.From; n < step.End && predicted != nil; n++ {
				e := c.At(n)
				wakes := func(c scene.Client) bool {
					return c.Node == e.Node && c.State == scene.Waiting && e.Kind == trace.Recv && e.Msg.Class == trace.Notice
				}
				switch i := slices.IndexFunc(predicted.Clients, wakes); {
				case e.Kind == trace.Fault:
					predicted = nil
				case i >= 0:
					checked++
					if woken := predicted.Clients[i]; !woken.Next {
						t.Errorf("%s: %q, but %s wakes at event %d", rec.Plan.Scenario.Name(), predicted.Outlook, woken.Name, n)
					}
					predicted = nil
				}
			}
			if strings.HasPrefix(s.Outlook, "Next to wake") {
				predicted = s
			}
		})
	}
	if checked == 0 {
		t.Error("no prediction was checked")
	}
}
