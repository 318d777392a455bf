package finale

import (
	"strings"
	"testing"

	"lockstep/internal/course/progress"
	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/teatest"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A growingRun stands in for real servers. Each look shows more of a finished run, starting with no events.
type growingRun struct {
	whole *scenarios.Recording
	shown int
}

func (r *growingRun) Look() (*scenarios.Recording, bool, error) {
	part := *r.whole
	part.Trace = prefix(r.whole.Trace, r.shown)
	r.shown = 2*r.shown + 1
	return &part, part.Trace.Len() == r.whole.Trace.Len(), nil
}

// prefix returns the first n events of a trace, with their changes to the clients and the znodes.
func prefix(whole *trace.Trace, n int) *trace.Trace {
	part, cursor := trace.New(true), whole.Cursor()
	for _, node := range whole.Nodes {
		part.AddNode(node.Name, node.Role)
	}
	for i := range min(n, whole.Len()) {
		e := cursor.At(i)
		part.Add(&e)
		for _, change := range e.Changes {
			switch change := change.(type) {
			case *trace.ProcChange:
				part.SetProc(change.Node, change.New)
			case *trace.ZnodeChange:
				part.SetZnode(change.Key.Server, change.Key.Path, change.New)
			}
		}
	}
	return part
}

func TestPictureIsSteadyInBothRuns(t *testing.T) {
	lock, err := ChooseLock(&progress.CodeStore{}, "")
	if err != nil {
		t.Fatal(err)
	}
	for _, size := range []struct{ w, h, picture int }{{60, 18, 6}, {80, 24, 10}, {120, 36, 10}} {
		m := New(t.Context(), &look.Look{Signs: look.Unicode}, lock, nil)
		t.Cleanup(m.Close)
		m.SetSize(size.w, size.h)
		m.Update(m.record()())
		steady := teatest.SteadyPicture{Height: size.picture, Clients: m.lock.plan.Processes}
		seen := map[stage]bool{}
		for m.stage != ended {
			seen[m.stage] = true
			steady.Check(t, m.View())
			if !strings.Contains(m.View(), "The leader is killed") {
				t.Fatalf("the table is cut:\n%s", m.View())
			}
			if m.stage == starting {
				m.follow(&growingRun{whole: m.simulated}, nil)
			} else {
				m.advance()
			}
		}
		if !seen[replaying] || !seen[starting] || !seen[live] {
			t.Errorf("saw only the stages %v", seen)
		}
	}
}
