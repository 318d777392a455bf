package live

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"lockstep/trace/fault"
)

// silentServers is a service whose servers answer no ping before a set time.
type silentServers struct {
	Service
	until atomic.Pointer[time.Time]
}

func (s *silentServers) silenceFor(d time.Duration) { s.until.Store(new(time.Now().Add(d))) }

func (s *silentServers) Ping(ctx context.Context, _ *Node) {
	select {
	case <-ctx.Done():
	case <-time.After(time.Until(*s.until.Load())):
	}
}

func (*silentServers) Check(fault.Fault) error                                     { return nil }
func (*silentServers) CheckState(fault.Kind, *Node) error                          { return nil }
func (*silentServers) Apply(fault.Capability, time.Duration, *Node, []*Node) error { return nil }

// measure runs a script on a fake clock, in a world with two servers.
func measure(t *testing.T, script func(*World, *silentServers)) (delays Delays) {
	synctest.Test(t, func(t *testing.T) {
		servers := &silentServers{}
		servers.silenceFor(0)
		w := New(Config{Servers: []string{"s1", "s2"}}, servers)
		report := w.Driver().MeasureDelays()
		script(w, servers)
		delays = report()
		if err := w.Shutdown(func() {}); err != nil {
			t.Error(err)
		}
	})
	return delays
}

func TestSilentServersStallTheRun(t *testing.T) {
	for _, test := range []struct {
		name               string
		silence, run, want time.Duration
	}{
		{"none", 0, 5 * time.Second, 0},
		{"too short", serverProbeInterval + minStall - 1, 5 * time.Second, 0},
		{"two servers count once", 2 * time.Second, 5 * time.Second, 2*time.Second - serverProbeInterval},
		{"not over yet", time.Minute, 5 * time.Second, 5*time.Second - serverProbeInterval},
	} {
		delays := measure(t, func(_ *World, servers *silentServers) {
			servers.silenceFor(test.silence)
			time.Sleep(test.run)
		})
		if delays.Stalled != test.want {
			t.Errorf("%s: stalled for %v, want %v", test.name, delays.Stalled, test.want)
		}
	}
}

func TestInjectedPauseIsNoStall(t *testing.T) {
	delays := measure(t, func(w *World, servers *silentServers) {
		inject := func(kind fault.Kind) {
			for _, server := range w.Servers {
				if err := w.Driver().Inject(fault.Fault{Kind: kind, Node: server.Name}); err != nil {
					t.Error(err)
				}
			}
		}
		inject(fault.Pause)
		servers.silenceFor(2*time.Second + time.Millisecond)
		time.Sleep(2 * time.Second)
		inject(fault.Resume)
		time.Sleep(time.Second)
	})
	if delays.Stalled != 0 {
		t.Errorf("stalled for %v", delays.Stalled)
	}
	if got := delays.Faults[fault.Fault{Kind: fault.Pause, Node: "s1"}]; !slices.Equal(got, []time.Duration{0}) {
		t.Errorf("the pause took %v to inject", got)
	}
}

func TestSeparateStallsAddUp(t *testing.T) {
	delays := measure(t, func(w *World, _ *silentServers) {
		for _, length := range []time.Duration{time.Second, 100 * time.Millisecond, 200 * time.Millisecond} {
			time.Sleep(2 * time.Second)
			w.Mu.Lock()
			w.RecordStall(time.Now().Add(-length))
			w.Mu.Unlock()
		}
	})
	if want := 1300 * time.Millisecond; delays.Stalled != want {
		t.Errorf("stalled for %v, want %v", delays.Stalled, want)
	}
}
