package realruns

import (
	"testing"

	"lockstep/internal/backend"
	"lockstep/internal/repotest/testserver"
	"lockstep/scenarios"
	"lockstep/trace"
)

func TestViolationReplacesExitStatus(t *testing.T) {
	testserver.NeedZooKeeper(t)
	plan := bind(t, "queue")
	target := newTarget(t)
	for _, c := range []struct {
		name string
		next trace.Event // is added to the trace of a real run
		want int
	}{
		{"consistent", trace.Event{Kind: trace.Say, Node: trace.NoNode}, 2},
		{"unsent message", trace.Event{Kind: trace.Recv, Cause: -1}, ViolationStatus},
	} {
		status := Check(func() int {
			b := open(t, target, plan)
			b.Close()
			c.next.At = b.Trace().End()
			b.Trace().Add(&c.next)
			return 2
		})
		if status != c.want {
			t.Errorf("%s: got status %d, want %d", c.name, status, c.want)
		}
	}
}

func bind(t *testing.T, lesson string) *scenarios.Plan {
	s, err := scenarios.Lesson(lesson)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	return plan
}

func newTarget(t *testing.T) *backend.Target {
	target, err := backend.Parse("ensemble:1")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(target.Close)
	return target
}

func open(t *testing.T, target *backend.Target, plan *scenarios.Plan) scenarios.Backend {
	b, err := target.Open(t.Context(), plan, plan.Setup(1, true))
	if err != nil {
		t.Fatal(err)
	}
	return b
}
