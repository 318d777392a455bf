package tracelaws_test

import (
	"slices"
	"testing"
	"time"

	"lockstep/internal/backend"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/tracelaws"
	"lockstep/internal/zookeeper/fourletter"
	"lockstep/realzk"
	"lockstep/realzk/ensemble"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A partition of the servers closes the connections of silent sessions without ending them. Some sessions may really expire,
// because a leader without a quorum can propose that, so the servers are the witnesses.
func TestPartitionedServersCauseNoFalseExpiry(t *testing.T) {
	t.Parallel()
	e := testserver.ZooKeeper(t, ensemble.Config{Servers: 3})
	t.Run("no quorum", func(t *testing.T) {
		tr := runWitnessed(t, e, "testdata/real/false-expiry.yaml")
		c := tr.Cursor()
		for event, ok := c.Next(); ok && event.Fault != fault.Heal; event, ok = c.Next() {
			if event.Kind == trace.Expired {
				t.Errorf("%s's session expires at %v, while no server has a quorum", tr.Name(event.Peer), event.At)
			}
		}
	})
	t.Run("cut-off leader", func(t *testing.T) { runWitnessed(t, e, "testdata/real/cut-off-leader.yaml") })
}

// On three servers, the notification of a release often overtakes the reply to its request.
func TestRealQueueObeysLaws(t *testing.T) {
	t.Parallel()
	e := testserver.ZooKeeper(t, ensemble.Config{Servers: 3})
	for range 20 {
		t.Run("queue", func(t *testing.T) { runWitnessed(t, e, "queue") })
	}
}

// runWitnessed runs a scenario, and checks its trace against the laws. As soon as the trace shows an expiry, it also checks
// that the leader no longer has the session.
func runWitnessed(t *testing.T, e *ensemble.Ensemble, file string) *trace.Trace {
	plan := bind(t, file)
	w := openWorld(t, e, plan)
	done := make(chan error, 1)
	go func() {
		_, err := scenarios.Run(t.Context(), plan, w, 1)
		done <- err
	}()
	witnessed := map[int64]bool{}
	for isOver := false; !isOver; {
		select {
		case err := <-done:
			if err != nil {
				t.Error(err)
			}
			isOver = true
		case <-time.After(50 * time.Millisecond):
		}
		for id, s := range w.Snapshot().Head().Sessions {
			if s.State != trace.SessionTimeout || witnessed[id] {
				continue
			}
			witnessed[id] = true
			if slices.Contains(openSessions(t, e), id) {
				t.Errorf("the trace shows that session %#x has expired, but the leader still has it", id)
			}
		}
	}
	tr := w.Snapshot()
	t.Logf("%d of %d sessions expired", len(witnessed), len(tr.Head().Sessions))
	tracelaws.Assert(t, tr)
	return tr
}

func openWorld(t *testing.T, e *ensemble.Ensemble, plan *scenarios.Plan) *realzk.World {
	if err := e.AwaitReady(tier.WaitContext(t)); err != nil {
		t.Fatal(err)
	}
	cfg := backend.ZooKeeperConfig(plan.Setup(1, true), e.Addrs())
	cfg.Machines = e
	w, err := realzk.New(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := w.Close(); err != nil {
			t.Error(err)
		}
	})
	return w
}

// openSessions returns the sessions that the leader tracks. They include that of the run's observer.
func openSessions(t *testing.T, e *ensemble.Ensemble) (sessions []int64) {
	ctx := tier.WaitContext(t)
	tier.Eventually(t, "the leader's sessions", func() bool {
		leader, err := e.Leader(ctx)
		if err != nil {
			return false
		}
		dump, _ := fourletter.Query(ctx, e.Addrs()[leader], "dump")
		sessions = fourletter.Sessions(dump)
		return len(sessions) > 0
	})
	return sessions
}
