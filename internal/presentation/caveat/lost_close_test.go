package caveat

import (
	"bytes"
	"strings"
	"testing"

	"lockstep/scenarios"
	"lockstep/trace/fault"
)

const lostCloseNote = " asked to close its session, and lost its connection before the reply."

func record(t *testing.T, s *scenarios.Scenario, moves ...scenarios.Move) *scenarios.Recording {
	t.Helper()
	rec, err := scenarios.Record(t.Context(), bind(t, s), 0, moves, nil)
	if err != nil {
		t.Fatal(err)
	}
	return rec
}

// The moves are those of the link lesson=herd,move=84+do+close+c1,move=86+do+disconnect+c1.
func TestLostCloseInADrivenRun(t *testing.T) {
	herd, err := scenarios.Lesson("herd")
	if err != nil {
		t.Fatal(err)
	}
	rec := record(t, herd,
		scenarios.FaultAt(84, scenarios.DrivingFaultMove, fault.Fault{Kind: fault.Close, Node: "c1"}),
		scenarios.FaultAt(86, scenarios.DrivingFaultMove, fault.Fault{Kind: fault.Disconnect, Node: "c1"}))
	var file bytes.Buffer
	if err := rec.SaveTrace(&file); err != nil {
		t.Fatal(err)
	}
	opened, err := scenarios.OpenTrace(&file)
	if err != nil {
		t.Fatal(err)
	}
	for _, run := range []*scenarios.Recording{rec, opened} {
		if got := OfRecording(t.Context(), run); len(got) != 1 || !strings.HasPrefix(got[0], "c1"+lostCloseNote) {
			t.Errorf("got the caveats %q", got)
		}
	}
}

func TestLostCloseInAScript(t *testing.T) {
	const queued = "lock: queue\nprocesses: 2\nscript: [start: c1, until: c1 holds, start: c2, until: c2 waits, until: settled, "
	for steps, client := range map[string]string{
		"cut: c1, close: c1, until: c2 holds]":                        "c1",
		"close: c2, disconnect: c2]":                                  "c2",
		"close: c2, disconnect: c2]\nworld: {servers: 3}":             "c2",
		"close: c1, until: c2 holds]":                                 "",
		"disconnect: c1, wait: 3s, close: c1, until: c2 holds]":       "",
		"release: c1, wait: 2500us, disconnect: c1, until: c2 holds]": "", // its session has no znode left
	} {
		s, err := scenarios.Parse("t.yaml", []byte(queued+steps))
		if err != nil {
			t.Fatal(err)
		}
		got := strings.Join(OfRecording(t.Context(), record(t, s)), "\n")
		if subject, _, _ := strings.Cut(got, lostCloseNote); subject != client {
			t.Errorf("%s\ngot %q, want a note on %q", steps, got, client)
		}
	}
}

func TestNoLessonLosesAClose(t *testing.T) {
	for _, name := range scenarios.Names() {
		s, err := scenarios.Lesson(name)
		if err != nil {
			t.Fatal(err)
		}
		if got := describeLostClose(&record(t, s).FinishedRun); got != "" {
			t.Errorf("%s: %s", name, got)
		}
	}
}
