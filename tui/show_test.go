package tui

import (
	"bytes"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// roundTrip saves a recording as a trace file and reads it back.
func roundTrip(t *testing.T, rec *scenarios.Recording) *scenarios.Recording {
	t.Helper()
	var file bytes.Buffer
	if err := rec.SaveTrace(&file); err != nil {
		t.Fatal(err)
	}
	opened, err := scenarios.OpenTrace(&file)
	if err != nil {
		t.Fatal(err)
	}
	return opened
}

func startShow(t *testing.T, rec *scenarios.Recording) *driver {
	t.Helper()
	d := &driver{t, Show(t.Context(), rec, 0, Options{NoQuiz: true}), false}
	d.runCmd(d.Init())
	d.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	return d
}

// A saved run plays like the original and can be branched.
func TestShowSavedRun(t *testing.T) {
	run := uitest.Record(t, "queue")
	d, before := startShow(t, roundTrip(t, run)), startShow(t, run)
	for range run.Steps()[2:] { // one step only asks a question
		d.press("right")
		before.press("right")
		if got, want := d.View(), before.View(); got != want {
			t.Fatalf("the saved run shows\n%s\nand the run\n%s", got, want)
		}
	}
	for range 5 { // to the first conclusion
		d.press("left")
	}
	d.press("f", "crash c2")
	d.press("c", "New branch: crash c2")
	d.press("c", "crash c2") // compare the branch with its parent
}

// A saved run from real servers can be played, and explains why it cannot be modified. A what-if uses the simulator.
func TestShowRealRunIsReadOnly(t *testing.T) {
	run := uitest.Record(t, "queue")
	run.Result.Backend = "zk"
	d := startShow(t, roundTrip(t, run))
	d.press("right")
	for _, key := range []string{"m", "E"} {
		d.press(key, "a run on real")
	}
	d.press("right", "step")
	d.press("f", "The same moment in the simulator.", "step 3/")
}
