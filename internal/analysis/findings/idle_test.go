package findings_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/realverdict"
	"lockstep/internal/backend/replayable"
	"lockstep/internal/record/label"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A stuckProbe stops a simulated run at the first step at which the judge says that nothing will wake a client, and tests
// that by letting time pass.
type stuckProbe struct {
	t      *testing.T
	world  *sim.World
	from   int // the number of events to skip
	claims int
}

var errProbed = errors.New("the probe has no verdict")

func (p *stuckProbe) Attach(w *sim.World) { p.world = w }

func (p *stuckProbe) Conclude() (*trace.Trace, *realverdict.Comparison, error) {
	return nil, nil, errProbed
}

func (p *stuckProbe) Proceed() bool {
	t := p.world.Trace()
	if t.Len() < p.from || !p.world.Quiet() {
		return true
	}
	stuck := p.findStuck()
	if stuck == nil {
		return true
	}
	p.claims++
	claimedAt := t.Len()
	if err := p.world.RunFor(p.t.Context(), 90*time.Second); err != nil { // longer than a session timeout or a sweep
		p.t.Fatal(err)
	}
	c := t.Cursor()
	for n := claimedAt; n < t.Len(); n++ {
		if e := c.At(n); slices.Contains(stuck, t.Name(e.Node)) && !e.Msg.Class.Heartbeat() {
			p.t.Errorf("%v are stuck after %d events, but event %d is a %v at %s", stuck, claimedAt, n, e.Kind, t.Name(e.Node))
			break
		}
	}
	return false
}

func (p *stuckProbe) findStuck() (clients []string) {
	t, pending := p.world.Trace(), findings.Pending{IsKnown: true}
	for n := range trace.Node(len(t.Nodes)) {
		if len(p.world.Timers(n, label.WakeTimer)) > 0 {
			pending.Timers = append(pending.Timers, n)
		}
		if p.world.AwaitsOrder(n, scenarios.GoOn) {
			pending.Orders = append(pending.Orders, n)
		}
	}
	report := findings.Of(findings.Run{Trace: t, Pending: pending})
	for _, w := range report.Waits {
		if report.IsIdle {
			clients = append(clients, t.Name(w.Client))
		}
	}
	return clients
}

func TestNothingWakesStuckClients(t *testing.T) {
	tier.Slow(t)
	kinds := []fault.Kind{fault.Crash, fault.Expire, fault.Cut, fault.Pause, fault.Close, fault.DropReply, fault.Disconnect}
	claims, turn := 0, 0
	for _, name := range scenarios.Names() {
		s, err := scenarios.Lesson(name)
		if err != nil {
			t.Fatal(err)
		}
		rec := recordScenario(t, s)
		if replayable.Check(rec) != nil {
			continue
		}
		for _, kind := range kinds {
			turn++
			clients := rec.Plan.Processes
			move := scenarios.FaultAt(rec.Beats[turn%len(rec.Beats)], scenarios.LastingFaultMove, fault.Fault{Kind: kind, Node: clients[turn%len(clients)]})
			branch, err := rec.Branch(t.Context(), move, nil)
			if err != nil { // the fault is impossible at that step
				continue
			}
			t.Run(name+"/"+move.String(), func(t *testing.T) {
				probe := &stuckProbe{t: t, from: move.At + 1}
				if _, err := branch.Confirm(t.Context(), probe); err != errProbed {
					t.Fatal(err)
				}
				claims += probe.claims
			})
		}
	}
	if claims < 30 {
		t.Errorf("only %d runs have stuck clients", claims)
	}
}
