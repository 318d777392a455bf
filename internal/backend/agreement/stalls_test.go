package agreement_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"lockstep/internal/backend/agreement"
	"lockstep/internal/realio/live"
	"lockstep/internal/redis/fakeredis"
	"lockstep/internal/repotest/testserver"
	"lockstep/realzk"
	"lockstep/scenarios"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// A machine describes one run on real servers, which the simulator imitates.
type machine struct {
	stalled      time.Duration // what the backend measures
	slack        time.Duration // the backend's own slack, if it is more than usual
	restart      time.Duration // how long a restart takes
	timesRestart bool          // the backend reports that time as the fault's own
	lateExpiry   time.Duration // how much longer sessions last than the servers say
	keepsKeys    bool          // a restarted server still has its keys
	breaks       bool          // a restart fails
}

type imitation struct {
	*scenarios.Simulation
	machine
	faults map[fault.Fault][]time.Duration
}

func (m machine) open(s scenarios.Setup) (scenarios.Backend, error) {
	s.Timeout += m.lateExpiry
	if m.keepsKeys {
		s.Redis.Disk = fakeredis.Always
	}
	b, err := scenarios.Simulate(s)
	return imitation{b, m, map[fault.Fault][]time.Duration{}}, err
}

func (b imitation) Inject(f fault.Fault) error {
	if f.Kind != fault.Restart {
		return b.Simulation.Inject(f)
	}
	if b.breaks {
		return errors.New("no answer")
	}
	if b.timesRestart {
		b.faults[f] = append(b.faults[f], b.restart)
	}
	return errors.Join(b.RunFor(context.Background(), b.restart), b.Simulation.Inject(f))
}

func (b imitation) Timing() zk.Timing {
	timing := b.Simulation.Timing()
	timing.Timeout -= b.lateExpiry
	timing.Slack = max(b.slack, realzk.UsualSlack)
	return timing
}

func (b imitation) MeasureDelays() func() live.Delays {
	return func() live.Delays { return live.Delays{Stalled: b.stalled, Faults: b.faults} }
}

func TestStallsDecideNoComparison(t *testing.T) {
	const (
		ms    = time.Millisecond
		redis = "redlock-restart"
		zk    = "session-expiry"
	)
	stalled := machine{restart: 1270 * ms, stalled: 1270 * ms}
	for _, test := range []struct {
		name, lesson string
		runs         []machine // all of them must be used
		want, text   string
	}{
		{"stall without a difference", redis, []machine{{stalled: time.Minute}}, "agree", "(within 1.25 s)"},
		{"slow restart", redis, []machine{{restart: 1270 * ms, stalled: 1270 * ms, timesRestart: true}}, "agree", "took 1.27 s to inject"},
		{"one stall", redis, []machine{stalled, {}}, "agree", "attempt 2"},
		{"stalls in every run", redis, []machine{stalled, stalled, stalled}, "inconclusive", "stalled for 1.27 s"},
		{"late without a stall", redis, []machine{{restart: 1270 * ms}}, "differ", "1.01 s simulated, 2.28 s real"},
		{"late after a stalled run", redis, []machine{stalled, {restart: 1270 * ms}}, "differ", "attempt 2"},
		{"later than the stall explains", redis, []machine{{restart: 3000 * ms, stalled: 1500 * ms}}, "differ", "within 1.25 s"},
		{"wide slack hides nothing", redis, []machine{{restart: 2000 * ms, slack: 1500 * ms}, {restart: 2000 * ms}}, "differ", "within 1.25 s"},
		{"other course after a short stall", redis, []machine{{keepsKeys: true, stalled: 200 * ms}}, "differ", "max concurrent holders"},
		{"slow restart hides no other course", redis,
			[]machine{{keepsKeys: true, restart: 1270 * ms, stalled: 1270 * ms, timesRestart: true}, {keepsKeys: true}}, "differ", "attempt 2"},
		{"failure without a stall", redis, []machine{{breaks: true}}, "fail", "no answer"},
		{"failure in a stall", redis, []machine{{breaks: true, stalled: 5000 * ms}, {}}, "agree", "attempt 2"},
		{"late expiry in a stall", zk, []machine{{lateExpiry: 4000 * ms, stalled: 4000 * ms}, {}}, "agree", "attempt 2"},
		{"late expiry without a stall", zk, []machine{{lateExpiry: 4000 * ms}}, "differ", "session expiry"},
	} {
		t.Run(test.name, func(t *testing.T) {
			used := 0
			report, err := agreement.Run(t.Context(), bindLesson(t, test.lesson, nil), 1, func(_ context.Context, s scenarios.Setup) (scenarios.Backend, error) {
				if used == len(test.runs) {
					t.Fatalf("run %d was repeated", used)
				}
				used++
				return test.runs[used-1].open(s)
			})
			got, text := verdictOf(report, err)
			if got != test.want || used != len(test.runs) || !strings.Contains(text, test.text) {
				t.Errorf("got %q after %d runs, want %q after %d, with %q:\n%s", got, used, test.want, len(test.runs), test.text, text)
			}
		})
	}
}

func verdictOf(report *agreement.Report, err error) (verdict, text string) {
	switch {
	case errors.As(err, new(*agreement.InconclusiveError)):
		return "inconclusive", err.Error()
	case err != nil:
		return "fail", err.Error()
	case report.OK():
		return "agree", formatReport(report, false)
	}
	return "differ", formatReport(report, true)
}

// Both real backends measure their delays, and a probe of a paused server does not outlast the run.
func TestRealBackendsMeasureDelays(t *testing.T) {
	t.Parallel()
	t.Run("redis", func(t *testing.T) {
		testserver.NeedRedis(t)
		checkMeasuresDelays(t, "real", "redlock-restart", "r1")
	})
	t.Run("zookeeper", func(t *testing.T) {
		testserver.NeedZooKeeper(t)
		checkMeasuresDelays(t, "ensemble:1", "queue", "zk")
	})
}

func checkMeasuresDelays(t *testing.T, on, lesson, server string) {
	p := bindLesson(t, lesson, nil)
	b, err := newTarget(t, on).Open(t.Context(), p, p.Setup(1, false))
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	measured, ok := b.(interface{ MeasureDelays() func() live.Delays })
	if !ok {
		t.Fatalf("%T measures no delays", b)
	}
	delays := measured.MeasureDelays()
	pause := fault.Fault{Kind: fault.Pause, Node: server}
	if err := errors.Join(b.Inject(pause), b.RunFor(t.Context(), 300*time.Millisecond)); err != nil {
		t.Fatal(err)
	}
	if got := delays().Faults[pause]; len(got) != 1 {
		t.Errorf("the pause took %v to inject, want one time", got)
	}
	if err := b.Close(); err != nil { // a probe is still waiting for the paused server
		t.Error(err)
	}
}
